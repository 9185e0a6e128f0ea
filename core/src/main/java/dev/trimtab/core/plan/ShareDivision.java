package dev.trimtab.core.plan;

/**
 * How shares can be divided, as supported by every provider of a name.
 *
 * <p>If one provider holds only one answer, the whole name is planned that way. The plan then says what DNS really
 * answers, and users get the same answer from every provider.
 *
 * <p>Such providers are supported because a failover needs no weights. To imitate weights by changing the record often
 * would be a random choice with many writes.
 */
public enum ShareDivision {
    /** Any division by weights. */
    WEIGHTS,
    /**
     * One target at a time. A failover moves all users at once; a return does, too, after the hold-down. The target
     * with the largest weight gets the users; of equal ones, the first by name.
     */
    ONE_OF
}
