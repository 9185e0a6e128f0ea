package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.TargetSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Returns, new weights and operators' moves of other names do not delay a failover. */
class OtherNamesMoveTest {
    private static final List<SteeredName> OTHERS =
            IntStream.range(0, 4).mapToObj(Course::name).toList();

    private final World world = new World();

    OtherNamesMoveTest() {
        NameSpec www = World.spec(Automation.AUTO).names().get(WWW);
        TreeMap<SteeredName, NameSpec> names = new TreeMap<>(Map.of(WWW, www));
        OTHERS.forEach(name -> names.put(name, Specs.from(www).name(name).build()));
        world.configure(names);
        world.run(Duration.ofSeconds(10));
    }

    @Test
    void users_leave_a_failed_cdn_while_those_of_other_names_return_from_it() {
        OTHERS.forEach(name -> fail(name, B));
        world.run(Duration.ofSeconds(5));
        world.truthAt.clear();
        world.run(Duration.ofSeconds(25));
        assertThat(shares(OTHERS.getLast()).of(B)).isBetween(100, 4_000);

        fail(WWW, A);
        world.run(Duration.ofSeconds(5));

        assertThat(shares(WWW).of(A)).isZero();
    }

    @Test
    void users_leave_a_failed_cdn_that_an_operator_has_just_drained_for_other_names() {
        Intervention.Claim claim = new Intervention.Claim(
                "operator", "maintenance", world.now, world.now.plus(Duration.ofHours(1)), new TreeSet<>());
        world.interventions().put(new Intervention.Drain("d1", A, new TreeSet<>(OTHERS), new TreeSet<>(), claim));
        world.run(Duration.ofSeconds(5));

        fail(WWW, A);
        world.run(Duration.ofSeconds(5));

        assertThat(shares(WWW).of(A)).isZero();
    }

    @Test
    void users_leave_a_failed_cdn_that_other_names_leave_for_new_weights() {
        NameSpec www = World.spec(Automation.AUTO).names().get(WWW);
        List<TargetSpec> weights = List.of(Specs.target(A, 40, www.regions()), Specs.target(B, 60, www.regions()));
        TreeMap<SteeredName, NameSpec> names = new TreeMap<>(Map.of(WWW, www));
        OTHERS.forEach(name ->
                names.put(name, Specs.from(www).name(name).targets(weights).build()));
        world.configure(names);
        world.run(Duration.ofSeconds(5));
        assertThat(OTHERS).filteredOn(name -> shares(name).of(A) == 4_000).hasSize(3);

        fail(WWW, A);
        world.run(Duration.ofSeconds(5));

        assertThat(shares(WWW).of(A)).isZero();
    }

    private void fail(SteeredName name, CdnId cdn) {
        world.truthAt.put(new TargetId(name, cdn), new Outcome.Fail(FailureClass.STATUS));
    }

    private Shares shares(SteeredName name) {
        return world.provider.applied().stream()
                .filter(set -> set.name().equals(name))
                .toList()
                .getLast()
                .shares();
    }
}
