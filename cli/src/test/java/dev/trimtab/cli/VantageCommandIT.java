package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.contract.FreePort;
import dev.trimtab.controller.enrol.VantageIssuer;
import dev.trimtab.controller.http.RunningApi;
import dev.trimtab.link.EnrolToken;
import dev.trimtab.link.TlsFiles;
import dev.trimtab.link.message.KeyPem;
import dev.trimtab.link.pki.Certificates;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Enrols vantages over the real API, and refuses invalid tokens and identities. */
@SuppressWarnings("NullAway.Init") // set before each test
class VantageCommandIT {
    @TempDir
    Path directory;

    private RunningApi api;
    private KeyPair link;

    private static CommandResult run(String... arguments) {
        return CommandResult.of(arguments);
    }

    private static void pki(String... arguments) {
        List<String> all = new ArrayList<>(List.of("pki"));
        all.addAll(List.of(arguments));
        assertThat(run(all.toArray(String[]::new)).exit()).isZero();
    }

    /** Gateways and the API share one CA; enrolled vantages get their certificates from another CA. */
    @BeforeEach
    void start() throws Exception {
        for (String pki : List.of("pki", "issuer")) {
            pki("init", "--name", pki, "--dir", at(pki));
        }
        for (String server : List.of("gateway/one", "gateway/other")) {
            pki("issue", server, "--host", "localhost", "--dir", at("pki"));
        }
        Files.writeString(
                directory.resolve("both.crt"),
                Files.readString(directory.resolve("pki/ca/ca.crt"))
                        + Files.readString(directory.resolve("issuer/ca/ca.crt")));
        link = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        api = api("one");
    }

    private RunningApi api(String certificate) throws IOException {
        Path certificates = directory.resolve("pki/gateway").resolve(certificate);
        Path ca = directory.resolve("issuer/ca");
        return new RunningApi(
                directory,
                Optional.empty(),
                Optional.of(TlsFiles.Settings.withoutClientCertificates(
                        certificates.resolve("tls.crt"), certificates.resolve("tls.key"))),
                Optional.of(new VantageIssuer(
                        TlsFiles.Settings.withoutClientCertificates(ca.resolve("tls.crt"), ca.resolve("tls.key")),
                        new TlsFiles.Settings(
                                certificates.resolve("tls.crt"),
                                certificates.resolve("tls.key"),
                                directory.resolve("both.crt")),
                        link.getPrivate())));
    }

    @AfterEach
    void stop() {
        api.close();
    }

    private String at(String name) {
        return directory.resolve(name).toString();
    }

    private CommandResult token(String role) throws IOException {
        return token(role, "fra");
    }

    private CommandResult token(String role, String vantage, String... more) throws IOException {
        Path file = Files.writeString(directory.resolve("role"), role.repeat(16));
        List<String> arguments = new ArrayList<>(List.of(
                "vantage",
                "token",
                vantage,
                "--gateways",
                "gw.example.com:7443",
                "--reason",
                "a new place",
                "--server",
                api.url,
                "--token-file",
                file.toString(),
                "--ca-file",
                at("pki/ca/ca.crt")));
        arguments.addAll(List.of(more));
        return run(arguments.toArray(String[]::new));
    }

    private CommandResult enrol(String token, String folder) throws IOException {
        Path file = Files.writeString(directory.resolve("once"), token);
        return run("vantage", "enrol", "--token", file.toString(), "--dir", at(folder));
    }

