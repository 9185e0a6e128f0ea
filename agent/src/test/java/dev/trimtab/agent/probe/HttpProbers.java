package dev.trimtab.agent.probe;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.trimtab.dns.MachineResolvers;
import java.time.InstantSource;

/** Probers that look up addresses as an agent does. */
public final class HttpProbers {
    private HttpProbers() {}

    public static HttpProber of(AllowedRanges allowed, InstantSource clock) {
        return new HttpProber(
                allowed,
                clock,
                new AddressLookup(MachineResolvers.CURRENT, new DnsProber(allowed, clock), Ticker.systemTicker()));
    }
}
