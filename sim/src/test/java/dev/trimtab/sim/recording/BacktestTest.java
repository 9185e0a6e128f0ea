package dev.trimtab.sim.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.sim.world.SimProvider;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class BacktestTest {
    private static final String QUICK = "{ interval: 1s, timeout: 1s, fall: 2, rise: 6 }";
    private static final String SLOW = "{ interval: 1s, timeout: 1s, fall: 10, rise: 6 }";
    private static final Tape.Faults NONE = (vantage, cdn, second) -> false;
    private static final Tape.Faults WEST = (vantage, cdn, second) -> cdn.equals("west");

    @Test
    void faster_detection_fails_over_earlier() throws Exception {
        // CDN west fails for five minutes. The recorded controller moved the users after three of them.
        Tape tape = new Tape()
                .published(0, 5_000, 5_000)
                .probes(0, 120, NONE)
                .probes(120, 300, WEST)
                .published(300, 10_000, 0)
                .probes(300, 420, WEST)
                .probes(420, 480, NONE);

        Backtest.Result result = backtest(tape, Map.of("config", Tape.spec(QUICK), "candidate", Tape.spec(SLOW)));

        BacktestResult quick = outcome(result, "config");
        BacktestResult slow = outcome(result, "candidate");
        BacktestResult.Moved escape = quick.moves().get(0);
        assertThat(escape.move()).contains(Move.ESCAPE);
        assertThat(escape.right()).isEqualTo(BacktestResult.Right.RIGHT);
        assertThat(escape.changes()).singleElement().satisfies(change -> {
            assertThat(change.region()).isEqualTo(RegionId.DEFAULT);
            assertThat(change.before().of(new CdnId("west"))).isEqualTo(5_000);
            assertThat(change.after().of(new CdnId("west"))).isZero();
        });
        assertThat(Duration.between(Tape.at(120), escape.at())).isBetween(Duration.ofSeconds(1), Duration.ofSeconds(4));
        assertThat(slow.moves().get(0).at()).isAfter(escape.at());
        assertThat(quick.writes()).isEqualTo(1);
        assertThat(quick.falseMoves()).isZero();
        assertThat(quick.verdicts())
                .anySatisfy(entry -> assertThat(entry.sentence()).contains("UNHEALTHY"));

        BacktestResult published = result.published().orElseThrow();
        assertThat(published.moves())
                .singleElement()
                .satisfies(move -> assertThat(move.at()).isEqualTo(Tape.at(300)));
        // Half of the users for three minutes.
        assertThat(published.failedProbeMinutes()).isCloseTo(1.5, within(0.1));
        assertThat(quick.failedProbeMinutes()).isBetween(0.005, 0.06);
        assertThat(slow.failedProbeMinutes()).isGreaterThan(quick.failedProbeMinutes());
        assertThat(quick.unhealthyShareMinutes()).isLessThan(0.05);
        assertThat(result.notes()).isEmpty();
    }

    @Test
    void no_failover_while_all_targets_are_healthy() throws Exception {
        BacktestResult outcome = outcome(
                backtest(
                        new Tape().published(0, 5_000, 5_000).probes(0, 300, NONE), Map.of("config", Tape.spec(QUICK))),
                "config");

        assertThat(outcome.moves()).isEmpty();
        assertThat(outcome.writes()).isZero();
        assertThat(outcome.failedProbeMinutes()).isZero();
        assertThat(outcome.held()).isEmpty();
        assertThat(outcome.alarms()).isEmpty();
    }

    @Test
    void failures_seen_by_one_vantage_are_counted_without_a_failover() throws Exception {
        BacktestResult outcome = outcome(
                backtest(
                        new Tape()
                                .published(0, 5_000, 5_000)
                                .probes(0, 60, NONE)
                                .probes(60, 180, (vantage, cdn, second) -> cdn.equals("west") && vantage.equals("fra")),
                        Map.of("config", Tape.spec(QUICK))),
                "config");

        assertThat(outcome.moves()).isEmpty();
        // A third of the probes fail for two minutes on the target of half of the users.
        assertThat(outcome.failedProbeMinutes()).isCloseTo(1.0 / 3, within(0.05));
    }

    @Test
    void without_a_published_state_the_backtest_begins_with_the_configured_weights() throws Exception {
        Backtest.Result result = backtest(new Tape().probes(0, 60, NONE), Map.of("config", Tape.spec(QUICK)));

        assertThat(outcome(result, "config").writes()).isEqualTo(1);
        assertThat(outcome(result, "config").moves()).isEmpty();
        assertThat(result.published()).isEmpty();
    }

    @Test
    void differences_between_configuration_and_recording_are_reported() throws Exception {
        Spec other = Tape.spec(QUICK, "east", "north");
        Backtest.Result result =
                backtest(new Tape().published(0, 5_000, 5_000).probes(0, 60, NONE), Map.of("config", other));

        assertThat(result.notes())
                .anySatisfy(note -> assertThat(note).contains("contain targets that config does not have"))
                .anySatisfy(note -> assertThat(note)
                        .contains("config does not contain this check")
                        .contains("west"))
                .anySatisfy(note -> assertThat(note)
                        .contains("the recording contains no probes of north of www.steer.example.com."));
    }

    @Test
    void a_day_without_reports_is_skipped() throws Exception {
        Tape tape = new Tape().published(0, 5_000, 5_000).probes(0, 60, NONE).probes(86_400, 86_460, NONE);

        Backtest.Result result = backtest(tape, Map.of("config", Tape.spec(QUICK)));

        assertThat(result.to()).isAfter(Tape.at(86_458));
        assertThat(outcome(result, "config").moves()).isEmpty();
        assertThat(outcome(result, "config").alarms())
                .anySatisfy(entry -> assertThat(entry.type()).isEqualTo("blind"));
    }

    @Test
    void interventions_and_lost_reports_are_reported() throws Exception {
        Tape tape = new Tape()
                .line("{\"t\":\"state\",\"at\":\"" + Tape.START + "\",\"configDigest\":\"d\",\"muted\":{\"fra\":{"
                        + "\"reason\":\"it does not see its control group\"}},\"interventions\":1,\"names\":{}}")
                .probes(0, 10, NONE)
                .line("{\"t\":\"gap\",\"from\":\"" + Tape.at(10) + "\",\"to\":\"" + Tape.at(20)
                        + "\",\"why\":\"the connection was lost\"}")
                .probes(20, 30, NONE);

        assertThat(backtest(tape, Map.of("config", Tape.spec(QUICK))).notes())
                .anySatisfy(note -> assertThat(note).contains("operators intervened"))
                .anySatisfy(note -> assertThat(note).contains("fra was ignored during the recording"))
                .anySatisfy(note -> assertThat(note)
                        .contains("an unknown number of reports are missing in the recording")
                        .contains("the connection was lost"));
    }

    private static Backtest.Result backtest(Tape tape, Map<String, Spec> specs) throws Exception {
        Backtest backtest = new Backtest();
        for (String word : List.of("config", "candidate")) {
            Optional.ofNullable(specs.get(word))
                    .ifPresent(spec ->
                            backtest.configuration(word, spec, Map.of(new ProviderId("here"), SimProvider.REGIONAL)));
        }
        backtest.play(new ByteArrayInputStream(tape.bytes()));
        return backtest.result();
    }

    private static BacktestResult outcome(Backtest.Result result, String word) {
        return Optional.ofNullable(result.replays().get(word)).orElseThrow();
    }
}
