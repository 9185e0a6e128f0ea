package dev.trimtab.operations.round;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.ORIGIN;
import static dev.trimtab.core.control.World.WWW;
import static dev.trimtab.operations.round.DrilledWorld.EVERYWHERE;
import static dev.trimtab.operations.round.DrilledWorld.HOLD;
import static dev.trimtab.operations.round.DrilledWorld.MAX;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.control.World;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.observe.LoadSignals.CdnReadings;
import dev.trimtab.core.observe.Reading;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillCommands;
import dev.trimtab.operations.drill.DrillLimits;
import dev.trimtab.operations.drill.DrillResults;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.drill.DrillRun.Stage;
import dev.trimtab.operations.drill.DrillRun.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What stops a live drill, and what it measures on the way. */
class DrillGuardrailsTest {
    private static final Drill DRAIN = new Drill.LiveDrain(WWW, A, EVERYWHERE, Duration.ZERO, HOLD, MAX);

    private final DrilledWorld drilled = new DrilledWorld();
    private final World world = drilled.world;
    private final TreeMap<CdnId, CdnReadings> readings = new TreeMap<>();

    @Test
    void errors_of_users_stop_it_although_the_probes_pass() {
        errors(B, new Reading.Known(0.02));
        hold(DrillLimits.Guardrails.USUAL);

        errors(B, new Reading.Known(0.031));
        assertStopped("3.1 % of the requests at edge-b fail, limit 2 %");
    }

    @Test
    void a_stop_that_could_not_be_stored_outlasts_a_pause() {
        hold(DrillLimits.Guardrails.USUAL);
        drilled.drills.away(true);
        errors(B, new Reading.Known(0.5));
        world.run(Duration.ofSeconds(1));
        errors(B, new Reading.Known(0));
        drilled.drills.away(false);
        drilled.store(DrillCommands.pause(drilled.run(), "ops", HOLD, world.now));

        assertStopped("50 % of the requests at edge-b fail, limit 2 %");
    }

    @Test
    void a_missing_error_ratio_stops_it() {
        errors(B, new Reading.Known(0));
        hold(DrillLimits.Guardrails.USUAL);

        errors(B, new Reading.Unknown("no answer"));
        assertStopped("the error ratio of edge-b is unknown: no answer");
    }

    @Test
    void the_drained_cdn_needs_no_error_ratio() {
        hold(DrillLimits.Guardrails.USUAL);
        errors(A, Reading.NO_DATA);
        drilled.until(Stage.RESTORING);

        assertThat(drilled.ending()).startsWith("COMPLETED");
    }

    @Test
    void load_at_the_origin_stops_it() {
        requests(ORIGIN, 900);
        hold(new DrillLimits.Guardrails(Optional.empty(), Optional.empty(), Optional.of(1_000L)));

        requests(ORIGIN, 1_001);
        assertStopped("origin gets 1001 requests a second, limit 1000");
        assertThat(drilled.run().measured().originPeakRps()).contains(1_001L);
    }

    @Test
    void a_slow_target_stops_it() {
        hold(DrillLimits.Guardrails.USUAL);

        world.degrade(B, FailureClass.LATENCY);
        world.run(Duration.ofSeconds(5));
        assertThat(drilled.ending())
                .startsWith("STOPPED: edge-b, which takes the users in region default, is DEGRADED");
    }

    @Test
    void a_guardrail_that_is_broken_already_is_an_objection() {
        errors(B, new Reading.Known(0.3));
        world.run(Duration.ofSeconds(1));
        DrillRun run = drilled.requested(
                DRAIN,
                limits(new DrillLimits.Guardrails(Optional.of(1_000), Optional.of(Duration.ZERO), Optional.of(5L))));

        assertThat(drilled.preflight(run).objections())
                .containsExactly(
                        "edge-b, which takes the users in region default, answers in 1 ms, limit 0 ms",
                        "30 % of the requests at edge-b fail, limit 10 %",
                        "the drill limits the load of origin, which has no signal");
    }

