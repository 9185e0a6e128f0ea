package dev.trimtab.core.health;

/** Where a fault lies, as far as probes can tell. */
public enum Attribution {
    /** Nothing fails. */
    NONE,
    /** The CDN itself. */
    EDGE,
    /** The origin behind the CDN: it fails behind other CDNs as well. */
    ORIGIN,
    /** The path between this CDN and the origin: another CDN reaches the same origin. */
    PATH,
    /** DNS: the host names of the target do not resolve. */
    TARGET_DNS,
    /** A challenge page (CAPTCHA or bot check) is served instead of the site. */
    CHALLENGE,
    /**
     * Only a minority of networks gets a challenge page: the CDN distrusts the prober's address. This is not an outage.
     */
    PROBE_REPUTATION,
    /** The agents themselves, or something that they all depend on. */
    OURSELVES
}
