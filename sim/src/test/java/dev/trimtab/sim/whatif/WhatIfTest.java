package dev.trimtab.sim.whatif;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.DNS;
import static dev.trimtab.core.control.World.ORIGIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.CdnSpecBuilder;
import dev.trimtab.builder.SpecBuilder;
import dev.trimtab.builder.Specs;
import dev.trimtab.core.control.World;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.LimitsSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.fake.FakeDnsProvider;
import dev.trimtab.seeds.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The effect of every single failure, calculated from a configuration alone. */
class WhatIfTest {
    private static final Spec SPEC = World.spec(Automation.OBSERVE, new LimitsSpec(1_000, 18, 6));

    @Test
    void every_cdn_the_origin_and_every_provider_fails_once() {
        assertThat(rows(SPEC).stream().map(row -> row.failure().toString()))
                .containsExactly("edge-a", "edge-b", "origin", "the origin behind every CDN", "provider dns");
    }

    @Test
    void all_users_leave_a_failed_edge_at_once_and_return_in_steps() {
        WhatIf.Row row = row(SPEC, A);
        assertThat(row.course().before().get(RegionId.DEFAULT)).isEqualTo(shares(5_000, 5_000, 0));
        assertThat(row.course().atOnce().get(RegionId.DEFAULT)).isEqualTo(shares(0, 10_000, 0));
        assertThat(row.course().settled()).isEqualTo(row.course().atOnce());
        assertThat(row.heldBy()).isEmpty();
        assertThat(row.settledAfter()).contains(Duration.ZERO);
        assertThat(row.restoredAfter().orElseThrow()).isBetween(Duration.ofMinutes(5), Duration.ofMinutes(30));
    }

    @Test
    void a_failure_of_the_shared_origin_causes_no_failover_and_shows_the_rule() {
        WhatIf.Row row = rows(SPEC).get(3);
        assertThat(row.course().settled()).isEqualTo(row.course().before());
        assertThat(row.heldBy())
                .hasValueSatisfying(hold -> assertThat(hold.rule()).isEqualTo("all-targets-red"));
    }

    @Test
    void a_provider_failure_causes_no_failover_and_shows_a_note() {
        WhatIf.Row row = rows(SPEC).get(4);
        assertThat(row.course().settled()).isEqualTo(row.course().before());
        assertThat(row.notes())
                .singleElement()
                .satisfies(note -> assertThat(note).contains("the only provider"));
    }

    @Test
    void users_above_the_capacity_stay_on_the_failed_target() {
        WhatIf.Row row = row(
                Specs.from(SPEC)
                        .cdn(Specs.edge(B).maxShareBp(7_000).knownGaps("no WAF"))
                        .build(),
                A);
        // B up to its capacity, the origin up to its capacity minus headroom. The rest stays on the failing target.
        assertThat(row.course().settled().get(RegionId.DEFAULT)).isEqualTo(shares(1_200, 7_000, 1_800));
        assertThat(row.notes()).contains("edge-b lacks: no WAF");
    }

    @Test
    void users_get_the_sorry_page_when_all_targets_have_failed_for_its_delay() {
        CdnId sorry = new CdnId("sorry");
        Spec spec = Specs.from(SPEC)
                .cdn(Specs.cdn(sorry, CdnKind.STATIC))
                .name(Specs.from(SPEC.names().get(World.WWW)).target(sorry, 0))
                .build();

        WhatIf.Row row = rows(spec).get(3);

        assertThat(row.course().atOnce()).isEqualTo(row.course().before());
        assertThat(row.course().settled().get(RegionId.DEFAULT).of(sorry)).isEqualTo(Shares.WHOLE);
        assertThat(row.settledAfter()).contains(CdnSpec.SORRY_AFTER);
    }

    @Test
    void the_first_move_includes_an_origin_whose_gate_must_open() {
        CdnSpec.Bypass gate = new CdnSpec.Bypass(
                Optional.of("https://gate.example.com"), Optional.empty(), Duration.ofSeconds(5), Optional.empty());
        Spec spec = Specs.from(SPEC)
                .cdn(Specs.edge(B).maxShareBp(5_000))
                .cdn(Specs.from(SPEC.cdn(ORIGIN)).bypass(gate))
                .build();

        WhatIf.Row row = row(spec, A);

        assertThat(row.course().atOnce().get(RegionId.DEFAULT)).isEqualTo(shares(3_200, 5_000, 1_800));
        assertThat(row.notes()).singleElement().asString().startsWith("origin is behind a gate");
    }

