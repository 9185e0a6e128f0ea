package dev.trimtab.controller.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.RuleResult;
import dev.trimtab.core.status.NameView;
import dev.trimtab.operations.whatif.Destination;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an operator's change does, in the answer to the request or to its dry run.
 *
 * @param heldBack only for the start of a freeze
 */
record PlanAnswer(
        @JsonProperty("allowed") boolean allowed,
        @JsonProperty("planDigest") String planDigest,
        @JsonProperty("names") List<Change> names,
        @JsonProperty("destinations") List<SentDestination> destinations,
        @JsonProperty("warnings") List<Warning> warnings,
        @JsonProperty("heldBack") @JsonInclude(NON_ABSENT) Optional<List<Change>> heldBack) {

    PlanAnswer withDestinations(List<SentDestination> others) {
        return new PlanAnswer(allowed, planDigest, names, others, warnings, heldBack);
    }

    PlanAnswer withMoreWarnings(Stream<Warning> more) {
        List<Warning> all = Stream.concat(warnings.stream(), more).toList();
        return new PlanAnswer(allowed, planDigest, names, destinations, all, heldBack);
    }

    /** From the published shares to those that a decision wants. */
    record Change(
            @JsonProperty("name") SteeredName name,
            @JsonProperty("regions") List<Region> regions,
            @JsonProperty("move") Move move,
            @JsonProperty("ruling") RuleResult.Ruling ruling,
            @JsonProperty("disposition") Decision.Disposition disposition,
            @JsonProperty("because") String because,
            @JsonProperty("planDigest") Optional<String> planDigest) {

        static Change of(NameView view, Decision decision) {
            List<Region> regions = view.regions().stream()
                    .map(region -> new Region(
                            region,
                            view.publication().map(done -> done.plan().in(region)),
                            decision.wanted().map(wanted -> wanted.in(region))))
                    .toList();
            return new Change(
                    view.spec().name(),
                    regions,
                    decision.move(),
                    decision.ruling(),
                    decision.disposition(),
                    decision.because(),
                    decision.wanted().map(Plan::digest));
        }
    }

    record Region(
            @JsonProperty("region") RegionId region,
            @JsonProperty("from") Optional<Shares> from,
            @JsonProperty("to") Optional<Shares> to) {}

    /** A destination with the texts that depend on the time of the answer. */
    record SentDestination(
            @JsonUnwrapped Destination destination,
            @JsonProperty("health") String health,
            @JsonProperty("sentence") String sentence) {

        static List<SentDestination> allOf(List<Destination> destinations, Instant now) {
            return destinations.stream()
                    .map(to -> new SentDestination(to, to.health(now), to.sentence(now)))
                    .toList();
        }
    }

    /** @param name {@code *} if it concerns all names */
    record Warning(
            @JsonProperty("code") String code,
            @JsonProperty("name") String name,
            @JsonProperty("text") String text) {

        /** Users are sent to a failing target. Commands then ask for a confirmation. */
        static Warning failing(Destination to, Instant now) {
            return new Warning("failing-target", to.name().value(), to.sentence(now));
        }
    }
}
