package dev.trimtab.core.port;

/** Order of calls to a service that limits them. */
public enum Priority {
    /** Users wait for this call: they leave a failing target, or follow an operator's instruction. */
    FAILOVER,
    /** Reads, returns and test writes. They leave room for failovers. */
    ORDINARY
}
