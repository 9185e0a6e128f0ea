package dev.trimtab.core.safety;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.safety.SafetyContext.ProviderProgress;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.LimitsSpec;
import dev.trimtab.core.spec.TargetSpec;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Safety rules about when, how much and how often DNS may change. They limit returns more than failovers. */
final class ChangeRules {
    /** Blocks every plan while no provider accepts writes. An accepted plan would be outdated when it is written at last. */
    static final SafetyRule TEST_WRITES_FAIL = new SafetyRule(
            "lever-lost",
            "any change while test writes to every provider of the name fail. Trimtab makes a new plan when one"
                    + " provider accepts writes again",
            "successful test writes to one provider of the name",
            SafetyRule.Overriding.NEVER,
            ChangeRules::leverLost);

    /** Limits how much share one step of a return may move. A provider that holds one answer at a time has no steps. */
    static final SafetyRule RETURN_PER_CHANGE = new SafetyRule(
            "return-per-change",
            "a return that moves more share at once than `limits.returnPerChange`, except at a provider that holds"
                    + " one answer at a time",
            "smaller steps, or a higher `limits.returnPerChange`",
            ChangeRules::returnPerChange);

    /**
     * Blocks the next step of a return until enough providers hold the previous plan. Until then the effect of the
     * previous step is not known.
     */
    static final SafetyRule ACCEPTED_BY = new SafetyRule(
            "accepted-by",
            "a return or a rebalancing while fewer than `publish.acceptedBy` providers of the name hold the"
                    + " previous plan",
            "more providers that hold the previous plan, or a lower `publish.acceptedBy`",
            ChangeRules::acceptedBy);

    /**
     * Limits the changes of a name within an hour (change budget). A part of the budget is reserved for failovers:
     * returns, new weights and moves for latency cannot use it, and overloads only half.
     * Users may always leave a target that fails, also because its origin does.
     */
    static final SafetyRule CHANGES_PER_HOUR = new SafetyRule(
            "changes-per-hour",
            "a change after `limits.changesPerHour` changes within an hour; a failover's parts count once. Returns, rebalancing"
                    + " and moves for latency must leave `limits.reservedForFailovers` for failovers; moves off an"
                    + " overloaded CDN must leave half. Running drains and moves off"
                    + " UNHEALTHY or ORIGIN_FAULT targets or sorry pages always pass",
            "waiting, or a higher `limits.changesPerHour`",
            ChangeRules::changesPerHour);

    /** This many names may always leave a CDN together. */
    private static final int NAMES_MIN = 3;

    /** This percentage of all names may leave, when it is more. */
    private static final int NAMES_PERCENT = 10;

    /**
     * Limits how many names may leave a CDN within a minute, unless it fails for many names. A wrong configuration, a
     * broken probe or a bug then moves only a few names at first, and an operator has time to react. Users on an
     * UNHEALTHY or measurably overloaded target wait for a minute at most. Returns are limited by their steps; operators are not limited.
     */
    static final SafetyRule NAMES_AT_ONCE = new SafetyRule(
            "names-at-once",
            "a failover or a rebalancing away from a CDN when more than " + NAMES_MIN + " names, and more than "
                    + NAMES_PERCENT + " % of all, would leave it likewise within " + RecentFailovers.WINDOW.toSeconds()
                    + " s, unless it is UNHEALTHY or DEGRADED for at least half of the names with a verdict on it. Users"
                    + " of an UNHEALTHY target, or one with a measured overload, wait at most "
                    + RecentFailovers.WINDOW.toSeconds() + " s",
            "waiting for a minute, or a verdict against the CDN for half of its names",
            ChangeRules::namesAtOnce);

    private ChangeRules() {}

    private static RuleResult leverLost(SafetyReview.Input input) {
        int providers = input.name().providers().size();
        List<ProviderId> unwritable = input.unwritableProviders();
        if (input.noneWritable()) {
            return TEST_WRITES_FAIL.holds(
                    "test writes to " + unwritable.size() + " of " + providers + " providers fail: " + unwritable,
                    "successful test writes to one of " + unwritable);
        }
        return TEST_WRITES_FAIL.allows((providers - unwritable.size()) + " of " + providers + " providers accept writes"
                + (unwritable.isEmpty() ? "" : "; test writes fail: " + unwritable));
    }

