package dev.trimtab.provider.aws;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.spec.CredentialSpec;
import dev.trimtab.http.Http;
import dev.trimtab.http.Proxies;
import dev.trimtab.provider.session.Session;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.Result;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Profiles in the files of AWS' own tools, compared with botocore where that needs no service. */
class ProfileKeysTest {
    private static final AccessKey PERSON = new AccessKey("AKIDPERSON", "canary-secret-of-a-person", Optional.empty());

    private final Vertx vertx = Vertx.vertx();
    private final Http http = new Http(vertx, Proxies.NONE);
    private final FakeKeyIssuer issuer = new FakeKeyIssuer(keys -> {});

    @TempDir
    Path home;

    @BeforeEach
    void files() throws IOException {
        Files.createDirectories(home.resolve(".aws/sso/cache"));
        Files.writeString(home.resolve(".aws/config"), """
                # a comment
                [default]
                region = eu-west-1
                s3 =
                  max_concurrent_requests = 20
                [profile both]
                aws_access_key_id = AKIDCONFIG
                aws_secret_access_key = canary-secret-of-the-config-file
                [profile "two words"]
                aws_access_key_id=AKIDWORDS
                aws_secret_access_key=canary=secret/with+signs
                [profile command]
                credential_process = %s 'with "two" words' back\\\\slash "$HOME; exit 1"
                [profile person]
                aws_access_key_id = AKIDPERSON
                aws_secret_access_key = canary-secret-of-a-person
                [profile role]
                role_arn = %s
                external_id = shared-with-trimtab
                source_profile = person
                [profile loop]
                role_arn = %s
                source_profile = pool
                [profile pool]
                role_arn = %s
                source_profile = loop
                [profile instance]
                role_arn = %s
                external_id = shared-with-trimtab
                credential_source = Ec2InstanceMetadata
                [profile mfa]
                role_arn = %s
                source_profile = person
                mfa_serial = arn:aws:iam::111122223333:mfa/person
                [profile sso]
                sso_session = company
                sso_account_id = 111122223333
                sso_role_name = Dns
                [sso-session company]
                sso_region = eu-west-1
                sso_start_url = https://company.awsapps.com/start
                """.formatted(
                        command(
                                "printer",
                                "printf '{\"Version\":1,\"AccessKeyId\":\"AKID%s\","
                                        + "\"SecretAccessKey\":\"canary-secret-of-a-command\"}' \"$#\""),
                        FakeKeyIssuer.ROLE,
                        FakeKeyIssuer.ROLE,
                        FakeKeyIssuer.ROLE,
                        FakeKeyIssuer.ROLE,
                        FakeKeyIssuer.ROLE));
        Files.writeString(home.resolve(".aws/credentials"), """
                [default]
                aws_access_key_id = AKIDDEFAULT
                aws_secret_access_key = canary-secret-of-the-default
                aws_session_token = canary-token-of-the-default
                [both]
                aws_access_key_id = AKIDCREDENTIALS
                aws_secret_access_key = canary-secret-of-the-credentials-file
                """);
    }

