package dev.trimtab.core.verify;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec.RecordType;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Comparison of the authoritative servers' answers with the written records.
 *
 * <p>Trimtab measures when a change has arrived, because the TTL is only a guess. It asks every address of every
 * server in the zone's NS records, unless {@code verify} names others. In a signed zone, an answer without a valid
 * signature is no answer. Writes never wait for this, and a server that cannot be asked is neither an alarm nor a
 * confirmation. The resolvers are asked by the agents, because a controller is only one location.
 *
 * <p>A public resolver would not do: one address has many machines with separate caches. A new kind of probe would ask once
 * for each CDN, and would look like a vote. A status of the provider, such as Route 53's {@code INSYNC}, means something at
 * only one vendor.
 */
@JsonPropertyOrder("state")
public sealed interface Verification {
    /**
     * All servers that answer return the written targets and no others.
     *
     * @param servers servers that answer
     * @param silent servers that do not answer
     */
    record Converged(int servers, int silent) implements Verification {
        @JsonProperty("detail")
        public String sentence() {
            return (servers == 1 ? "1 server answers" : servers + " servers answer") + " as written"
                    + (silent == 0 ? "" : ", " + silent + " do not answer");
        }
    }

    /**
     * Some servers still differ, but their caches may not have expired yet.
     *
     * @param otherBp part of the answering servers that return a target which was not written, in basis points
     */
    record Spreading(@JsonProperty("detail") String what, int otherBp) implements Verification {}

    /**
     * A server still returns other answers, or misses some, after all caches have expired.
     *
     * @param otherBp as for {@link Spreading}
     * @param noneBp part of the answering servers without the records, in basis points
     */
    record Diverged(@JsonProperty("detail") String what, int otherBp, int noneBp) implements Verification {}

    /** No server answered. */
    record Unseen(@JsonProperty("detail") String why) implements Verification {}

    @JsonProperty("state")
    default String word() {
        return switch (this) {
            case Converged converged -> "converged";
            case Spreading spreading -> "spreading";
            case Diverged diverged -> "diverged";
            case Unseen unseen -> "unseen";
        };
    }

    /** How long servers may cache the answer of their own backend (default of PowerDNS' packet and query caches). */
    Duration SERVER_CACHE_MAX = Duration.ofSeconds(80);

    /** Compares the answers at {@code now} with the record set that was accepted at {@code writtenAt}. */
    static Verification of(
            RecordSet written,
            VerificationSchedule schedule,
            List<ServerAnswer> serverAnswers,
            Instant writtenAt,
            Instant now) {
        Map<InetSocketAddress, List<ServerAnswer>> byServer = serverAnswers.stream()
                .collect(Collectors.groupingBy(ServerAnswer::server, LinkedHashMap::new, Collectors.toList()));
        List<String> wrong = new ArrayList<>();
        int silent = 0;
        int incomplete = 0;
        int others = 0;
        int without = 0;
        for (List<ServerAnswer> seen : byServer.values()) {
            List<ServerAnswer> answers = seen.stream()
                    .filter(serverAnswer -> !(serverAnswer instanceof ServerAnswer.Failed))
                    .toList();
            silent += answers.isEmpty() ? 1 : 0;
            incomplete += answers.isEmpty() || enough(answers, schedule) ? 0 : 1;
            others += answers.stream().anyMatch(answer -> isOther(written, answer)) ? 1 : 0;
            without += answers.stream().anyMatch(Verification::isAbsent) ? 1 : 0;
            objection(written, schedule, answers).ifPresent(wrong::add);
        }
        int servers = byServer.size();
        if (silent == servers) {
            return new Unseen(
                    serverAnswers.isEmpty()
                            ? "no authoritative server is known"
                            : serverAnswers.get(0).sentence());
        }
        if (wrong.isEmpty()) {
            return incomplete == 0 || !now.isBefore(writtenAt.plus(SERVER_CACHE_MAX))
                    ? new Converged(servers - silent, silent)
                    : new Spreading(incomplete + " of " + servers + " servers did not answer all queries", 0);
        }
        String what = wrong.size() + " of " + servers + " servers: " + wrong.get(0);
        int otherBp = others * Shares.WHOLE / (servers - silent);
        return now.isBefore(writtenAt.plus(SERVER_CACHE_MAX))
                ? new Spreading(what, otherBp)
                : new Diverged(what, otherBp, without * Shares.WHOLE / (servers - silent));
    }

    /** Some lost packets do not invalidate the sample. */
    private static boolean enough(List<ServerAnswer> answers, VerificationSchedule schedule) {
        return answers.size() * 10L >= schedule.questions() * 9L;
    }

    /** The first deviation in one server's answers; empty when there is none or no answer. */
    private static Optional<String> objection(
            RecordSet written, VerificationSchedule schedule, List<ServerAnswer> answers) {
        Optional<String> wrong = answers.stream()
                .filter(serverAnswer -> switch (serverAnswer) {
                    case ServerAnswer.Seen seen ->
                        isOther(written, seen) || seen.ttl().compareTo(written.ttl()) > 0;
                    case ServerAnswer.Nothing nothing -> true;
                    case ServerAnswer.Flattened flattened -> true;
                    case ServerAnswer.Untrusted untrusted -> true;
                    case ServerAnswer.Failed failed -> false;
                })
                .map(ServerAnswer::sentence)
                .findFirst();
        // With too few answers, a missing target may be missing by chance.
        return wrong.isPresent() || !enough(answers, schedule)
                ? wrong
                : schedule.expected().stream()
                        .filter(expectedAnswer ->
                                answers.stream().noneMatch(seen -> shows(written, seen, expectedAnswer.answer())))
                        .map(expectedAnswer -> answers.get(0).server() + " does not answer " + expectedAnswer.cdn()
                                + " among " + answers.size() + " queries, although its share is "
                                + expectedAnswer.shareBp() / 100.0 + " %")
                        .findFirst();
    }

    private static boolean shows(RecordSet written, ServerAnswer serverAnswer, Answer expectedAnswer) {
        return serverAnswer instanceof ServerAnswer.Seen seen
                && switch (seen.answer()) {
                    case Answer.Cname alias -> alias.equals(expectedAnswer);
                    case Answer.Addresses addresses ->
                        written.type() == RecordType.CNAME
                                || (expectedAnswer instanceof Answer.Addresses target
                                        && addresses.list().stream().anyMatch(target.list()::contains));
                };
    }

    private static boolean isAbsent(ServerAnswer answer) {
        return answer instanceof ServerAnswer.Nothing nothing && nothing.absent();
    }

    private static boolean isOther(RecordSet written, ServerAnswer answer) {
        return answer instanceof ServerAnswer.Seen seen && !isExpected(written, seen.answer());
    }

    /**
     * Whether the answer belongs to a written target of any region. A server may return only some of a target's
     * addresses. At the zone apex, a CNAME is answered as addresses, which cannot be assigned to a target.
     */
    private static boolean isExpected(RecordSet written, Answer seen) {
        return switch (seen) {
            case Answer.Cname alias -> written.targets().contains(alias);
            case Answer.Addresses addresses ->
                written.type() == RecordType.CNAME
                        || written.targets().stream()
                                .filter(Answer.Addresses.class::isInstance)
                                .flatMap(target -> ((Answer.Addresses) target).list().stream())
                                .collect(Collectors.toSet())
                                .containsAll(addresses.list());
        };
    }
}
