package dev.trimtab.operations.status;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.health.HealthState;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.Voters;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.text.Sentence;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds names for which no verdict is possible: too few networks report and count, or their agents cannot probe the
 * targets. DNS of these names is not changed.
 */
final class BlindNames {
    private final RoundView round;
    private final Map<Voters, JudgingNetworks> judging = new HashMap<>();
    private final Map<String, ProblemBuilder> byCause = new LinkedHashMap<>();

    private BlindNames(RoundView round) {
        this.round = round;
    }

    /** One problem for each cause; none while verdicts are possible for every name in all its regions. */
    static List<ActiveProblem> of(RoundView round) {
        JudgingNetworks all = JudgingNetworks.of(round);
        if (all.counting() == 0 && !round.vantages().isEmpty()) {
            return List.of(problem(
                            Sentence.NO_REPORTS.with(
                                    "networks",
                                    all.sentence(),
                                    "reason",
                                    UnprobedTargets.of(round)
                                            .map(unprobed -> ": " + unprobed.why())
                                            .orElse("")),
                            Event.Severity.ALARM,
                            new Remedy.Advice(Sentence.CHECK_AGENTS.text()))
                    .names(round.names().keySet())
                    .build());
        }
        BlindNames found = new BlindNames(round);
        round.names().values().forEach(found::name);
        return found.byCause.values().stream()
                .map(problem -> problem.build().narrowed(round))
                .toList();
    }

    private static ProblemBuilder problem(String what, Event.Severity severity, Remedy help) {
        return new ProblemBuilder(ActiveProblem.Type.BLIND, "vantages", severity, what)
                .action(Sentence.NO_FAILOVER.text())
                .remedy(help);
    }

    private void name(NameView name) {
        int needed = name.spec().quorum().reporting();
        boolean found = false;
        for (RegionId region : name.regions()) {
            JudgingNetworks networks = judging.computeIfAbsent(
                    new Voters(region, name.regions()), voters -> JudgingNetworks.of(round, voters));
            if (networks.configured() < needed) {
                int missing = needed - networks.configured();
                tooFew(
                        name,
                        region,
                        networks.configured() + (networks.configured() == 1 ? " network is" : " networks are")
                                + " configured and " + needed + " must report",
                        Sentence.ADD_VANTAGES.with(
                                "missing", missing, "networks", missing == 1 ? "network" : "networks"));
                found = true;
            } else if (networks.counting() < needed) {
                String why = networks.sentence() + "; " + needed + " are needed";
                Optional<CdnId> failing = failing(name, region);
                if (failing.isPresent()) {
                    add(
                            name,
                            List.of(region),
                            Sentence.QUORUM_LOST_AND_FAILS.with(
                                    "names", ProblemBuilder.NAMES, "cdn", failing.get(), "reason", why),
                            new Remedy.Drain(failing.get(), "", Sentence.DRAIN_OR_START_AGENTS.text()));
                } else {
                    tooFew(name, region, why, Sentence.CHECK_AGENTS.text());
                }
                found = true;
            }
        }
        if (!found && name.withoutQuorum()) {
            String why = UnprobedTargets.of(name)
                    .map(UnprobedTargets::why)
                    .orElse("enough networks report, but they disagree or have no results for its targets");
            add(
                    name,
                    name.regions(),
                    Sentence.UNCERTAIN.with(
                            "cdn", Sentence.ANY_CDN.text(), "names", ProblemBuilder.NAMES, "reason", why),
                    new Remedy.Look("trimtab health " + name.spec().name().withoutDot()));
        }
    }

    /** A CDN with users that fails by every vote that is left. That proves nothing, but a person can look. */
    private Optional<CdnId> failing(NameView name, RegionId region) {
        return Optional.ofNullable(name.verdicts().get(region)).stream()
                .flatMap(verdicts -> verdicts.values().stream())
                .filter(verdict -> verdict.votes().stream().anyMatch(vote -> vote.state() == HealthState.UNHEALTHY)
                        && verdict.votes().stream()
                                .allMatch(vote ->
                                        vote.state() == HealthState.UNHEALTHY || vote.state() == HealthState.UNKNOWN))
                .map(verdict -> verdict.target().cdn())
                .filter(cdn -> AnsweredShares.of(round, name, region).users(cdn) > 0)
                .findFirst();
    }

    private void tooFew(NameView name, RegionId region, String why, String help) {
        add(
                name,
                List.of(region),
                Sentence.QUORUM_LOST.with("names", ProblemBuilder.NAMES, "reason", why),
                new Remedy.Advice(help));
    }

    private void add(NameView name, List<RegionId> regions, String what, Remedy help) {
        // In mode observe nothing would be written anyway.
        boolean observed = !name.spec().steered() || name.spec().automation() == Automation.OBSERVE;
        problem(what, observed ? Event.Severity.WARNING : Event.Severity.ALARM, help)
                .in(byCause)
                .name(name)
                .regions(regions);
    }
}
