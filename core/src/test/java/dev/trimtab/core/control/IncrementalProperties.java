package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.seeds.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * A control loop that processes only changed and due names makes the same decisions in each round as one that processes
 * every name from the beginning. This holds for any probe results, missing reports, clock changes, interventions and
 * configurations.
 */
@Execution(ExecutionMode.CONCURRENT)
class IncrementalProperties {
    private static final int ROUNDS = 160;
    private static final int SEEDS = 15;

    @Test
    @SuppressWarnings("ReferenceEquality") // the same object is a name that was not touched
    @Tag("slow")
    void processing_only_changed_names_gives_the_same_decisions() {
        Set<Decision.Disposition> met = new HashSet<>();
        AtomicInteger rested = new AtomicInteger();
        Seeds.forAll(SEEDS, random -> {
            Course course = new Course(random);
            SortedMap<SteeredName, NameView> before = new TreeMap<>();
            for (int round = 0; round < ROUNDS; round++) {
                course.step();
                RoundView view = course.lazy.loop.runOnce(course.now, List.of());
                before.forEach((name, seen) -> rested.addAndGet(view.names().get(name) == seen ? 1 : 0));
                before.putAll(view.names());
                view.names().values().forEach(seen -> met.add(seen.decision().disposition()));
                SortedMap<SteeredName, Decided> lazy = decided(view);
                SortedMap<SteeredName, Decided> thorough = decided(course.thorough.processAll(course.now));
                assertThat(lazy).as("round " + round + " at " + course.now).isEqualTo(thorough);
            }
        });
        assertThat(met).as("what was compared").contains(Decision.Disposition.values());
        assertThat(rested.get()).as("names that a round did not touch").isGreaterThan(SEEDS * ROUNDS / 4);
    }

    /** Probes are rare here, so that most moves of a return depend on the time alone. */
    @Test
    @Tag("decisions")
    void a_name_whose_users_are_away_rests_and_misses_no_moment() {
        Set<Class<?>> restedIn = ConcurrentHashMap.newKeySet();
        Seeds.forAll(6, random -> {
            Course course = new Course(random);
            course.everyday = 0;
            course.reload(CourseSpecs.quickReturns(random));
            for (int second = 0; second < 480; second++) {
                course.pass(Duration.ofSeconds(1));
                if (second % 10 == 0) {
                    course.outageOrIntervention();
                    course.reportAll();
                }
                RoundView lazy = course.lazy.loop.runOnce(course.now, List.of());
                RoundView thorough = course.thorough.processAll(course.now);

                assertThat(decided(lazy)).as("at " + course.now).isEqualTo(decided(thorough));
                assertThat(reasons(lazy)).as("at " + course.now).isEqualTo(reasons(thorough));
                lazy.names().values().stream()
                        .filter(view -> view.decision().at().isBefore(course.now))
                        .flatMap(view -> view.targetStates().byRegionAndCdn().values().stream())
                        .forEach(standing -> restedIn.add(standing.state().getClass()));
            }
        });
        assertThat(restedIn).contains(TargetState.Out.class, TargetState.Returning.class, TargetState.Drained.class);
    }

    private static List<String> reasons(RoundView round) {
        return round.names().values().stream()
                .map(view -> view.decision().because())
                .toList();
    }

    @Test
    void more_failed_probes_of_a_cdn_without_users_cause_no_planning() {
        Course course = settled();
        course.failing.put(new TargetId(Course.name(0), A), 1.0);
        List<NameView> views = new ArrayList<>();
        for (int round = 0; round < 20; round++) {
            course.pass(Duration.ofMillis(500));
            course.reportAll();
            views.addFirst(
                    course.lazy.loop.runOnce(course.now, List.of()).names().get(Course.name(0)));
        }

        Decision last = views.get(0).decision();
        assertThat(last.because()).contains("edge-a is unhealthy");
        assertThat(last.at()).isEqualTo(course.now);
        assertThat(last.verdicts()).isNotEqualTo(views.get(1).decision().verdicts());
        assertThat(last.wanted().orElseThrow())
                .isSameAs(views.get(1).decision().wanted().orElseThrow());
    }

