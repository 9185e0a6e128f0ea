package dev.trimtab.provider.cloudflare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.config.ProviderSettings;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.http.Http;
import dev.trimtab.provider.adapter.AdapterDefinition;
import dev.trimtab.provider.adapter.AdapterEnvironment;
import dev.trimtab.provider.adapter.ApiAnswer;
import dev.trimtab.provider.adapter.ApiClient;
import dev.trimtab.provider.adapter.ApiClient.Call;
import dev.trimtab.provider.adapter.CallBudget;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.adapter.Json;
import dev.trimtab.provider.batch.SharedWork;
import dev.trimtab.result.ApiFailure.Kind;
import dev.trimtab.result.Result;
import dev.trimtab.secret.ApiKey;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Cloudflare's API for one zone, with a lower rate for ordinary requests. Paths contain the IDs of the zone and of its
 * account. Those that are not configured are found by the zone's name.
 */
final class CloudflareApi {
    /** Beginning of a path in the zone. */
    static final String ZONE = "/zones/{zone}";

    /** Beginning of a path in the zone's account. */
    static final String ACCOUNT = "/accounts/{account}";

    /**
     * Ordinary calls have this fraction of the rate. This leaves half of the service's limit to failovers and to
     * people.
     */
    private static final int ORDINARY_DIVISOR = 10;

    /** Error code when the token is wrong, or the zone's ID, or neither of them. */
    private static final String NOT_AUTHENTICATED = "10000";

    private final String zone;
    /** The known IDs, by their placeholders in paths. */
    private final Map<String, String> ids = new ConcurrentHashMap<>();

    private final SharedWork lookup = new SharedWork();
    private final CallBudget ordinaryBudget;
    private final ApiClient<ApiKey, ObjectNode> client;

    /** @throws IllegalArgumentException when the endpoint or an ID is invalid; the message describes the right form */
    CloudflareApi(AdapterDefinition definition, AdapterEnvironment environment, Http http) {
        ProviderSpec spec = definition.spec();
        int callsPerSecond = ProviderSettings.number(spec, "callsPerSecond");
        this.zone = SteeredName.of(spec.zone()).withoutDot();
        configure(spec, "zoneId", "{zone}");
        configure(spec, "accountId", "{account}");
        this.ordinaryBudget = new CallBudget(Math.max(1, callsPerSecond / ORDINARY_DIVISOR));
        this.client = new ApiClient<>(
                http,
                new Vendor(definition.endpoint()),
                definition.secret(environment.variables(), "CLOUDFLARE_DNS_API_TOKEN_FILE"),
                environment.budget(),
                new CloudflareQuota(environment.clock()));
    }

    private void configure(ProviderSpec spec, String setting, String placeholder) {
        Optional.ofNullable(spec.settings().get(setting)).ifPresent(id -> {
            if (!id.matches("[0-9a-f]{32}")) {
                throw new IllegalArgumentException(
                        setting + " of provider " + spec.id() + " is not an ID of 32 hexadecimal digits");
            }
            ids.put(placeholder, id);
        });
    }

    /** Name of the zone without a final dot. */
    String zone() {
        return zone;
    }

    /**
     * Waits until an ordinary request may be made; false when that takes too long. All pages of a list count as one
     * request.
     */
    boolean acquireTurn(CallContext context) {
        return context.left().isPositive() && ordinaryBudget.acquire(context.priority(), context.left());
    }

    /** Makes a request of its own. */
    Result<ObjectNode> request(Call call, CallContext context) {
        return context.priority().get() == Priority.FAILOVER || acquireTurn(context)
                ? send(call, context)
                : ApiClient.noTime();
    }

    /** The call with the known IDs in its path. */
    private Call addressed(Call call) {
        String path = call.path();
        for (Map.Entry<String, String> id : ids.entrySet()) {
            path = path.replace(id.getKey(), id.getValue());
        }
        return new Call(call.method(), path, call.body());
    }

    /** Sends a call that belongs to a request for which {@link #acquireTurn} has already waited. */
    Result<ObjectNode> send(Call call, CallContext context) {
        Supplier<Optional<Call>> known =
                () -> Optional.of(addressed(call)).filter(found -> !found.path().contains("{"));
        Result<Call> complete =
                lookup.find(context, known, shared -> findIds(shared).map(any -> addressed(call)));
        return complete.then(found -> {
            Result<ObjectNode> response = client.send(found, context);
            if (!ambiguous(response)) {
                return response;
            }
            // The service also refuses valid tokens now and then while many records change.
            Result<ObjectNode> second = client.send(found, context);
            return ambiguous(second)
                    ? second.mapReason(reason ->
                            reason + ", twice: the token or the zone id is wrong, Cloudflare does not say which")
                    : second;
        });
    }

