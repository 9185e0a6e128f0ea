package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.controller.http.ApiPorts.ApiConfiguration;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.store.Store;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Requests that are made from the contract, valid ones and others: none may fail with a 5xx, and every answer has to
 * conform to the contract. More of them with -Dtrimtab.requests=1000 -Dtrimtab.seed=2.
 */
@Tag("slow")
class GeneratedRequestsIT extends AgainstRunningApi {
    private static final int EACH = Integer.getInteger("trimtab.requests", 30);

    /** Enough to see that an operation's answers conform, because the check is slow. */
    private static final int CHECKED_EACH = 3;

    @Test
    void no_request_fails_and_every_answer_conforms() throws Exception {
        try (Store store = RunningApi.storeIn(directory)) {
            api.close();
            api = new RunningApi(
                    directory,
                    Optional.of(new ApiConfiguration(store.configurations(), new SecretsFolder(directory))),
                    Optional.empty(),
                    Optional.of(issuer()));
            JsonNode document = JSON.readTree(get("/v1/openapi.json").body());
            Contract contract = new Contract(document);
            List<String> wrong = new ArrayList<>();
            Map<Integer, Integer> statuses = new TreeMap<>();
            GeneratedRequests requests = new GeneratedRequests(
                    document,
                    Long.getLong("trimtab.seed", 1),
                    () -> api.interventions.all().stream().map(Intervention::id).toList());
            for (GeneratedRequests.Operation operation : requests.operations()) {
                int checked = 0;
                for (int i = 0; i < EACH; i++) {
                    String token =
                            operation.configures() ? RunningApi.tokenOf(Caller.Role.CONFIG_ADMIN) : RunningApi.TOKEN;
                    HttpRequest request = requests.next(operation, api.url)
                            .header("Authorization", "Bearer " + token)
                            .build();
                    HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
                    String fault = fault(answer);
                    if (answer.statusCode() < 300 && isJson(answer) && checked++ < CHECKED_EACH) {
                        fault += String.join(
                                "; ",
                                contract.faults(
                                        operation.path(),
                                        operation.method(),
                                        answer.statusCode(),
                                        JSON.readTree(answer.body())));
                    }
                    if (!fault.isEmpty()) {
                        wrong.add(request.method() + " " + request.uri() + ": " + fault);
                    }
                    statuses.merge(answer.statusCode(), 1, Integer::sum);
                }
            }
            assertThat(wrong).isEmpty();
            assertThat(statuses).as("some requests were valid").containsKeys(200, 201, 400, 404);
        }
    }

    private static boolean isJson(HttpResponse<String> answer) {
        return answer.headers()
                .firstValue("Content-Type")
                .filter("application/json"::equals)
                .isPresent();
    }

    private static String fault(HttpResponse<String> answer) throws Exception {
        if (answer.statusCode() >= 500) {
            return answer.body();
        }
        boolean problem = answer.statusCode() < 400
                || JSON.readTree(answer.body()).path("status").asInt() == answer.statusCode();
        return problem ? "" : answer.statusCode() + " without problem details: " + answer.body();
    }
}
