package dev.trimtab.controller.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.agent.Agent;
import dev.trimtab.agent.probe.Prober;
import dev.trimtab.agent.probe.Prober.ProbeResultWithEvidence;
import dev.trimtab.agent.probe.UserLookup;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.link.message.AgentLink;
import dev.trimtab.link.message.AgentLinkContract;
import dev.trimtab.link.message.Check;
import dev.trimtab.link.message.ProbeEvidence;
import dev.trimtab.link.message.ProbeRequest;
import dev.trimtab.link.message.Suspicion;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** The contract of links to a controller. Subclasses set the three fields before each test. */
@SuppressWarnings("NullAway.Init") // set before each test
public abstract class ClusterLinkContract<L extends AgentLink> extends AgentLinkContract {
    protected static final Duration PATIENCE = Duration.ofSeconds(60);

    protected LinkedCluster cluster;
    protected L link;
    protected L otherLink;

    @Override
    protected final AgentLink link() {
        return link;
    }

    @Override
    protected final AgentLink otherLink() {
        return otherLink;
    }

    @Override
    protected final void awaitShown(ProbeEvidence evidence) {
        await().atMost(PATIENCE).until(() -> cluster.shows(evidence));
    }

    @Override
    protected final void ask(ProbeRequest request) {
        cluster.ask(request);
    }

    @Override
    protected final void awaitArrived(Report report) {
        await().atMost(PATIENCE).until(() -> cluster.holds(report));
    }

    @Test
    public final void suspicions_delayed_by_the_network_still_reach_the_other_vantages() {
        Set<TargetId> received = ConcurrentHashMap.newKeySet();
        otherLink.onSuspicion(suspicion -> received.add(suspicion.target()));
        TargetId before = target(0);
        await().atMost(PATIENCE).until(() -> {
            link.suspect(new Suspicion(LinkedCluster.FRA, before));
            return received.contains(before);
        });

        for (int i = 1; i <= 2 * Suspicion.SENT_PER_SECOND; i++) {
            link.suspect(new Suspicion(LinkedCluster.FRA, target(i)));
        }

        await().atMost(PATIENCE).until(() -> received.size() == 1 + 2 * Suspicion.SENT_PER_SECOND);
        assertThat(cluster.counted).isEmpty();
    }

    /** When six hundred targets fail within a second, the agent itself is healthy and its messages are accepted. */
    @Test
    public final void no_message_of_an_agent_is_refused_when_many_targets_fail() {
        Set<TargetId> received = ConcurrentHashMap.newKeySet();
        otherLink.onSuspicion(suspicion -> received.add(suspicion.target()));
        cluster.take(cluster.with(600));
        FakeProber prober = new FakeProber();
        try (Agent agent = new Agent(
                LinkedCluster.FRA, link, prober, (name, type) -> new UserLookup.Result.NoAnswer(), Instant.now())) {
            agent.start();
            await().atMost(PATIENCE).until(() -> reported(outcome -> outcome instanceof Outcome.Pass) == 600);

            prober.failing = true;
            await().atMost(PATIENCE).until(() -> reported(outcome -> outcome instanceof Outcome.Fail) == 600);

            await().atMost(PATIENCE).until(() -> !received.isEmpty());
            assertThat(cluster.counted).isEmpty();
        }
    }

    private long reported(Predicate<Outcome> wanted) {
        return Optional.ofNullable(cluster.feed().newest().get(LinkedCluster.FRA)).stream()
                .flatMap(received -> received.report().observations().stream())
                .filter(line -> wanted.test(line.tally().last()))
                .count();
    }

    private static TargetId target(int number) {
        return new TargetId(SteeredName.of("www" + number + ".steer.example.com"), new CdnId("a"));
    }

    /** Whether all probes pass or all fail. */
    private static final class FakeProber implements Prober {
        volatile boolean failing;

        @Override
        public CompletableFuture<ProbeResultWithEvidence> probe(Check check, ProbeResult.Turn turn) {
            Outcome outcome = failing ? new Outcome.Fail(FailureClass.STATUS) : new Outcome.Pass();
            ProbeResult result = new ProbeResult(check.id(), turn, outcome, PhaseDurations.NONE, "");
            return CompletableFuture.completedFuture(new ProbeResultWithEvidence(
                    result,
                    () -> new ProbeEvidence(
                            result,
                            Instant.now(),
                            "",
                            "",
                            new TreeMap<>(),
                            List.of(),
                            List.of(),
                            "",
                            Optional.empty())));
        }

        @Override
        public void close() {}
    }
}
