package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The pages stay small with many names. It prints their times, which docs/measurements.md has. */
@Tag("console")
class ConsoleSizeIT {
    private static final int BYTES_MAX = 150_000;
    private static final int TIMES = 21;
    private static final String INCOMPLETE = "cannot be read now";

    @TempDir
    Path folder;

    private String cookie = "";

    @ParameterizedTest
    @ValueSource(ints = {10, 10_000})
    void every_page_with_its_files_is_small(int names) throws Exception {
        try (SmallFleet fleet = new SmallFleet(folder, 1, names, 3, "-Xmx1g");
                HttpClient http = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .build()) {
            Files.writeString(
                    folder.resolve("trimtab.yaml"),
                    fleet.configuration().text().replace("interval: 1s", "interval: 10s"));
            fleet.start(0, "-XX:TieredStopAtLevel=4");
            fleet.watch();
            fleet.await("all names", () -> fleet.get(0, "/v1/overview?limit=0").contains("names as configured"));
            String console = fleet.url(0) + "/console/";
            String link = fleet.post(0, "/v1/sign-in-links", "{}").path("link").asText();
            cookie = http.send(
                            HttpRequest.newBuilder(URI.create(console + "sign-in"))
                                    .header("Content-Type", "application/x-www-form-urlencoded")
                                    .POST(HttpRequest.BodyPublishers.ofString("link=" + link))
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .headers()
                    .firstValue("Set-Cookie")
                    .orElseThrow()
                    .split(";", 2)[0];
            fleet.await("the forecast", () -> get(http, console).contains("If edge-a failed"));
            assertThat(get(http, console + "?search=n9.")).contains("1 of 1");

            measure(fleet, http, console, names + " names, quiet");
            fleet.vantages().forEach(vantage -> vantage.seesFailing("edge-a"));
            fleet.await("the failover", () -> get(http, console).contains("DNS sends no"));
            measure(fleet, http, console, names + " names, outage");
        }
    }

    private void measure(SmallFleet fleet, HttpClient http, String console, String state) throws Exception {
        int files = bytes(get(http, console + "console.css")
                + get(http, console + "console.js")
                + get(http, console + "icon.svg"));
        for (String page : List.of("", "?search=n99", "name?name=n0.here.example", "timeline", "drills", "vantages")) {
            long[] millis = new long[TIMES];
            String html = "";
            for (int i = 0; i < TIMES; i++) {
                long began = System.nanoTime();
                html = complete(fleet, http, console + page);
                millis[i] = (System.nanoTime() - began) / 1_000_000;
            }

            assertThat(bytes(html) + files).isLessThan(BYTES_MAX);
            Arrays.sort(millis);
            System.out.printf(
                    "%s, /console/%s: median %d ms, slowest %d ms, %d KB with all files%n",
                    state, page, millis[TIMES / 2], millis[TIMES - 1], (bytes(html) + files) / 1000);
        }
    }

    /** On a busy machine, a part of the page may time out. The time of the next attempts then counts, too. */
    private String complete(SmallFleet fleet, HttpClient http, String url) throws Exception {
        AtomicReference<String> html = new AtomicReference<>(get(http, url));
        if (html.get().contains(INCOMPLETE)) {
            fleet.await("all parts of " + url, () -> {
                html.set(get(http, url));
                return !html.get().contains(INCOMPLETE);
            });
        }
        return html.get();
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    private String get(HttpClient http, String url) throws Exception {
        HttpResponse<String> answer = http.send(
                HttpRequest.newBuilder(URI.create(url)).header("Cookie", cookie).build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return answer.body();
    }
}
