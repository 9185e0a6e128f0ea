package dev.trimtab.operations.whatif;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.health.HealthState;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.status.NameView;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Where users of a name are after an operator's change: the share, how the target is now, and how long users stay there.
 * Every command that moves users shows it.
 *
 * @param target the CDN; the records themselves when they belong to no configured target
 * @param beforeBp published share of that CDN
 * @param verdict empty when no agent probes the target
 * @param ttl resolvers keep the answer for this time
 */
public record Destination(
        @JsonProperty("name") SteeredName name,
        @JsonProperty("region") RegionId region,
        @JsonProperty("target") String target,
        @JsonProperty("beforeBp") int beforeBp,
        @JsonProperty("shareBp") int shareBp,
        Optional<Verdict> verdict,
        Duration ttl) {
    private static final DateTimeFormatter TODAY = DateTimeFormatter.ofPattern("HH:mm 'UTC'", Locale.ROOT);
    private static final DateTimeFormatter EARLIER = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT);

    /** The destinations of a plan. */
    public static List<Destination> of(NameView name, Plan plan) {
        List<Destination> all = new ArrayList<>();
        for (RegionId region : name.regions()) {
            plan.in(region).bp().forEach((cdn, bp) -> {
                if (bp > 0) {
                    all.add(to(name, region, cdn, bp, name.spec().ttl()));
                }
            });
        }
        return all;
    }

    /** The destinations of records that are not ours, as their provider holds them or held them earlier. */
    public static List<Destination> of(NameView name, Snapshot records) {
        Duration ttl = records.ttl().orElse(name.spec().ttl());
        List<Destination> all = new ArrayList<>();
        records.byRegion()
                .forEach((region, answers) -> answers.forEach(held -> all.add(name.spec().targets().stream()
                        .filter(target -> leadsTo(target, held.answer()))
                        .findFirst()
                        .map(target -> to(name, region, target.cdn(), held.shareBp(), ttl))
                        .orElseGet(() -> new Destination(
                                name.spec().name(),
                                region,
                                held.answer().toString(),
                                0,
                                held.shareBp(),
                                Optional.empty(),
                                ttl)))));
        if (all.isEmpty()) {
            all.add(new Destination(
                    name.spec().name(),
                    RegionId.DEFAULT,
                    "an answer that Trimtab cannot interpret",
                    0,
                    Shares.WHOLE,
                    Optional.empty(),
                    ttl));
        }
        return all;
    }

    /** A record can have only some of the target's addresses. */
    private static boolean leadsTo(TargetSpec target, Answer answer) {
        return target.answer().equals(answer)
                || (target.answer() instanceof Answer.Addresses configured
                        && answer instanceof Answer.Addresses held
                        && configured.list().containsAll(held.list()));
    }

    private static Destination to(NameView name, RegionId region, CdnId cdn, int shareBp, Duration ttl) {
        RegionId judged = name.verdicts().containsKey(region) ? region : RegionId.DEFAULT;
        return new Destination(
                name.spec().name(),
                region,
                cdn.value(),
                name.publication().map(plan -> plan.plan().in(region).of(cdn)).orElse(0),
                shareBp,
                name.verdict(judged, cdn),
                ttl);
    }

    @JsonProperty("state")
    public Optional<Verdict.State> state() {
        return verdict.map(Verdict::state);
    }

    @JsonProperty("since")
    public Optional<Instant> since() {
        return verdict.map(Verdict::since);
    }

    @JsonProperty("ttlSeconds")
    public long ttlSeconds() {
        return ttl.toSeconds();
    }

    /** Whether users get errors there. */
    @JsonProperty("fails")
    public boolean fails() {
        return verdict.filter(now -> now.state().fails()).isPresent();
    }

    /** Whether the change sends users there who are elsewhere now, although the target fails. */
    public boolean worse() {
        return fails() && shareBp > beforeBp;
    }

    /** How the target is now, such as {@code UNHEALTHY since 14:02 UTC, 3 of 3 networks see (status): HTTP 500}. */
    public String health(Instant now) {
        return verdict.map(one -> one.state() + " since " + time(one.since(), now) + seen(one))
                .orElse("not probed for this name, so its health is unknown");
    }

    private static String time(Instant at, Instant now) {
        boolean today = Duration.between(at, now).compareTo(Duration.ofHours(12)) < 0;
        return (today ? TODAY : EARLIER).format(at.atOffset(ZoneOffset.UTC));
    }

    private static String seen(Verdict verdict) {
        if (!verdict.state().fails()) {
            return "";
        }
        return ", " + verdict.agreeing() + " of " + verdict.reporting() + " networks agree"
                + verdict.votes().stream()
                        .filter(vote -> vote.state() == HealthState.UNHEALTHY)
                        .findFirst()
                        .map(vote -> " (" + vote.health().reason() + ")")
                        .or(() -> verdict.cause().map(cause -> " (" + cause.word() + ")"))
                        .orElse("");
    }

    /** What the TTL means for a person who has second thoughts. */
    private String stay() {
        return "TTL " + ttl.toSeconds() + " s: users stay there for up to " + readable(ttl)
                + ", even if you change your mind";
    }

    private static String readable(Duration time) {
        long seconds = time.toSeconds();
        return seconds >= 7_200
                ? Math.ceilDiv(seconds, 3_600) + " hours"
                : seconds == 3_600
                        ? "an hour"
                        : seconds >= 120 ? Math.ceilDiv(seconds, 60) + " minutes" : seconds + " s";
    }

    /** Share, health and TTL in one paragraph, without full stop. */
    public String sentence(Instant now) {
        return target + " gets " + Shares.percent(shareBp)
                + (region.equals(RegionId.DEFAULT) ? "" : " of region " + region) + " and is " + health(now) + ". "
                + stay();
    }
}
