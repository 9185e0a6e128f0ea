package dev.trimtab.controller.http;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Intervention.Freeze.Scope;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Parses an intervention from a request's body, or reports all errors in it at once. */
final class InterventionRequest extends RequestBody {
    /** A released name stays released until a person resumes it. */
    private static final Duration UNTIL_RESUMED = Duration.ofDays(36_500);

    private final RoundView round;

    InterventionRequest(RequestSchema.Checked body, RoundView round) {
        super(body, round.spec(), round.steeredRegions());
        this.round = round;
    }

    Intervention.Drain drain(String id, String actor, Instant now) {
        Optional<CdnId> cdn = cdn();
        SortedSet<SteeredName> names = names(cdn);
        SortedSet<RegionId> regions = regions();
        Intervention.Claim claim = claim(actor, now);
        return new Intervention.Drain(
                id, cdn.orElseThrow(), names, regions, body().getBoolean("lastResort", false), claim);
    }

    Intervention.Pin pin(String id, String actor, Instant now) {
        Optional<NameSpec> name = name("name");
        Optional<RegionId> region =
                text("region").filter(text -> !text.equals("*")).flatMap(this::region);
        Optional<Shares> shares = name.flatMap(this::shares);
        Intervention.Claim claim = claim(actor, now);
        return new Intervention.Pin(id, name.orElseThrow().name(), region, shares.orElseThrow(), claim);
    }

    Intervention.Freeze freeze(String id, String actor, Instant now) {
        Optional<String> text = text("name").filter(name -> !name.equals("*"));
        Optional<SteeredName> name =
                text.isEmpty() ? Optional.empty() : name("name").map(NameSpec::name);
        Scope scope = restores()
                ? Scope.WRITES
                : Scope.valueOf(text("scope").orElse("everything").toUpperCase(Locale.ROOT));
        if (restores() && text.isEmpty()) {
            fault("/name", "is required with scope restore: put the records of one name back at a time");
        }
        if (scope != Scope.WRITES && scope != Scope.WEIGHTS && text("ttl").isEmpty()) {
            fault("/ttl", "is required: a duration such as 90s, 30m or 2h");
        }
        return new Intervention.Freeze(id, name, scope, claim(actor, now));
    }

    /** The digest of the plan that the caller has reviewed and that must still be current. */
    Optional<String> expectPlanDigest() {
        return text("expectPlanDigest");
    }

    /** Whether only this controller may keep it while the store is unavailable. */
    boolean urgent() {
        return body().getBoolean("emergency", false);
    }

    /** The released name whose earlier records are put back; empty for every other intervention. */
    Optional<SteeredName> restored() {
        return restores() ? name("name").map(NameSpec::name) : Optional.empty();
    }

    private boolean restores() {
        return "restore".equals(body().getString("scope"));
    }

    /** @throws ApiProblem with all faults of the body */
    private Intervention.Claim claim(String actor, Instant now) {
        String reason = reason();
        requireNoFaults();
        // Only a release gets here without one: the contract requires it for drains and pins.
        Duration ttl = text("ttl").flatMap(RequestBody::duration).orElse(UNTIL_RESUMED);
        return new Intervention.Claim(actor, reason, now, now.plus(ttl), new TreeSet<>(texts("overrideRules")));
    }

    private SortedSet<SteeredName> names(Optional<CdnId> cdn) {
        List<String> texts = texts("names");
        TreeSet<SteeredName> names = new TreeSet<>();
        if (!texts.equals(List.of("*"))) {
            for (int i = 0; i < texts.size(); i++) {
                Optional<NameSpec> name = configured(texts.get(i));
                String pointer = "/names/" + i;
                if (name.isEmpty()) {
                    fault(pointer, "name " + quoted(texts.get(i)) + " is not configured");
                } else if (cdn.isPresent() && !drainable(name.get(), cdn.get())) {
                    fault(pointer, name.get().name() + " has no target at " + cdn.get());
                } else {
                    names.add(name.get().name());
                }
            }
        }
        return names;
    }

    private boolean drainable(NameSpec name, CdnId cdn) {
        NameView seen = round.names().get(name.name());
        return name.target(cdn).isPresent() || (seen != null && seen.uses(cdn));
    }

    private Optional<Shares> shares(NameSpec name) {
        JsonObject object = body().getJsonObject("shares", new JsonObject());
        TreeMap<CdnId, Integer> bp = new TreeMap<>();
        long sum = 0;
        for (String key : object.fieldNames()) {
            Optional<CdnId> cdn = name.targets().stream()
                    .map(target -> target.cdn())
                    .filter(id -> id.value().equals(key))
                    .findFirst();
            if (cdn.isEmpty()) {
                fault("/shares", name.name() + " has no target at " + quoted(key));
            } else {
                bp.put(cdn.get(), object.getInteger(key));
                sum += object.getInteger(key);
            }
        }
        if (sum != Shares.WHOLE) {
            fault("/shares", "must add up to " + Shares.WHOLE + " basis points, was " + sum);
            return Optional.empty();
        }
        return Optional.of(new Shares(bp));
    }
}
