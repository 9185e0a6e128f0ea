package dev.trimtab.operations.status;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.health.AgentMute;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.health.Vote;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.text.Sentence;
import dev.trimtab.text.Counts;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Targets with unknown health because no agent can probe them. A setting is wrong, and waiting does not help.
 *
 * @param all the targets, counted once for each name; never empty
 * @param why the reason that an agent reports
 */
public record UnprobedTargets(Set<TargetId> all, String why) {
    /** Empty while at least one agent can probe each target. */
    public static Optional<UnprobedTargets> of(RoundView round) {
        boolean anyCounts = round.vantages().values().stream().anyMatch(RoundView.AgentView::counts);
        // An agent that can probe nothing at all has no vote.
        Optional<String> everywhere = round.vantages().values().stream()
                .filter(vantage -> !anyCounts && vantage.fresh())
                .flatMap(vantage -> vantage.muted().stream())
                .filter(mute -> mute.why() == AgentMute.Why.CANNOT_LOOK)
                .map(AgentMute::reason)
                .findFirst();
        return of(round.names().values(), everywhere);
    }

    static Optional<UnprobedTargets> of(NameView name) {
        return of(List.of(name), Optional.empty());
    }

    private static Optional<UnprobedTargets> of(Collection<NameView> names, Optional<String> everywhere) {
        Set<TargetId> found = new LinkedHashSet<>();
        String why = "";
        for (NameView name : names) {
            for (var region : name.verdicts().values()) {
                for (Verdict verdict : region.values()) {
                    Optional<String> reason = reason(verdict, everywhere);
                    if (reason.isPresent()) {
                        found.add(new TargetId(
                                name.spec().name(), verdict.target().cdn()));
                        why = why.isEmpty() ? reason.get() : why;
                    }
                }
            }
        }
        return found.isEmpty() ? Optional.empty() : Optional.of(new UnprobedTargets(found, why));
    }

    /** The reason counts only when no agent can probe the target. */
    private static Optional<String> reason(Verdict verdict, Optional<String> everywhere) {
        if (verdict.state() != Verdict.State.UNKNOWN || everywhere.isPresent()) {
            return everywhere.filter(reason -> verdict.state() == Verdict.State.UNKNOWN);
        }
        return verdict.votes().stream().allMatch(vote -> vote.blindReason().isPresent())
                ? verdict.votes().stream()
                        .map(Vote::blindReason)
                        .flatMap(Optional::stream)
                        .findFirst()
                : Optional.empty();
    }

    ActiveProblem problem() {
        return new ProblemBuilder(ActiveProblem.Type.NOT_PROBED, "", Event.Severity.ALARM, sentence())
                .names(all.stream().map(TargetId::name).toList())
                .cdns(all.stream().map(TargetId::cdn).toList())
                .build();
    }

    /** For example "No agent can probe beta of www.example.com: 10.1.2.3 is not a public address; …". */
    public String sentence() {
        TargetId first = all.iterator().next();
        String more = Counts.andMore(all.size() - 1);
        return Sentence.NOT_PROBED.with(
                "target", first.cdn() + " of " + first.name().withoutDot(), "more", more, "reason", why);
    }
}
