package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.controller.http.Rounds;
import dev.trimtab.controller.http.RunningApi;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes the status page to a folder or a bucket. */
class StatusPageCommandIT {
    @TempDir
    Path directory;

    @TempDir
    Path site;

    private RunningApi api;

    @BeforeEach
    void start() throws Exception {
        api = new RunningApi(directory);
    }

    @AfterEach
    void stop() {
        api.close();
    }

    private CommandResult push(Path to) {
        return CommandResult.of("status-page", "push", to.toString(), "--server", api.url);
    }

    private String json() throws Exception {
        return Files.readString(site.resolve("status.json"));
    }

    @Test
    void exactly_two_files_are_written() throws Exception {
        assertThat(push(site))
                .extracting(CommandResult::exit, CommandResult::err)
                .containsExactly(0, "");

        assertThat(json()).contains("\"state\":\"rerouted\"");
        assertThat(Files.readString(site.resolve("index.html"))).contains("www.example.com", "</html>");
        try (Stream<Path> files = Files.list(site)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrder("index.html", "status.json");
        }
    }

    @Test
    void only_a_newer_page_replaces_the_existing_one() throws Exception {
        push(site);
        api.view.set(Optional.of(Rounds.allHealthy()));
        api.now.updateAndGet(now -> now.minus(Duration.ofMinutes(1)));

        assertThat(push(site).out()).startsWith("not changed");
        assertThat(json()).contains("\"state\":\"rerouted\"");

        api.now.updateAndGet(now -> now.plus(Duration.ofSeconds(70)));
        assertThat(push(site).out()).startsWith("operational");
        assertThat(json()).contains("\"state\":\"operational\"");
    }

    @Test
    void an_empty_page_is_not_written_and_a_damaged_one_is_replaced() throws Exception {
        Files.writeString(site.resolve("status.json"), "{\"asOf\":");
        assertThat(push(site).exit()).isZero();
        String before = json();

        api.now.updateAndGet(now -> now.plus(Duration.ofSeconds(10)));
        api.view.set(api.view.get().map(round -> round.with(new TreeMap<>())));
        assertThat(push(site)).satisfies(refused -> {
            assertThat(refused.exit()).isEqualTo(1);
            assertThat(refused.err()).contains("publishes no service");
        });
        assertThat(json()).isEqualTo(before);
    }

    @Test
    @Tag("slow")
    void a_bucket_is_written_with_the_standard_environment_variables() throws Exception {
        try (FakeBucket vendor = new FakeBucket("status", true)) {
            assertThat(pushed(vendor, "s3://status/www")).startsWith("0 ").contains("rerouted as of");
            assertThat(vendor.objects).containsOnlyKeys("www/index.html", "www/status.json");
            assertThat(vendor.objects.get("www/index.html").type()).startsWith("text/html");
            assertThat(pushed(vendor, "s3://status/www"))
                    .startsWith("0 ")
                    .contains("not changed: status.json in s3://status/www");
            assertThat(pushed(vendor, "s3://other")).startsWith("1 ").contains("NoSuchBucket");
            assertThat(pushed(vendor, "s3://a b")).startsWith("2 ").contains("BUCKET/PREFIX");
        }
    }

    /** Exit code and output of the command in its own process, because environment variables belong to a process. */
    private String pushed(FakeBucket vendor, String place) throws Exception {
        ProcessBuilder command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                TrimtabCli.class.getName(),
                "status-page",
                "push",
                place,
                "--server",
                api.url);
        command.environment().putAll(vendor.variables());
        Process process = command.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor() + " " + output;
    }

    @Test
    void a_missing_folder_or_controller_is_reported() {
        assertThat(push(site.resolve("absent")).exit()).isEqualTo(2);
        api.close();
        assertThat(push(site).exit()).isEqualTo(7);
        assertThat(site).isEmptyDirectory();
    }
}
