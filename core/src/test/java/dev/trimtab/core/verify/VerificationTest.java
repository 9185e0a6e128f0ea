package dev.trimtab.core.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec.RecordType;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VerificationTest {
    private static final Instant WRITTEN = Instant.parse("2026-12-21T10:00:00Z");
    private static final Instant SOON = WRITTEN.plusSeconds(5);
    private static final Instant LATE = WRITTEN.plus(Verification.SERVER_CACHE_MAX);
    private static final InetSocketAddress ONE = new InetSocketAddress(InetAddress.getLoopbackAddress(), 5301);
    private static final InetSocketAddress OTHER = new InetSocketAddress(InetAddress.getLoopbackAddress(), 5302);

    /** A provider that chooses an answer at random for each query, as Route 53 does. */
    private static final Capabilities DRAWING = capabilities(Capabilities.Weights.APPROXIMATE, false);

    @Test
    void each_target_must_be_seen_at_a_server_that_answers_at_random() {
        RecordSet written = set(7_000, 3_000);
        VerificationSchedule schedule = VerificationSchedule.of(written, Optional.empty(), DRAWING);

        assertThat(verify(written, schedule, both(schedule, ONE), LATE)).isEqualTo(new Verification.Converged(1, 0));
        assertThat(verify(written, schedule, only("a", schedule, ONE), SOON))
                .isInstanceOfSatisfying(
                        Verification.Spreading.class,
                        spreading ->
                                assertThat(spreading.what()).contains("does not answer b among 26 queries", "30.0 %"));
        assertThat(verify(written, schedule, only("a", schedule, ONE), LATE)).isInstanceOf(Verification.Diverged.class);
    }

    @Test
    void a_server_that_sometimes_answers_the_old_target_is_found() {
        RecordSet written = set(0, 10_000);
        VerificationSchedule schedule = VerificationSchedule.of(written, Optional.of(set(7_000, 3_000)), DRAWING);
        List<ServerAnswer> seen = new ArrayList<>(only("b", schedule, ONE));
        seen.addAll(only("b", schedule, OTHER));
        assertThat(verify(written, schedule, seen, LATE)).isEqualTo(new Verification.Converged(2, 0));

        seen.set(seen.size() - 1, seen(OTHER, "a"));

        assertThat(verify(written, schedule, seen, LATE))
                .isInstanceOfSatisfying(Verification.Diverged.class, diverged -> {
                    assertThat(diverged.what()).startsWith("1 of 2 servers").contains("5302");
                    assertThat(diverged.otherBp()).isEqualTo(5_000);
                });
    }

    @ParameterizedTest
    @CsvSource({"10000, 1", "7000, 8", "5000, 14", "3000, 26", "1000, 88", "500, 180"})
    void smaller_shares_need_more_queries(int shareBp, int questions) {
        assertThat(VerificationSchedule.questions(shareBp)).isEqualTo(questions);
        assertThat(Math.pow(1 - shareBp / 10_000.0, questions))
                .isLessThanOrEqualTo(VerificationSchedule.OVERLOOKED_MAX);
    }

    @Test
    void a_very_small_share_is_not_expected_and_a_removed_target_is_checked() {
        assertThat(VerificationSchedule.of(set(9_900, 100), Optional.empty(), DRAWING))
                .satisfies(
                        schedule -> assertThat(schedule.questions()).isEqualTo(VerificationSchedule.questions(9_900)))
                .satisfies(schedule -> assertThat(schedule.expected()).hasSize(1));
        assertThat(VerificationSchedule.of(set(0, 10_000), Optional.of(set(1_000, 9_000)), DRAWING)
                        .questions())
                .isEqualTo(88);
        assertThat(VerificationSchedule.of(set(0, 10_000), Optional.of(set(100, 9_900)), DRAWING)
                        .questions())
                .isEqualTo(VerificationSchedule.QUESTIONS_MAX);
    }

    @Test
    void a_server_that_gives_each_client_a_fixed_answer_is_queried_once() {
        assertThat(VerificationSchedule.of(
                        set(7_000, 3_000), Optional.empty(), capabilities(Capabilities.Weights.EXACT, true)))
                .isEqualTo(VerificationSchedule.ONCE);
        assertThat(VerificationSchedule.of(
                        set(7_000, 3_000), Optional.empty(), capabilities(Capabilities.Weights.ONE_OF, false)))
                .isEqualTo(VerificationSchedule.ONCE);
    }

    @Test
    void addresses_instead_of_a_cname_differ_from_what_was_written() {
        Answer.Addresses addresses = new Answer.Addresses(List.of(InetAddress.getLoopbackAddress()));

        assertThat(verify(
                        set(0, 10_000),
                        VerificationSchedule.ONCE,
                        List.of(new ServerAnswer.Flattened(ONE, addresses)),
                        LATE))
                .isInstanceOfSatisfying(
                        Verification.Diverged.class,
                        diverged -> assertThat(diverged.what()).contains("127.0.0.1", "flattens"));
    }

    @Test
    void with_too_few_answers_no_target_is_missing_and_nothing_has_converged() {
        RecordSet written = set(7_000, 3_000);
        VerificationSchedule schedule = VerificationSchedule.of(written, Optional.empty(), DRAWING);
        List<ServerAnswer> some = new ArrayList<>(Collections.nCopies(13, seen(ONE, "a")));
        some.add(new ServerAnswer.Failed(ONE, "timed out"));

        assertThat(verify(written, schedule, some, SOON))
                .isEqualTo(new Verification.Spreading("1 of 1 servers did not answer all queries", 0));
        assertThat(verify(written, schedule, List.of(new ServerAnswer.Failed(ONE, "timed out")), LATE))
                .isInstanceOf(Verification.Unseen.class);
    }

    @Test
    void an_answer_that_fails_validation_is_an_outage() {
        RecordSet written = set(0, 10_000);

        assertThat(verify(
                        written,
                        VerificationSchedule.ONCE,
                        List.of(new ServerAnswer.Untrusted(ONE, "no key of the zone signed it")),
                        LATE))
                .isInstanceOfSatisfying(
                        Verification.Diverged.class,
                        diverged -> assertThat(diverged.what()).contains("no key of the zone signed it"));
    }

    private static Verification verify(
            RecordSet written, VerificationSchedule schedule, List<ServerAnswer> seen, Instant now) {
        return Verification.of(written, schedule, seen, WRITTEN, now);
    }

    private static List<ServerAnswer> only(String cdn, VerificationSchedule schedule, InetSocketAddress server) {
        return Collections.nCopies(schedule.questions(), seen(server, cdn));
    }

    private static List<ServerAnswer> both(VerificationSchedule schedule, InetSocketAddress server) {
        List<ServerAnswer> seen = new ArrayList<>(only("a", schedule, server));
        seen.set(3, seen(server, "b"));
        return seen;
    }

    private static ServerAnswer seen(InetSocketAddress server, String cdn) {
        return new ServerAnswer.Seen(server, answer(cdn), Duration.ofSeconds(30));
    }

    private static Answer answer(String cdn) {
        return new Answer.Cname(new HostName(cdn + ".example.net"));
    }

    private static RecordSet set(int a, int b) {
        List<WeightedAnswer> answers = new ArrayList<>();
        if (a > 0) {
            answers.add(new WeightedAnswer(new CdnId("a"), answer("a"), a));
        }
        answers.add(new WeightedAnswer(new CdnId("b"), answer("b"), b));
        return new RecordSet(
                SteeredName.of("www.steer.example.com"),
                RecordType.CNAME,
                Duration.ofSeconds(30),
                answers,
                new OwnershipMark("0123456789abcdef", new Generation(1, 1)));
    }

    private static Capabilities capabilities(Capabilities.Weights weights, boolean clientHash) {
        return new Capabilities(
                weights,
                255,
                Capabilities.CompareAndSet.ZONE,
                clientHash,
                false,
                Set.of(RecordType.CNAME),
                Duration.ZERO);
    }
}
