package dev.trimtab.core.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.verify.Convergence;
import dev.trimtab.core.verify.Convergence.Point;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A plan reaches users when their resolvers answer it. */
class PropagationTrackerTest {
    private final World world = new World();

    @BeforeEach
    void all_resolvers_answer_edge_a() {
        List.of("ams", "fra", "iad").forEach(vantage -> world.resolved.put(vantage, World.A));
        world.run(Duration.ofSeconds(30));
    }

    @Test
    void the_spread_of_a_plan_to_the_vantages_resolvers_is_recorded() {
        world.fail(World.A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        assertThat(world.convergence().last())
                .hasValueSatisfying(now -> assertThat(now.following()).isZero());

        world.resolved.put("ams", World.B);
        world.run(Duration.ofSeconds(10));
        world.resolved.put("fra", World.B);
        world.resolved.put("iad", World.B);
        world.run(Duration.ofSeconds(10));

        Convergence curve = world.convergence();
        assertThat(curve.points()).extracting(Point::following).containsExactly(0, 1, 3);
        assertThat(curve.points()).extracting(Point::asked).containsOnly(3);
        assertThat(curve.reached(30))
                .hasValueSatisfying(
                        third -> assertThat(third).isLessThan(curve.reached(100).orElseThrow()));
        assertThat(world.events)
                .filteredOn(event -> event.type() == Event.Type.ANSWERS_FOLLOWED)
                .singleElement()
                .satisfies(event -> assertThat(event.sentence())
                        .contains("the resolvers of all 3 agents answer plan " + curve.generation()));
    }

    @Test
    void a_resolver_with_expired_answers_is_reported_once() {
        world.fail(World.A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        world.resolved.put("ams", World.B);
        world.resolved.put("fra", World.B);
        world.run(PropagationTracker.WATCHED);

        assertThat(world.events)
                .filteredOn(event -> event.type() == Event.Type.ANSWERS_LAG)
                .singleElement()
                .satisfies(event -> assertThat(event.sentence())
                        .contains(
                                "the resolver of iad still gives old answers after their TTL",
                                "1 names, such as" + " www.steer"));
        assertThat(world.eventTypes()).doesNotContain(Event.Type.ANSWERS_FOLLOWED);
        assertThat(world.convergence().last().orElseThrow().all()).isFalse();
    }

    @Test
    void a_plan_that_changes_no_resolvers_answer_gives_no_event() {
        assertThat(world.convergence().last().orElseThrow().all()).isTrue();
        assertThat(world.eventTypes()).doesNotContain(Event.Type.ANSWERS_FOLLOWED, Event.Type.ANSWERS_LAG);
    }
}
