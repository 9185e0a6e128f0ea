package dev.trimtab.core.plan;

/** Why shares change. Limits and freezes distinguish these reasons. */
public enum Move {
    /** The first plan of a name, unless it comes from a pin. */
    FIRST,
    /** Failover: users leave a failing target. Stored plans and the API use this older word. */
    ESCAPE,
    /** Users return to a target that is healthy again. */
    RETURN,
    /** An operator's drain or pin. */
    OPERATOR,
    /** Configured weights or capacities changed. */
    REBALANCE
}
