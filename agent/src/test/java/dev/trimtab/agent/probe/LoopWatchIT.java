package dev.trimtab.agent.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.agent.probe.Prober.ProbeResultWithEvidence;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.spec.Assertion;
import dev.trimtab.core.spec.Assertion.Severity;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.RequestSpec;
import dev.trimtab.link.message.Check;
import io.netty.channel.EventLoopGroup;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Delays of the agent's own event loop must not count as network delays. */
class LoopWatchIT {
    private static final Duration BUSY = Duration.ofMillis(700);

    private final EventLoopGroup loops = HttpProber.newLoops();

    @Test
    void a_busy_event_loop_does_not_make_targets_slow() throws Exception {
        Vertx vertx = Vertx.vertx();
        try (HttpProber prober = prober()) {
            int port = Edges.serve(vertx, new HttpServerOptions(), request -> {
                // While the response is on its way, every loop is busy with another task.
                loops.forEach(LoopWatchIT::occupy);
                request.response().end("page");
            });
            Assertion quick = new Assertion.Timing(
                    Assertion.Phase.TOTAL, BUSY.dividedBy(2), FailureClass.LATENCY, Severity.DEGRADED);
            ProbeResult result = probe(prober, port, Duration.ofSeconds(20), quick);
            assertThat(result.outcome()).as(result.detail()).isEqualTo(new Outcome.Pass());

            ProbeResult spoiled = probe(prober, port, Duration.ofSeconds(1), quick);
            assertThat(spoiled.outcome()).as(spoiled.detail()).isEqualTo(new Outcome.Pass());
            assertThat(spoiled.phases()).as("unusable times").isEqualTo(PhaseDurations.NONE);
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().get(30, TimeUnit.SECONDS);
        }
    }

    @Test
    void a_response_that_arrived_during_the_delay_is_read_before_the_timeout_applies() throws Exception {
        Vertx vertx = Vertx.vertx();
        try (HttpProber prober = prober()) {
            int port = Edges.serve(vertx, new HttpServerOptions(), request -> {
                loops.forEach(LoopWatchIT::occupy);
                request.response().end("page");
            });
            ProbeResult result = probe(prober, port, Duration.ofMillis(400));
            assertThat(result.outcome()).as(result.detail()).isEqualTo(new Outcome.Pass());
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().get(30, TimeUnit.SECONDS);
        }
    }

    @Test
    void a_timeout_that_a_busy_loop_may_have_caused_is_blind() throws Exception {
        try (HttpProber prober = prober();
                ServerSocket silent = new ServerSocket(0)) {
            Check check = Checks.check(
                    RequestSpec.Scheme.HTTP, silent.getLocalPort(), Checks.HOST, "", Duration.ofMillis(400));
            CompletableFuture<ProbeResultWithEvidence> probing = prober.probe(check, ProbeResult.Turn.INTERVAL);
            loops.forEach(LoopWatchIT::occupy);
            ProbeResult result = probing.get(60, TimeUnit.SECONDS).result();
            assertThat(result.outcome()).as(result.detail()).isEqualTo(new Outcome.Blind());
            assertThat(result.detail()).contains("our own event loop was", "ms behind");

            ProbeResult calm = HttpProbers.undelayed(() -> prober.probe(check, ProbeResult.Turn.INTERVAL))
                    .result();
            assertThat(calm.outcome()).as(calm.detail()).isInstanceOf(Outcome.Fail.class);
        }
    }

    @Test
    void too_many_concurrent_probes_are_not_failures_of_targets() {
        EventLoopMonitor watch = new EventLoopMonitor(new io.netty.channel.DefaultEventLoop());
        assertThat(watch.enter(2)).isTrue();
        assertThat(watch.enter(2)).isTrue();
        assertThat(watch.enter(2)).isFalse();
        watch.leave();
        assertThat(watch.enter(2)).isTrue();
    }

    private HttpProber prober() {
        return HttpProbers.on(loops, AllowedRanges.of("127.0.0.0/8"), InstantSource.system());
    }

    /** Blocks a loop for a while. Returns once the loop is blocked. */
    private static void occupy(Executor loop) {
        CountDownLatch begun = new CountDownLatch(1);
        loop.execute(() -> {
            begun.countDown();
            try {
                assertThat(new CountDownLatch(1).await(BUSY.toMillis(), TimeUnit.MILLISECONDS))
                        .isFalse();
            } catch (InterruptedException ending) {
                Thread.currentThread().interrupt();
            }
        });
        try {
            assertThat(begun.await(30, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    private static ProbeResult probe(HttpProber prober, int port, Duration timeout, Assertion... assertions)
            throws Exception {
        Check check = Checks.check(RequestSpec.Scheme.HTTP, port, Checks.HOST, "", timeout, assertions);
        return prober.probe(check, ProbeResult.Turn.INTERVAL)
                .get(60, TimeUnit.SECONDS)
                .result();
    }
}
