package dev.trimtab.simulator;

/** Faults of the simulation. The seed determines their start and end. */
public enum Fault {
    CDN_DOWN,
    /** All edges fail at the same time, for example because of a bad deployment. */
    ALL_CDNS_DOWN,
    CDN_DOWN_IN_A_REGION,
    CDN_BROWNOUT,
    CDN_FLAPS,
    CDN_SLOW,
    ORIGIN_DOWN,
    /** One agent reports the opposite of the true state. */
    VANTAGE_LIES,
    VANTAGE_BLIND,
    /** An agent's network fails: all its probes fail, including its control group. */
    VANTAGE_CUT_OFF,
    VANTAGE_DEAD,
    /** Its reports are delayed. */
    VANTAGE_SLOW,
    VANTAGE_RESTARTS,
    ALL_VANTAGES_DEAD,
    ALL_VANTAGES_CUT_OFF,
    /** A controller does not receive the reports of some agents. */
    PARTITION_FROM_VANTAGES,
    PARTITION_FROM_ELECTION,
    PARTITION_FROM_DNS,
    /** The leader is suspended for longer than its lease. */
    LEADER_STANDS_STILL,
    /** The leader is suspended between reading and writing. */
    LEADER_STANDS_STILL_IN_WRITE,
    DNS_THROTTLES,
    DNS_ERRS,
    DNS_REFUSES,
    DNS_APPLIES_AND_IS_SILENT,
    DNS_LOSES,
    DNS_READS_STALE,
    CLOCK_JUMPS,
    WEIGHTS_CHANGE,
    AUTOMATION_OFF,
    DRAIN,
    DRAIN_ENDED_EARLY,
    PIN,
    FREEZE,
    CONTROLLER_CRASHES,
    /** The controller restarts and loses its disk. */
    CONTROLLER_CRASHES_WITHOUT_DISK,
    OLD_REPORTS_REPLAYED
}
