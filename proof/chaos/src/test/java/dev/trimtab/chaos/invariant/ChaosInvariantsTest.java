package dev.trimtab.chaos.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.chaos.history.Entry;
import dev.trimtab.chaos.invariant.Invariant.Violation;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** For each invariant, histories that satisfy it and histories that violate it. */
class ChaosInvariantsTest {
    private static final String WWW = "www.bind.example.";

    // ---- one writer per fence ----

    @Test
    void each_leader_may_write_with_its_own_fence() {
        assertThat(new OneWriterPerFence()
                        .violations(List.of(
                                new Entry.LeadershipGained(1, "c1", 1, 4),
                                accepted(2, "c1", "4.1", "a"),
                                new Entry.LeadershipGained(9, "c2", 1, 5),
                                accepted(10, "c2", "5.1", "b"),
                                new Entry.LeadershipGained(20, "c1", 1, 6))))
                .isEmpty();
    }

    @Test
    void two_leaders_with_the_same_fence_are_a_violation() {
        assertThat(new OneWriterPerFence()
                        .violations(List.of(
                                new Entry.LeadershipGained(1, "c1", 1, 4), new Entry.LeadershipGained(2, "c2", 1, 4))))
                .singleElement()
                .satisfies(found -> assertThat(found.sentence()).contains("fence 4", "c1", "c2"));
    }

    @Test
    void a_write_without_leadership_is_a_violation() {
        assertThat(new OneWriterPerFence()
                        .violations(List.of(new Entry.LeadershipGained(1, "c1", 1, 4), accepted(3, "c2", "4.2", "b"))))
                .singleElement()
                .satisfies(found -> assertThat(found.sentence()).contains("c2", "plan 4.2", "no fence"));
    }

    @Test
    void a_plan_with_a_later_fence_than_its_writer_is_a_violation() {
        assertThat(new OneWriterPerFence()
                        .violations(List.of(new Entry.LeadershipGained(1, "c1", 1, 4), accepted(3, "c1", "5.1", "b"))))
                .hasSize(1);
    }

    @Test
    void a_new_leader_may_write_its_predecessors_plan() {
        assertThat(new OneWriterPerFence()
                        .violations(List.of(
                                new Entry.LeadershipGained(1, "c1", 1, 4),
                                accepted(2, "c1", "4.1", "a"),
                                new Entry.LeadershipGained(9, "c2", 1, 5),
                                accepted(10, "c2", "4.1", "a"))))
                .isEmpty();
    }

    @Test
    void reusing_a_fence_after_a_restart_is_a_violation() {
        assertThat(new OneWriterPerFence()
                        .violations(List.of(
                                new Entry.LeadershipGained(1, "c1", 1, 4), new Entry.LeadershipGained(9, "c1", 2, 4))))
                .hasSize(1);
    }

    // ---- backs off ----

    @Test
    void failed_writes_need_growing_pauses() {
        BacksOff invariant = new BacksOff(3, 10_000);

        assertThat(invariant.violations(failed(0, 1_000, 3_000, 11_000, 19_000, 49_000)))
                .isEmpty();
        assertThat(invariant.violations(failed(0, 1_500, 3_000, 4_500, 6_000)))
                .singleElement()
                .satisfies(found -> assertThat(found.sentence()).contains("c1", "plan 4.2", "to pdns 4 times"));
    }

    private static List<Entry> failed(long... times) {
        return LongStream.of(times)
                .<Entry>mapToObj(at -> new Entry.WriteFailed(at, "c1", 1, "pdns", WWW, "4.2"))
                .toList();
    }

    // ---- never older ----

    @Test
    void plans_are_ordered_by_fence_and_then_by_number() {
        assertThat(new NeverOlder(Set.of("pdns"))
                        .violations(List.of(
                                answer(1, "bind", "", "4.9", "a"),
                                answer(2, "bind", "4.9", "5.1", "a"),
                                answer(3, "c1", "4.9", "4.9", "a"),
                                answer(4, "bind", "5.1", "5.1", "a"))))
                .isEmpty();
    }