    @Test
    void a_token_enrols_only_one_machine() throws Exception {
        String token = token("config-admin").out();

        CommandResult first = enrol(token, "new");
        assertThat(first.err()).isEmpty();

        Path made = directory.resolve("new");
        String signing = KeyPem.base64(KeyPem.readPublic(Files.readString(made.resolve("signing.pub"))));
        assertThat(first.out()).contains("vantage fra", "publicKey: \"" + signing + "\"");
        assertThat(KeyPem.readPublic(Files.readString(made.resolve("controller.pub"))))
                .isEqualTo(link.getPublic());
        assertThat(Files.readString(made.resolve("ca.crt")))
                .as("the issuing key cannot create a gateway certificate")
                .isEqualTo(Files.readString(directory.resolve("pki/ca/ca.crt")));
        assertThat(Files.readString(made.resolve("agent.env")))
                .contains("TRIMTAB_VANTAGE=fra\n", "TRIMTAB_GATEWAYS=gw.example.com:7443\n");
        for (String secret : List.of("tls.key", "signing.key")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(made.resolve(secret))))
                    .isEqualTo("rw-------");
        }
        X509Certificate certificate = certificate(made.resolve("tls.crt"));
        certificate.verify(certificate(directory.resolve("issuer/ca/tls.crt")).getPublicKey());
        assertThat(certificate.getSubjectAlternativeNames().toString()).isEqualTo("[[6, trimtab:vantage:fra]]");
        Vertx vertx = Vertx.vertx();
        try {
            assertThat(new TlsFiles(
                                    vertx,
                                    new TlsFiles.Settings(
                                            made.resolve("tls.crt"), made.resolve("tls.key"), made.resolve("ca.crt")))
                            .changed())
                    .as("the agent can read its settings")
                    .containsInstanceOf(TlsFiles.Reading.Good.class);
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }

        CommandResult second = enrol(token, "second");
        assertThat(second.exit()).isEqualTo(ExitCode.ERROR.code());
        assertThat(second.err()).contains("the token was used already, at 2026-11-24T10:00:00Z");
        assertThat(directory.resolve("second")).isEmptyDirectory();
        assertThat(api.auditLog.chains().toString())
                .contains(
                        "enrol.invite",
                        "the-config-admin",
                        certificate.getSerialNumber().toString(16),
                        signing)
                .doesNotContain(EnrolToken.parse(token).orElseThrow().secret());
    }

    private static X509Certificate certificate(Path file) throws Exception {
        try (var text = Files.newInputStream(file)) {
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(text);
        }
    }

    @Test
    void a_new_token_renews_the_certificate_and_keeps_the_signing_key() throws Exception {
        enrol(token("config-admin").out(), "new");
        Path made = directory.resolve("new");
        X509Certificate before = certificate(made.resolve("tls.crt"));
        String signing = Files.readString(made.resolve("signing.key"));

        assertThat(enrol(token("config-admin", "ams").out(), "new").err())
                .contains("the token is for vantage ams, but the machine's folder belongs to vantage fra");
        assertThat(certificate(made.resolve("tls.crt"))).isEqualTo(before);

        assertThat(enrol(token("config-admin").out(), "new").exit()).isZero();
        assertThat(certificate(made.resolve("tls.crt"))).isNotEqualTo(before);
        assertThat(Files.readString(made.resolve("signing.key"))).isEqualTo(signing);
    }

    @Test
    void a_token_may_be_pasted_with_line_breaks_and_quotes() throws Exception {
        String token = token("config-admin").out().strip();

        String pasted =
                " \u201ctrimtab-agent join " + token.substring(0, 70) + "\r\n  " + token.substring(70) + "\u201d\n";
        assertThat(enrol(pasted, "new").err()).isEmpty();
        assertThat(api.keys).containsOnlyKeys("fra");
    }

    @Test
    void an_unreachable_controller_does_not_use_up_the_token() throws Exception {
        EnrolToken token = EnrolToken.parse(token("config-admin").out()).orElseThrow();
        int closed = FreePort.any();

        assertThat(enrol(at(token, "https://localhost:" + closed), "new").err())
                .contains("cannot connect", "firewalls allow TCP port " + closed, "The token is still valid");
        assertThat(enrol(at(token, "https://localhost:" + closed, api.url), "new")
                        .exit())
                .as("the next address")
                .isZero();
    }

    private static String at(EnrolToken token, String... servers) {
        return new EnrolToken(Stream.of(servers).map(URI::create).toList(), token.pin(), token.ca(), token.secret())
                .text();
    }

    @Test
    void a_machine_trusts_only_the_ca_of_its_token() throws Exception {
        EnrolToken token = EnrolToken.parse(token("config-admin").out()).orElseThrow();
        Optional<String> other = Optional.of(EnrolToken.hash(new byte[0]));

        assertThat(enrol(new EnrolToken(token.servers(), token.pin(), other, token.secret()).text(), "new")
                        .err())
                .contains("another CA than the one in the token");
        assertThat(directory.resolve("new/ca.crt")).doesNotExist();

        assertThat(enrol(token("config-admin").out(), "new").exit()).isZero();
        byte[] trusted = Certificates.certificates(Files.readString(directory.resolve("new/ca.crt")))
                .getFirst()
                .getEncoded();
        assertThat(token.ca()).contains(EnrolToken.hash(trusted));
    }

    @Test
    void the_vantage_is_added_to_a_local_file_on_request() throws Exception {
        Path file = Files.copy(Path.of("..", "docs", "examples", "small.yaml"), directory.resolve("trimtab.yaml"));
        String before = Files.readString(file);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));

        assertThat(token("config-admin", "iad", "--network", "AS64503", "--region", "us", "--add-to", file.toString())
                        .err())
                .contains("was not changed", "us");
        assertThat(Files.readString(file)).isEqualTo(before);

        assertThat(token("operator", "iad", "--network", "AS64503", "--region", "eu", "--add-to", file.toString())
                        .exit())
                .isEqualTo(ExitCode.NOT_ALLOWED.code());
        assertThat(Files.readString(file)).as("only with a token").isEqualTo(before);

        CommandResult added =
                token("config-admin", "iad", "--network", "AS64503", "--region", "eu", "--add-to", file.toString());
        assertThat(added.err()).contains("added vantage iad to " + file);
        assertThat(EnrolToken.parse(added.out())).isPresent();
        assertThat(Files.readString(file))
                .isEqualTo(before.replace("\nprobes:", "\n  - { name: iad, region: eu, network: AS64503 }\nprobes:"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-r-----");
    }

    @Test
    void a_dry_run_creates_no_token_ends_none_and_edits_no_file() throws Exception {
        Path file = Files.copy(Path.of("..", "docs", "examples", "small.yaml"), directory.resolve("trimtab.yaml"));
        String earlier = token("config-admin", "iad").out();
        String before = Files.readString(file) + api.auditLog.chains() + api.keys;
        String[] add = {"--dry-run", "--network", "AS64503", "--region", "eu", "--add-to", file.toString()};

        assertThat(token("config-admin", "iad", add))
                .isEqualTo(new CommandResult(
                        0,
                        "a token for vantage iad would be valid until 2026-11-24T11:00:00Z; nothing was changed\n",
                        "would add vantage iad to " + file + "\n"));
        assertThat(token("config-admin", "iad", "--dry-run", "--ttl", "25h").exit())
                .isEqualTo(ExitCode.USAGE.code());

        assertThat(Files.readString(file) + api.auditLog.chains() + api.keys).isEqualTo(before);
        assertThat(enrol(earlier, "new").exit()).isZero();
        assertThat(token("operator", "iad", add).exit()).isEqualTo(ExitCode.NOT_ALLOWED.code());
    }

    @Test
    void a_man_in_the_middle_does_not_get_the_token() throws Exception {
        EnrolToken token = EnrolToken.parse(token("config-admin").out()).orElseThrow();
        Path elsewhere = Files.createDirectory(directory.resolve("between"));
        Path certificates = directory.resolve("pki/gateway/other");
        try (RunningApi between = new RunningApi(
                elsewhere,
                Optional.empty(),
                Optional.of(TlsFiles.Settings.withoutClientCertificates(
                        certificates.resolve("tls.crt"), certificates.resolve("tls.key"))))) {
            // The same name and CA, but another key.
            assertThat(enrol(at(token, between.url), "new").err())
                    .contains("has a different key than the server that issued the token");
        }
        assertThat(enrol(token.text(), "new").exit()).isZero();
    }

    @Test
    void a_misconfigured_issuer_does_not_use_up_the_token() throws Exception {
        String token = token("config-admin").out();
        Path key = directory.resolve("issuer/ca/tls.key");
        String right = Files.readString(key);

        Files.writeString(key, Files.readString(directory.resolve("pki/ca/tls.key")));
        assertThat(enrol(token, "new").err()).contains("the issuing CA cannot be used");

        Files.writeString(key, right);
        assertThat(enrol(token, "new").exit()).isZero();
    }

    @Test
    void a_folder_that_is_not_writable_does_not_use_up_the_token() throws Exception {
        String token = token("config-admin").out();
        Files.writeString(directory.resolve("file"), "a file");

        assertThat(enrol(token, "file/new").exit()).isEqualTo(ExitCode.ERROR.code());
        assertThat(enrol(token, "new").exit()).isZero();
    }

    @Test
    void expired_and_damaged_tokens_and_insufficient_roles_are_refused() throws Exception {
        String token = token("config-admin").out();
        api.now.set(api.now.get().plus(Duration.ofHours(1)));

        assertThat(enrol(token, "new").err()).contains("the token has expired");
        assertThat(enrol(token.strip().substring(0, 90), "new").err()).contains("this is no complete token");
        assertThat(token("operator").exit()).isEqualTo(ExitCode.NOT_ALLOWED.code());
        assertThat(directory.resolve("new")).isEmptyDirectory();
    }

    @Test
    void without_an_issuing_key_it_explains_the_manual_steps() throws Exception {
        api.close();
        Path certificates = directory.resolve("pki/gateway/one");
        api = new RunningApi(
                directory,
                Optional.empty(),
                Optional.of(TlsFiles.Settings.withoutClientCertificates(
                        certificates.resolve("tls.crt"), certificates.resolve("tls.key"))));

        assertThat(token("config-admin").err()).contains("trimtab pki issue vantage/NAME");
    }
}