    @Test
    void the_cdns_own_counts_show_how_many_users_have_moved() {
        requests(A, 500);
        requests(B, 500);
        requests(ORIGIN, 40);
        hold(DrillLimits.Guardrails.USUAL);
        drilled.resolve(B);
        requests(A, 100);
        requests(B, 900);
        requests(ORIGIN, 250);
        world.run(Duration.ofSeconds(15));
        requests(A, 20);
        requests(B, 980);
        requests(ORIGIN, 60);
        drilled.until(Stage.ENDED);

        assertThat(figures())
                .contains(
                        "accepted by dns: 0.3 s",
                        "resolvers with the old answer after two TTLs: 0 %",
                        "requests at edge-a after two TTLs: 10 %",
                        "requests that moved, by the CDNs' own counts: 48 %",
                        "peak at the origin: 250 requests a second",
                        "relapse during the return: no");
        assertThat(drilled.run().measured().curve()).isNotEmpty();
        assertThat(drilled.run().verdict()).contains(Verdict.PASSED);
    }

    @Test
    void without_signals_the_counts_are_not_measured() {
        hold(DrillLimits.Guardrails.USUAL);
        drilled.until(Stage.ENDED);

        assertThat(figures())
                .contains(
                        "requests that moved, by the CDNs' own counts: not measured",
                        "peak at the origin: not measured");
    }

    @Test
    void a_cdn_that_fails_while_its_users_return_fails_the_drill() {
        hold(DrillLimits.Guardrails.USUAL);
        drilled.resolve(B);
        drilled.until(Stage.RESTORING);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));
        world.repair(A);
        drilled.until(Stage.ENDED);

        assertThat(figures()).contains("relapse during the return: yes");
        assertThat(drilled.run().verdict()).contains(Verdict.FAILED);
    }

    @Test
    void it_stops_before_a_slow_provider_gets_its_whole_ramp_in_one_write() {
        drilled.start(new Drill.LiveDrain(WWW, A, EVERYWHERE, Duration.ofMinutes(2), HOLD, MAX));
        world.trouble.providerIsSlow = true;
        world.run(Duration.ofSeconds(125));
        world.trouble.providerIsSlow = false;

        assertStopped("provider dns has accepted no step for 60 s, and would get several at once");
        assertThat(world.provider.applied())
                .extracting(set -> set.shares().of(A))
                .containsOnly(5_000);
    }

    @Test
    void it_does_not_start_while_a_plan_waits_for_its_turn() {
        world.trouble.providerIsSlow = true;
        world.fail(B, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5));

        assertThat(drilled.preflight(drilled.requested(DRAIN, DrillLimits.USUAL))
                        .objections())
                .anyMatch(why -> why.contains("the write waits for its turn"));
    }

    private List<String> figures() {
        return DrillResults.figures(drilled.run()).stream()
                .map(figure -> figure.what() + ": " + figure.value())
                .toList();
    }

    private void hold(DrillLimits.Guardrails guardrails) {
        world.run(Duration.ofSeconds(1));
        drilled.start(drilled.requested(DRAIN, limits(guardrails)));
        drilled.until(Stage.HOLDING);
    }

    private static DrillLimits limits(DrillLimits.Guardrails guardrails) {
        DrillLimits usual = DrillLimits.USUAL;
        return new DrillLimits(
                usual.applied(),
                usual.followed(),
                usual.restored(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(guardrails));
    }

    private void assertStopped(String why) {
        world.run(Duration.ofSeconds(1));
        assertThat(drilled.ending()).isEqualTo("STOPPED: " + why);
        drilled.until(Stage.ENDED);
        assertThat(world.published().of(A)).isEqualTo(5_000);
        assertThat(drilled.run().verdict()).contains(Verdict.FAILED);
    }

    private void errors(CdnId cdn, Reading ratio) {
        read(cdn, Reading.NOT_CONFIGURED, ratio);
    }

    private void requests(CdnId cdn, double rps) {
        read(cdn, new Reading.Known(rps), Reading.NOT_CONFIGURED);
    }

    private void read(CdnId cdn, Reading requests, Reading errors) {
        readings.put(cdn, new CdnReadings(requests, errors, Reading.NOT_CONFIGURED, Reading.NOT_CONFIGURED));
        world.signals = new LoadSignals(1, new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), readings);
    }
}