    @Test
    void an_older_plan_after_a_newer_one_is_reported_once() {
        assertThat(new NeverOlder(Set.of("pdns"))
                        .violations(List.of(
                                answer(1, "bind", "5.1", "5.1", "a"),
                                answer(2, "bind", "4.9", "4.9", "b"),
                                answer(3, "bind", "4.9", "5.1", "b"))))
                .singleElement()
                .satisfies(found -> assertThat(found.sentence()).contains("plan 4.9", "after plan 5.1"));
    }

    @Test
    void an_older_plan_in_the_second_mark_of_an_answer_is_a_violation() {
        assertThat(new NeverOlder(Set.of()).violations(List.of(answer(1, "bind", "5.1", "4.9", "a"))))
                .hasSize(1);
    }

    @Test
    void a_mark_that_disappears_is_a_violation() {
        assertThat(new NeverOlder(Set.of())
                        .violations(List.of(answer(1, "bind", "5.1", "5.1", "a"), answer(2, "bind", "", "", "b"))))
                .singleElement()
                .satisfies(found -> assertThat(found.sentence()).contains("no mark"));
    }

    @Test
    void servers_without_compare_and_set_are_ignored() {
        assertThat(new NeverOlder(Set.of("pdns"))
                        .violations(
                                List.of(answer(1, "pdns", "5.1", "5.1", "a"), answer(2, "pdns", "4.9", "4.9", "b"))))
                .isEmpty();
    }

    // ---- repaired soon ----

    @Test
    void an_older_plan_that_is_repaired_in_time_is_counted() {
        List<Entry> history = List.of(
                answer(1_000, "pdns", "5.1", "5.1", "a"),
                answer(2_000, "pdns", "4.9", "4.9", "b"),
                answer(3_000, "pdns", "5.1", "5.1", "a"));

        assertThat(new RepairedSoon(Set.of("pdns"), 2_000).violations(history)).isEmpty();
        assertThat(new RepairedSoon(Set.of("pdns"), 2_000).repaired(history)).isEqualTo(1);
    }

    @Test
    void an_older_plan_that_lasts_too_long_is_a_violation() {
        List<Entry> history = List.of(
                answer(1_000, "pdns", "5.1", "5.1", "a"),
                answer(2_000, "pdns", "4.9", "4.9", "b"),
                answer(9_000, "pdns", "4.9", "4.9", "b"));

        assertThat(new RepairedSoon(Set.of("pdns"), 2_000).violations(history))
                .singleElement()
                .satisfies(found -> assertThat(found.sentence()).contains("7000 ms"));
    }

    @Test
    void the_duration_of_a_fault_is_not_counted() {
        List<Entry> history = List.of(
                answer(1_000, "pdns", "5.1", "5.1", "a"),
                new Entry.FaultBegan(1_500, "f1", "partition", "pdns"),
                answer(2_000, "pdns", "4.9", "4.9", "b"),
                new Entry.FaultEnded(8_500, "f1"),
                answer(9_000, "pdns", "5.1", "5.1", "b"));

        assertThat(new RepairedSoon(Set.of("pdns"), 2_000).violations(history)).isEmpty();
    }

    // ---- nothing lost ----

    @Test
    void acknowledged_interventions_must_be_listed() {
        assertThat(new NothingLost()
                        .violations(List.of(
                                new Entry.Acknowledged(1, 2, "c1", "start", "drain", "i1", "store"),
                                new Entry.Acknowledged(1, 2, "c1", "start", "drain", "i2", "store"),
                                new Entry.Acknowledged(3, 4, "c2", "end", "drain", "i2", "store"),
                                new Entry.Listed(9, "c3", List.of("i1", "another")))))
                .isEmpty();
    }

