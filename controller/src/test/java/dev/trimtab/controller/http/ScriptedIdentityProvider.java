package dev.trimtab.controller.http;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.function.Supplier;

/** An OpenID provider that answers with any ID token that a test wants, which a real one would refuse to do. */
final class ScriptedIdentityProvider implements AutoCloseable {
    final String issuer;
    volatile ECKey key = newKey();
    volatile String idToken = "";
    volatile String namedIssuer;
    /** The header {@code Authorization} and the body of the last request for a token. */
    volatile String asked = "";

    private final HttpServer server;

    ScriptedIdentityProvider() throws IOException {
        this(HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0));
    }

    /** @param server bound to 127.0.0.1, and not started */
    ScriptedIdentityProvider(HttpServer server) {
        this.server = server;
        issuer = (server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:"
                + server.getAddress().getPort();
        namedIssuer = issuer;
        serve(
                "/.well-known/openid-configuration",
                () -> new JsonObject()
                        .put("issuer", namedIssuer)
                        .put("authorization_endpoint", issuer + "/auth")
                        .put("token_endpoint", issuer + "/token")
                        .put("jwks_uri", issuer + "/keys")
                        .encode());
        serve("/keys", () -> new JWKSet(key).toString());
        serve("/token", () -> new JsonObject().put("id_token", idToken).encode());
        server.start();
    }

    private void serve(String path, Supplier<String> json) {
        server.createContext(path, exchange -> {
            try (exchange) {
                if (exchange.getRequestMethod().equals("POST")) {
                    asked = exchange.getRequestHeaders().getFirst("Authorization") + " "
                            + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
                }
                byte[] body = json.get().getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
    }

    static ECKey newKey() {
        try {
            return new ECKeyGenerator(Curve.P_256)
                    .keyID(UUID.randomUUID().toString())
                    .generate();
        } catch (JOSEException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Names the provider's key, whichever signs. */
    String signed(JWTClaimsSet claims, ECKey signer) {
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).build(), claims);
        try {
            token.sign(new ECDSASigner(signer));
        } catch (JOSEException impossible) {
            throw new IllegalStateException(impossible);
        }
        return token.serialize();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
