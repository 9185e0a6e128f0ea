package dev.trimtab.core.plan;

import static dev.trimtab.core.plan.PlanBench.A;
import static dev.trimtab.core.plan.PlanBench.B;
import static dev.trimtab.core.plan.PlanBench.ORIGIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.observe.Reading;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.Measure;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Signals hold returns and rebalancing, and never a failover from a dead CDN. */
class SignalGateTest {
    private static final Reading AWAY = new Reading.Unknown("no answer from prometheus");
    private static final Duration LONG = Duration.ofHours(2);

    @Test
    void a_missing_value_holds_a_return_and_says_so() {
        PlanBench bench = recovered(AWAY);
        bench.after(LONG);
        assertThat(bench.share(A)).isZero();
        assertThat(bench.because)
                .contains("a has completed its hold-down, waiting because the error ratio of a is unknown: no answer"
                        + " from prometheus");

        bench.readings.put("a-errorRatio", new Reading.Known(0.02));
        bench.after(LONG);
        assertThat(bench.share(A)).isEqualTo(7_000);
    }

    @Test
    void a_cdn_without_users_needs_no_data_for_its_first_step_only() {
        PlanBench bench = recovered(Reading.NO_DATA);
        bench.after(LONG);
        assertThat(bench.share(A)).isEqualTo(100);
        assertThat(bench.because)
                .contains("a returns in steps, now 1 %, waiting because the error ratio of a is unknown");
    }

    @Test
    void errors_of_users_hold_a_return_although_probes_pass() {
        PlanBench bench = recovered(new Reading.Known(0.07));
        bench.after(LONG);
        assertThat(bench.share(A)).isZero();
        assertThat(bench.because).contains("waiting because 7 % of the requests to a fail, limit 2 %");
    }

    @Test
    void a_return_needs_the_load_of_the_origin_but_nothing_of_other_edges() {
        PlanBench bench = recovered(new Reading.Known(0));
        bench.cdn(Specs.edge(B).signals(Measure.REQUESTS, Measure.ERROR_RATIO));
        bench.cdn(Specs.origin(ORIGIN).maxShareBp(1_500).signals(Measure.REQUESTS));
        bench.after(LONG);
        assertThat(bench.share(A)).isZero();
        assertThat(bench.because).contains("the request rate of origin is unknown");

        bench.readings.put("origin-requests", new Reading.Known(50));
        bench.after(LONG);
        assertThat(bench.share(A)).isEqualTo(7_000);
    }

    @Test
    void no_missing_value_holds_a_failover() {
        PlanBench bench = new PlanBench();
        bench.cdn(Specs.edge(A).signals(Measure.values()));
        bench.cdn(Specs.edge(B).signals(Measure.values()));
        bench.cdn(Specs.origin(ORIGIN).maxShareBp(1_500).signals(Measure.values()));
        bench.round();
        assertThat(bench.share(A)).isEqualTo(7_000);

        bench.says(A, Verdict.State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(10));
        assertThat(bench.share(B)).isEqualTo(10_000);

        bench.says(B, Verdict.State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(5));
        assertThat(bench.share(ORIGIN)).isEqualTo(1_350);
    }

    @Test
    void errors_of_users_start_no_failover_and_keep_nobody_on_a_dead_cdn() {
        PlanBench bench = new PlanBench();
        bench.cdn(Specs.edge(B).signals(Measure.ERROR_RATIO));
        bench.readings.put("b-errorRatio", new Reading.Known(0.5));
        bench.after(Duration.ofMinutes(10));
        assertThat(bench.share(B)).isEqualTo(3_000);

        bench.says(A, Verdict.State.UNHEALTHY, 1);
        bench.after(Duration.ofSeconds(10));
        assertThat(bench.share(ORIGIN)).as("all that it can carry").isEqualTo(1_350);
        assertThat(bench.share(B)).isEqualTo(8_650);
    }

    @Test
    void a_demand_that_becomes_unknown_moves_nobody() {
        PlanBench bench = new PlanBench();
        bench.cdn(Specs.edge(A)
                .rates(new CdnSpec.Rates(Optional.of(4_000L), new TreeMap<>(), Optional.empty()))
                .signals(Measure.DEMAND));
        bench.readings.put("a-demand", new Reading.Known(10_000));
        bench.after(Duration.ofMinutes(10));
        int limited = bench.share(A);
        assertThat(limited).isBetween(3_800, 4_000);

        bench.readings.put("a-demand", AWAY);
        bench.after(LONG);
        assertThat(bench.share(A)).isEqualTo(limited);
        assertThat(bench.because).contains("a gets no more users because the demand of a is unknown");

        bench.readings.put("a-demand", new Reading.Known(2_000));
        bench.after(LONG);
        assertThat(bench.share(A)).isEqualTo(7_000);
    }