    @Test
    void a_provider_with_a_single_answer_moves_all_users_at_once() {
        List<WhatIf.Row> rows = new WhatIf(SPEC, id -> Optional.of(oneOf()), World.START).rows();
        assertThat(rows.get(0).course().before().get(RegionId.DEFAULT)).isEqualTo(shares(10_000, 0, 0));
        assertThat(rows.get(0).course().atOnce().get(RegionId.DEFAULT)).isEqualTo(shares(0, 10_000, 0));
    }

    @Test
    @Tag("decisions")
    void no_capacity_rule_blocks_a_plan_of_the_planner() {
        Seeds.forAll(60, random -> {
            Spec spec = random(random);
            Capabilities can = apart(random.nextBoolean());
            List<WhatIf.Row> rows = new WhatIf(spec, id -> Optional.of(can), World.START).rows();
            assertThat(rows)
                    .filteredOn(row -> row.failure() instanceof WhatIf.Failure.OfCdn)
                    // Without enough capacity for all users there is no first plan.
                    .filteredOn(row -> !row.course().before().isEmpty())
                    .allSatisfy(row -> assertThat(row.heldBy())
                            .as("%s of %s: %s", row.failure(), spec.cdns(), row.course())
                            .isEqualTo(Optional.empty()));
        });
    }

    private static Capabilities apart(boolean regions) {
        Capabilities exact = FakeDnsProvider.EXACT;
        return new Capabilities(
                exact.weights(),
                exact.weightSteps(),
                exact.compareAndSet(),
                true,
                regions,
                exact.types(),
                exact.ttlMin());
    }

    /** Two edges with caches and caps and an origin, one or three regions with users. */
    private static Spec random(SplittableRandom random) {
        SpecBuilder spec = Specs.from(SPEC);
        for (CdnId cdn : List.of(A, B)) {
            double warm = random.nextDouble(0.5, 1);
            CdnSpecBuilder edge = Specs.edge(cdn)
                    .maxShareBp(random.nextBoolean() ? Shares.WHOLE : random.nextInt(3_000, Shares.WHOLE));
            spec.cdn(random.nextInt(4) == 0 ? edge : edge.hitRatios(warm, random.nextDouble(0, warm)));
        }
        spec.cdn(Specs.origin(ORIGIN).maxShareBp(random.nextInt(500, 6_000)));
        int eu = random.nextInt(200, 8_000);
        spec.region(World.EU, eu)
                .region(new RegionId("na"), random.nextInt(10_000 - eu))
                .region(RegionId.DEFAULT, 0);
        int weight = random.nextInt(1, 100);
        return spec.name(Specs.from(SPEC.names().get(World.WWW))
                        .regions(List.of(RegionId.DEFAULT, World.EU, new RegionId("na")))
                        .targets(List.of())
                        .target(A, weight)
                        .target(B, 100 - weight)
                        .target(ORIGIN, 0))
                .build();
    }

    @Test
    void results_are_reproducible() {
        assertThat(rows(SPEC)).isEqualTo(rows(SPEC));
    }

    private static Capabilities oneOf() {
        Capabilities exact = FakeDnsProvider.EXACT;
        return new Capabilities(
                Capabilities.Weights.ONE_OF, 1, exact.compareAndSet(), true, false, exact.types(), exact.ttlMin());
    }

    private static List<WhatIf.Row> rows(Spec spec) {
        return new WhatIf(
                        spec, id -> id.equals(DNS) ? Optional.of(FakeDnsProvider.EXACT) : Optional.empty(), World.START)
                .rows();
    }

    private static WhatIf.Row row(Spec spec, CdnId cdn) {
        return rows(spec).stream()
                .filter(row -> row.failure().equals(new WhatIf.Failure.OfCdn(cdn, Optional.empty())))
                .findFirst()
                .orElseThrow();
    }

    private static Shares shares(int a, int b, int origin) {
        TreeMap<CdnId, Integer> bp = new TreeMap<>();
        bp.put(A, a);
        bp.put(B, b);
        bp.put(ORIGIN, origin);
        return new Shares(bp);
    }
}
