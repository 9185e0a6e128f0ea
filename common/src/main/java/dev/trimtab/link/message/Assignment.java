package dev.trimtab.link.message;

import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import java.util.List;

/**
 * Everything that one vantage has to probe. An agent needs no configuration besides it.
 *
 * @param digest identifies the assignment; reports refer to it
 * @param vantage the vantage that it is for
 * @param turn index of this vantage among all that share the checks, from 0. It spreads their probes over the interval
 * @param vantages how many vantages share the checks
 * @param controlGroup probes that show whether the vantage itself works ({@link ControlChecks}); they are not reported
 *     one by one
 * @param ids those of {@code checks}, in their order. Every report refers to them, so the list is made once
 */
public record Assignment(
        String digest,
        VantageId vantage,
        int turn,
        int vantages,
        List<Check> checks,
        List<Check> controlGroup,
        List<CheckId> ids) {
    public Assignment {
        ids = List.copyOf(ids);
        checks = List.copyOf(checks);
        controlGroup = List.copyOf(controlGroup);
        if (turn < 0 || turn >= vantages) {
            throw new IllegalArgumentException("turn " + turn + " of " + vantages);
        }
    }

    public Assignment(
            String digest, VantageId vantage, int turn, int vantages, List<Check> checks, List<Check> controlGroup) {
        this(
                digest,
                vantage,
                turn,
                vantages,
                checks,
                controlGroup,
                checks.stream().map(Check::id).toList());
    }
}
