package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.controller.http.RunningApi;
import dev.trimtab.secret.EmergencyAccount;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SignInCommandsIT {
    @TempDir
    Path directory;

    private static CommandResult console(RunningApi api, String... more) {
        return CommandResult.of(Stream.concat(
                        Stream.of("console", "--server", api.url, "--token-file", api.tokenFile.toString()),
                        Stream.of(more))
                .toArray(String[]::new));
    }

    @Test
    void console_prints_one_line_with_the_secret_in_the_fragment() throws Exception {
        try (RunningApi api = new RunningApi(directory)) {
            assertThat(console(api).out().strip()).matches(api.url + "/console/sign-in#link=[\\w-]{100,200}");

            JsonNode json = new ObjectMapper()
                    .readTree(console(api, "-o", "json", "--url", "https://example.com/trimtab/")
                            .out());
            assertThat(json.path("url").asText())
                    .isEqualTo("https://example.com/trimtab/console/sign-in#link="
                            + json.path("link").asText());
            assertThat(console(api, "--url", "example.com").exit()).isEqualTo(2);
        }
    }

    @Test
    void the_line_of_an_emergency_account_admits_its_password_and_does_not_contain_it() {
        CommandResult made = CommandResult.of("emergency-account", "safe-1", "--one-time-codes");
        String password = made.err().replaceFirst("(?s).*Password: (\\S+).*", "$1");
        EmergencyAccount account = EmergencyAccount.parse(made.out()).orElseThrow();

        assertThat(account.admits(password)).isTrue();
        assertThat(made.out()).doesNotContain(password);
        assertThat(made.err()).contains(account.codeKey().orElseThrow());
        assertThat(CommandResult.of("emergency-account", "a:b").exit()).isEqualTo(2);
    }
}
