package dev.trimtab.sim.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.sim.recording.RecordingReader.RecordingEntry;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class HindsightTest {
    private static final Spec SPEC = Tape.spec("{ interval: 1s, timeout: 1s, fall: 2, rise: 6 }");
    private static final int FAULT_START = 2_000;

    @Test
    void a_failover_at_the_start_of_an_outage_is_justified() throws Exception {
        assertThat(after((vantage, cdn, second) -> cdn.equals("west") && second >= FAULT_START))
                .isEqualTo(BacktestResult.Right.RIGHT);
    }

    @Test
    void past_single_vantage_and_unrelated_failures_do_not_justify_a_failover() throws Exception {
        assertThat(after((vantage, cdn, second) -> false)).isEqualTo(BacktestResult.Right.FALSE);
        assertThat(after(
                        (vantage, cdn, second) -> cdn.equals("west") && vantage.equals("fra") && second >= FAULT_START))
                .isEqualTo(BacktestResult.Right.FALSE);
        assertThat(after((vantage, cdn, second) -> cdn.equals("east") && second >= FAULT_START))
                .isEqualTo(BacktestResult.Right.FALSE);
    }

    @Test
    void a_low_failure_rate_for_half_an_hour_justifies_a_failover() throws Exception {
        assertThat(after((vantage, cdn, second) -> cdn.equals("west") && second % 25 == 0))
                .isEqualTo(BacktestResult.Right.RIGHT);
    }

    @Test
    void without_reports_there_is_no_result() {
        assertThat(Hindsight.of(
                        SPEC, new ProbeStatistics(check -> true), name(), name().regions(), leavingWest(), Tape.at(9)))
                .isEqualTo(BacktestResult.Right.UNDECIDABLE);
    }

    /** A failover from west two seconds after the start of these faults. */
    private static BacktestResult.Right after(Tape.Faults faults) throws Exception {
        ProbeStatistics statistics = new ProbeStatistics(check -> true);
        byte[] tape = new Tape().probes(0, FAULT_START + 2, faults).bytes();
        RecordingReader.read(new ByteArrayInputStream(tape), recorded -> {
            if (recorded instanceof RecordingEntry.Accepted accepted) {
                statistics.receive(accepted.report(), accepted.at());
            }
        });
        return Hindsight.of(
                SPEC,
                statistics,
                name(),
                name().regions(),
                leavingWest(),
                Tape.at(FAULT_START + 1).plusMillis(250));
    }

    private static NameSpec name() {
        return SPEC.names().firstEntry().getValue();
    }

    private static List<BacktestResult.Change> leavingWest() {
        return List.of(new BacktestResult.Change(RegionId.DEFAULT, shares(5_000, 5_000), shares(10_000, 0)));
    }

    private static Shares shares(int east, int west) {
        return new Shares(new TreeMap<>(Map.of(new CdnId("east"), east, new CdnId("west"), west)));
    }
}
