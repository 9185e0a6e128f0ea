package dev.trimtab.operations.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.text.Sentence;
import dev.trimtab.operations.text.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Users who cannot leave a failing target. Names with the same cause are combined.
 *
 * @param names affected names
 * @param regions affected regions; empty for all regions of these names
 * @param cdns the failing CDNs
 * @param leastBp the smallest affected share of the users of one name in one region
 * @param shareBp the largest one
 * @param keptBp the smallest share that DNS gives one of the failing CDNs; cached answers do not count
 * @param growth how many users it will be once all resolvers have the present answer; empty when no more than now
 * @param partBp part of their requests that fail
 * @param usersBp the affected users, in basis points of the users of a name, summed over the names
 * @param errorsBp the same, weighted by the part of their requests that fail
 * @param since when the first of the targets failed
 * @param cause why the target fails, in words
 * @param plan the shares that would be written without the blocker; empty when there is no such plan
 * @param at when this was so
 */
public record BlockedFailover(
        @JsonUnwrapped Blocker blocker,
        SortedSet<SteeredName> names,
        SortedSet<RegionId> regions,
        @JsonProperty("cdns") SortedSet<CdnId> cdns,
        int leastBp,
        @JsonProperty("shareBp") int shareBp,
        int keptBp,
        String growth,
        int partBp,
        int usersBp,
        int errorsBp,
        @JsonProperty("since") Instant since,
        String cause,
        String plan,
        Instant at) {
    /**
     * A failover is normally written within this time after the verdict. Later it counts as blocked, and the operator
     * is alerted within ten seconds.
     */
    public static final Duration SETTLES = Duration.ofSeconds(5);

    private static final Duration SAME_INCIDENT = Duration.ofMinutes(15);

    /** After a target has been down for this long, any blocker that still keeps its users has been found again. */
    private static final Duration STAYS_DOWN = Duration.ofMinutes(2);

    /** A smaller growth is not worth a word: present shares are estimates. */
    private static final int GROWS_BP = 1_000;

    /** When fewer requests fail, the sentence is about requests and not about users. */
    static final int NEARLY_ALL_BP = 9_000;

    public BlockedFailover {
        names = Collections.unmodifiableSortedSet(new TreeSet<>(names));
        regions = Collections.unmodifiableSortedSet(new TreeSet<>(regions));
        cdns = Collections.unmodifiableSortedSet(new TreeSet<>(cdns));
    }

    /**
     * All blocked failovers after a round, the most urgent first.
     *
     * @param impacts of this round
     */
    public static List<BlockedFailover> of(RoundView round, Impacts impacts) {
        return of(round, held(round, round.names().values(), impacts));
    }

    /** @param names the names to check */
    public static List<BlockedFailover> of(RoundView round, Collection<NameView> names) {
        return of(round, held(round, names, new Impacts(round)));
    }

    /** What keeps the users of one name and region on a target that is down, however briefly it has been. */
    public static Optional<Blocker> of(RoundView round, NameView name, RegionId region, CdnId cdn) {
        return new Impacts(round)
                .in(name, region).failing().stream()
                        .filter(users -> users.cdn().equals(cdn))
                        .findFirst()
                        .flatMap(users -> Blockers.of(round, users));
    }

    /** What would keep them there even if a plan moved them. */
    public static Optional<Blocker> ofWrites(RoundView round, NameView name, RegionId region, CdnId cdn) {
        return Blockers.ofWrites(round, name, region, cdn);
    }

    /** A name and region whose users cannot leave a failing target, and what keeps them there. */
    public record Place(SteeredName name, RegionId region, Blocker.Kind blocker) {}

    /** The same as {@link #of(RoundView, Impacts)}, without combining names. */
    public static List<Place> places(RoundView round) {
        return held(round, round.names().values(), new Impacts(round)).stream()
                .map(one -> new Place(
                        one.users().name().spec().name(),
                        one.users().region(),
                        one.blocker().kind()))
                .distinct()
                .toList();
    }

    /** @param held as {@link #held} finds them */
    static List<BlockedFailover> of(RoundView round, List<Held> held) {
        Map<SteeredName, SortedSet<CdnId>> failing = new HashMap<>();
        Map<SteeredName, Instant> began = new HashMap<>();
        held.forEach(one -> {
            SteeredName name = one.users().name().spec().name();
            failing.computeIfAbsent(name, added -> new TreeSet<>())
                    .add(one.users().cdn());
            began.merge(name, one.users().since(), (a, b) -> a.isBefore(b) ? a : b);
        });
        Map<Instant, Integer> incidents = incidents(began.values());
        return held.stream()
                .collect(Collectors.groupingBy(
                        one -> one.blocker().key()
                                // Names that fail elsewhere need another command.
                                + (one.blocker().lift().movesUsers()
                                        ? failing.get(one.users().name().spec().name())
                                        : "")
                                + incidents.get(
                                        began.get(one.users().name().spec().name())),
                        TreeMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .map(sameCause -> together(round, sameCause))
                .sorted(Comparator.comparingInt((BlockedFailover blocked) -> -blocked.errorsBp())
                        .thenComparingInt(blocked -> -blocked.names().size()))
                .toList();
    }

    /** Numbers the incidents: what fails within a quarter of an hour probably has the same cause. */
    private static Map<Instant, Integer> incidents(Collection<Instant> began) {
        Map<Instant, Integer> numbers = new HashMap<>();
        Optional<Instant> before = Optional.empty();
        int number = 0;
        for (Instant at : new TreeSet<>(began)) {
            if (before.filter(last -> at.isAfter(last.plus(SAME_INCIDENT))).isPresent()) {
                number++;
            }
            numbers.put(at, number);
            before = Optional.of(at);
        }
        return numbers;
    }

    /** Users of these names who cannot leave a failing target, and why. */
    static List<Held> held(RoundView round, Collection<NameView> names, Impacts impacts) {
        List<Held> held = new ArrayList<>();
        for (NameView name : names) {
            if (!impacts.possible(name)) {
                continue;
            }
            for (Impact impact : impacts.of(name)) {
                Instant settledBy = round.asOf(name.spec().name()).minus(SETTLES);
                Predicate<FailingShare> settled = users -> !users.seenSince().isAfter(settledBy);
                List<Held> there = held(round, impact, settled);
                held.addAll(there);
                // The message says that no other target works. So the users of one that has just failed count at once.
                if (there.stream().anyMatch(one -> one.blocker().nothingWorks())) {
                    held.addAll(held(round, impact, settled.negate()));
                }
            }
        }
        return held;
    }

    private static List<Held> held(RoundView round, Impact impact, Predicate<FailingShare> counts) {
        return impact.failing().stream()
                .filter(users -> users.down() && counts.test(users))
                .flatMap(users -> Blockers.of(round, users).map(blocker -> new Held(users, blocker)).stream())
                .toList();
    }

    record Held(FailingShare users, Blocker blocker) {
        /** A target that gets its first users now counts, too. */
        int shareBp() {
            return users.usersBp() > 0 ? users.usersBp() : users.plannedBp();
        }

        String nameAndRegion() {
            return users.name().spec().name() + " " + users.region();
        }

        /** The share that DNS gives the target; cached answers do not count. */
        int keptBp() {
            return users.answered().asking(users.cdn());
        }

        String plan() {
            return Blockers.wanted(users.name(), users.region(), users.cdn())
                    .filter(any -> !blocker.nothingWorks() && blocker.kind() != Blocker.Kind.PIN)
                    .filter(shares -> shares.of(users.cdn()) < users.plannedBp())
                    .map(Shares::toString)
                    .orElse("");
        }
    }

    private static BlockedFailover together(RoundView round, List<Held> held) {
        Held first =
                Collections.min(held, Comparator.comparing(one -> one.users().since()));
        TreeSet<SteeredName> names = new TreeSet<>();
        TreeSet<RegionId> regions = new TreeSet<>();
        TreeSet<CdnId> cdns = new TreeSet<>();
        TreeSet<String> plans = new TreeSet<>();
        TreeMap<String, Integer> shares = new TreeMap<>();
        boolean everywhere = true;
        int users = 0;
        int errors = 0;
        long affected = 0;
        long failed = 0;
        for (Held one : held) {
            users += one.users().usersBp(round.spec());
            errors += one.users().errorsBp(round.spec());
            affected += one.shareBp();
            failed += (long) one.shareBp() * one.users().failedBp();
            names.add(one.users().name().spec().name());
            shares.merge(one.nameAndRegion(), one.shareBp(), Integer::sum);
            regions.add(one.users().region());
            cdns.add(one.users().cdn());
            plans.add(one.plan());
        }
        for (Held one : held) {
            everywhere &= regions.containsAll(one.users().name().regions());
        }
        String causes = held.stream()
                .map(one -> one.users().cause())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        return new BlockedFailover(
                first.blocker().with(first.blocker().lift().in(round, names, regions)),
                names,
                everywhere ? new TreeSet<>() : regions,
                cdns,
                Collections.min(shares.values()),
                Collections.max(shares.values()),
                held.stream().mapToInt(Held::keptBp).min().orElseThrow(),
                growth(held, Collections.max(shares.values()), round.at()),
                affected == 0 ? Shares.WHOLE : (int) (failed / affected),
                users,
                errors,
                first.users().since(),
                causes,
                plans.size() == 1 ? plans.first() : "",
                round.at());
    }

    /** Says so if DNS sends so many more users to the failing targets that the reported share is misleading. */
    private static String growth(List<Held> held, int reportedBp, Instant now) {
        Map<String, Integer> kept =
                held.stream().collect(Collectors.groupingBy(Held::nameAndRegion, Collectors.summingInt(Held::keptBp)));
        ToIntFunction<Held> keptThere = one -> kept.getOrDefault(one.nameAndRegion(), 0);
        Held most = Collections.max(held, Comparator.comparingInt(keptThere));
        int later = keptThere.applyAsInt(most);
        return most.users()
                .answered()
                .expires()
                .filter(any -> later >= reportedBp + GROWS_BP)
                .map(until -> Sentence.GROWTH.with("share", Phrases.all(later), "until", Times.of(until, now)))
                .orElse("");
    }

    /** Whether this pages an operator. */
    @JsonProperty("pages")
    public boolean pages() {
        return blocker.kind().pages();
    }

    /** The message for operators: who is affected and since when, what blocks the failover, and how to lift it. */
    @JsonProperty("sentence")
    public String sentence() {
        return problem().sentence();
    }

    public ActiveProblem problem() {
        return new ProblemBuilder(ActiveProblem.Type.FAILOVER_BLOCKED, blocker.key(), Event.Severity.ALARM, affected())
                .names(names)
                .cdns(cdns)
                .regions(regions)
                .shareBp(shareBp)
                .errorsBp(errorsBp)
                .since(since)
                .action(plan.isEmpty() ? "" : Sentence.WOULD_MOVE.with("shares", plan))
                .waitsFor(Times.in(blocker.why(), at))
                .remedy(blocker.lift())
                .build();
    }

    /** Which users are affected, since when, and what keeps them there. */
    public String affected() {
        String users = Phrases.users(leastBp, shareBp, names, regions);
        String began = Times.of(since, at);
        // Servers answer, and only the probe knows that the page is wrong, or it is wrong itself.
        if (blocker.nothingWorks() && cause.equals(FailureClass.CONTENT.word())) {
            return Sentence.OTHER_CONTENT.with(
                    "users", users, "since", began, "blocker", Sentence.NOTHING_BETTER.text());
        }
        Sentence errors = cause.equals(FailingShare.SORRY_PAGE)
                ? Sentence.SORRY_PAGE
                : nearlyAllFail() ? Sentence.ERRORS : Sentence.REQUESTS_SINCE;
        return Phrases.blocked(
                errors.with(
                        "users", users,
                        "growth", growth,
                        "cdn", Phrases.cdns(cdns),
                        "fault", Phrases.failed(cdns, began, cause),
                        "requests",
                                Phrases.requests(
                                        cdns, Phrases.part(partBp), Phrases.names(names) + Phrases.where(regions), ""),
                        "since", began,
                        "cause", cause),
                blocker.phrase());
    }

    /** Whether it has spread to other names or regions, and affects at least twice as many users as earlier. */
    public boolean doubles(BlockedFailover earlier) {
        boolean samePlaces = names.equals(earlier.names) && regions.equals(earlier.regions);
        return !samePlaces && usersBp >= Math.max(2 * earlier.usersBp, earlier.usersBp + GROWS_BP);
    }

    /** Whether one of its names had a plan approved after this time, and now waits for the next approval. */
    public boolean needsNextApproval(RoundView round, Instant after) {
        return blocker.kind() == Blocker.Kind.APPROVAL
                && namesIn(round)
                        .flatMap(name -> name.publication().stream())
                        // A later time comes from a clock that was ahead.
                        .filter(plan ->
                                plan.move() != Move.OPERATOR && !plan.at().isAfter(round.at()))
                        .anyMatch(plan -> plan.at().isAfter(after));
    }

    /** Whether none of its names uses its CDNs any more. */
    public boolean usersHaveLeft(RoundView round) {
        return namesIn(round).noneMatch(name -> cdns.stream().anyMatch(name::uses));
    }

    /**
     * Whether more than half of its users are still on a CDN with intermittent errors. A blocker shows only while the CDN is down, and such
     * errors end that verdict by chance.
     */
    public boolean goesOnIn(RoundView round) {
        Impacts impacts = new Impacts(round);
        return namesIn(round)
                .flatMap(name -> impacts.of(name).stream())
                .anyMatch(impact -> cdns.stream().anyMatch(cdn -> stillKeeps(round, impact, cdn)));
    }

    private Stream<NameView> namesIn(RoundView round) {
        return names.stream().flatMap(name -> Optional.ofNullable(round.names().get(name)).stream());
    }

    private boolean stillKeeps(RoundView round, Impact impact, CdnId cdn) {
        // A removed CDN is not probed, so it counts as failing while it has users.
        if (impact.name().spec().target(cdn).isEmpty()) {
            return impact.name().uses(cdn);
        }
        // A CDN that stays down shows its present blocker, and that is another one.
        boolean staysDown = impact.failing().stream()
                .anyMatch(users -> users.cdn().equals(cdn)
                        && users.down()
                        && users.seenSince().isBefore(round.at().minus(STAYS_DOWN)));
        return !staysDown
                && 2 * impact.answered().asking(cdn) > keptBp
                && impact.name().keepsFailing(impact.region(), cdn)
                && !Blockers.gone(blocker, round, impact, cdn);
    }

    /** Whether nearly all requests of these users fail. */
    public boolean nearlyAllFail() {
        return partBp >= NEARLY_ALL_BP;
    }

    /**
     * The message when the blocker is gone.
     *
     * @param present the failovers that are blocked now
     */
    public String unblocked(Collection<BlockedFailover> present) {
        SortedSet<SteeredName> still = new TreeSet<>();
        present.forEach(other -> still.addAll(other.names));
        still.retainAll(names);
        return still.isEmpty()
                ? Sentence.UNBLOCKED.with("names", Phrases.names(names))
                : Sentence.STILL_BLOCKED.with("names", Phrases.names(still));
    }

    @JsonProperty("names")
    List<SteeredName> listedNames() {
        return names.stream().limit(ActiveProblem.LISTED_NAMES_MAX).toList();
    }

    @JsonProperty("namesInAll")
    int namesInAll() {
        return names.size();
    }
}
