package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.trimtab.config.SpecReader;
import dev.trimtab.core.event.Event;
import dev.trimtab.operations.contract.DrillStoreContract;
import dev.trimtab.secret.EmergencyAccount;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Links, single sign-on and emergency accounts through the real API. */
class SignInIT extends AgainstRunningApi {
    private static final String PASSWORD = EmergencyAccount.newPassword();
    private static final EmergencyAccount ACCOUNT = EmergencyAccount.of("safe", PASSWORD);
    private static final String FREEZE = "{\"ttl\":\"1h\",\"reason\":\"a test\"}";

    private final ScriptedIdentityProvider provider = new ScriptedIdentityProvider();

    SignInIT() throws IOException {}

    @AfterEach
    void stopProvider() {
        provider.close();
    }

    private void restart(String... variables) throws IOException {
        Files.write(directory.resolve("sign-in.properties"), List.of(variables));
        api.close();
        api = new RunningApi(directory);
    }

    private void pass(Duration time) {
        api.now.updateAndGet(now -> now.plus(time));
    }

    private HttpRequest post(String path, Map<String, String> body) throws Exception {
        return HttpRequest.newBuilder(URI.create(api.url + path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)))
                .build();
    }

    private HttpResponse<String> signIn(Map<String, String> body) throws Exception {
        return client.send(post("/v1/sessions", body), HttpResponse.BodyHandlers.ofString());
    }

    /** Later requests use the session. */
    private JsonNode signedIn(Map<String, String> body) throws Exception {
        HttpResponse<String> answer = signIn(body);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
        JsonNode session = JSON.readTree(answer.body());
        token = session.path("token").asText();
        assertThat(contract().faults("Session", session)).isEmpty();
        return session;
    }

    private void assertRefused(Map<String, String> body, String why) throws Exception {
        HttpResponse<String> answer = signIn(body);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(401);
        assertThat(JSON.readTree(answer.body()).path("detail").asText()).contains(why);
    }

    private Map<String, String> link() throws Exception {
        HttpResponse<String> answer = send("POST", "/v1/sign-in-links", "");
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
        return Map.of("link", JSON.readTree(answer.body()).path("link").asText());
    }

    private List<String> audited() {
        return api.auditLog.chains().values().stream()
                .flatMap(List::stream)
                .map(link -> link.entry().actor() + " " + link.entry().action())
                .toList();
    }

    @Test
    void a_link_signs_in_once_as_its_token_also_after_a_restart() throws Exception {
        Map<String, String> link = link();
        JsonNode session = signedIn(link);

        assertThat(session.toString()).contains("\"name\":\"api-token\"", "\"via\":\"link\"", "[\"view\",\"operate\"]");
        assertThat(send("POST", "/v1/freezes", FREEZE).statusCode()).isEqualTo(201);
        assertProblem(send("POST", "/v1/sign-in-links", ""), 403, "forbidden");
        assertRefused(link, "used already");
        await().untilAsserted(() -> assertThat(audited())
                .contains("api-token sign-in.link", "api-token sign-in", "unknown sign-in.refused"));

        restart();
        assertRefused(link, "used already");
        assertThat(get("/v1/session").body()).contains("api-token").doesNotContain(token);
        pass(Duration.ofHours(12));
        assertThat(get("/v1/session").body()).contains("this session has ended");
    }

    @Test
    void an_old_changed_or_foreign_secret_is_refused() throws Exception {
        Map<String, String> late = link();
        signedIn(link());
        String session = token;
        int middle = session.length() / 2;

        assertRefused(Map.of("link", session.substring(session.indexOf('.') + 1)), "another installation");
        assertRefused(Map.of("link", "ä"), "incomplete");
        for (String forged : List.of(
                session.substring(0, middle)
                        + (session.charAt(middle) == 'A' ? 'B' : 'A')
                        + session.substring(middle + 1),
                "trimtab-session." + late.get("link"),
                "trimtab-session.")) {
            token = forged;
            assertThat(get("/v1/session").statusCode()).isEqualTo(401);
        }
        pass(Duration.ofMinutes(10));
        assertRefused(late, "has expired");

        token = session;
        Path key = directory.resolve("cluster.key");
        String newKey = Base64.getEncoder().encodeToString(new byte[32]) + "\n";
        Files.writeString(key, newKey + Files.readString(key));
        restart();
        assertThat(get("/v1/session").statusCode()).as("while both keys count").isEqualTo(200);
        Files.writeString(key, newKey);
        restart();
        assertThat(get("/v1/session").statusCode()).isEqualTo(401);
    }

    @Test
    void a_session_has_the_limits_of_its_token_and_ends_with_it() throws Exception {
        token = "the-token-of-the-shop-team";
        Instant end = api.now.get().plusSeconds(3600).minusMillis(200);
        Files.writeString(
                directory.resolve("tokens"),
                "shop operator " + SpecReader.digest(token.getBytes(StandardCharsets.UTF_8)) + " " + end
                        + " names=shop.example.com\n");
        Map<String, String> unused = link();

        assertThat(signedIn(link()).path("until").asText()).isEqualTo(end.toString());
        assertProblem(send("POST", "/v1/freezes", FREEZE), 403, "forbidden");

        Files.writeString(directory.resolve("tokens"), "");
        assertThat(get("/v1/session").statusCode()).isEqualTo(401);
        assertRefused(unused, "no longer valid");
    }

    @Test
    void a_sign_out_survives_a_restart_and_reaches_another_controller() throws Exception {
        assertProblem(send("DELETE", "/v1/session", ""), 409, "conflict");
        Map<String, String> link = link();
        signedIn(link);
        assertThat(send("DELETE", "/v1/session", "").statusCode()).isEqualTo(204);
        assertThat(get("/v1/session").statusCode()).isEqualTo(401);
        await().untilAsserted(() -> assertThat(audited()).contains("api-token sign-out"));
        restart();
        assertThat(get("/v1/session").statusCode()).isEqualTo(401);

        byte[] marks = api.signIn.own();
        Files.writeString(directory.resolve("sign-ins.json"), "damaged");
        restart();
        assertThat(get("/v1/session").statusCode()).isEqualTo(200);
        api.signIn.fromPeer(marks);
        assertThat(get("/v1/session").statusCode()).isEqualTo(401);
        assertRefused(link, "used already");
    }

    @Test
    void callers_without_a_token_cannot_send_much_or_fill_the_audit() throws Exception {
        assertThat(signIn(Map.of("link", "x".repeat(9_000))).body()).contains("at most 8192 bytes");
        assertProblem(signIn(Map.of("link", "x", "code", "y")), 400, "validation-failed");
        assertProblem(signIn(Map.of("account", "safe", "password", "x")), 400, "validation-failed");
        for (int i = 0; i < 40; i++) {
            assertRefused(Map.of("link", "x"), "incomplete");
        }
        link();

        await().until(() -> audited().contains("api-token sign-in.link"));
        assertThat(audited()).filteredOn("unknown sign-in.refused"::equals).hasSize(30);
    }

    private void singleSignOn(String roles) throws IOException {
        restart(
                "TRIMTAB_OIDC_ISSUER=" + provider.issuer,
                "TRIMTAB_OIDC_CLIENT_ID=trimtab",
                "TRIMTAB_OIDC_CLIENT_SECRET_FILE=" + Files.writeString(directory.resolve("secret"), "a:b\n"),
                "TRIMTAB_OIDC_ROLES=" + roles);
    }

    private HttpResponse<String> begin() throws Exception {
        return client.send(
                post("/v1/sign-in/requests", Map.of("redirectUri", "https://trimtab.example.com/console/back")),
                HttpResponse.BodyHandlers.ofString());
    }

    private static String parameter(String text, String name) {
        return text.replaceFirst(".*[?& ]" + name + "=([^&]*).*", "$1");
    }

    /** The body with which the browser comes back. */
    private Map<String, String> back(Function<JWTClaimsSet.Builder, String> idToken) throws Exception {
        JsonNode redirect = JSON.readTree(begin().body());
        String url = redirect.path("url").asText();
        provider.idToken = idToken.apply(new JWTClaimsSet.Builder()
                .issuer(provider.issuer)
                .audience("trimtab")
                .subject("4711")
                .issueTime(Date.from(api.now.get()))
                .expirationTime(Date.from(api.now.get().plusSeconds(300)))
                .claim("nonce", parameter(url, "nonce"))
                .claim("preferred_username", "api-token")
                .claim("groups", List.of("staff", "on-call")));
        return Map.of(
                "code", parameter(url, "code_challenge"),
                "state", parameter(url, "state"),
                "pending", redirect.path("pending").asText());
    }

    private Map<String, String> backWith(UnaryOperator<JWTClaimsSet.Builder> change) throws Exception {
        return back(claims -> provider.signed(change.apply(claims).build(), provider.key));
    }

    @Test
    void single_sign_on_gives_the_roles_of_groups_and_a_name_that_no_token_has() throws Exception {
        singleSignOn("on-call=operator");
        Map<String, String> back = backWith(claims -> claims);

        assertThat(signedIn(back).toString()).contains("\"name\":\"sso:api-token\"", "\"roles\":[\"operator\"]");
        byte[] challenge = MessageDigest.getInstance("SHA-256")
                .digest(parameter(provider.asked, "code_verifier").getBytes(StandardCharsets.US_ASCII));
        assertThat(Base64.getUrlDecoder().decode(back.get("code"))).isEqualTo(challenge);
        assertThat(provider.asked)
                .startsWith("Basic "
                        + Base64.getEncoder().encodeToString("trimtab:a%3Ab".getBytes(StandardCharsets.US_ASCII)));
        assertRefused(back, "completed already");

        api.drills.put(DrillStoreContract.access("drill-4", api.now.get()));
        assertThat(send("POST", "/v1/drill-runs/drill-4/check-in", "{}").body()).contains("single sign-on is down");

        provider.key = ScriptedIdentityProvider.newKey();
        signedIn(backWith(claims -> claims));
        singleSignOn("on-call=viewer");
        assertProblem(send("POST", "/v1/freezes", FREEZE), 403, "forbidden");
        singleSignOn("others=operator");
        assertThat(get("/v1/session").statusCode()).isEqualTo(401);
    }

    @Test
    void every_fault_of_an_id_token_or_a_state_is_refused() throws Exception {
        singleSignOn("on-call=operator");
        Date before = Date.from(api.now.get().minusSeconds(120));
        Date later = Date.from(api.now.get().plusSeconds(120));

        assertRefused(back(claims -> provider.signed(claims.build(), ScriptedIdentityProvider.newKey())), "signature");
        assertRefused(back(claims -> new PlainJWT(claims.build()).serialize()), "signature");
        assertRefused(backWith(claims -> claims.issuer("https://other.example.com")), "issuer");
        assertRefused(backWith(claims -> claims.audience("other")), "audience");
        assertRefused(
                backWith(claims -> claims.audience(List.of("trimtab", "other")).claim("azp", "trimtab")), "audience");
        assertRefused(backWith(claims -> claims.claim("azp", "other")), "audience");
        assertRefused(backWith(claims -> claims.claim("nonce", "other")), "nonce");
        assertRefused(backWith(claims -> claims.expirationTime(before)), "expired");
        assertRefused(backWith(claims -> claims.expirationTime(null)), "lacks");
        assertRefused(backWith(claims -> claims.issueTime(later)), "not valid yet");
        assertRefused(backWith(claims -> claims.notBeforeTime(later)), "not valid yet");
        assertRefused(backWith(claims -> claims.claim("preferred_username", "a\nb")), "no usable name");
        assertRefused(backWith(claims -> claims.claim("groups", "sales")), "none of your groups has a role: sales");
        assertRefused(backWith(claims -> claims.claim("groups", null)), "named no groups");

        Map<String, String> back = backWith(claims -> claims);
        assertRefused(Map.of("code", "x", "state", "other", "pending", back.get("pending")), "another browser");
        pass(Duration.ofMinutes(10));
        assertRefused(back, "longer than 10 minutes");
    }

    @Test
    void a_sign_in_causes_one_request_for_a_token_and_stops_no_other() throws Exception {
        singleSignOn("on-call=operator");
        Map<String, String> back = back(claims -> "no token");
        assertRefused(back, "signature");

        provider.asked = "";
        assertRefused(
                Map.of("code", "other", "state", back.get("state"), "pending", back.get("pending")), "has failed");
        assertThat(provider.asked).isEmpty();
        signedIn(backWith(claims -> claims));
    }

    @Test
    void a_sign_out_ends_an_open_event_stream() throws Exception {
        signedIn(link());
        HttpResponse<InputStream> stream = client.send(
                HttpRequest.newBuilder(URI.create(api.url + "/v1/events/stream"))
                        .header("Authorization", "Bearer " + token)
                        .build(),
                HttpResponse.BodyHandlers.ofInputStream());
        assertThat(stream.statusCode()).isEqualTo(200);
        try (InputStream events = stream.body()) {
            assertThat(events.readNBytes(13)).asString().isEqualTo("retry: 3000\n\n");
            assertThat(send("DELETE", "/v1/session", "").statusCode()).isEqualTo(204);
            api.journal.accept(Event.of(Event.Type.EMERGENCY_SIGN_IN, api.now.get(), "no longer for this client"));

            assertThatThrownBy(events::read).isInstanceOf(IOException.class);
        }
    }

    @Test
    void sessions_links_and_alarms_from_a_clock_that_was_a_year_ahead_do_not_count() throws Exception {
        emergencyAccounts(ACCOUNT.line());
        pass(Duration.ofDays(365));
        Map<String, String> unused = link();
        String fromLink = signedIn(link()).path("token").asText();
        signedIn(emergency(PASSWORD, ""));
        assertThat(api.signIn.emergency().uses()).hasSize(1);

        pass(Duration.ofDays(-365));
        assertThat(api.signIn.emergency().uses()).isEmpty();
        assertThat(get("/v1/session").statusCode()).isEqualTo(401);
        assertThat(api.signIn.session(fromLink)).isEmpty();
        assertRefused(unused, "clock is ahead");

        pass(Duration.ofDays(365).minusMinutes(5));
        assertThat(get("/v1/session").statusCode()).as("a small difference").isEqualTo(200);
        assertThat(api.signIn.emergency().uses()).hasSize(1);
    }

    @Test
    void a_later_line_replaces_the_password_of_an_account_and_is_reported() throws Exception {
        String newer = EmergencyAccount.newPassword();
        emergencyAccounts(
                ACCOUNT.line() + "\n" + EmergencyAccount.of("Safe", newer).line());

        assertRefused(emergency(PASSWORD, ""), "password is wrong");
        for (int i = 0; i < 6; i++) {
            signedIn(emergency(newer, ""));
        }
        assertThat(get("/readyz").body()).contains("Safe more than once");
    }

    @Test
    void a_wrong_or_dead_provider_is_named_and_sessions_go_on() throws Exception {
        singleSignOn("on-call=operator");
        signedIn(backWith(claims -> claims));
        assertThat(get("/v1/sign-in").body()).contains("\"reachable\":true", "\"emergency\":false");

        provider.namedIssuer = "https://other.example.com";
        assertThat(begin().body()).contains("TRIMTAB_OIDC_ISSUER must be exactly that");
        provider.close();
        assertProblem(begin(), 503, "identity-provider-unavailable");
        assertThat(get("/v1/sign-in").body()).contains("\"reachable\":false");
        assertThat(get("/v1/overview").statusCode()).isEqualTo(200);
    }

    @Test
    void a_provider_with_a_private_ca_is_trusted_only_with_its_file() throws Exception {
        X509Bundle ca = new CertificateBuilder()
                .subject("CN=private")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        X509Bundle own = new CertificateBuilder()
                .subject("CN=provider")
                .addSanIpAddress("127.0.0.1")
                .buildIssuedBy(ca);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(own.toKeyManagerFactory().getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        try (ScriptedIdentityProvider secure = new ScriptedIdentityProvider(server)) {
            String variables = "TRIMTAB_OIDC_ISSUER=" + secure.issuer
                    + "\nTRIMTAB_OIDC_CLIENT_ID=trimtab\nTRIMTAB_OIDC_ROLES=a=viewer";
            restart(variables);
            assertProblem(begin(), 503, "identity-provider-unavailable");

            restart(
                    variables,
                    "TRIMTAB_OIDC_CA_FILE=" + Files.writeString(directory.resolve("ca"), ca.getCertificatePEM()));
            assertThat(begin().body()).contains(secure.issuer + "/auth?");
        }
    }

    @Test
    void one_name_cannot_sign_in_without_end_and_stops_no_other() throws Exception {
        for (int i = 0; i < 200; i++) {
            assertThat(signIn(link()).statusCode()).isEqualTo(201);
        }
        assertRefused(link(), "api-token has signed in 200 times");

        token = RunningApi.tokenOf(Caller.Role.VIEWER);
        assertThat(signedIn(link()).path("permissions")).hasToString("[\"view\"]");
    }

    private void emergencyAccounts(String lines) throws IOException {
        restart("TRIMTAB_EMERGENCY_ACCOUNTS_FILE=" + Files.writeString(directory.resolve("accounts"), lines));
    }

    private static Map<String, String> emergency(String password, String code) {
        return Map.of("account", "safe", "password", password, "reason", "the IdP is down", "oneTimeCode", code);
    }

    private List<String> atOnce(int times, Map<String, String> body) throws Exception {
        List<CompletableFuture<HttpResponse<String>>> answers = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            answers.add(client.sendAsync(post("/v1/sessions", body), HttpResponse.BodyHandlers.ofString()));
        }
        return answers.stream().map(answer -> answer.join().body()).toList();
    }

    @Test
    void an_emergency_account_operates_for_an_hour_is_an_alarm_and_outsiders_cannot_lock_it() throws Exception {
        emergencyAccounts("a-password-by-mistake\n" + ACCOUNT.line());
        assertThat(get("/readyz").body()).contains("a line that is no account").doesNotContain("by-mistake");
        assertThat(atOnce(20, emergency("a guess", ""))).allMatch(body -> body.contains("password is wrong"));

        JsonNode session = signedIn(emergency(PASSWORD.replace('-', ' '), ""));
        assertThat(session.toString()).contains("\"name\":\"emergency:safe\"", "[\"view\",\"operate\"]");
        JsonNode overview = JSON.readTree(get("/v1/overview").body());
        assertThat(overview.path("level").asText()).isEqualToIgnoringCase("alarm");
        assertThat(overview.path("sentence").asText()).contains("emergency:safe", "the IdP is down");
        assertThat(contract().faults("Overview", overview)).isEmpty();
        assertThat(api.journal
                        .newest(9, event -> event.type() == Event.Type.EMERGENCY_SIGN_IN)
                        .entries())
                .hasSize(1);
        await().untilAsserted(() -> assertThat(audited()).contains("emergency:safe sign-in.emergency"));

        emergencyAccounts(ACCOUNT.line());
        assertThat(get("/metrics").body()).contains("trimtab_emergency_sign_ins 1.0");
        assertThat(get("/v1/session").statusCode()).isEqualTo(200);
        Files.writeString(directory.resolve("accounts"), "# none");
        assertThat(get("/v1/session").statusCode()).isEqualTo(401);
        Files.writeString(directory.resolve("accounts"), ACCOUNT.line());
        pass(Duration.ofHours(1));
        assertThat(get("/v1/session").statusCode()).isEqualTo(401);
        assertThat(get("/metrics").body()).contains("trimtab_emergency_sign_ins 0.0");
    }

    /** Key, time and code are from RFC 6238, appendix B. */
    @Test
    void a_one_time_code_works_once_and_guesses_are_limited() throws Exception {
        emergencyAccounts(ACCOUNT.line() + " totp:GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ");
        api.now.set(Instant.ofEpochSecond(2_000_000_000 - 60));
        assertThat(atOnce(7, emergency(PASSWORD, "000000")))
                .filteredOn(body -> body.contains("5 attempts a minute"))
                .hasSize(2);

        pass(Duration.ofMinutes(1));
        assertRefused(emergency(PASSWORD + "x", "279037"), "password is wrong");
        signedIn(emergency(PASSWORD, "279037"));
        assertRefused(emergency(PASSWORD, "279037"), "used already");
    }
}
