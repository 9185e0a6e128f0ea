package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.EU;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.fake.FakeDnsProvider.Condition;
import dev.trimtab.fake.FakeDnsProvider.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Refused plans in which a CDN loses users in one region and gains users in another. */
class UndeliveredInRegionsTest {
    private static final List<String> IN_EU = List.of("ams", "fra", "iad");
    private static final List<String> ELSEWHERE = List.of("gru", "sin", "syd");

    private final World world = new World(Course.REGIONAL);

    @BeforeEach
    void twoRegionsWithTheirOwnVantages() {
        world.with(EU, 5_000, List.of()).with(RegionId.DEFAULT, 5_000, ELSEWHERE);
        world.configure(new TreeMap<>(Map.of(
                WWW,
                Specs.from(World.spec(Automation.AUTO).names().get(WWW))
                        .regions(List.of(RegionId.DEFAULT, EU))
                        .targets(List.of())
                        .target(A, 50)
                        .target(B, 50)
                        .failback(Duration.ofMinutes(20), Duration.ofMinutes(40), Duration.ofMinutes(5))
                        .build())));
        world.run(Duration.ofSeconds(10));
    }

    @Test
    void a_withdrawn_failover_leaves_no_hold_down_at_a_cdn_that_has_kept_its_users() {
        world.provider.condition(Condition.READ_ONLY);
        fails(A, ELSEWHERE);
        recovers(A, ELSEWHERE);

        acceptsWrites();

        assertThat(world.view().targetStates().of(RegionId.DEFAULT, A).state()).isInstanceOf(TargetState.In.class);
        assertThat(served(RegionId.DEFAULT).of(A)).isEqualTo(5_000);
    }

    @Test
    void a_failover_for_which_a_working_cdn_makes_room_is_kept_after_a_failed_write() {
        world.with(Specs.edge(A).maxShareBp(5_000));
        long plans = world.generation().sequence();
        world.provider.fail(new Fault.NotSent());

        fails(B, IN_EU);

        assertThat(served(EU).of(A)).isEqualTo(Shares.WHOLE);
        assertThat(served(RegionId.DEFAULT).of(A)).isZero();
        assertThat(world.generation().sequence()).isEqualTo(plans + 1);
    }

    @Test
    void of_two_refused_failovers_in_opposite_directions_only_the_one_that_lasts_is_written() {
        world.provider.condition(Condition.READ_ONLY);
        fails(A, ELSEWHERE);
        fails(B, IN_EU);
        recovers(A, ELSEWHERE);

        acceptsWrites();

        assertThat(served(EU).of(A)).isEqualTo(Shares.WHOLE);
        assertThat(served(RegionId.DEFAULT).of(A)).isEqualTo(5_000);
    }

    @Test
    void a_refused_failover_in_two_regions_is_written_only_where_the_fault_lasts() {
        world.provider.condition(Condition.READ_ONLY);
        fails(A, Stream.concat(IN_EU.stream(), ELSEWHERE.stream()).toList());
        recovers(A, ELSEWHERE);

        acceptsWrites();

        assertThat(served(EU).of(A)).isZero();
        assertThat(served(RegionId.DEFAULT).of(A)).isEqualTo(5_000);
    }

    @Test
    void a_failover_does_not_wait_for_another_read_because_the_next_region_fails_during_its_read() {
        int writes = world.writes();
        world.trouble.providerIsSlow = true;
        fails(A, IN_EU, Duration.ofSeconds(1));
        world.provider.duringNextRead(() -> fails(A, ELSEWHERE, Duration.ofSeconds(2)));

        world.trouble.waiting.getFirst().run();

        assertThat(served(EU).of(A)).isZero();
        assertThat(served(RegionId.DEFAULT).of(A)).isZero();
        world.trouble.providerIsSlow = false;
        world.run(Duration.ofSeconds(5));
        assertThat(world.writes()).isEqualTo(writes + 1);
    }

    private void fails(CdnId cdn, List<String> vantages) {
        fails(cdn, vantages, Duration.ofSeconds(10));
    }

    private void fails(CdnId cdn, List<String> vantages, Duration time) {
        vantages.forEach(vantage -> world.seenOnlyBy.put(vantage + " " + cdn, new Outcome.Fail(FailureClass.STATUS)));
        world.run(time);
    }

    private void recovers(CdnId cdn, List<String> vantages) {
        vantages.forEach(vantage -> world.seenOnlyBy.remove(vantage + " " + cdn));
        world.run(Duration.ofSeconds(20));
    }

    private void acceptsWrites() {
        world.provider.condition(Condition.WELL);
        world.run(Duration.ofSeconds(35));
    }

    private Shares served(RegionId region) {
        return world.provider.applied().getLast().shares(region);
    }
}