    @AfterEach
    void close() {
        http.close();
        issuer.close();
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    private Path command(String name, String script) throws IOException {
        Path file = Files.writeString(home.resolve(name), "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
        return file;
    }

    private Map<String, String> variables(String... more) {
        Map<String, String> variables = new HashMap<>(Map.of(
                "HOME", home.toString(),
                "PATH", "/usr/bin:/bin",
                "AWS_ENDPOINT_URL_STS", issuer.endpoint().toString(),
                "AWS_ENDPOINT_URL_SSO", issuer.endpoint().toString(),
                "AWS_EC2_METADATA_SERVICE_ENDPOINT", issuer.endpoint().toString(),
                "AWS_REGION", "us-east-1"));
        for (int i = 0; i < more.length; i += 2) {
            variables.put(more[i], more[i + 1]);
        }
        return variables;
    }

    private Result<AccessKey> found(Map<String, String> variables, String... settings) {
        Optional<CredentialSpec> credential = Optional.empty();
        if (settings.length > 0) {
            TreeMap<String, String> all = new TreeMap<>();
            for (int i = 0; i < settings.length; i += 2) {
                all.put(settings[i], settings[i + 1]);
            }
            credential = Optional.of(new CredentialSpec("dns", "aws", all));
        }
        return new AwsCredentials(http, variables, InstantSource.system(), alarm -> {})
                .of(credential, Optional.empty())
                .read();
    }

    private String idOf(String profile) {
        Result<AccessKey> reading = found(variables("AWS_PROFILE", profile));
        return reading instanceof Result.Success(AccessKey keys) ? keys.accessKey() : reading.toString();
    }

    private String problemOf(String profile) {
        Result<AccessKey> reading = found(variables("AWS_PROFILE", profile));
        assertThat(reading.toString()).doesNotContain("canary");
        return reading.failure().map(ApiFailure::details).orElse("");
    }

    @Test
    void keys_are_found_where_botocore_finds_them() {
        List<Map<String, String>> cases = List.of(
                variables(),
                variables("AWS_PROFILE", "both"),
                variables("AWS_PROFILE", "two words"),
                variables("AWS_PROFILE", "command"),
                variables(
                        "AWS_PROFILE",
                        "person",
                        "AWS_SHARED_CREDENTIALS_FILE",
                        home.resolve("none").toString()),
                variables(
                        "AWS_PROFILE",
                        "both",
                        "AWS_ACCESS_KEY_ID",
                        "AKIDVARIABLE",
                        "AWS_SECRET_ACCESS_KEY",
                        "canary-secret-of-a-variable"));
        List<ObjectNode> questions = new ArrayList<>();
        for (Map<String, String> variables : cases) {
            ObjectNode question = Botocore.ask("profile");
            variables.forEach(question.putObject("variables")::put);
            questions.add(question);
        }

        List<JsonNode> theirs = Botocore.answers(questions);

        for (int i = 0; i < cases.size(); i++) {
            JsonNode keys = theirs.get(i);
            assertThat(found(cases.get(i)))
                    .as("%s", cases.get(i))
                    .isEqualTo(Result.of(new AccessKey(
                            keys.path(0).asText(),
                            keys.path(1).asText(),
                            Optional.ofNullable(keys.path(2).textValue()))));
        }
    }

    @Test
    void a_role_is_assumed_with_the_keys_of_another_profile_or_of_the_platform() {
        issuer.mayAssumeRole(PERSON);
        assertThat(idOf("role")).isEqualTo("ASIA1");
        assertThat(idOf("instance")).as("the instance gets the second session").isEqualTo("ASIA3");

        assertThat(found(
                        variables(),
                        "profile",
                        "person",
                        "roleArn",
                        FakeKeyIssuer.ROLE,
                        "externalId",
                        "shared-with-trimtab"))
                .isInstanceOf(Result.Success.class);
        assertThat(found(variables(), "profile", "person", "roleArn", FakeKeyIssuer.ROLE)
                        .toString())
                .contains("AccessDenied")
                .doesNotContain("canary");
        assertThat(found(variables(), "profile", "person")).isEqualTo(Result.of(PERSON));
    }

    @Test
    void a_person_who_has_signed_in_gets_keys_until_the_sign_in_ends() throws IOException {
        // Named by the SHA-1 hash of "company".
        Path cache = home.resolve(".aws/sso/cache/71b21161ffa1e6516bcc072aaf5ef38cbe85b511.json");
        assertThat(problemOf("sso")).contains(cache.toString(), "aws sso login --profile sso");
        String token = "{\"accessToken\":\"" + FakeKeyIssuer.TOKEN + "\",\"expiresAt\":\"%s\"}";
        Files.writeString(cache, token.formatted(Instant.now().plusSeconds(600)));
        assertThat(idOf("sso")).isEqualTo("ASIA1");

        Files.writeString(cache, token.formatted("2026-01-01T00:00:00UTC"));
        assertThat(problemOf("sso")).contains("has ended", "aws sso login --profile sso");
    }

    @Test
    void unusable_profiles_are_explained() {
        assertThat(problemOf("nobody")).contains("nobody is not in", ".aws/config");
        assertThat(problemOf("loop")).contains("uses itself");
        assertThat(problemOf("mfa")).contains("MFA");
    }

    @Test
    void a_command_is_limited_in_time_and_output_and_gets_no_shell() throws IOException {
        assertThat(issued(Duration.ofMillis(300), command("slow", "sleep 60").toString()))
                .contains("did not end within");
        assertThat(issued(
                        Duration.ofSeconds(10),
                        command("long", "head -c 70000 /dev/zero").toString()))
                .contains("more than 65536 bytes");
        assertThat(issued(
                        Duration.ofSeconds(10),
                        command("broken", "echo canary; echo canary >&2; exit 3")
                                .toString()))
                .contains("status 3");
        assertThat(issued(Duration.ofSeconds(10), "/bin/echo", "canary")).contains("printed no keys");
        assertThat(issued(Duration.ofSeconds(10), home + "/none")).contains("cannot be started");
    }

    private String issued(Duration limit, String... command) {
        CredentialProcess process = new CredentialProcess(List.of(command), variables(), limit, InstantSource.system());
        Result<Session<AccessKey>> issued = process.issue(Duration.ofSeconds(1));
        assertThat(process + " " + issued).doesNotContain("canary");
        return issued.toString();
    }
}
