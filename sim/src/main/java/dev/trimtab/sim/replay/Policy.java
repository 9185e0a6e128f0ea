package dev.trimtab.sim.replay;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/** Decides the shares in a replay. Each run has its own instance. */
public interface Policy {
    /** Decides after the probes of a step. */
    PublishedDecision decide(ScriptStep tick);

    /** Creates a policy for one run of a script. */
    interface Maker {
        /** The policy's name in results, such as {@code engine}. */
        String word();

        /** @param scopes scopes that the script mentions, including the empty one */
        Policy policy(Script script, ReplayWorld world, List<String> scopes);
    }

    /**
     * The state of the script at one step.
     *
     * @param stating values of state probes that are equal for all agents, such as {@code dns_api}
     * @param links whether an agent's reports arrive
     * @param controls whether an agent reaches its control group
     * @param hit current cache hit ratio by target
     * @param injects faults of the controller that begin now
     */
    record ScriptStep(
            int number,
            Duration at,
            Prober prober,
            Stating stating,
            Map<String, Boolean> links,
            Map<String, Boolean> controls,
            SortedMap<String, Double> hit,
            double demand,
            List<Script.Line> injects) {
        /** State probes, evaluated on demand. */
        public interface Stating {
            /** The current value of a probe; empty for its normal value. */
            Optional<String> word(String probe);
        }

        /** Probes, simulated on demand. */
        public interface Prober {
            /**
             * One probe.
             *
             * @param further 0 for the regular probe of the round, n for the n-th additional one
             * @return empty if the probe returns nothing
             */
            Optional<Seen> probe(Agents.Agent agent, String target, String probe, int further);
        }

        /**
         * The result of a probe.
         *
         * @param failure failure class; empty for a pass
         * @param rtt latency factor of a successful probe
         */
        public record Seen(Optional<String> failure, double rtt) {
            public boolean bad() {
                return failure.isPresent();
            }
        }
    }

    /**
     * The published shares and the state of a policy after a step.
     *
     * @param scopes by scope; the empty scope is the name that carries the demand
     * @param alarms alerts raised in this step
     * @param muted groups of agents whose reports are ignored
     * @param writers controllers whose changes were accepted in this step
     * @param refused commands of operators that were refused in this step, such as {@code drain B}
     * @param applied labels of plans that were applied in this step, in order
     * @param deletedLive whether the live plan was deleted
     * @param writesTo vendors' APIs that were written to
     */
    record PublishedDecision(
            SortedMap<String, OfScope> scopes,
            List<String> alarms,
            SortedSet<String> muted,
            int droppedReports,
            List<String> writers,
            List<String> refused,
            List<Integer> applied,
            boolean deletedLive,
            List<String> writesTo,
            List<String> because) {
        /**
         * The state of one name.
         *
         * @param shares in percent, by region and target
         * @param verdicts by region and target: good, bad, degraded, unknown, origin_fault
         */
        public record OfScope(
                SortedMap<String, SortedMap<String, Double>> shares,
                SortedMap<String, SortedMap<String, String>> verdicts) {}
    }
}
