package dev.trimtab.controller.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.controller.http.PlanAnswer.SentDestination;
import dev.trimtab.controller.http.PlanAnswer.Warning;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.status.NameView;
import dev.trimtab.link.message.ProbeRequest;
import dev.trimtab.operations.audit.AuditEntry;
import dev.trimtab.operations.whatif.Destination;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Operator commands for a single name other than interventions: approve a plan, request probes, adopt foreign records
 * and retire the name. Methods block.
 */
final class NameCommands {
    private final ApiPorts ports;

    NameCommands(ApiPorts ports) {
        this.ports = ports;
    }

    /** Checks whether the plan can be approved now. */
    JsonObject previewApproval(SteeredName name, JsonObject body) {
        String digest = body.getString("digest");
        return approved(name, digest, ports.approvals().check(name, digest));
    }

    JsonObject approve(SteeredName name, JsonObject body, String actor) {
        String digest = body.getString("digest");
        audit(actor, "approve", name, "plan " + digest + " of " + name + " is approved");
        JsonObject approved = approved(name, digest, ports.approvals().approve(name, digest, actor));
        ports.wake().run();
        return approved;
    }

    private static JsonObject approved(SteeredName name, String digest, PlanApproval.Result result) {
        return switch (result) {
            case PlanApproval.Result.Approved approved -> ApiJson.of(new Approval(name, digest, "approved"));
            case PlanApproval.Result.Stale stale -> throw new ApiProblem(ApiProblem.Code.PLAN_CHANGED, stale.why());
        };
    }

    record Approval(
            @JsonProperty("name") SteeredName name,
            @JsonProperty("digest") String digest,
            @JsonProperty("state") String state) {}

    /** Shows which targets {@link #requestProbe} would have probed. */
    JsonObject previewProbe(NameView name, JsonObject body) {
        return requested(name.spec().name(), targets(name, body));
    }

    private static List<TargetId> targets(NameView name, JsonObject body) {
        String cdn = body.getString("cdn");
        List<TargetId> targets = name.spec().targets().stream()
                .map(target -> new TargetId(name.spec().name(), target.cdn()))
                .filter(target -> cdn == null || target.cdn().value().equals(cdn))
                .toList();
        if (targets.isEmpty()) {
            throw ApiProblem.invalid(
                    "/cdn", "must be a CDN of " + name.spec().name() + "; leave it out for all of them");
        }
        return targets;
    }

    private static JsonObject requested(SteeredName name, List<TargetId> targets) {
        return ApiJson.of(
                new RequestedProbes(name, targets.stream().map(TargetId::cdn).toList()));
    }

    record RequestedProbes(
            @JsonProperty("name") SteeredName name,
            @JsonProperty("asked") List<CdnId> asked) {}

    /** Asks every agent to probe these targets now and to send the evidence. Decisions do not use it. */
    JsonObject requestProbe(NameView name, JsonObject body, String actor) {
        List<TargetId> targets = targets(name, body);
        SteeredName steered = name.spec().name();
        AuditEntry entry = entry(
                actor,
                "look",
                steered,
                "requested probes of "
                        + String.join(
                                ", ",
                                targets.stream()
                                        .map(target -> target.cdn().value())
                                        .toList()) + " for " + steered);
        // An operator is probably examining an outage, so this must work without the store too.
        StoreResponses.run(() -> ports.audit().appendUrgently(entry));
        targets.forEach(target -> ports.evidence().request().accept(new ProbeRequest(target)));
        return requested(steered, targets);
    }

    /**
     * Shows the records that would be replaced. Refused, like the adoption itself, if the given digest does not match
     * them.
     */
    JsonObject previewAdoption(SteeredName name, JsonObject body, String actor) {
        Optional<String> confirmed = Optional.ofNullable(body.getString("digest"));
        Adoption proposed = adoptionResult(name, Optional.empty(), actor);
        String now = proposed.digest().orElse("");
        if (confirmed.isPresent() && !confirmed.get().equals(now)) {
            throw new ApiProblem(
                    ApiProblem.Code.CONFLICT,
                    "the records have changed since you confirmed them: their digest is" + " now " + now);
        }
        return ApiJson.of(proposed);
    }

