package dev.trimtab.core.spec;

import java.util.Locale;

/** What a probe measures. The order is part of the assignment format: only append. */
public enum ProbeKind {
    /** A page that the application generates, with an assertion that proves its content. */
    APPLICATION,
    /** An object that should be in the edge's cache. */
    CACHED_OBJECT,
    /** A URL that was never requested before, so that the edge must fetch it from the origin. */
    FORCED_MISS,
    /**
     * The origin as the CDN reaches it, usually with a secret header. Runs on origins only, and helps to find out where
     * a fault lies.
     */
    ORIGIN_BEHIND,
    /**
     * The origin as users would reach it directly, with a certificate that they trust. Runs on origins only, and shows
     * whether users can be sent there.
     */
    ORIGIN_PUBLIC,
    /**
     * A request directly to a known edge address, without the target's DNS. Helps to separate DNS faults from edge
     * faults; never decides a verdict alone.
     */
    PINNED,
    /** A TCP connection. Only classifies failures. */
    TCP,
    /** A TLS handshake. Only classifies failures. */
    TLS,
    /** The target's host name at several recursive resolvers. */
    DNS_RECURSIVE,
    /** The target's host name at its authoritative servers. */
    DNS_AUTHORITATIVE,
    /** The vendor's status page, read once for each CDN. Shown beside the measurements; never a vote. */
    VENDOR_STATUS;

    /** The name in the configuration. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether the probe takes the same path as users. Only these probes can make a target healthy or unhealthy. */
    public boolean userPath() {
        return switch (this) {
            case APPLICATION, CACHED_OBJECT, FORCED_MISS, ORIGIN_BEHIND, ORIGIN_PUBLIC -> true;
            case PINNED, TCP, TLS, DNS_RECURSIVE, DNS_AUTHORITATIVE, VENDOR_STATUS -> false;
        };
    }

    /** Whether the probe sends an HTTP request, so that assertions apply. */
    public boolean sendsHttp() {
        return userPath() || this == PINNED || this == VENDOR_STATUS;
    }

    /** Whether the probe sends DNS queries only. */
    public boolean queriesDns() {
        return this == DNS_RECURSIVE || this == DNS_AUTHORITATIVE;
    }

    /**
     * Whether other agents should probe at once after a first failure. Not for a vendor's status page, which is the
     * same from everywhere.
     */
    public boolean sendsSuspicion() {
        return this != VENDOR_STATUS;
    }

    /** Whether probes of this kind run for a CDN of the given kind. */
    public boolean runsOn(CdnKind cdn) {
        return switch (this) {
            case ORIGIN_BEHIND, ORIGIN_PUBLIC -> cdn == CdnKind.ORIGIN;
            case APPLICATION,
                    CACHED_OBJECT,
                    FORCED_MISS,
                    PINNED,
                    TCP,
                    TLS,
                    DNS_RECURSIVE,
                    DNS_AUTHORITATIVE,
                    VENDOR_STATUS -> cdn != CdnKind.STATIC;
        };
    }
}