    @Test
    void a_missing_acknowledged_intervention_is_reported_once() {
        assertThat(new NothingLost()
                        .violations(List.of(
                                new Entry.Acknowledged(1, 2, "c1", "start", "drain", "i1", "store"),
                                new Entry.Listed(9, "c3", List.of()),
                                new Entry.Listed(9, "c2", List.of()))))
                .singleElement()
                .satisfies(found -> assertThat(found.sentence()).contains("drain i1", "c1", "not listed by c3"));
    }

    @Test
    void an_intervention_may_be_missing_when_its_end_was_not_answered() {
        assertThat(new NothingLost()
                        .violations(List.of(
                                new Entry.Acknowledged(1, 2, "c1", "start", "drain", "i1", "store"),
                                new Entry.Refused(3, 4, "c1", "end i1", "drain", "no answer"),
                                new Entry.Listed(9, "c3", List.of()))))
                .isEmpty();
    }

    @Test
    void an_ended_intervention_that_is_active_again_is_a_violation() {
        assertThat(new NothingLost()
                        .violations(List.of(
                                new Entry.Acknowledged(1, 2, "c1", "start", "drain", "i1", "store"),
                                new Entry.Acknowledged(3, 4, "c2", "end", "drain", "i1", "store"),
                                new Entry.Listed(9, "c3", List.of("i1")))))
                .singleElement()
                .satisfies(found -> assertThat(found.sentence()).contains("is active again at c3"));
    }

    // ---- within plans ----

    @Test
    void answers_may_follow_the_plan_before_or_after_them() {
        assertThat(new WithinPlans(Map.of())
                        .violations(List.of(
                                accepted(1, "c1", "4.1", "a", "b"),
                                accepted(2, "c1", "4.2", "c"),
                                answer(3, "bind", "4.1", "4.1", "b"),
                                answer(4, "bind", "4.1", "4.2", "c"),
                                answer(5, "bind", "4.2", "4.2", "c"))))
                .isEmpty();
    }

    @Test
    void an_answer_outside_its_plan_is_a_violation() {
        assertThat(new WithinPlans(Map.of())
                        .violations(List.of(
                                accepted(1, "c1", "4.1", "a", "b"),
                                accepted(2, "c1", "4.2", "c"),
                                answer(5, "bind", "4.2", "4.2", "a"))))
                .singleElement()
                .satisfies(found -> assertThat(found.sentence()).contains("[a]", "4.2", "[c]"));
    }

    @Test
    void answers_are_checked_against_the_plans_of_the_servers_provider() {
        List<Entry> history = List.of(
                new Entry.Accepted(1, "c1", 1, "here", WWW, "4.1", List.of("a")), answer(5, "c2", "4.1", "4.1", "b"));

        assertThat(new WithinPlans(Map.of("c2", "here")).violations(history)).hasSize(1);
        assertThat(new WithinPlans(Map.of()).violations(history)).isEmpty();
        assertThat(new WithinPlans(Map.of()).withoutKnownPlan(history)).isEqualTo(1);
    }

    // ---- follows soon ----

    @Test
    void servers_may_follow_a_change_within_the_limit() {
        List<Entry> history = List.of(
                answer(900, "bind", "4.1", "4.1", "a"),
                new Entry.StableWindow(1_000, 20_000, "a", false),
                answer(1_100, "bind", "4.1", "4.1", "a"),
                answer(3_000, "bind", "4.2", "4.2", "b"));

        assertThat(new FollowsSoon(5_000).violations(history)).isEmpty();
        assertThat(FollowsSoon.times(history)).containsExactly(2_001L);
    }

    @Test
    void a_server_that_never_follows_is_a_violation() {
        assertThat(new FollowsSoon(5_000)
                        .violations(List.of(
                                answer(900, "bind", "4.1", "4.1", "a"),
                                new Entry.StableWindow(1_000, 20_000, "a", false),
                                answer(19_000, "bind", "4.1", "4.1", "a"),
                                answer(21_000, "bind", "4.2", "4.2", "b"))))
                .singleElement()
                .satisfies(found -> assertThat(found.sentence()).contains("did not leave a within 19000 ms"));
    }

