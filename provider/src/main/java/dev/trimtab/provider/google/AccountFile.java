package dev.trimtab.provider.google;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.http.Http;
import dev.trimtab.provider.adapter.Json;
import dev.trimtab.provider.adapter.Parsed;
import dev.trimtab.provider.session.AccessToken;
import dev.trimtab.provider.session.RsaSigningKey;
import dev.trimtab.provider.session.Session;
import dev.trimtab.provider.session.TokenEndpoint;
import dev.trimtab.result.ApiFailure.Kind;
import dev.trimtab.result.ResponseText;
import dev.trimtab.result.Result;
import dev.trimtab.secret.ApiKey;
import dev.trimtab.secret.SecretFile;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/**
 * A file with an account in one of the forms that Google's own tools write. It is read again for each token, so that a
 * replaced file is used from the next token on.
 *
 * <p>Its {@code type} is {@code service_account} for a key, {@code external_account} for a federation, or {@code
 * authorized_user} after {@code gcloud auth application-default login}. With {@code --impersonate-service-account=ACCOUNT},
 * that command writes an {@code impersonated_service_account}. A federation impersonates an account if it has {@code
 * service_account_impersonation_url}.
 */
record AccountFile(Http http, InstantSource clock, SecretFile file) implements Session.Issuer<AccessToken> {
    private static final String TOKEN_URL = "https://oauth2.googleapis.com/token";

    /** The longest lifetime that Google accepts. */
    private static final Duration LASTS = Duration.ofHours(1);

    /** Subtracted from the issue time: an assertion from the future would be refused if our clock is slightly fast. */
    private static final Duration AHEAD_MAX = Duration.ofSeconds(30);

    /** Acting as a service account needs a wider scope than DNS. */
    private static final String ANY_SCOPE = "https://www.googleapis.com/auth/cloud-platform";

    @Override
    public Result<Session<AccessToken>> issue(Duration timeout) {
        return file.readDocument().then(document -> {
            JsonNode json = Json.parse(document.value());
            String project = json.path("quota_project_id").asText();
            return token(json, timeout)
                    .map(session -> new Session<>(session.keys().chargedTo(project), session.until()));
        });
    }

    private Result<Session<AccessToken>> token(JsonNode json, Duration timeout) {
        String impersonated = json.path("service_account_impersonation_url").asText();
        if (impersonated.isEmpty()) {
            return account(json, GoogleCredentials.SCOPE, timeout);
        }
        Optional<URI> account = GoogleCredentials.safe(impersonated);
        if (account.isEmpty()) {
            return Result.noKey("service_account_impersonation_url must be an https address");
        }
        JsonNode source = json.path("type").asText().equals("impersonated_service_account")
                ? json.path("source_credentials")
                : json;
        return account(source, ANY_SCOPE, timeout.dividedBy(2))
                .then(own -> impersonate(account.get(), json.path("delegates"), own.keys(), timeout.dividedBy(2)));
    }

    private Result<Session<AccessToken>> account(JsonNode json, String scope, Duration timeout) {
        return switch (json.path("type").asText()) {
            case "service_account" -> service(json, scope, timeout);
            case "external_account" -> federated(json, scope, timeout);
            case "authorized_user" -> user(json, timeout);
            default ->
                Result.noKey("the file is neither a service account key, a configuration for workload identity"
                        + " federation or impersonation, nor a login of gcloud, according to its \"type\"");
        };
    }

    /** A service account. It signs an assertion with its own key and exchanges it for a token. */
    private Result<Session<AccessToken>> service(JsonNode json, String scope, Duration timeout) {
        Optional<RsaSigningKey> key = RsaSigningKey.pem(json.path("private_key").asText());
        Optional<URI> tokenUrl = GoogleCredentials.safe(json.path("token_uri").asText(TOKEN_URL));
        String account = json.path("client_email").asText();
        if (key.isEmpty() || tokenUrl.isEmpty() || account.isEmpty()) {
            return Result.noKey(
                    "a service account needs client_email, private_key (PKCS#8, RSA) and an https token_uri");
        }
        Instant from = clock.instant().minus(AHEAD_MAX);
        Map<String, Object> claims = Map.of(
                "iss", account,
                "scope", scope,
                "aud", tokenUrl.get().toString(),
                "iat", from.getEpochSecond(),
                "exp", from.plus(LASTS).getEpochSecond());
        String assertion =
                key.get().sign(Map.of("kid", json.path("private_key_id").asText()), claims);
        Map<String, String> form =
                Map.of("grant_type", "urn:ietf:params:oauth:grant-type:jwt-bearer", "assertion", assertion);
        return new TokenEndpoint(http, tokenUrl.get(), clock).exchange(form, timeout);
    }

