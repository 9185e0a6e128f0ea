package dev.trimtab.provider.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.http.Http;
import dev.trimtab.http.Proxies;
import dev.trimtab.result.Result;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How tokens are requested, and which parts of an answer are never logged. */
class TokenEndpointTest {
    private static final Duration LONG = Duration.ofSeconds(10);
    private static final Instant NOW = Instant.parse("2026-12-21T07:00:00Z");
    private static final TreeMap<String, String> FORM =
            new TreeMap<>(Map.of("grant_type", "client_credentials", "client_secret", "canary+secret"));

    private final Vertx vertx = Vertx.vertx();
    private final TokenServer server = new TokenServer(
            call -> TokenServer.form(call).getOrDefault("client_secret", "").equals("canary+secret")
                    ? Optional.empty()
                    : Optional.of("who are you"));
    private final TokenEndpoint endpoint =
            new TokenEndpoint(new Http(vertx, Proxies.NONE), server.endpoint(), () -> NOW);

    @AfterEach
    void close() throws Exception {
        endpoint.http().close();
        server.close();
        vertx.close().toCompletionStage().toCompletableFuture().get(10, TimeUnit.SECONDS);
    }

    @Test
    void a_token_has_the_lifetime_from_the_answer_and_is_not_logged() {
        Result<Session<AccessToken>> issued = endpoint.exchange(FORM, LONG);

        assertThat(issued).isEqualTo(Result.of(new Session<>(new AccessToken(server.token()), NOW.plusSeconds(3_600))));
        assertThat(issued.toString()).doesNotContain(server.token());
    }

    @Test
    void a_refusal_is_reported_with_the_services_message_and_without_secrets() {
        assertThat(endpoint.exchange(new TreeMap<>(), LONG))
                .isEqualTo(Result.noKey("HTTP 401: invalid_client who are you"));

        server.nextRead(TokenServer.Trouble.ECHO);

        assertThat(endpoint.exchange(FORM, LONG).toString())
                .contains("invalid_grant")
                .doesNotContain("canary+secret");
    }

    @Test
    void answers_without_a_valid_token_are_refused() {
        for (TokenServer.Trouble trouble : TokenServer.Trouble.values()) {
            server.nextRead(trouble);
            assertThat(endpoint.exchange(FORM, LONG)).isInstanceOf(Result.Failure.class);
        }
        server.lasting(0);
        assertThat(endpoint.exchange(FORM, LONG)).isEqualTo(Result.noKey("HTTP 200 without a token"));
    }

    @Test
    void a_signature_can_be_verified_with_the_public_key() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        KeyPair pair = generator.generateKeyPair();
        String pem = "-----BEGIN PRIVATE KEY-----\n"
                + Base64.getMimeEncoder().encodeToString(pair.getPrivate().getEncoded())
                + "\n-----END PRIVATE KEY-----\n";

        String token = RsaSigningKey.pem(pem)
                .orElseThrow()
                .sign(new TreeMap<>(Map.of("kid", "k1")), new TreeMap<>(Map.of("iss", "me", "exp", 7)));

        String[] parts = token.split("\\.");
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initVerify(pair.getPublic());
        signature.update((parts[0] + "." + parts[1]).getBytes(StandardCharsets.US_ASCII));
        assertThat(signature.verify(Base64.getUrlDecoder().decode(parts[2]))).isTrue();
        assertThat(new String(Base64.getUrlDecoder().decode(parts[0]), StandardCharsets.UTF_8))
                .isEqualTo("{\"alg\":\"RS256\",\"kid\":\"k1\",\"typ\":\"JWT\"}");
        assertThat(new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8))
                .isEqualTo("{\"exp\":7,\"iss\":\"me\"}");
        assertThat(RsaSigningKey.pem(pem.replace("PRIVATE", "PUBLIC"))).isEmpty();
    }
}