    private static RuleResult returnPerChange(SafetyReview.Input input) {
        if (input.move() != Move.RETURN) {
            return RETURN_PER_CHANGE.allows("applies to returns only");
        }
        if (input.situation().oneAnswer()) {
            return RETURN_PER_CHANGE.allows("a provider holds one answer at a time, so a return has no steps");
        }
        int limit = input.name().limits().returnPerChangeBp();
        int most = 0;
        for (RegionId region : input.wanted().shares().keySet()) {
            int moved = input.moved(region);
            if (moved > limit) {
                return RETURN_PER_CHANGE.holds(
                        "a return would move " + Shares.percent(moved) + " of " + region + " at once, limit "
                                + Shares.percent(limit),
                        "steps of at most " + Shares.percent(limit));
            }
            most = Math.max(most, moved);
        }
        return RETURN_PER_CHANGE.allows(
                "the return moves " + Shares.percent(most) + ", limit " + Shares.percent(limit));
    }

    private static RuleResult acceptedBy(SafetyReview.Input input) {
        if (input.move() != Move.RETURN && input.move() != Move.REBALANCE) {
            return ACCEPTED_BY.allows("applies to returns and rebalancing only");
        }
        if (input.context().deliveryProgress().isEmpty()) {
            return ACCEPTED_BY.allows("there is no previous plan");
        }
        if (input.removesTargets()) {
            return ACCEPTED_BY.allows("the previous plan contains a CDN that is no longer a target");
        }
        ProviderProgress holders = input.context().deliveryProgress().get();
        int needed = Math.min(holders.able(), input.spec().publish().acceptedBy());
        String found = "the previous plan is held by " + holders.holding() + " of " + holders.able() + " providers,"
                + " needed " + needed;
        return holders.holding() >= needed
                ? ACCEPTED_BY.allows(found)
                : ACCEPTED_BY.holds(found, "one more provider that holds it: check the providers that are behind");
    }

    private static RuleResult changesPerHour(SafetyReview.Input input) {
        List<Instant> recent = input.changesWithinHour();
        if (input.continuesDrain()) {
            return CHANGES_PER_HOUR.allows(
                    recent.size() + " changes within the last hour; a drain that has begun is not limited");
        }
        if (leavesSorryPage(input) || leaves(input, verdict -> verdict.state().fails())) {
            return CHANGES_PER_HOUR.allows(recent.size() + " changes within the last hour; moves away from a"
                    + " failing target or a sorry page are not limited");
        }
        LimitsSpec limits = input.name().limits();
        int limit = limits.changesPerHourForReturns();
        String purpose = " for returns, rebalancing and moves for latency";
        if (forFault(input)) {
            limit = limits.changesPerHour();
            purpose = "";
        } else if (forOverload(input)) {
            // A rising demand causes one overload after the other.
            limit += limits.reservedForFailovers() / 2;
            purpose = " for overloads";
        }
        String numbers = recent.size() + " changes within the last hour, limit " + limit + purpose;
        if (recent.size() < limit) {
            return CHANGES_PER_HOUR.allows(numbers);
        }
        if (limit <= 0) {
            return CHANGES_PER_HOUR.holds(
                    numbers, "a higher `limits.changesPerHour`, or a lower `limits.reservedForFailovers`");
        }
        Instant lifts = recent.get(recent.size() - limit).plus(SafetyReview.HOUR);
        return CHANGES_PER_HOUR.holds(
                numbers,
                "waiting until " + lifts.truncatedTo(ChronoUnit.SECONDS) + ", or a higher `limits.changesPerHour`");
    }

    private static boolean forFault(SafetyReview.Input input) {
        return input.move() == Move.OPERATOR
                || input.move() == Move.FIRST
                || (input.move() == Move.ESCAPE && leaves(input, verdict -> !verdict.slowOnly()));
    }