    /** Replaces foreign records. Without a digest, only shows what would be replaced. */
    JsonObject adopt(SteeredName name, JsonObject body, String actor) {
        Optional<String> confirmed = Optional.ofNullable(body.getString("digest"));
        confirmed.ifPresent(digest ->
                audit(actor, "adopt", name, "foreign records of " + name + " are replaced, digest " + digest));
        return ApiJson.of(adoptionResult(name, confirmed, actor));
    }

    private Adoption adoptionResult(SteeredName name, Optional<String> confirmed, String actor) {
        return switch (StoreResponses.write(() -> ports.adopting().adopt(name, confirmed, actor))) {
            case RecordAdoption.Result.Proposed proposed ->
                adoption(name, "proposed", proposed.plan(), proposed.foreign(), Optional.of(proposed.digest()));
            case RecordAdoption.Result.Adopted adopted ->
                adoption(name, "adopted", adopted.plan(), adopted.foreign(), Optional.empty());
            case RecordAdoption.Result.Refused refused -> throw new ApiProblem(ApiProblem.Code.CONFLICT, refused.why());
        };
    }

    private Adoption adoption(
            SteeredName name, String state, Plan plan, List<RecordAdoption.Foreign> foreign, Optional<String> digest) {
        NameView view = ports.round().names().get(name);
        List<Destination> destinations = view == null ? List.of() : Destination.of(view, plan);
        Instant now = ports.clock().instant();
        // Users do not get this plan yet, so all of these users arrive there.
        List<Warning> warnings = destinations.stream()
                .filter(Destination::fails)
                .map(to -> Warning.failing(to, now))
                .toList();
        return new Adoption(name, state, foreign, SentDestination.allOf(destinations, now), warnings, digest);
    }

    record Adoption(
            @JsonProperty("name") SteeredName name,
            @JsonProperty("state") String state,
            @JsonProperty("foreign") List<RecordAdoption.Foreign> foreign,
            @JsonProperty("destinations") List<SentDestination> destinations,
            @JsonProperty("warnings") List<Warning> warnings,
            @JsonProperty("digest") @JsonInclude(NON_ABSENT) Optional<String> digest) {}

    record Removal(
            @JsonProperty("name") SteeredName name,
            @JsonProperty("removed") List<String> removed) {}

    /** A confirmed request to retire a name. */
    private record Retired(SteeredName name, List<String> records) {
        JsonObject answer(Retirement.Result result) {
            return switch (result) {
                case Retirement.Result.Retired retired -> ApiJson.of(new Removal(name, retired.removed()));
                case Retirement.Result.Refused refused -> throw new ApiProblem(ApiProblem.Code.CONFLICT, refused.why());
            };
        }
    }

    /** Shows the records that would be removed. */
    JsonObject previewRetirement(String text, JsonObject body) {
        Retired requested = retired(text, body);
        return requested.answer(ports.retirement().check(requested.name, requested.records));
    }

    JsonObject retire(String text, JsonObject body, String actor) {
        Retired requested = retired(text, body);
        audit(
                actor,
                "retire",
                requested.name,
                requested.name + " is retired, records listed: " + requested.records.size());
        return requested.answer(ports.retirement().retire(requested.name, requested.records, actor));
    }

    /** Parses the name without looking it up, because a name that is retired is usually no longer configured. */
    private static Retired retired(String text, JsonObject body) {
        SteeredName name;
        try {
            name = SteeredName.of(text);
        } catch (IllegalArgumentException notAName) {
            throw new ApiProblem(ApiProblem.Code.NOT_FOUND, "this is not a DNS name");
        }
        if (!List.of(name.value(), name.withoutDot()).contains(body.getString("confirm"))) {
            throw ApiProblem.invalid("/confirm", "must repeat the name: " + name);
        }
        return new Retired(
                name,
                body.getJsonArray("records").stream().map(Object::toString).toList());
    }

    /** Writes the audit entry before the change is made. */
    private void audit(String actor, String action, SteeredName name, String sentence) {
        StoreResponses.run(() -> ports.audit().append(entry(actor, action, name, sentence)));
    }

    private AuditEntry entry(String actor, String action, SteeredName name, String sentence) {
        Instant now = ports.clock().instant();
        return new AuditEntry(
                action + " " + name + " " + UUID.randomUUID(), now, actor, "name." + action, name.value(), sentence);
    }
}
