package dev.trimtab.core.observe;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.spec.AddressFamily;
import java.util.Comparator;

/**
 * Identifies a check: one probe of one target for one host over one address family. An agent runs it once per interval.
 */
@JsonPropertyOrder("cdn")
public record CheckId(
        TargetId target,
        @JsonProperty("host") HostName host,
        @JsonProperty("probe") ProbeId probe,
        AddressFamily family)
        implements Comparable<CheckId> {
    private static final Comparator<CheckId> ORDER = Comparator.comparing(CheckId::target)
            .thenComparing(CheckId::host)
            .thenComparing(CheckId::probe)
            .thenComparing(CheckId::family);

    /** What a check asks for, at whichever target. */
    public record Request(HostName host, ProbeId probe, AddressFamily family) {}

    public Request request() {
        return new Request(host, probe, family);
    }

    /** Whether the other check runs the same probe at a possibly different target. */
    public boolean sameElsewhere(CheckId other) {
        return host.equals(other.host) && probe.equals(other.probe) && family == other.family;
    }

    @Override
    public int compareTo(CheckId other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return target + " " + host + " " + probe + " " + family;
    }

    @JsonProperty("family")
    String ipVersion() {
        return family == AddressFamily.V4 ? "ipv4" : "ipv6";
    }

    @JsonProperty("cdn")
    CdnId cdn() {
        return target.cdn();
    }
}
