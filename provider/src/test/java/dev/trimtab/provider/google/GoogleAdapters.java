package dev.trimtab.provider.google;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.clock.OtherClocks;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.spec.CredentialSpec;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.provider.adapter.AdapterDefinition;
import dev.trimtab.provider.adapter.AdapterEnvironment;
import dev.trimtab.provider.adapter.CallBudget;
import dev.trimtab.provider.server.FakeService.Call;
import dev.trimtab.provider.session.TokenServer;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Creates adapters for a fake service, with their key files and a server that issues tokens. */
final class GoogleAdapters {
    static final String ZONE = "steer.example.";
    static final String ACCOUNT = "trimtab@trimtab-test.iam.gserviceaccount.com";
    static final KeyPair RIGHT = pair();
    static final KeyPair WRONG = pair();

    private static final ObjectMapper JSON = new ObjectMapper();

    private GoogleAdapters() {}

    /** A key with the length of Google's. The JDK's default is longer, and takes seconds to generate. */
    private static KeyPair pair() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(2048);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Issues tokens for assertions with the right key and audience, as Google does. */
    static TokenServer tokens() {
        return new TokenServer(call -> refusal(call, TokenServer.form(call).getOrDefault("assertion", "")));
    }

    private static Optional<String> refusal(Call call, String assertion) {
        String[] parts = assertion.split("\\.");
        if (parts.length != 3) {
            return Optional.of("no assertion");
        }
        try {
            Signature signature = Signature.getInstance("SHA256withRSA");
            signature.initVerify(RIGHT.getPublic());
            signature.update((parts[0] + "." + parts[1]).getBytes(StandardCharsets.US_ASCII));
            JsonNode claims = JSON.readTree(Base64.getUrlDecoder().decode(parts[1]));
            boolean meant = claims.path("iss").asText().equals(ACCOUNT)
                    && claims.path("scope").asText().endsWith("/auth/ndev.clouddns.readwrite")
                    && claims.path("aud").asText().equals("http://" + call.header("host") + "/token")
                    && claims.path("exp").asLong() - claims.path("iat").asLong() == 3_600;
            return signature.verify(Base64.getUrlDecoder().decode(parts[2])) && meant
                    ? Optional.empty()
                    : Optional.of("Invalid JWT Signature.");
        } catch (GeneralSecurityException | IOException strange) {
            return Optional.of(strange.getClass().getSimpleName());
        }
    }

    static GoogleProvider provider(Vertx vertx, URI endpoint, Path keyFile, String... settings) {
        return provider(vertx, InstantSource.system(), endpoint, file(keyFile), Map.of(), alarm -> {}, settings);
    }

    static Optional<CredentialSpec> file(Path keys) {
        return Optional.of(new CredentialSpec("keys", "file", new TreeMap<>(Map.of("path", keys.toString()))));
    }

    static GoogleProvider provider(
            Vertx vertx,
            InstantSource clock,
            URI endpoint,
            Optional<CredentialSpec> credential,
            Map<String, String> variables,
            Consumer<String> alarm,
            String... settings) {
        TreeMap<String, String> all = new TreeMap<>();
        all.put("project", FakeCloudDns.PROJECT);
        all.put("managedZone", FakeCloudDns.ZONE_ID);
        all.put("endpoint", endpoint.toString());
        all.put("callsPerSecond", "1000");
        for (int i = 0; i < settings.length; i += 2) {
            all.put(settings[i], settings[i + 1]);
        }
        all.values().remove("");
        return new GoogleProvider(
                new AdapterDefinition(
                        new ProviderSpec(new ProviderId("gcp"), "google", ZONE, Optional.of("keys"), all),
                        credential,
                        Optional.empty(),
                        new TreeMap<>()),
                new AdapterEnvironment(
                        Optional.of(vertx),
                        variables,
                        new CallBudget(Integer.parseInt(all.get("callsPerSecond"))),
                        clock,
                        alarm,
                        new OtherClocks()));
    }

    /** Writes a service account's key file in Google's format. */
    static Path write(Path file, KeyPair pair, URI tokens) {
        String pem = "-----BEGIN PRIVATE KEY-----\n" + secret(pair) + "\n-----END PRIVATE KEY-----\n";
        try {
            return write(
                    file,
                    JSON.writerWithDefaultPrettyPrinter()
                            .writeValueAsString(new TreeMap<>(Map.of(
                                    "type",
                                    "service_account",
                                    "project_id",
                                    FakeCloudDns.PROJECT,
                                    "private_key_id",
                                    "k1",
                                    "private_key",
                                    pem,
                                    "client_email",
                                    ACCOUNT,
                                    "token_uri",
                                    tokens.resolve("/token").toString()))));
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    static String secret(KeyPair pair) {
        return Base64.getEncoder().encodeToString(pair.getPrivate().getEncoded());
    }

    static Path write(Path file, String text) {
        try {
            return Files.writeString(file, text);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