    @Test
    @Tag("decisions")
    void parallel_planning_gives_the_same_result_as_one_thread() {
        Seeds.forAll(SEEDS, random -> {
            Course course = new Course(random);
            int compared = 0;
            for (int round = 0; round < ROUNDS; round++) {
                course.step();
                SortedMap<SteeredName, NameView> alone =
                        course.lazy.loop.runOnce(course.now, List.of()).names();
                SortedMap<SteeredName, NameView> shared =
                        course.shared.loop.runOnce(course.now, List.of()).names();
                assertThat(shared.keySet()).isEqualTo(alone.keySet());
                shared.forEach((name, view) ->
                        assertThat(seen(view)).as(name + " at " + course.now).isEqualTo(seen(alone.get(name))));
                assertThat(course.shared.events).hasSameSizeAs(course.lazy.events);
                int count = course.lazy.events.size();
                assertThat(course.shared.events.subList(compared, count))
                        .isEqualTo(course.lazy.events.subList(compared, count));
                compared = count;
            }
        });
    }

    /** The view without the context, which counts other names. */
    private static List<Object> seen(@Nullable NameView view) {
        NameView it = Objects.requireNonNull(view);
        return List.of(
                it.spec(),
                it.verdicts(),
                it.interventions(),
                it.targetStates(),
                it.decision(),
                it.lastMove(),
                it.publication(),
                it.syncStatuses(),
                it.division(),
                it.changes());
    }

    @Test
    @SuppressWarnings("ReferenceEquality") // the same object is what is proved
    void an_unchanged_name_is_not_processed_when_another_one_moves() {
        Course course = settled();
        RoundView before = course.lazy.loop.view().orElseThrow();
        course.failing.put(new TargetId(Course.name(0), A), 1.0);
        course.pass(Duration.ofMillis(500));
        course.reportAll();
        course.pass(Duration.ofMillis(500));
        course.reportAll();
        RoundView after = course.lazy.loop.runOnce(course.now, List.of());

        assertThat(after.names().get(Course.name(0))).isNotSameAs(before.names().get(Course.name(0)));
        long same = after.names().keySet().stream()
                .filter(name -> after.names().get(name) == before.names().get(name))
                .count();
        assertThat(same).isGreaterThanOrEqualTo(Course.NAMES - 2);

        course.pass(Duration.ofMillis(1));
        RoundView idle = course.lazy.loop.runOnce(course.now, List.of());
        assertThat(idle.names().get(Course.name(Course.NAMES - 1)))
                .isSameAs(after.names().get(Course.name(Course.NAMES - 1)));
    }

    @Test
    @SuppressWarnings("ReferenceEquality") // the same object is what is proved
    void a_drain_of_one_name_causes_no_processing_of_others() {
        Course course = settled();
        course.pass(Duration.ofMillis(1));
        RoundView before = course.lazy.loop.runOnce(course.now, List.of());
        course.drain(new TargetId(Course.name(0), A));
        course.pass(Duration.ofMillis(1));
        RoundView after = course.lazy.loop.runOnce(course.now, List.of());

        assertThat(after.names().get(Course.name(0)).interventions()).hasSize(1);
        assertThat(after.names().keySet().stream()
                        .filter(name ->
                                after.names().get(name) == before.names().get(name))
                        .count())
                .isEqualTo(Course.NAMES - 1);
    }

    /** Everything is healthy, published and unchanged. */
    private static Course settled() {
        Course course = new Course(new SplittableRandom(0));
        course.everyday = 0;
        for (int round = 0; round < 40; round++) {
            course.pass(Duration.ofMillis(500));
            course.reportAll();
            course.lazy.loop.runOnce(course.now, List.of());
        }
        return course;
    }

    /** The compared part: everything that is written, and everything that the next decision depends on. */
    private record Decided(
            Optional<SortedMap<RegionId, Shares>> wanted,
            Decision.Disposition disposition,
            Optional<SortedMap<RegionId, Shares>> published,
            SortedMap<String, Verdict.State> verdicts,
            String standings) {}

    private static SortedMap<SteeredName, Decided> decided(RoundView round) {
        TreeMap<SteeredName, Decided> all = new TreeMap<>();
        round.names().forEach((name, view) -> {
            TreeMap<String, Verdict.State> verdicts = new TreeMap<>();
            view.verdicts()
                    .forEach((region, byCdn) ->
                            byCdn.forEach((cdn, verdict) -> verdicts.put(region + " " + cdn, verdict.state())));
            all.put(
                    name,
                    new Decided(
                            view.decision().wanted().map(Plan::shares),
                            view.decision().disposition(),
                            view.publication()
                                    .map(publication -> publication.plan().shares()),
                            verdicts,
                            view.targetStates().byRegionAndCdn().toString()));
        });
        return all;
    }
}
