package dev.trimtab.operations.status;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.ResolverAnswers;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.core.verify.Verification;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Where DNS sends the users of one name in one region now: by the records that the providers hold, whoever wrote them, the
 * answers that resolvers still have in their caches, and what the agents' resolvers answer. A plan that no provider holds
 * does not count.
 *
 * @param users by CDN, in basis points. Empty when unknown; less than {@link Shares#WHOLE} in sum when some users get an
 *     answer that belongs to no target
 * @param asking the same for a resolver without caches
 * @param expiring until when some resolvers still have replaced answers, for each CDN that these name
 * @param late vantages whose resolvers still answer a CDN that no name server answers any more, for longer than its TTL
 */
public record AnsweredShares(
        SortedMap<CdnId, Integer> users,
        SortedMap<CdnId, Integer> asking,
        SortedMap<CdnId, Instant> expiring,
        SortedSet<VantageId> late) {
    /** With this many resolvers that all answer the same CDN, it counts as the only answer. */
    private static final int AGREEING = 3;

    public AnsweredShares {
        users = Collections.unmodifiableSortedMap(new TreeMap<>(users));
        asking = Collections.unmodifiableSortedMap(new TreeMap<>(asking));
        expiring = Collections.unmodifiableSortedMap(new TreeMap<>(expiring));
        late = Collections.unmodifiableSortedSet(new TreeSet<>(late));
    }

    private static AnsweredShares settled(SortedMap<CdnId, Integer> shares) {
        return new AnsweredShares(shares, shares, new TreeMap<>(), new TreeSet<>());
    }

    public static AnsweredShares of(RoundView round, NameView name, RegionId region) {
        boolean published = name.publication().isPresent();
        List<SyncStatus> known = name.syncStatuses().values().stream()
                .filter(status -> ofOthers(status, region).isPresent()
                        || (published
                                && status.state() != SyncStatus.State.BLOCKED
                                && status.others().isEmpty()))
                .toList();
        if (known.isEmpty() && !(published && name.syncStatuses().isEmpty())) {
            return ofResolvers(round, name, region);
        }
        return known.isEmpty()
                ? settled(name.publication().get().plan().in(region).bp())
                : ofProviders(known, name, region, round.at()).corrected(resolvers(round, name, region), name);
    }

    /** These shares of each region as a plan; empty when they are unknown. Answers that belong to no target are left out. */
    static Optional<Plan> plan(NameView name, Function<RegionId, SortedMap<CdnId, Integer>> shares) {
        TreeMap<RegionId, Shares> all = new TreeMap<>();
        for (RegionId region : name.regions()) {
            TreeMap<CdnId, Long> weights = new TreeMap<>();
            shares.apply(region).forEach((cdn, bp) -> weights.put(cdn, (long) bp));
            if (weights.values().stream().allMatch(weight -> weight == 0)) {
                return Optional.empty();
            }
            all.put(region, Shares.inProportion(weights));
        }
        return all.containsKey(RegionId.DEFAULT)
                ? Optional.of(new Plan(name.spec().name(), all, new TreeMap<>()))
                : Optional.empty();
    }

    /** Share of a CDN among the users now. */
    int users(CdnId cdn) {
        return users.getOrDefault(cdn, 0);
    }

    /** Share of a CDN in the answers that name servers give now. */
    int asking(CdnId cdn) {
        return asking.getOrDefault(cdn, 0);
    }

    /** When the last resolver should have forgotten the replaced answers; empty when none has any. */
    Optional<Instant> expires() {
        return expiring.values().stream().max(Comparator.naturalOrder());
    }

    /** The same for the answers that name a CDN. */
    Optional<Instant> expires(CdnId cdn) {
        return Optional.ofNullable(expiring.get(cdn));
    }

    // ---- records that are understood ----

    /** The average over the providers, because resolvers use the name servers of a zone about equally. */
    private static AnsweredShares ofProviders(List<SyncStatus> providers, NameView name, RegionId region, Instant now) {
        TreeMap<CdnId, Double> users = new TreeMap<>();
        TreeMap<CdnId, Double> asking = new TreeMap<>();
        TreeMap<CdnId, Instant> expiring = new TreeMap<>();
        for (SyncStatus provider : providers) {
            Shares held = ofOthers(provider, region)
                    .or(() -> provider.held().map(records -> records.shares(region)))
                    .orElseGet(() -> unread(name, region));
            // What is left for the newer records.
            double usersLeft = 1.0 / providers.size();
            double serversLeft = usersLeft;
            for (Replaced old : Replaced.of(provider, name, region, now)) {
                double cached = usersLeft * old.usersBp() / Shares.WHOLE;
                double kept = serversLeft * old.serversBp() / Shares.WHOLE;
                old.shares().ifPresent(shares -> {
                    add(shares.bp(), cached, users);
                    add(shares.bp(), kept, asking);
                    // Users with older records that equal the present ones get no other answer later.
                    old.until()
                            .filter(until -> !shares.equals(held))
                            .ifPresent(until -> shares.bp()
                                    .keySet()
                                    .forEach(cdn -> expiring.merge(cdn, until, (a, b) -> a.isAfter(b) ? a : b)));
                });
                usersLeft -= cached;
                serversLeft -= kept;
            }
            add(held.bp(), usersLeft, users);
            add(held.bp(), serversLeft, asking);
        }
        return new AnsweredShares(whole(users), whole(asking), expiring, new TreeSet<>());
    }

    /** The shares in records of another writer that have replaced ours. */
    private static Optional<Shares> ofOthers(SyncStatus provider, RegionId region) {
        return provider.others().flatMap(SyncStatus.Others::shares).map(plan -> plan.in(region));
    }

    /** Adds this part of the users, divided by the shares. */
    private static void add(SortedMap<CdnId, Integer> shares, double part, SortedMap<CdnId, Double> sums) {
        shares.forEach((cdn, bp) -> sums.merge(cdn, bp * part, Double::sum));
    }

    private static SortedMap<CdnId, Integer> whole(SortedMap<CdnId, Double> sums) {
        TreeMap<CdnId, Integer> shares = new TreeMap<>();
        sums.forEach((cdn, sum) -> shares.put(cdn, (int) Math.round(sum)));
        shares.values().removeIf(bp -> bp == 0);
        return shares;
    }

    /**
     * The shares at a provider whose records could not be read since this controller started: those of the plan, unless it
     * was decided since then and the provider has not confirmed it.
     */
    private static Shares unread(NameView name, RegionId region) {
        return name.publishedDecision()
                .flatMap(Decision::current)
                .orElse(name.publication().orElseThrow().plan())
                .in(region);
    }

    /** Whether name servers of a provider still answer this CDN, although their caches are over and the plan has left it. */
    static boolean keepAnswering(SyncStatus provider, RegionId region, CdnId cdn) {
        return Replaced.keptByServersBp(provider) > 0
                && provider.replaced()
                        .filter(old -> old.shares(region).of(cdn) > 0)
                        .isPresent();
    }

    /**
     * The agents whose resolvers do not find the records; empty when these are too few networks to be right, when the records
     * may be too new for them, or when the name never had any.
     */
    static SortedSet<VantageId> notFound(RoundView round, NameView name, SyncStatus provider) {
        SteeredName id = name.spec().name();
        // A failover or a return changes only which of our answers resolvers get.
        boolean moved = name.publication()
                .filter(published -> published.move() == Move.ESCAPE || published.move() == Move.RETURN)
                .isPresent();
        boolean settled = name.publication().isPresent() && !justWritten(round, name);
        boolean existed = provider.others().isPresent()
                || (!name.foreign()
                        && (settled || moved || cached(provider).findAny().isPresent()));
        // While a provider does not confirm our records, or a person manages them, an answer of somebody else may be
        // right.
        boolean onlyOurs = provider.inSync()
                && name.release().isEmpty()
                && (settled || (moved && cached(provider).allMatch(old -> ofTargets(old, name))));
        TreeSet<VantageId> lost = new TreeSet<>();
        TreeSet<Network> networks = new TreeSet<>();
        for (ResolverAnswers.Seen resolver : existed ? round.answers() : List.<ResolverAnswers.Seen>of()) {
            if (!resolver.answers(id) || (onlyOurs ? resolver.cdn(id).isPresent() : resolver.finds(id))) {
                continue;
            }
            RoundView.AgentView vantage = round.vantages().get(resolver.vantage());
            if (vantage != null && vantage.counts()) {
                lost.add(vantage.id());
                networks.add(vantage.network());
            }
        }
        return networks.size() < name.spec().quorum().networks() ? new TreeSet<>() : lost;
    }

    /** Whether the agents may still report what their resolvers answered before the last plan. */
    static boolean justWritten(RoundView round, NameView name) {
        return name.publication()
                .filter(published -> !round.at()
                        .isAfter(published.at().plus(name.spec().ttl().multipliedBy(2))))
                .isPresent();
    }

    /** The shares in earlier records that resolvers may still have; empty ones are not understood. */
    private static Stream<Optional<Plan>> cached(SyncStatus provider) {
        return Stream.concat(
                provider.replaced().map(records -> Optional.of(records.plan())).stream(),
                provider.expiring().stream().map(SyncStatus.Expiring::shares));
    }

    private static boolean ofTargets(Optional<Plan> records, NameView name) {
        return records.filter(plan -> plan.shares().values().stream()
                        .flatMap(shares -> shares.bp().keySet().stream())
                        .allMatch(cdn -> name.spec().target(cdn).isPresent()))
                .isPresent();
    }

    /** Users of a name who get no address, because name servers do not have its records or resolvers do not find them. */
    static int withoutAddressBp(RoundView round, NameView name) {
        return name.syncStatuses().values().stream()
                .mapToInt(status -> Math.max(notServedBp(name, status), notFoundBp(round, name, status)))
                .sum();
    }

    /** Users whose name servers do not have the records that the provider holds. */
    static int notServedBp(NameView name, SyncStatus provider) {
        return provider.inSync() && provider.verification().orElse(null) instanceof Verification.Diverged seen
                ? seen.noneBp() / name.syncStatuses().size()
                : 0;
    }

    /** Users whose resolvers do not find the records, whether the provider can be read or not. */
    static int notFoundBp(RoundView round, NameView name, SyncStatus provider) {
        int lost = notFound(round, name, provider).size();
        return lost == 0
                ? 0
                : Shares.WHOLE
                        * lost
                        / round.answers().size()
                        / name.syncStatuses().size();
    }

    /** Whether some users get no answer, because name servers of a provider do not have the records that it holds. */
    public static boolean someGetNone(SyncStatus provider) {
        return provider.inSync()
                && provider.verification().orElse(null) instanceof Verification.Diverged seen
                && seen.noneBp() > 0;
    }

    /**
     * Replaced records that some users still get.
     *
     * @param shares in the region; empty when they are not understood
     * @param until when the last resolver forgets them; empty while name servers keep answering them
     * @param usersBp the part of the users who get them, if they get no older ones
     * @param serversBp the part of the name servers that keep answering them
     */
    private record Replaced(Optional<Shares> shares, Optional<Instant> until, int usersBp, int serversBp) {
        /** The oldest first. */
        static List<Replaced> of(SyncStatus provider, NameView name, RegionId region, Instant now) {
            List<Replaced> all = new ArrayList<>();
            provider.expiringWithOurs()
                    .forEach(old -> cached(
                                    old.shares().map(plan -> plan.in(region)), old.ttl(), old.lastAnsweredAt(), now)
                            .ifPresent(all::add));
            if (provider.others().isPresent()) {
                return all;
            }
            if (provider.replaced().isPresent()) {
                answered(provider, provider.replaced().get(), region, now).ifPresent(all::add);
            } else if (all.isEmpty() || unseenMove(provider, name)) {
                beforeStart(provider, name, region, now).ifPresent(all::add);
            }
            return all;
        }

        /** Whether all known records were replaced before the last plan, so that those which it replaced are not among them. */
        private static boolean unseenMove(SyncStatus provider, NameView name) {
            return name.publication()
                    .filter(plan -> provider.expiring().stream()
                            .allMatch(old -> old.lastAnsweredAt().isBefore(plan.at())))
                    .isPresent();
        }

        /** Resolvers may get the old records again until all name servers answer the new ones. */
        private static Optional<Replaced> answered(
                SyncStatus provider, RecordSet records, RegionId region, Instant now) {
            Optional<Shares> shares = Optional.of(records.shares(region));
            Optional<Replaced> cached = cached(shares, records.ttl(), provider.acceptedAt(), now);
            int kept = keptByServersBp(provider);
            int spreading =
                    provider.verification().orElse(null) instanceof Verification.Spreading some ? some.otherBp() : 0;
            int again = Math.max(kept, spreading);
            if (again == 0) {
                return cached;
            }
            int still = cached.map(Replaced::usersBp).orElse(0);
            return Optional.of(new Replaced(
                    shares,
                    kept > 0 ? Optional.empty() : Optional.of(now.plus(records.ttl())),
                    still + (Shares.WHOLE - still) * again / Shares.WHOLE,
                    kept));
        }

        /**
         * A controller that has just started knows when users had to leave a target, and which targets had none before. The others
         * had their users by weight.
         */
        private static Optional<Replaced> beforeStart(
                SyncStatus provider, NameView name, RegionId region, Instant now) {
            return name.publication()
                    .filter(plan -> plan.move() == Move.ESCAPE || plan.move() == Move.OPERATOR)
                    .filter(plan ->
                            provider.held().isEmpty() || provider.generation().equals(plan.generation()))
                    .flatMap(plan -> cached(
                            sharesBefore(plan.at(), name, region),
                            provider.held()
                                    .map(RecordSet::ttl)
                                    .orElse(name.spec().ttl()),
                            plan.at(),
                            now));
        }

        private static Optional<Shares> sharesBefore(Instant move, NameView name, RegionId region) {
            TreeMap<CdnId, Long> weights = new TreeMap<>();
            for (TargetSpec target : name.spec().targets()) {
                Optional<Instant> left =
                        name.targetStates().of(region, target.cdn()).state() instanceof TargetState.Out out
                                ? Optional.of(out.since())
                                : Optional.empty();
                if (left.filter(move::isAfter).isEmpty()) {
                    // One that users have just left had some, even without a weight.
                    weights.put(target.cdn(), Math.max(left.isPresent() ? 1L : 0L, target.weight(region)));
                }
            }
            return weights.values().stream().allMatch(weight -> weight == 0)
                    ? Optional.empty()
                    : Optional.of(Shares.inProportion(weights));
        }

        private static int keptByServersBp(SyncStatus provider) {
            return provider.verification().orElse(null) instanceof Verification.Diverged kept ? kept.otherBp() : 0;
        }

        /** Caches expire evenly within one TTL. */
        private static Optional<Replaced> cached(
                Optional<Shares> shares, Duration ttl, Instant lastAnswered, Instant now) {
            Instant until = lastAnswered.plus(ttl);
            long whole = Math.max(1, ttl.toMillis());
            long left = Math.min(whole, Duration.between(now, until).toMillis());
            return left <= 0
                    ? Optional.empty()
                    : Optional.of(new Replaced(shares, Optional.of(until), (int) (Shares.WHOLE * left / whole), 0));
        }

        /** Whether the records send users to a CDN. */
        boolean names(CdnId cdn) {
            return shares.filter(old -> old.of(cdn) > 0).isPresent();
        }
    }

    /** Adds the users of resolvers that still answer a CDN which nobody should get any more. */
    private AnsweredShares corrected(List<ResolverAnswers.Seen> resolvers, NameView name) {
        TreeMap<CdnId, Integer> kept = new TreeMap<>();
        TreeSet<VantageId> vantages = new TreeSet<>();
        for (ResolverAnswers.Seen resolver : resolvers) {
            resolver.cdn(name.spec().name())
                    // Any region counts: the provider may place a resolver in another one than its agent.
                    .filter(cdn -> users(cdn) == 0 && !name.uses(cdn))
                    .ifPresent(cdn -> {
                        kept.merge(cdn, Shares.WHOLE / resolvers.size(), Integer::sum);
                        vantages.add(resolver.vantage());
                    });
        }
        if (kept.isEmpty()) {
            return this;
        }
        int others = Shares.WHOLE
                - kept.values().stream().mapToInt(Integer::intValue).sum();
        users.forEach((cdn, bp) -> kept.merge(cdn, bp * others / Shares.WHOLE, Integer::sum));
        return new AnsweredShares(kept, asking, expiring, vantages);
    }

    // ---- records that are not understood ----

    /**
     * By the answers of the agents' resolvers. They are few, so the configured shares count as long as they agree with the
     * answers.
     */
    private static AnsweredShares ofResolvers(RoundView round, NameView name, RegionId region) {
        Optional<Replaced> cached = name.syncStatuses().values().stream()
                .filter(status -> status.others().isPresent())
                .flatMap(status -> Replaced.of(status, name, region, round.at()).stream())
                .reduce((older, newer) -> newer);
        List<ResolverAnswers.Seen> resolvers = resolvers(round, name, region);
        // As long as resolvers may have our old answer in their caches, the others show what name servers answer.
        List<ResolverAnswers.Seen> changed = resolvers.stream()
                .filter(resolver -> cached.isPresent()
                        && resolver.cdn(name.spec().name())
                                .filter(cached.get()::names)
                                .isEmpty())
                .toList();
        SortedMap<CdnId, Integer> asking = answered(changed.isEmpty() ? resolvers : changed, name, region);
        if (changed.isEmpty()) {
            return settled(asking);
        }
        TreeMap<CdnId, Double> users = new TreeMap<>();
        TreeMap<CdnId, Instant> expiring = new TreeMap<>();
        double still = cached.get().usersBp() / (double) Shares.WHOLE;
        add(asking, 1 - still, users);
        cached.get().shares().ifPresent(shares -> {
            add(shares.bp(), still, users);
            cached.get().until().ifPresent(until -> shares.bp().keySet().forEach(cdn -> expiring.put(cdn, until)));
        });
        return new AnsweredShares(whole(users), asking, expiring, new TreeSet<>());
    }

    private static SortedMap<CdnId, Integer> answered(
            List<ResolverAnswers.Seen> resolvers, NameView name, RegionId region) {
        Optional<Shares> assumed = assumed(name, region)
                .or(() -> resolvers.isEmpty() && name.spec().automation() != Automation.OBSERVE
                        ? Optional.empty()
                        : name.spec().configuredShares(region));
        if (assumed.isEmpty()) {
            return new TreeMap<>();
        }
        TreeMap<CdnId, Integer> answered = new TreeMap<>();
        resolvers.forEach(resolver -> resolver.cdn(name.spec().name())
                .ifPresent(cdn -> answered.merge(cdn, Shares.WHOLE / resolvers.size(), Integer::sum)));
        boolean agree = resolvers.stream()
                .allMatch(resolver -> resolver.cdn(name.spec().name())
                        .filter(cdn -> assumed.get().of(cdn) > 0)
                        .isPresent());
        boolean single = answered.size() == 1 && resolvers.size() >= AGREEING;
        return agree && !single ? assumed.get().bp() : answered;
    }

    /** Our last records where somebody has edited them, or the last plan. An alarm too many is better than none. */
    private static Optional<Shares> assumed(NameView name, RegionId region) {
        return name.syncStatuses().values().stream()
                .flatMap(status -> status.held().stream())
                .findFirst()
                .map(records -> records.shares(region))
                .or(() -> name.publication().map(published -> published.plan().in(region)));
    }

    /** The resolvers that answer something: those of the region's agents, or all if it has none. */
    private static List<ResolverAnswers.Seen> resolvers(RoundView round, NameView name, RegionId region) {
        List<ResolverAnswers.Seen> all = round.answers().stream()
                .filter(resolver -> resolver.finds(name.spec().name()))
                .filter(resolver -> Optional.ofNullable(round.vantages().get(resolver.vantage()))
                        .filter(RoundView.AgentView::counts)
                        .isPresent())
                .toList();
        List<ResolverAnswers.Seen> own = all.stream()
                .filter(resolver -> resolver.region().equals(region))
                .toList();
        return own.isEmpty() ? all : own;
    }
}
