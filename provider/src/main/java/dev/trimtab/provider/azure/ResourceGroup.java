package dev.trimtab.provider.azure;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.http.Http;
import dev.trimtab.provider.adapter.AdapterDefinition;
import dev.trimtab.provider.adapter.AdapterEnvironment;
import dev.trimtab.provider.adapter.ApiClient;
import dev.trimtab.provider.adapter.ApiClient.Call;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.adapter.Json;
import dev.trimtab.provider.azure.RecordCache.Page;
import dev.trimtab.provider.batch.SharedWork;
import dev.trimtab.provider.session.AccessToken;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.ApiFailure.Kind;
import dev.trimtab.result.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The resource group of a DNS zone or of profiles, with the API client that reaches it. A group that is not configured
 * is found by the name of the zone with the first call.
 */
final class ResourceGroup {

    /** Names that are written in parallel: as many as can be written within the time limit of the first. */
    static final int LANES = 16;

    private static final String NETWORK = "/providers/Microsoft.Network/";
    private static final Pattern ZONE_ID = Pattern.compile(
            "/subscriptions/[A-Za-z0-9-]+/resourceGroups/([\\w().-]+)/providers/Microsoft.Network/dnszones/[^/]+",
            Pattern.CASE_INSENSITIVE);

    private final ResourceManagerApi arm;
    private final ApiClient<AccessToken, ObjectNode> api;
    private final String subscription;
    private final String zone;
    private final SharedWork search = new SharedWork();

    /** Name of the group; empty while it is unknown. */
    private volatile Optional<String> name;

    /**
     * Settings: {@code subscriptionId}, {@code resourceGroup} (optional for DNS zones), {@code endpoint} (default:
     * Azure's public cloud).
     *
     * @param writesPerMinute maximum number of writes in any minute
     */
    ResourceGroup(AdapterDefinition definition, AdapterEnvironment environment, Http http, int writesPerMinute) {
        ProviderSpec spec = definition.spec();
        String id = spec.setting("subscriptionId");
        String group = spec.setting("resourceGroup", "");
        if (!id.matches("[A-Za-z0-9-]{1,64}") || !group.matches("([A-Za-z0-9_().-]{0,89}[A-Za-z0-9_()-])?")) {
            throw new IllegalArgumentException("subscriptionId or resourceGroup of provider " + spec.id()
                    + " has a form that Azure does not allow");
        }
        this.subscription = "/subscriptions/" + id;
        this.name = Optional.of(group).filter(known -> !known.isEmpty());
        this.zone = SteeredName.of(spec.zone()).withoutDot();
        this.arm = new ResourceManagerApi(definition.endpoint());
        this.api = new ApiClient<>(
                http,
                arm,
                new AzureCredentials(http, arm.toString(), environment.variables(), environment.clock())
                        .of(definition.credential(), environment.alarm()),
                environment.budget(),
                new AzureQuota(environment.clock(), writesPerMinute));
    }

    /** Path of the group's network resources. */
    String path() {
        return subscription + "/resourceGroups/" + name.orElse("") + NETWORK;
    }

    /** @param call with a path below the group, or a whole one from an answer */
    Result<ObjectNode> send(Call call, CallContext context) {
        return search.find(context, () -> name, this::find)
                .then(known -> api.send(
                        call.path().startsWith("/")
                                ? call
                                : new Call(call.method(), path() + call.path(), call.headers(), call.body()),
                        context));
    }

    /** Sends a change. The answer to a PUT must be such an object. */
    Result<ObjectNode> write(Call call, Predicate<JsonNode> expected, CallContext context) {
        return send(call, context)
                .then(json -> !call.method().equals("PUT") || expected.test(json)
                        ? Result.of(json)
                        : new Result.Failure<>(unexpected()));
    }

    // ---- a group that is not configured ----

    private Result<String> find(CallContext context) {
        List<String> groups = new ArrayList<>();
        Optional<String> page = Optional.of(subscription + NETWORK + "dnszones" + AzureDnsProvider.VERSION);
        while (page.isPresent()) {
            switch (api.send(Call.get(page.get()), context).then(this::page)) {
                case Result.Failure(ApiFailure why) -> {
                    return new Result.Failure<>(why);
                }
                case Result.Success(Page(List<ObjectNode> zones, Optional<String> next)) -> {
                    zones.stream()
                            .filter(found -> found.path("name").asText().equalsIgnoreCase(zone))
                            .map(found -> ZONE_ID.matcher(found.path("id").asText()))
                            .filter(Matcher::matches)
                            .forEach(id -> groups.add(id.group(1)));
                    page = next;
                }
            }
        }
        if (groups.size() == 1) {
            name = Optional.of(groups.get(0));
            return Result.of(groups.get(0));
        }
        return Result.failed(
                Kind.NOT_FOUND,
                groups.isEmpty()
                        ? "the subscription has no DNS zone " + zone
                                + " that this credential may read; if it may not list"
                                + " the zones of the subscription, set `resourceGroup`"
                        : "the DNS zone " + zone + " exists in the resource groups "
                                + String.join(", ", groups)
                                + "; set `resourceGroup` to the one that is delegated");
    }

    // ---- lists ----

    /** Reads a page of a list. The address of each further page is at the end of the previous one. */
    Result<Page> page(String first, Optional<String> from, CallContext context) {
        return send(Call.get(from.orElse(first)), context).then(this::page);
    }

    private Result<Page> page(ObjectNode json) {
        String further = json.path("nextLink").asText("");
        Optional<String> next = arm.below(further);
        List<ObjectNode> objects = objects(json.path("value")).toList();
        boolean whole = json.path("value").isArray()
                && objects.size() == json.path("value").size()
                && (further.isEmpty() || next.isPresent());
        return whole ? Result.of(new Page(objects, next)) : new Result.Failure<>(unexpected());
    }

    ApiFailure unexpected() {
        return new ApiFailure(Kind.UNEXPECTED, arm + " sent an answer that does not match the request");
    }

    /** The elements of an array that are objects. */
    static Stream<ObjectNode> objects(JsonNode array) {
        return Json.elements(array).filter(ObjectNode.class::isInstance).map(ObjectNode.class::cast);
    }
}
