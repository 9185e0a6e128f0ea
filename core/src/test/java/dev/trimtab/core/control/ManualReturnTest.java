package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.plan.Plan;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.FailbackSpec;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.Spec;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** With failback mode manual, a failover needs no approval and a return does. */
class ManualReturnTest {
    @Test
    void an_approved_return_starts_and_continues_without_further_approval() {
        World world = out();
        assertThat(world.published().of(A)).isZero();
        assertThat(world.view().decision().disposition()).isEqualTo(Decision.Disposition.AWAIT_APPROVAL);
        assertThat(world.view().decision().because()).contains("only with an operator's approval");
        assertThat(world.eventTypes()).contains(Event.Type.PLAN_RECOMMENDED);

        world.loop().approve(WWW, offered(world).digest());
        world.run(Duration.ofMinutes(2));
        assertThat(world.published().of(A)).isEqualTo(5_000);
    }

    @Test
    void without_approval_no_users_return_and_this_is_reported_once() {
        World world = out();
        world.run(Duration.ofMinutes(5));
        assertThat(world.published().of(A)).isZero();
        assertThat(world.eventTypes().stream().filter(Event.Type.PLAN_RECOMMENDED::equals))
                .as("reported once")
                .hasSize(1);
    }

    @Test
    void an_approval_of_another_plan_has_no_effect() {
        World world = out();
        world.loop().approve(WWW, "0123456789abcdef");
        world.run(Duration.ofMinutes(1));
        assertThat(world.published().of(A)).isZero();
        assertThat(world.published().of(B)).isEqualTo(10_000);
    }

    private static Plan offered(World world) {
        return world.view().decision().wanted().orElseThrow();
    }

    /** A has failed and has been healthy for longer than its hold-down. */
    private static World out() {
        World world = new World();
        world.loop().reload(manual());
        world.run(Duration.ofSeconds(30));
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        world.repair(A);
        return world.run(Duration.ofSeconds(60));
    }

    private static Spec manual() {
        return Specs.from(World.spec(Automation.AUTO))
                .eachName(name -> name.failback(FailbackSpec.Mode.MANUAL))
                .build();
    }
}