    /** Reads a complete list. An object that is missing in a part of the list is not proven to be absent. */
    Result<JsonNode> list(String path, CallContext context) {
        return send(Call.get(path), context).then(reply -> {
            JsonNode result = reply.path("result");
            int total = reply.at("/result_info/total_count").asInt(result.size());
            return result.isArray() && total <= result.size()
                    ? Result.of(result)
                    : Result.failed(Kind.UNEXPECTED, this + " sent an answer that is not a complete list");
        });
    }

    private static boolean ambiguous(Result<ObjectNode> response) {
        return response.failure()
                .filter(why -> why.status() == 403 && why.code().equals(NOT_AUTHENTICATED))
                .isPresent();
    }

    /** Finds the missing IDs in a list of zones, which must contain exactly one such zone. */
    private Result<?> findIds(CallContext context) {
        Result<ObjectNode> reply = client.send(Call.get("/zones?name=" + zone + "&per_page=50"), context);
        if (!(reply instanceof Result.Success(ObjectNode listed))) {
            return reply;
        }
        String configured = ids.getOrDefault("{zone}", "");
        List<JsonNode> zones = Json.elements(listed.path("result"))
                .filter(each -> each.path("name").asText().equalsIgnoreCase(zone))
                .filter(each -> configured.isEmpty() || each.path("id").asText().equals(configured))
                .toList();
        if (zones.size() == 1) {
            ids.put("{zone}", zones.get(0).path("id").asText());
            ids.putIfAbsent("{account}", zones.get(0).at("/account/id").asText());
            return reply;
        }
        return Result.failed(
                Kind.NOT_FOUND,
                zones.isEmpty()
                        ? "the token can list no zone " + zone
                                + (configured.isEmpty() ? "" : " with the id " + configured)
                                + ": give it the right Zone: Read for this zone, or configure the missing ids"
                        : "the token can list " + zones.size() + " zones " + zone + ", so zoneId must name one of "
                                + zones.stream()
                                        .map(each -> each.path("id").asText())
                                        .toList());
    }

    /** The headers and the errors of the API. */
    private record Vendor(URI endpoint) implements ApiClient.Vendor<ApiKey, ObjectNode> {
        private static final Set<String> NO_SUCH_PLACE = Set.of("1001", "7000", "7003");
        private static final Set<String> KEYS = Set.of("6003", "9106", "9109", NOT_AUTHENTICATED);

        @Override
        public Http.Request request(Call call, ApiKey token) {
            Map<String, String> headers = Map.of(
                    "authorization", "Bearer " + token.value(),
                    "content-type", "application/json",
                    "accept", "application/json");
            return new Http.Request(call.method(), URI.create(endpoint + call.path()), headers, call.body());
        }

        @Override
        public Result<ObjectNode> read(ApiAnswer answer) {
            int status = answer.status();
            ObjectNode envelope = answer.json()
                    .filter(root -> root.path("success").isBoolean())
                    .orElseGet(Json.MAPPER::createObjectNode);
            if (status == 200 && envelope.path("success").asBoolean()) {
                return Result.of(envelope);
            }
            JsonNode first = envelope.at("/errors/0");
            String code = first.path("code").asText();
            String causes = Stream.concat(Stream.of(first), Json.elements(first.path("error_chain")))
                    .map(each -> each.path("message").asText())
                    .collect(Collectors.joining(": "));
            String text = "Cloudflare answered HTTP " + status + ": "
                    + (first.isObject() ? code + " " + causes : answer.http().text());
            return answer.failed(kind(status, code, envelope.has("success")), code, text);
        }

        private static Kind kind(int status, String code, boolean understood) {
            if (status == 429) {
                return Kind.RATE_LIMITED;
            }
            // A gateway can answer with an error after it has forwarded the call.
            if (status >= 500 || !understood) {
                return status >= 400 ? Kind.NO_ANSWER : Kind.UNEXPECTED;
            }
            if (status == 401 || status == 403 || KEYS.contains(code)) {
                return Kind.WRONG_KEY;
            }
            return NO_SUCH_PLACE.contains(code) ? Kind.NOT_FOUND : Kind.REFUSED;
        }

        @Override
        public String toString() {
            return endpoint.toString();
        }
    }

    @Override
    public String toString() {
        return client.toString();
    }
}
