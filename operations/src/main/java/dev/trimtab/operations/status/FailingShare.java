package dev.trimtab.operations.status;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.NameView;
import java.time.Instant;
import java.util.Optional;

/**
 * Users of one name in one region who are on a target that fails, completely or in part, or on a sorry page.
 *
 * @param plannedBp share of the target in the published plan, or in the records of another writer
 * @param answered where DNS sends the users of the region
 * @param fault what is wrong there
 * @param since when the target failed
 * @param cause in words, such as {@code status}
 */
public record FailingShare(
        NameView name,
        RegionId region,
        CdnId cdn,
        int plannedBp,
        AnsweredShares answered,
        TargetFault fault,
        Instant since,
        String cause) {
    /** The cause of a sorry page, which works but is not what users want. */
    static final String SORRY_PAGE = "sorry page";

    /** When the fault was noticed; empty for a target that fails in part and counts as healthy all the time. */
    Optional<Instant> noticed() {
        return Optional.of(since)
                .filter(at -> name.verdict(region, cdn)
                        .filter(verdict -> verdict.state() == Verdict.State.HEALTHY
                                && verdict.since().equals(at))
                        .isEmpty());
    }

    /** Since when this controller has seen the fault, which may have begun before it started. */
    Instant seenSince() {
        return name.verdict(region, cdn)
                .filter(verdict -> name.targetStates().since(verdict).equals(since))
                .map(Verdict::since)
                .orElse(since);
    }

    /** Whether users should leave the target. */
    boolean down() {
        return fault.down();
    }

    /** Part of the requests that fail there. */
    int failedBp() {
        return fault.failedBp();
    }

    /** Share of the users who are there now. */
    int usersBp() {
        return answered.users(cdn);
    }

    /** The same in basis points of the name's users. */
    int usersBp(Spec spec) {
        return (int) Math.round(usersBp() * spec.usersShare(name.regions(), region));
    }

    /** Users of the region who get errors, in basis points. */
    int errorsBp() {
        return (int) ((long) usersBp() * failedBp() / Shares.WHOLE);
    }

    /** Users of the name who get errors, in basis points. */
    int errorsBp(Spec spec) {
        return (int) Math.round(errorsBp() * spec.usersShare(name.regions(), region));
    }
}
