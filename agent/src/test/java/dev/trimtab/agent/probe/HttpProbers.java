package dev.trimtab.agent.probe;

import static org.awaitility.Awaitility.await;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.trimtab.agent.probe.Prober.ProbeResultWithEvidence;
import dev.trimtab.dns.MachineResolvers;
import io.netty.channel.EventLoopGroup;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Probers that look up addresses as an agent does. */
public final class HttpProbers {
    private HttpProbers() {}

    public static HttpProber of(AllowedRanges allowed, InstantSource clock) {
        return on(HttpProber.newLoops(), allowed, clock);
    }

    static HttpProber on(EventLoopGroup loops, AllowedRanges allowed, InstantSource clock) {
        return new HttpProber(
                allowed,
                clock,
                new AddressLookup(MachineResolvers.CURRENT, new DnsProber(allowed, clock), Ticker.systemTicker()),
                loops);
    }

    /**
     * Repeats a probe until its event loop kept up. A timeout counts against the target only then, and a busy machine
     * delays the loop at any time.
     */
    public static ProbeResultWithEvidence undelayed(Supplier<CompletableFuture<ProbeResultWithEvidence>> probe) {
        return await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofMinutes(2))
                .until(
                        () -> probe.get().get(),
                        probed -> !probed.result().detail().startsWith("our own event loop was"));
    }
}
