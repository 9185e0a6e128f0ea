package dev.trimtab.operations.status;

import dev.trimtab.core.health.AffectedUsers;
import dev.trimtab.core.health.Attribution;
import dev.trimtab.core.health.CheckHealth;
import dev.trimtab.core.health.Evidence;
import dev.trimtab.core.health.HealthState;
import dev.trimtab.core.health.ProbeCounts;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.health.Vote;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.plan.TargetComparison;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.NameView;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What is wrong with a target now, for users who are there.
 *
 * @param down whether users should leave it
 * @param failedBp part of the requests that get no good answer, in basis points; never 0
 * @param only the networks that alone see it, too few for a quorum, with the part of their requests that fails; empty for a
 *     fault of all users
 */
record TargetFault(boolean down, int failedBp, SortedMap<Network, Integer> only) {
    /** A CDN that failed and is no longer probed. */
    static final TargetFault REMOVED = ofAll(true, Shares.WHOLE);

    /** With so many times the failures of another target, a target counts as worse. */
    private static final int WORSE = 2;

    /** The failed part at a target that is down is never called nothing. */
    private static final int LEAST_BP = 100;

    /** With this probability of so few present failures, an earlier fault is over. */
    private static final double OVER = 0.01;

    /** Probability of so few failures among the newest probes when the target still fails as before. */
    private static final double RECOVERS = 0.05;

    TargetFault {
        only = Collections.unmodifiableSortedMap(new TreeMap<>(only));
    }

    private static TargetFault ofAll(boolean down, int failedBp) {
        return new TargetFault(down, failedBp, new TreeMap<>());
    }

    /** Empty when no more requests fail than now and then. */
    static Optional<TargetFault> of(Spec spec, NameView name, Verdict verdict, Instant now) {
        boolean down = down(spec, name, verdict);
        Optional<AffectedUsers> inSomeRegions = verdict.regionalOutage();
        if (inSomeRegions.isPresent()) {
            return Optional.of(
                    ofAll(down, Math.max(LEAST_BP, bp(inSomeRegions.get().failingNow()))));
        }
        if (down) {
            return Optional.of(ofAll(true, downBp(name, verdict, now)));
        }
        int part = partBp(verdict.evidence());
        return part > 0 ? Optional.of(ofAll(false, part)) : ofFewNetworks(verdict);
    }

    /** Two failed probes in a row bring a target down, although other requests may succeed. */
    private static int downBp(NameView name, Verdict verdict, Instant now) {
        Evidence evidence = verdict.evidence();
        // The probes of the last minutes may be older than the fault, but not the newest ones.
        Duration older = name.spec().detect().interval().multipliedBy(CheckHealth.MEMORY_PROBES);
        boolean justBegun =
                now.isBefore(verdict.downSince().plus(older)) && !TargetComparison.intermittentForMinutes(verdict);
        ProbeCounts seen = justBegun ? evidence.last() : evidence.present();
        return verdict.state() == Verdict.State.UNKNOWN || seen.nearlyAllFailed()
                ? Shares.WHOLE
                : Math.max(LEAST_BP, bp(seen.ratio()));
    }

    /** Whether users get nothing useful from the target. */
    static boolean down(Spec spec, NameView name, Verdict verdict) {
        return switch (verdict.state()) {
            case UNHEALTHY -> !recovers(verdict);
            // With a few failed requests, most users are still served.
            case ORIGIN_FAULT -> quorumSeesItDown(name, verdict);
            case UNKNOWN -> sorry(spec, name, verdict);
            case HEALTHY, DEGRADED -> false;
        };
    }

    /**
     * Whether a target that failed answers again. The verdict follows some probes later. A host name that is gone is not noticed by
     * probes that still know its address.
     */
    private static boolean recovers(Verdict verdict) {
        ProbeCounts newest = verdict.evidence().last();
        boolean better = newest.failed() == 0
                || newest.tailBelow(verdict.evidence().present().ratio()) < RECOVERS;
        return newest.probes() > 0 && better && verdict.attribution() != Attribution.TARGET_DNS;
    }

    private static boolean quorumSeesItDown(NameView name, Verdict verdict) {
        return verdict.votes().stream()
                        .filter(vote -> vote.state() == HealthState.UNHEALTHY)
                        .map(Vote::network)
                        .distinct()
                        .count()
                >= name.spec().quorum().networks();
    }

    /**
     * The failed part of the requests of the last minutes, if more fail than now and then. A target that always fails a
     * little counts as healthy for moves, but its users get errors all the same.
     */
    private static int partBp(Evidence evidence) {
        if (evidence.window().failed() == 0) {
            return 0;
        }
        // A fault that only a minority of networks sees, or one that is over, is no fault of the target for all users.
        boolean everywhere =
                WORSE * evidence.trimmed().ratio() >= evidence.halfHour().ratio();
        ProbeCounts recent = everywhere ? evidence.window() : evidence.fresh();
        ProbeCounts present = evidence.present();
        boolean lasts =
                present.probes() == 0 || present.ratio() >= recent.ratio() || present.tailBelow(recent.ratio()) >= OVER;
        return lasts
                        && (everywhere || evidence.trimmed().ratio() >= Evidence.CLEAN_FLOOR)
                        && recent.exceeds(Evidence.CLEAN_FLOOR, CheckHealth.ALPHA)
                ? bp(recent.ratio())
                : 0;
    }

    /** A fault of users of a few networks: a quorum gets answers, and nobody is moved. */
    private static Optional<TargetFault> ofFewNetworks(Verdict verdict) {
        TreeMap<Network, Integer> failing = new TreeMap<>();
        if (verdict.state().usable()) {
            verdict.evidence()
                    .failingNetworks()
                    .forEach((network, probes) ->
                            failing.put(network, failsFor(network, verdict) ? Shares.WHOLE : bp(probes.ratio())));
        }
        // Each network stands for as many users.
        int failed = failing.values().stream().mapToInt(Integer::intValue).sum()
                / Math.max(1, Math.max(failing.size(), verdict.reporting()));
        return failed == 0 ? Optional.empty() : Optional.of(new TargetFault(false, failed, failing));
    }

    private static boolean failsFor(Network network, Verdict verdict) {
        return verdict.votes().stream()
                .anyMatch(vote -> vote.network().equals(network) && vote.state() == HealthState.UNHEALTHY);
    }

    /** The part of the requests that fails for the users who are concerned. */
    int failedThereBp() {
        return only.isEmpty()
                ? failedBp
                : only.values().stream().mapToInt(Integer::intValue).sum() / only.size();
    }

    private static int bp(double ratio) {
        return (int) Math.round(ratio * Shares.WHOLE);
    }

    /** Whether the target is a sorry page. A static site with configured weight is not one. */
    private static boolean sorry(Spec spec, NameView name, Verdict verdict) {
        CdnId cdn = verdict.target().cdn();
        return spec.cdn(cdn).kind() == CdnKind.STATIC
                && name.spec()
                        .target(cdn)
                        .filter(target -> target.weight(verdict.region()) == 0)
                        .isPresent();
    }
}
