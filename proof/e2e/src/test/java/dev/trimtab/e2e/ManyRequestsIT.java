package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.config.SpecReader;
import dev.trimtab.controller.http.GeneratedRequests;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends random valid and invalid requests. {@code -Dtrimtab.seed=2} generates other ones. */
@Tag("operators")
class ManyRequestsIT {
    private static final int REQUESTS = 20_000;

    /** Concurrent requests. */
    private static final int CONCURRENT = 32;

    private static final String TOKEN = "a-token-for-many-requests";
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    Path folder;

    private final List<String> ids = new ArrayList<>();
    private final Map<Integer, Integer> statuses = new TreeMap<>();
    private final List<String> failed = new ArrayList<>();

    private record Sent(HttpRequest request, CompletableFuture<HttpResponse<String>> answer) {}

    @Test
    void twenty_thousand_requests_get_no_server_error() throws Exception {
        try (SmallFleet fleet = new SmallFleet(folder, 1, 1, 3, "-Xmx256m");
                HttpClient client = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .build()) {
            start(fleet);
            GeneratedRequests requests = new GeneratedRequests(
                    fleet.json(0, "/v1/openapi.json"), Long.getLong("trimtab.seed", 1), () -> ids);
            List<GeneratedRequests.Operation> operations = requests.operations();
            Deque<Sent> open = new ArrayDeque<>();
            for (int i = 0; i < REQUESTS; i++) {
                // Read the responses in the order of the requests, so that a seed always generates the same requests.
                if (open.size() == CONCURRENT) {
                    read(open.removeFirst());
                }
                HttpRequest request = requests.next(operations.get(i % operations.size()), fleet.url(0))
                        .header("Authorization", "Bearer " + TOKEN)
                        .build();
                open.addLast(new Sent(request, client.sendAsync(request, HttpResponse.BodyHandlers.ofString())));
            }
            for (Sent last : open) {
                read(last);
            }

            assertThat(failed).as(() -> fleet.controller(0).output()).isEmpty();
            assertThat(statuses).as("some requests were valid").containsKeys(200, 201, 400, 404);
        }
    }

    /** Starts a controller with the names and CDNs that valid requests use. */
    private void start(SmallFleet fleet) throws Exception {
        String hash = SpecReader.digest(TOKEN.getBytes(StandardCharsets.UTF_8));
        Path tokens = Files.writeString(
                folder.resolve("tokens"), "all operator " + hash + "\nall config-admin " + hash + "\n");
        fleet.variable("TRIMTAB_CONFIG_FROM", "api");
        fleet.variable("TRIMTAB_API_TOKENS_FILE", tokens.toString());
        Files.writeString(
                folder.resolve("trimtab.yaml"),
                fleet.configuration()
                        .text()
                        .replace("n0.here.example", "www.here.example")
                        .replace("here.example", "steer.example.com")
                        .replace("edge-a", "east")
                        .replace("edge-b", "west"));
        fleet.start(0);
        fleet.watch();
        fleet.await(
                "the name to be published",
                () -> fleet.json(0, "/v1/names/www.steer.example.com")
                        .path("publication")
                        .isObject());
    }

    private void read(Sent sent) throws JsonProcessingException {
        HttpResponse<String> answer = sent.answer().join();
        statuses.merge(answer.statusCode(), 1, Integer::sum);
        if (answer.statusCode() >= 500) {
            failed.add(sent.request().method() + " " + sent.request().uri() + ": " + answer.body());
        }
        if (answer.statusCode() == 201) {
            String id = JSON.readTree(answer.body()).path("id").asText();
            if (!id.isEmpty()) {
                ids.add(id);
            }
        }
    }
}