    private static boolean forOverload(SafetyReview.Input input) {
        return input.move() == Move.REBALANCE
                && input.current()
                        .filter(now -> input.situation().limits().easesOverload(now, input.wanted()))
                        .isPresent();
    }

    private static boolean leavesSorryPage(SafetyReview.Input input) {
        return input.targets(CdnKind.STATIC)
                .anyMatch(cdn -> input.regionsLeaving(cdn).findAny().isPresent());
    }

    /** Whether a target loses share in a region where its verdict matches. */
    private static boolean leaves(SafetyReview.Input input, Predicate<Verdict> kind) {
        return input.name().targets().stream()
                .anyMatch(target -> verdictsWhereLeft(input, target.cdn()).anyMatch(kind));
    }

    private static RuleResult namesAtOnce(SafetyReview.Input input) {
        if (!RecentFailovers.counts(input.move())) {
            return NAMES_AT_ONCE.allows("applies to failovers and rebalancing only");
        }
        RecentFailovers recentFailovers = input.context().recentFailovers();
        int limit = Math.max(NAMES_MIN, Math.ceilDiv(recentFailovers.names() * NAMES_PERCENT, 100));
        List<CdnId> sources = input.name().targets().stream()
                .map(TargetSpec::cdn)
                .filter(cdn -> input.regionsLeaving(cdn).findAny().isPresent())
                .toList();
        // A measured overload limits the wait, because demand may rise faster than a few names a minute can relieve it.
        Optional<Instant> overloadedSince = input.move() == Move.REBALANCE
                ? recentFailovers.overloadedSince().apply(input.name().name())
                : Optional.empty();
        int most = 0;
        for (CdnId cdn : RecentFailovers.causes(input.move(), sources, one -> verdictsWhereLeft(input, one))) {
            // Users may always leave a sorry page.
            if (input.spec().cdn(cdn).kind() == CdnKind.STATIC) {
                continue;
            }
            SequencedMap<SteeredName, Instant> left = recentFailovers.left().apply(input.move(), cdn);
            int leaving = left.size() + (left.containsKey(input.name().name()) ? 0 : 1);
            most = Math.max(most, leaving);
            Optional<Instant> free =
                    failingSince(input, cdn).or(() -> overloadedSince).map(since -> since.plus(RecentFailovers.WINDOW));
            boolean waited = free.filter(at -> !input.at().isBefore(at)).isPresent();
            if (leaving > limit && !waited) {
                RecentFailovers.Spread spread = Optional.ofNullable(
                                recentFailovers.spread().get().get(cdn))
                        .orElse(new RecentFailovers.Spread(0, 0));
                if (!spread.wide()) {
                    Instant counted = left.firstEntry().getValue().plus(RecentFailovers.WINDOW);
                    Instant until = free.filter(counted::isAfter).orElse(counted);
                    return NAMES_AT_ONCE.holds(
                            leaving + " of " + recentFailovers.names() + " names would leave " + cdn + " within "
                                    + RecentFailovers.WINDOW.toSeconds() + " s, limit " + limit
                                    + "; it fails for " + spread.failing() + " of the " + spread.judged()
                                    + " names with a verdict on it",
                            "waiting until " + until.truncatedTo(ChronoUnit.SECONDS) + ", or a verdict against " + cdn
                                    + " for half of its names");
                }
            }
        }
        return NAMES_AT_ONCE.allows("at most " + most + " names leave one CDN within "
                + RecentFailovers.WINDOW.toSeconds() + " s, limit " + limit);
    }

    private static Stream<Verdict> verdictsWhereLeft(SafetyReview.Input input, CdnId cdn) {
        return input.regionsLeaving(cdn).flatMap(region -> input.verdict(region, cdn).stream());
    }

    /** When the fault began, if the CDN is UNHEALTHY in a region where it loses users. Intermittent errors do not restart that time. */
    private static Optional<Instant> failingSince(SafetyReview.Input input, CdnId cdn) {
        return verdictsWhereLeft(input, cdn)
                .filter(verdict -> verdict.state() == Verdict.State.UNHEALTHY)
                .map(input.situation().targetStates()::since)
                .min(Comparator.naturalOrder());
    }
}
