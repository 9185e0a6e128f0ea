package dev.trimtab.agent.probe;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.dns.MachineResolvers;
import dev.trimtab.link.message.Check;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;

/** Runs probes of every kind. */
public final class AgentProber implements Prober {
    private final HttpProber http;
    private final DnsProber dns;

    public AgentProber(AllowedRanges allowed, InstantSource clock) {
        this.dns = new DnsProber(allowed, clock);
        this.http = new HttpProber(
                allowed,
                clock,
                new AddressLookup(MachineResolvers.CURRENT, dns, Ticker.systemTicker()),
                HttpProber.newLoops());
    }

    /** Name of the TLS engine, for the log line at start. */
    public String tlsEngine() {
        return http.tlsEngine();
    }

    /** Loads the classes whose loading time would otherwise count as latency of the first target. */
    public void warmUp() {
        http.warmUp();
    }

    @Override
    public CompletableFuture<ProbeResultWithEvidence> probe(Check check, ProbeResult.Turn turn) {
        return check.kind().queriesDns() ? dns.probe(check, turn) : http.probe(check, turn);
    }

    @Override
    public void close() {
        http.close();
        dns.close();
    }
}
