package dev.trimtab.operations.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.spec.Assertion;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.link.message.TargetSample;
import dev.trimtab.operations.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A CDN that could not serve users like the others if they were moved there now, or soon could not.
 *
 * @param names affected names
 * @param sentence without full stop; the status uses the same one
 */
public record UnreadyTarget(
        @JsonProperty("cdn") CdnId cdn,
        @JsonProperty("kind") Kind kind,
        SortedSet<SteeredName> names,
        @JsonProperty("sentence") String sentence) {
    private static final int LISTED_NAMES_MAX = 20;

    /** A certificate that ends within this time needs attention. It is still valid, so no users are moved. */
    public static final Duration CERTIFICATE_ENDS_SOON = Duration.ofDays(21);

    /** Pages are compared only when they were fetched within this time, because content changes. */
    private static final Duration SAME_TIME = Duration.ofMinutes(10);

    /** Kind of problem. */
    public enum Kind {
        /** It has no users and fails, or it answers with something that browsers or people refuse. */
        FAILS,
        /** It has no users, and too few networks report whether it works. */
        UNKNOWN,
        CERTIFICATE_ENDS,
        /** It serves another page than the CDN with the most users. */
        OTHER_PAGE
    }

    /** A probe that only warns of these may still reach a page that browsers or people do not get. */
    private static final Set<FailureClass> REFUSED_BY_USERS = Set.of(FailureClass.TLS, FailureClass.CHALLENGE);

    private record Key(CdnId cdn, Kind kind, String what) {}

    public UnreadyTarget {
        names = Collections.unmodifiableSortedSet(new TreeSet<>(names));
    }

    /** Finds the problems of these names. The same problem of several names is reported once. */
    public static List<UnreadyTarget> of(
            RoundView round, Collection<NameView> names, Map<TargetId, List<TargetSample>> samples) {
        return of(round, names, samples, new Impacts(round));
    }

    /** @param impacts of this round */
    public static List<UnreadyTarget> of(
            RoundView round, Collection<NameView> names, Map<TargetId, List<TargetSample>> samples, Impacts impacts) {
        Map<Key, ProblemBuilder> found = new LinkedHashMap<>();
        Duration soon = soon(round);
        for (NameView name : names) {
            for (TargetSpec target : name.spec().targets()) {
                List<Key> keys = new ArrayList<>();
                List<TargetSample> seen = of(samples, name, target.cdn());
                if (round.spec().cdn(target.cdn()).kind() == CdnKind.STATIC) {
                    // A sorry page has no verdict, and is another page on purpose.
                    seen.forEach(sample -> failure(sample).ifPresent(keys::add));
                } else {
                    name.verdicts()
                            .keySet()
                            .forEach(region -> verdict(impacts, name, region, target.cdn())
                                    .ifPresent(key -> add(found, key, name).regions(List.of(region))));
                    seen.forEach(sample -> reference(name, samples, sample)
                            .flatMap(other -> page(sample, other))
                            .ifPresent(keys::add));
                }
                seen.forEach(sample -> certificate(sample, round.at(), soon).ifPresent(keys::add));
                keys.forEach(key -> add(found, key, name));
            }
        }
        return found.entrySet().stream()
                .map(entry -> {
                    ActiveProblem problem = entry.getValue().build();
                    return new UnreadyTarget(
                            entry.getKey().cdn(),
                            entry.getKey().kind(),
                            problem.affected().names(),
                            problem.what());
                })
                .toList();
    }

    private static ProblemBuilder add(Map<Key, ProblemBuilder> found, Key key, NameView name) {
        return found.computeIfAbsent(
                        key,
                        added -> new ProblemBuilder(
                                ActiveProblem.Type.TARGET, key.cdn().value(), Event.Severity.WARNING, key.what()))
                .name(name);
    }

    private static List<TargetSample> of(Map<TargetId, List<TargetSample>> samples, NameView name, CdnId cdn) {
        return samples.getOrDefault(new TargetId(name.spec().name(), cdn), List.of());
    }

    /** Failures count only without users, because users are moved away from a target that fails. */
    private static Optional<Key> verdict(Impacts impacts, NameView name, RegionId region, CdnId cdn) {
        return name.verdict(region, cdn)
                .filter(verdict -> verdict.state() == Verdict.State.UNHEALTHY
                        || verdict.state() == Verdict.State.UNKNOWN
                        || refused(verdict))
                .flatMap(verdict -> {
                    AnsweredShares answered = impacts.in(name, region).answered();
                    Kind kind = verdict.state() == Verdict.State.UNKNOWN ? Kind.UNKNOWN : Kind.FAILS;
                    return refused(verdict) || answered.users(cdn) + answered.asking(cdn) == 0
                            ? Optional.of(new Key(cdn, kind, sentence(verdict, answered)))
                            : Optional.empty();
                });
    }

    /** Whether the target answers with something that browsers or people refuse. */
    private static boolean refused(Verdict verdict) {
        return verdict.state() == Verdict.State.DEGRADED
                && verdict.cause().filter(REFUSED_BY_USERS::contains).isPresent();
    }

    /** What is wrong with a target whose users, if it has any, get no errors. */
    static String sentence(Verdict verdict, AnsweredShares answered) {
        Sentence sentence = refused(verdict)
                ? Sentence.REFUSED
                : verdict.state() == Verdict.State.UNKNOWN
                        ? Sentence.UNCERTAIN
                        : verdict.state().fails() && !answered.users().isEmpty()
                                ? answered.asking(verdict.target().cdn()) == 0
                                        ? Sentence.STANDBY_FAILS
                                        : Sentence.ANSWERS_PROBES_AGAIN
                                : Sentence.NOT_HEALTHY;
        return sentence.with(
                "cdn", verdict.target().cdn(),
                "names", ProblemBuilder.NAMES + ProblemBuilder.WHERE,
                "state", verdict.state(),
                "reason", verdict.reason(),
                "cause", verdict.cause().map(cause -> " (" + cause.word() + ")").orElse(""));
    }

    /** Before the first plan, as in mode observe, the configured weights say who has users. */
    private static int share(NameView name, RegionId region, CdnId cdn) {
        return name.publication()
                .map(published -> published.plan().in(region).of(cdn))
                .orElseGet(() -> name.spec()
                        .target(cdn)
                        .map(target -> target.weight(region))
                        .orElse(0));
    }

    /** Whether a target serves the page of the CDN with the most users; empty when nothing can be compared. */
    public static Optional<Boolean> samePage(NameView name, CdnId cdn, Map<TargetId, List<TargetSample>> samples) {
        List<Boolean> same = of(samples, name, cdn).stream()
                .flatMap(sample -> reference(name, samples, sample).stream()
                        .map(other -> page(sample, other).isEmpty()))
                .toList();
        return same.isEmpty() ? Optional.empty() : Optional.of(same.stream().allMatch(one -> one));
    }

    /** A probe can require a longer remaining validity of the certificate. */
    private static Duration soon(RoundView round) {
        int days = round.spec().probes().values().stream()
                .flatMap(probe -> probe.assertions().stream())
                .mapToInt(assertion -> assertion instanceof Assertion.Tls tls ? tls.minDaysLeft() : 0)
                .max()
                .orElse(0);
        return Duration.ofDays(Math.max(days, CERTIFICATE_ENDS_SOON.toDays()));
    }

    private static Optional<Key> failure(TargetSample sample) {
        return sample.failure()
                .map(failure -> new Key(
                        sample.target().cdn(),
                        Kind.FAILS,
                        Sentence.SORRY_PAGE_FAILS.with(
                                "vantage", sample.vantage(),
                                "cdn", sample.target().cdn(),
                                "host", sample.host(),
                                "cause", failure.word())));
    }

    private static Optional<Key> certificate(TargetSample sample, Instant now, Duration soon) {
        return sample.certificateEnds()
                .filter(end -> sample.failure().isEmpty())
                .filter(end -> end.isBefore(now.plus(soon)))
                .map(end -> {
                    long days = Duration.between(now, end).toDays();
                    return new Key(
                            sample.target().cdn(),
                            Kind.CERTIFICATE_ENDS,
                            Sentence.CERTIFICATE_ENDS.with(
                                    "cdn", sample.target().cdn(),
                                    "host", sample.host(),
                                    "in", days < 1 ? "within a day" : "in " + days + " days",
                                    "day", end.atOffset(ZoneOffset.UTC).toLocalDate()));
                });
    }

    /** The same page from the CDN with the most users, fetched by the same agent at about the same time. */
    private static Optional<TargetSample> reference(
            NameView name, Map<TargetId, List<TargetSample>> samples, TargetSample sample) {
        TreeMap<Integer, CdnId> byShare = new TreeMap<>();
        name.spec()
                .targets()
                .forEach(target -> byShare.putIfAbsent(
                        name.regions().stream()
                                .mapToInt(region -> share(name, region, target.cdn()))
                                .sum(),
                        target.cdn()));
        return Optional.ofNullable(byShare.lastEntry())
                .filter(most -> most.getKey() > 0
                        && !most.getValue().equals(sample.target().cdn()))
                .flatMap(most -> of(samples, name, most.getValue()).stream()
                        .filter(other -> other.host().equals(sample.host())
                                && other.vantage().equals(sample.vantage())
                                && Duration.between(other.at(), sample.at())
                                                .abs()
                                                .compareTo(SAME_TIME)
                                        <= 0)
                        .findFirst());
    }

    private static Optional<Key> page(TargetSample sample, TargetSample other) {
        String own = shown(sample);
        String expected = shown(other);
        return own.equals(expected)
                ? Optional.empty()
                : Optional.of(new Key(
                        sample.target().cdn(),
                        Kind.OTHER_PAGE,
                        Sentence.OTHER_PAGE.with(
                                "cdn", sample.target().cdn(),
                                "page", own,
                                "host", sample.host(),
                                "other", other.target().cdn(),
                                "expected", expected)));
    }

    private static String shown(TargetSample sample) {
        return sample.title().isEmpty()
                ? (sample.contentType().isEmpty() ? "a page without a type" : sample.contentType())
                : "a page titled \"" + sample.title() + "\"";
    }

    @JsonProperty("names")
    List<SteeredName> listedNames() {
        return names.stream().limit(LISTED_NAMES_MAX).toList();
    }

    @JsonProperty("namesInAll")
    int namesInAll() {
        return names.size();
    }
}