    /**
     * Workload identity federation. The token that another platform writes to a file is exchanged for one of Google's.
     * No Google key is stored anywhere.
     */
    private Result<Session<AccessToken>> federated(JsonNode json, String scope, Duration timeout) {
        Optional<URI> tokenUrl = GoogleCredentials.safe(json.path("token_url").asText());
        String source = json.at("/credential_source/file").asText();
        String audience = json.path("audience").asText();
        if (tokenUrl.isEmpty() || source.isEmpty() || audience.isEmpty()) {
            return Result.noKey(
                    "workload identity federation needs audience, an https token_url and a credential_source"
                            + " with a file");
        }
        String type = json.path("subject_token_type").asText("urn:ietf:params:oauth:token-type:jwt");
        return identity(new SecretFile(Path.of(source)), json.at("/credential_source/format"))
                .map(token -> Map.of(
                        "grant_type", "urn:ietf:params:oauth:grant-type:token-exchange",
                        "audience", audience,
                        "scope", scope,
                        "requested_token_type", "urn:ietf:params:oauth:token-type:access_token",
                        "subject_token", token,
                        "subject_token_type", type))
                .then(form -> new TokenEndpoint(http, tokenUrl.get(), clock).exchange(form, timeout));
    }

    /** The other platform's token, which is the whole file or a field of a JSON document. */
    private static Result<String> identity(SecretFile source, JsonNode format) {
        if (!format.path("type").asText("text").equals("json")) {
            return source.read().map(ApiKey::value);
        }
        String field = format.path("subject_token_field_name").asText();
        return source.readDocument()
                .map(document -> Json.parse(document.value()).path(field).asText())
                .then(token -> token.isEmpty()
                        ? Result.noKey(source.path() + " has no token in the configured field")
                        : Result.of(token));
    }

    /** A person who logged in with {@code gcloud auth application-default login}. The login determines the scopes. */
    private Result<Session<AccessToken>> user(JsonNode json, Duration timeout) {
        Optional<URI> tokenUrl = GoogleCredentials.safe(json.path("token_uri").asText(TOKEN_URL));
        if (tokenUrl.isEmpty()) {
            return Result.noKey("token_uri must be an https address");
        }
        Map<String, String> form = Map.of(
                "grant_type", "refresh_token",
                "client_id", json.path("client_id").asText(),
                "client_secret", json.path("client_secret").asText(),
                "refresh_token", json.path("refresh_token").asText());
        return new TokenEndpoint(http, tokenUrl.get(), clock).exchange(form, timeout);
    }

    private Result<Session<AccessToken>> impersonate(
            URI account, JsonNode delegates, AccessToken token, Duration timeout) {
        ObjectNode body = Json.MAPPER.createObjectNode().put("lifetime", "3600s");
        body.putArray("scope").add(GoogleCredentials.SCOPE);
        if (delegates.isArray()) {
            body.set("delegates", delegates);
        }
        Http.Request request = new Http.Request(
                "POST",
                account,
                Map.of("Authorization", token.header(), "Content-Type", "application/json"),
                body.toString());
        return http.send(request, timeout)
                .then(answer -> Result.required(
                        session(Json.parse(answer.text())).filter(session -> answer.status() == 200),
                        Kind.WRONG_KEY,
                        () -> "HTTP " + answer.status() + " while impersonating the service account: "
                                + Json.parse(answer.text()).at("/error/message").asText()))
                .mapReason(reason -> ResponseText.brief(token.redactIn(reason)));
    }

    private static Optional<Session<AccessToken>> session(JsonNode answer) {
        return Parsed.of(() -> new Session<>(
                new AccessToken(answer.path("accessToken").asText()),
                Instant.parse(answer.path("expireTime").asText())));
    }

    @Override
    public String toString() {
        return "key file " + file.path();
    }
}