    @Test
    void a_server_that_follows_late_is_a_violation() {
        assertThat(new FollowsSoon(5_000)
                        .violations(List.of(
                                new Entry.StableWindow(1_000, 20_000, "a", true),
                                answer(2_000, "bind", "4.1", "4.1", "b"),
                                answer(9_000, "bind", "4.2", "4.2", "a"))))
                .singleElement()
                .satisfies(found -> assertThat(found.sentence()).contains("did not return to a for 8001 ms"));
    }

    // ---- no gap ----

    @Test
    void one_answering_server_of_a_name_is_enough() {
        assertThat(new NoGap(Set.of("rolling-restart"), 500)
                        .violations(List.of(
                                new Entry.FaultBegan(0, "f1", "rolling-restart", "all"),
                                answer(100, "c1", "4.1", "4.1", "a"),
                                answer(500, "c2", "4.1", "4.1", "a"),
                                new Entry.Unanswered(600, "c1", WWW),
                                answer(900, "c2", "4.1", "4.1", "a"))))
                .isEmpty();
    }

    @Test
    void a_gap_during_a_rolling_restart_is_a_violation() {
        assertThat(new NoGap(Set.of("rolling-restart"), 500)
                        .violations(List.of(
                                new Entry.FaultBegan(0, "f1", "rolling-restart", "all"),
                                answer(100, "c1", "4.1", "4.1", "a"),
                                answer(900, "c2", "4.1", "4.1", "a"))))
                .singleElement()
                .satisfies(found -> assertThat(found.sentence()).contains("no answer for 800 ms"));
    }

    @Test
    void a_gap_during_another_fault_is_ignored() {
        assertThat(new NoGap(Set.of("rolling-restart"), 500)
                        .violations(List.of(
                                new Entry.FaultBegan(0, "f1", "pause", "c1"),
                                answer(100, "c1", "4.1", "4.1", "a"),
                                new Entry.FaultEnded(850, "f1"),
                                answer(900, "c2", "4.1", "4.1", "a"))))
                .isEmpty();
    }

    @Test
    void a_gap_without_a_fault_is_a_violation() {
        assertThat(new NoGap(Set.of(), 500)
                        .violations(
                                List.of(answer(100, "c1", "4.1", "4.1", "a"), answer(900, "c2", "4.1", "4.1", "a"))))
                .hasSize(1);
    }

    @Test
    void slow_answers_are_no_gap() {
        assertThat(new NoGap(Set.of(), 1_500)
                        .violations(List.of(
                                answer(100, "c1", "4.1", "4.1", "a"),
                                new Entry.Answered(200, 3_000, "c1", WWW, "4.1", List.of("a"), "4.1"),
                                new Entry.Answered(3_100, 6_000, "c1", WWW, "4.1", List.of("a"), "4.1"))))
                .isEmpty();
    }

    @Test
    void violations_are_sorted_by_time() {
        List<Invariant> invariants = List.of(new FollowsSoon(1), new NeverOlder(Set.of()));

        assertThat(Invariant.check(
                        invariants,
                        List.of(
                                answer(900, "bind", "4.1", "3.1", "a"),
                                new Entry.StableWindow(1_000, 2_000, "a", false))))
                .extracting(Violation::invariant)
                .containsExactly("never-older", "follows-soon");
    }

    private static Entry accepted(long at, String controller, String generation, String... cdns) {
        return new Entry.Accepted(at, controller, 1, "bind", WWW, generation, List.of(cdns));
    }

    private static Entry answer(long at, String server, String before, String after, String... cdns) {
        return new Entry.Answered(at, at + 1, server, WWW, before, List.of(cdns), after);
    }
}
