package dev.trimtab.controller.cluster;

import com.hazelcast.core.HazelcastException;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.link.message.SignedMessage;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the gateway with the cluster. Messages of an agent are checked and stored only under that agent's name.
 * What the agent receives comes directly from this controller and not from the cluster's maps, into which others can
 * write.
 */
public final class AgentInlet {
    /** Shorter than the 2 s for which the agent waits. */
    private static final long WRITE_TIMEOUT_MILLIS = 1500;

    private static final Logger LOG = LoggerFactory.getLogger(AgentInlet.class);

    /** The result of a report. */
    public sealed interface Result {
        /** The report is stored in the cluster. */
        record Taken() implements Result {}

        record Refused(Refusal why, String reason) implements Result {}

        /** The controllers have a problem; the report itself is not refused. */
        record Unavailable(String sentence) implements Result {}
    }

    private final ClusterMember member;
    private final ClusterFeed feed;
    private final AssignmentPublisher assignments;
    private final SuspicionRelay relay;
    private final EvidenceStore evidence;
    private final Refusals refusals;
    private final AgentAddresses addresses;

    public AgentInlet(
            ClusterMember member,
            ClusterFeed feed,
            AssignmentPublisher assignments,
            SuspicionRelay relay,
            EvidenceStore evidence,
            Refusals refusals,
            AgentAddresses addresses) {
        this.member = member;
        this.feed = feed;
        this.assignments = assignments;
        this.relay = relay;
        this.evidence = evidence;
        this.refusals = refusals;
        this.addresses = addresses;
    }

    /** The addresses from which agents connect. */
    public AgentAddresses addresses() {
        return addresses;
    }

    /** Checks and stores a report. The future never completes with an exception. */
    public CompletableFuture<Result> report(VantageId from, byte[] sealed) {
        return switch (feed.examine(from.value(), sealed)) {
            case ReportCheck.Result.Bad bad -> refused(from, bad.why(), bad.reason());
            case ReportCheck.Result.Same same -> refused(from, Refusal.REPLAYED, "the report was received already");
            case ReportCheck.Result.Good good -> write(from, sealed);
        };
    }

    private CompletableFuture<Result> write(VantageId from, byte[] sealed) {
        try {
            return member.reports()
                    .setAsync(from.value(), sealed)
                    .toCompletableFuture()
                    .orTimeout(WRITE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                    .handle((done, failed) -> failed == null ? new Result.Taken() : unavailable(failed));
        } catch (HazelcastException | IllegalStateException failed) {
            return CompletableFuture.completedFuture(unavailable(failed));
        }
    }

    private static Result unavailable(Throwable failed) {
        LOG.debug("a report was not stored: {}", failed.toString());
        return new Result.Unavailable("the controllers' cluster cannot store reports now");
    }

    /** Counts and reports a refusal. Vantages that are not configured share one label. */
    public CompletableFuture<Result> refused(VantageId vantage, Refusal why, String reason) {
        count(vantage, why, reason);
        return CompletableFuture.completedFuture(new Result.Refused(why, reason));
    }

    private void count(VantageId vantage, Refusal why, String reason) {
        refusals.refuse(known(vantage) ? vantage.value() : Refusals.UNKNOWN_VANTAGES, why, reason);
    }

    /** Counts and reports the refusal of a connection that names no agent. */
    public void refusedUnknown(Refusal why, String reason) {
        refusals.refuse(Refusals.UNKNOWN_VANTAGES, why, reason);
    }

    /** Publishes a suspicion to the relays of all controllers, which check its signature. */
    public void publishSuspicion(VantageId from, byte[] sealed) {
        if (!SignedMessage.signer(sealed).equals(Optional.of(from.value()))) {
            count(from, Refusal.OTHER_VANTAGE, "the suspicion is signed by another agent");
            return;
        }
        try {
            member.suspicionsIn().publishAsync(sealed);
        } catch (HazelcastException | IllegalStateException notRelayed) {
            // The other agents notice the failure at their next regular probe.
            LOG.debug("a suspicion was not published: {}", notRelayed.toString());
        }
    }

    /** Publishes evidence to the evidence stores of all controllers, which check its signature. */
    public void publishEvidence(VantageId from, byte[] sealed) {
        if (SignedMessage.signer(sealed).equals(Optional.of(from.value()))) {
            evidence.publish(sealed);
        } else {
            count(from, Refusal.OTHER_VANTAGE, "the evidence is signed by another agent");
        }
    }

    /** Whether the vantage is configured with a public key. */
    public boolean known(VantageId vantage) {
        return feed.knows(vantage);
    }

    /**
     * The signed assignment of an agent. It comes from this process, never from the cluster's map, which any client
     * can write.
     */
    public Optional<byte[]> assignment(VantageId vantage) {
        return assignments.sealed(vantage);
    }

    /** Adds a listener for changed assignments. */
    public void onAssignments(Runnable listener) {
        assignments.onChange(listener);
    }

    /** Adds a listener for suspicions, signed for the other agents, with the agent that sent them. */
    public void onSuspicion(BiConsumer<VantageId, byte[]> listener) {
        relay.onRelayed(listener::accept);
    }
}