    @Test
    void users_that_a_pin_has_left_on_an_origin_leave_it_without_signals() {
        PlanBench bench = new PlanBench();
        bench.cdn(Specs.origin(ORIGIN).maxShareBp(1_500).signals(Measure.REQUESTS));
        bench.round();
        Shares pinned = new Shares(new TreeMap<>(Map.of(A, 6_300, B, 2_700, ORIGIN, 1_000)));
        bench.interventions = Interventions.at(
                bench.now,
                List.of(new Intervention.Pin("p1", bench.steered(), Optional.empty(), pinned, bench.claim())));
        bench.after(Duration.ofMinutes(1));
        assertThat(bench.share(ORIGIN)).isEqualTo(1_000);

        bench.interventions = Interventions.NONE;
        bench.after(LONG);
        assertThat(bench.share(ORIGIN)).isZero();
    }

    @Test
    void users_for_whom_a_cdn_had_no_room_stay_away_while_the_demand_is_unknown() {
        PlanBench bench = new PlanBench();
        bench.cdn(Specs.edge(A)
                .rates(new CdnSpec.Rates(Optional.of(600L), new TreeMap<>(), Optional.empty()))
                .signals(Measure.DEMAND));
        bench.cdn(Specs.edge(B).maxShareBp(3_000));
        bench.cdn(Specs.origin(ORIGIN).maxShareBp(3_000));
        bench.readings.put("a-demand", new Reading.Known(1_000));
        bench.after(Duration.ofMinutes(10));
        assertThat(bench.share(A)).isBetween(5_700, 6_000);

        bench.readings.put("a-demand", AWAY);
        bench.after(LONG);

        assertThat(bench.share(A)).isBetween(5_700, 6_000);
    }

    @Test
    void a_few_errors_of_a_standby_send_no_users_to_a_cdn_whose_signal_reports_errors() {
        PlanBench bench = new PlanBench();
        bench.edge(B, 0);
        bench.cdn(Specs.edge(A).signals(Measure.ERROR_RATIO));
        bench.readings.put("a-errorRatio", new Reading.Known(0.5));
        bench.round();
        bench.says(A, Verdict.State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(1));

        bench.says(A, Verdict.State.HEALTHY, 0);
        bench.says(B, Verdict.State.DEGRADED, 0.1);
        bench.after(LONG);

        assertThat(bench.share(B)).isEqualTo(Shares.WHOLE);
    }

    @Test
    @Tag("slow")
    void a_few_reported_errors_hold_the_end_of_a_contract_only_until_its_last_day() {
        PlanBench bench = new PlanBench();
        bench.round();
        bench.cdn(Specs.edge(A).endsOn(LocalDate.parse("2026-11-26")));
        bench.cdn(Specs.edge(B).signals(Measure.ERROR_RATIO));
        bench.readings.put("b-errorRatio", new Reading.Known(0.1));

        bench.after(Duration.ofHours(13));
        assertThat(bench.because)
                .contains("a gives up no users: its contract ends on 2026-11-26", "10 % of the requests to b fail");

        bench.after(LONG);
        assertThat(bench.share(A)).isZero();
    }

    @Test
    void many_reported_errors_hold_the_end_of_a_contract_also_on_its_last_day() {
        PlanBench bench = new PlanBench();
        bench.round();
        bench.cdn(Specs.edge(A).endsOn(LocalDate.parse("2026-11-25")));
        bench.cdn(Specs.edge(B).signals(Measure.ERROR_RATIO));
        bench.readings.put("b-errorRatio", new Reading.Known(0.4));

        bench.after(Duration.ofMinutes(10));

        assertThat(bench.share(A)).isEqualTo(7_000);
        assertThat(bench.because).contains("(endsOn), but 40 % of the requests to b fail");
    }

    @Test
    void without_signals_nothing_is_asked_for() {
        PlanBench without = recovered(AWAY);
        without.cdn(Specs.edge(A));
        PlanBench with = recovered(new Reading.Known(0));
        for (int minute = 0; minute < LONG.toMinutes(); minute++) {
            assertThat(without.after(Duration.ofMinutes(1))).isEqualTo(with.after(Duration.ofMinutes(1)));
        }
        assertThat(without.share(A)).isEqualTo(7_000);
    }

    /** A has failed, has lost its users, and passes its probes again. */
    private static PlanBench recovered(Reading errorRatio) {
        PlanBench bench = new PlanBench();
        bench.cdn(Specs.edge(A).signals(Measure.ERROR_RATIO));
        bench.readings.put("a-errorRatio", errorRatio);
        bench.round();
        bench.says(A, Verdict.State.UNHEALTHY, 1);
        bench.after(Duration.ofMinutes(1));
        assertThat(bench.share(A)).isZero();
        bench.says(A, Verdict.State.HEALTHY, 0);
        return bench;
    }
}
