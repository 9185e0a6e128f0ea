package dev.trimtab.decisions.run;

import static dev.trimtab.decisions.run.VirtualInstallation.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import java.time.Duration;
import java.time.Instant;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Users leave a failing target only for one that has passed a probe since the failure. */
class ProvenDestinationTest {
    private static final CdnId A = new CdnId("edge-a");
    private static final CdnId B = new CdnId("edge-b");
    private static final int OFFSETS = 40;

    /** Time until every target's health is known and new targets are probed at the normal rate. */
    private static final Duration SETTLES = Duration.ofSeconds(40);

    @Test
    @Tag("decisions")
    void a_failure_of_both_edges_changes_nothing_at_any_time() {
        IntStream.range(0, OFFSETS).forEach(ProvenDestinationTest::bothEdgesFail);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 7, 14, 21, 28, 35})
    void a_failure_of_both_edges_changes_nothing(int offset) {
        bothEdgesFail(offset);
    }

    private static void bothEdgesFail(int offset) {
        VirtualInstallation all = installation(3, offset);
        all.reportsHeldUp = offset % 2 == 0;
        Instant begins = all.now();
        Instant ends = begins.plusSeconds(10);
        all.world = (vantage, cdn, at) -> !at.isBefore(begins) && at.isBefore(ends);
        all.run(Duration.ofSeconds(40));
        assertThat(all.served).as("offset %s", offset).hasSize(1);
    }

    @Test
    @Tag("decisions")
    void users_leave_a_failing_edge_as_soon_as_its_failure_is_confirmed() {
        IntStream.range(0, OFFSETS).forEach(ProvenDestinationTest::oneEdgeFails);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 7, 14, 21, 28, 35})
    void users_leave_a_failing_edge_at_once(int offset) {
        oneEdgeFails(offset);
    }

    private static void oneEdgeFails(int offset) {
        VirtualInstallation all = installation(3, offset);
        Instant begins = all.now();
        all.world = (vantage, cdn, at) -> cdn.equals("edge-a") && !at.isBefore(begins);
        all.run(Duration.ofSeconds(20));
        assertThat(all.served).as("offset %s", offset).hasSize(2);
        assertThat(all.served.getLast().shares()).isEqualTo(allTo(B));
        Instant convicted = verdict(all, A).since();
        assertThat(Duration.between(convicted, all.served.getLast().at()))
                .as("from the verdict to the move, offset %s", offset)
                .isLessThan(Duration.ofMillis(100));
    }

    /** The origin stalls, and answers all waiting requests when it goes on. Or requests are lost for a moment. */
    @ParameterizedTest
    @CsvSource({"3, 2600, false", "3, 3500, false", "9, 3000, false", "3, 800, true", "3, 1700, true", "9, 1000, true"})
    @Tag("slow")
    void a_short_hang_of_both_edges_changes_nothing(int vantages, int millis, boolean lost) {
        for (int offset = 0; offset < OFFSETS; offset += 7) {
            VirtualInstallation all = installation(vantages, offset);
            Instant ends = all.now().plusMillis(millis);
            all.world = new VirtualInstallation.World() {
                @Override
                public boolean fails(String vantage, String cdn, Instant at) {
                    return false;
                }

                @Override
                public Duration responseTime(String vantage, String cdn, Instant at) {
                    Duration waits = lost ? Duration.ofMinutes(1) : Duration.between(at, ends);
                    return (at.isBefore(ends) ? waits : Duration.ZERO).plusMillis(30);
                }
            };

            all.run(Duration.ofSeconds(15));

            assertThat(all.served).as("offset %s", offset).hasSize(1);
        }
    }

    @Test
    void the_decision_waits_for_the_slower_of_two_vantages() {
        VirtualInstallation all = installation(2, 7);
        Instant begins = all.now();
        all.world = new VirtualInstallation.World() {
            @Override
            public boolean fails(String vantage, String cdn, Instant at) {
                return cdn.equals("edge-a") && !at.isBefore(begins);
            }

            @Override
            public Duration responseTime(String vantage, String cdn, Instant at) {
                boolean slow = vantage.equals("v1") && cdn.equals("edge-b") && !at.isBefore(begins);
                return Duration.ofMillis(slow ? 1_500 : 30);
            }
        };
        all.run(Duration.ofSeconds(20));
        assertThat(all.served.getLast().shares()).isEqualTo(allTo(B));
        assertThat(Duration.between(
                        verdict(all, A).since(), all.served.getLast().at()))
                .isBetween(Duration.ofSeconds(1), Duration.ofSeconds(4));
    }

    @Test
    void a_vantage_without_a_result_for_the_other_edge_does_not_prove_that_it_works() {
        VirtualInstallation all = installation(2, 7);
        Instant begins = all.now();
        all.world = new VirtualInstallation.World() {
            @Override
            public boolean fails(String vantage, String cdn, Instant at) {
                return cdn.equals("edge-a") && !at.isBefore(begins);
            }

            @Override
            public Duration responseTime(String vantage, String cdn, Instant at) {
                boolean hangs = vantage.equals("v1") && cdn.equals("edge-b") && !at.isBefore(begins);
                return Duration.ofMillis(hangs ? 60_000 : 30);
            }
        };
        all.run(Duration.ofMillis(5_500));
        assertThat(all.served).hasSize(1);
        assertThat(all.name().decision().because())
                .startsWith("users stay on a failing target")
                .contains("edge-a keeps 50 %: edge-b is not proven to work")
                .contains("edge-b passed in 1 of 2 networks after edge-a began to fail, 2 needed");

        all.lose("v1");
        all.run(Duration.ofMinutes(2));
        assertThat(all.served).hasSize(1);
    }

    private static Verdict verdict(VirtualInstallation all, CdnId cdn) {
        return all.name().verdicts().get(RegionId.DEFAULT).get(cdn);
    }

    private static Shares allTo(CdnId cdn) {
        TreeMap<CdnId, Integer> bp = new TreeMap<>();
        bp.put(cdn, Shares.WHOLE);
        return new Shares(bp);
    }

    /** An installation that runs and gives both edges equal shares. */
    private static VirtualInstallation installation(int vantages, int offset) {
        StringBuilder seats = new StringBuilder();
        for (int i = 0; i < vantages; i++) {
            seats.append("  - { name: v%d, region: default, network: AS6450%d }%n".formatted(i, i));
        }
        VirtualInstallation all = new VirtualInstallation(
                """
                apiVersion: trimtab.dev/v1
                kind: Config
                defaults:
                  detect: { interval: 5s, timeout: 2s, fall: 2, rise: 3 }
                  quorum: { networks: 2, reporting: 2 }
                  failback: { holdDown: 5s, stepEvery: 1s, stepMax: 50%%, firstStep: 50%% }
                  automation: auto
                  limits: { returnPerChange: 100%%, changesPerHour: 500 }
                providers: [{ name: here, type: embedded, zone: steer.example.com }]
                cdns: [{ name: edge-a, kind: edge }, { name: edge-b, kind: edge }]
                vantages:
                %s
                probes:
                  home: { kind: application, request: { path: "/", host: "{host}" }, assertions: [{ source: status, in: [200] }] }
                names:
                  - name: %s
                    hosts: [www.example.com]
                    ttl: 5s
                    probes: [home]
                    targets:
                      - { cdn: edge-a, address: edge-a.cdn.test, weight: 50 }
                      - { cdn: edge-b, address: edge-b.cdn.test, weight: 50 }
                """.formatted(seats, WWW.toString().replaceAll("\\.$", "")), new SplittableRandom(offset));
        all.run(SETTLES.plus(Duration.ofMillis(5_000L * offset / OFFSETS)));
        assertThat(all.served).hasSize(1);
        return all;
    }
}
