package dev.trimtab.core.control;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.EU;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.safety.RecentFailovers;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Several names share the capacity of a CDN, and the rule {@code names-at-once} lets three of them move in a minute. */
class SharedCapacityTest {
    private static final RegionId US = new RegionId("us");
    private static final List<RegionId> EVERYWHERE = List.of(RegionId.DEFAULT);
    private static final CdnSpec.Rates RATES =
            new CdnSpec.Rates(Optional.of(6_000L), new TreeMap<>(), Optional.empty());

    @Test
    void all_names_fail_over_together_although_users_of_a_healthy_cdn_must_make_room() {
        World world = afterOutageInEurope();

        assertThat(shares(world, EU, A)).containsExactly(0, 0, 0, 0, 0);
        assertThat(shares(world, US, B)).containsOnly(2_000);
    }

    @Test
    void users_who_make_room_do_not_count_as_a_failover_from_their_cdn() {
        RecentFailovers recent = afterOutageInEurope()
                .loop()
                .view()
                .orElseThrow()
                .names()
                .firstEntry()
                .getValue()
                .context()
                .recentFailovers();

        assertThat(recent.left().apply(Move.ESCAPE, A)).hasSize(5);
        assertThat(recent.left().apply(Move.ESCAPE, B)).isEmpty();
    }

    @Test
    void all_names_relieve_a_cdn_after_a_minute_when_the_measured_demand_overloads_it() {
        World world = sevenNamesWithMeasuredDemand();

        measure(world, 20_000);
        world.run(Duration.ofSeconds(50));
        assertThat(shares(world, RegionId.DEFAULT, B))
                .as("the reading may be wrong")
                .containsExactly(2_850, 2_850, 2_850, 5_000, 5_000, 5_000, 5_000);

        world.run(Duration.ofSeconds(15));
        assertThat(shares(world, RegionId.DEFAULT, B)).containsOnly(2_850);
    }

    @Test
    void a_lower_capacity_moves_three_names_a_minute_because_it_may_be_a_typo() {
        World world = sevenNamesWithMeasuredDemand();

        world.with(Specs.edge(B).rates(RATES).maxShareBp(600)).run(Duration.ofSeconds(65));

        assertThat(shares(world, RegionId.DEFAULT, B)).containsExactly(570, 570, 570, 570, 570, 570, 5_000);
    }

    @Test
    void the_wait_for_new_weights_does_not_count_for_an_overload() {
        World world = sevenNamesWithMeasuredDemand();
        world.withNames(
                name -> name.targets(List.of(Specs.target(A, 55, EVERYWHERE), Specs.target(B, 45, EVERYWHERE))));
        world.run(Duration.ofSeconds(70));

        measure(world, 10_000_000);
        world.run(Duration.ofSeconds(5));

        assertThat(shares(world, RegionId.DEFAULT, B)).endsWith(5_000);
    }

    private static World sevenNamesWithMeasuredDemand() {
        World world = new World().with(Specs.edge(B).rates(RATES));
        measure(world, 10_000);
        start(world, 7, EVERYWHERE, Duration.ofSeconds(130));
        return world;
    }

    private static void measure(World world, double requestsPerSecond) {
        world.signals =
                new LoadSignals(1, new TreeMap<>(), new TreeMap<>(), new TreeMap<>(Map.of(B, requestsPerSecond)));
    }

    private static World afterOutageInEurope() {
        World world = new World(Course.REGIONAL)
                .with(EU, 5_000, List.of())
                .with(US, 5_000, List.of("nyc", "sfo", "chi"))
                .with(Specs.edge(B).maxShareBp(6_000));
        start(world, 5, List.of(RegionId.DEFAULT, EU, US), Duration.ofSeconds(20));
        for (String vantage : List.of("ams", "fra", "iad")) {
            world.seenOnlyBy.put(vantage + " " + A, new Outcome.Fail(FailureClass.STATUS));
        }
        return world.run(Duration.ofSeconds(10));
    }

    private static void start(World world, int count, List<RegionId> regions, Duration calm) {
        NameSpec model = World.spec(Automation.AUTO).names().get(World.WWW);
        TreeMap<SteeredName, NameSpec> names = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            SteeredName name = SteeredName.of("n" + i + ".steer.example.com");
            names.put(
                    name,
                    Specs.from(model)
                            .name(name)
                            .regions(regions)
                            .targets(List.of(Specs.target(A, 50, regions), Specs.target(B, 50, regions)))
                            .build());
        }
        world.configure(names);
        world.run(calm);
    }

    private static List<Integer> shares(World world, RegionId region, CdnId cdn) {
        return world.loop().view().orElseThrow().names().values().stream()
                .map(name -> name.publication().orElseThrow().plan().in(region).of(cdn))
                .toList();
    }
}
