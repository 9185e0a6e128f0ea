package dev.trimtab.core.health;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ImmutableMaps;
import java.util.BitSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Proof that a target works while other targets fail: probes that passed and that started after the other target began
 * to fail. An earlier probe is no proof, because both targets may have failed at the same moment. Automation moves
 * users only to a target that has this proof. Without it, errors at two edges for ten seconds moved all users to one of
 * them, in six runs of six.
 *
 * <p>Each agent's probes are compared by that agent's own clock, because a delayed report would make an old probe look
 * new. Only the same probe for the same host counts, if the target has it. A probe without a duration proves nothing,
 * because its start is unknown. A network that sees the failing target work proves nothing either.
 *
 * <p>The order of probes follows from the ages in reports. A new field was rejected, because controllers of the version
 * before refuse reports that they do not know.
 *
 * @param needed number of networks in which the target must have passed: {@code quorum.networks}
 * @param after by failing target
 */
public record RecoveryProof(int needed, SortedMap<CdnId, Networks> after) {
    /** Used while no other target fails. */
    static final RecoveryProof NOTHING_FAILS = new RecoveryProof(1, new TreeMap<>());

    /** Used for verdicts that are assumed and not measured. */
    public static final RecoveryProof ASSUMED = new RecoveryProof(0, new TreeMap<>());

    /**
     * Number of networks.
     *
     * @param passed in which the target passed a probe that started after the other target began to fail
     * @param failing in which the other target fails
     * @param lasting those of {@code passed} in which a check of the other target keeps failing
     */
    public record Networks(int passed, int failing, int lasting) {
        static final Networks NONE = new Networks(0, 0, 0);

        /**
         * Counts the networks in which a target fails. A network counts as passed when, at one of its agents,
         * everything that fails at the failing target passes at the other one.
         *
         * @param failing checks of the failing target, ordered by agent
         * @param target the other target
         */
        static Networks of(List<CheckView> failing, CdnId target) {
            BitSet passed = new BitSet();
            BitSet all = new BitSet();
            BitSet lasting = new BitSet();
            boolean anyFails = false;
            boolean allPass = true;
            for (int i = 0; i < failing.size(); i++) {
                CheckView one = failing.get(i);
                if ((one.kind().userPath() || one.kind().queriesDns())
                        && one.checkState().state() == HealthState.UNHEALTHY) {
                    anyFails = true;
                    allPass &= one.agentState().passesAt(one.position(), target);
                    if (one.checkState().keepsFailing()) {
                        lasting.set(one.network());
                    }
                }
                if (i + 1 == failing.size() || failing.get(i + 1).agentState() != one.agentState()) {
                    if (anyFails) {
                        all.set(one.network());
                        passed.set(one.network(), allPass || passed.get(one.network()));
                    }
                    anyFails = false;
                    allPass = true;
                }
            }
            lasting.and(passed);
            return new Networks(passed.cardinality(), all.cardinality(), lasting.cardinality());
        }
    }

    public RecoveryProof {
        after = ImmutableMaps.sorted(after);
    }

    /** Whether users may be moved here from the failing target. */
    public boolean covers(CdnId failing) {
        return after(failing).passed() >= needed;
    }

    /** Whether, in a quorum of networks, a probe passes here that keeps failing at the other target. */
    public boolean coversLastingFault(CdnId failing) {
        return after(failing).lasting() >= Math.max(1, needed);
    }

    /** The networks that are counted against this failing target. */
    public Networks after(CdnId failing) {
        return after.getOrDefault(failing, Networks.NONE);
    }

    /** A sentence with the numbers, for people. */
    public String sentence(CdnId target, CdnId failing) {
        Networks networks = after(failing);
        return target + " passed in " + networks.passed() + " of " + networks.failing() + " networks after " + failing
                + " began to fail, " + needed + " needed";
    }
}
