package dev.trimtab.decisions.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.operations.status.BlockedFailover;
import dev.trimtab.operations.status.Impacts;
import dev.trimtab.operations.whatif.FailureForecast;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The forecast for a failure equals what the control loop then does, with real probe schedules in virtual time. */
class FailureForecastTest {
    private static final CdnId A = new CdnId("edge-a");
    private static final CdnId B = new CdnId("edge-b");
    private static final Duration SETTLES = Duration.ofSeconds(70);

    private static VirtualInstallation installation(String mode, String capacityOfB) {
        VirtualInstallation all = new VirtualInstallation("""
                apiVersion: trimtab.dev/v1
                kind: Config
                defaults:
                  detect: { interval: 5s, timeout: 2s, fall: 2, rise: 3 }
                  quorum: { networks: 2, reporting: 2 }
                  automation: %s
                providers: [{ name: here, type: embedded, zone: steer.example.com }]
                cdns: [{ name: edge-a, kind: edge }, { name: edge-b, kind: edge, capacity: { maxShare: %s } }]
                vantages:
                  - { name: v0, region: default, network: AS64500 }
                  - { name: v1, region: default, network: AS64501 }
                  - { name: v2, region: default, network: AS64502 }
                probes:
                  home: { kind: application, request: { path: "/", host: "{host}" }, assertions: [{ source: status, in: [200] }] }
                names:
                  - name: www.steer.example.com
                    hosts: [www.example.com]
                    ttl: 20s
                    probes: [home]
                    targets:
                      - { cdn: edge-a, address: edge-a.cdn.test, weight: 50 }
                      - { cdn: edge-b, address: edge-b.cdn.test, weight: 50 }
                """.formatted(mode, capacityOfB), new SplittableRandom(1));
        all.run(Duration.ofSeconds(30));
        all.name()
                .decision()
                .wanted()
                .ifPresent(first -> all.controller.loop().approve(VirtualInstallation.WWW, first.digest()));
        all.run(SETTLES);
        return all;
    }

    /** Asks for the forecast, lets edge-a fail, and compares. */
    private static FailureForecast cameTrue(VirtualInstallation all) {
        FailureForecast forecast = FailureForecast.of(all.view(), List.of()).getFirst();
        Shares before = all.served.getLast().shares();
        VirtualInstallation.World was = all.world;
        all.world = (vantage, cdn, at) -> cdn.equals("edge-a") || was.fails(vantage, cdn, at);
        all.run(Duration.ofSeconds(40));

        Shares after = all.served.getLast().shares();
        assertThat(forecast.cdn()).isEqualTo(A);
        assertThat(forecast.destinations().getOrDefault(B, 0))
                .isEqualTo((after.of(B) - before.of(B)) * Shares.WHOLE / before.of(A));
        assertThat(forecast.obstacles())
                .containsExactlyInAnyOrderElementsOf(BlockedFailover.of(all.view(), new Impacts(all.view())).stream()
                        .map(blocked -> blocked.blocker().why() + ".")
                        .toList());
        return forecast;
    }

    @Test
    void the_users_of_a_healthy_pair_all_move_in_time() {
        VirtualInstallation all = installation("auto", "100%");
        Instant failed = all.now();

        FailureForecast forecast = cameTrue(all);

        assertThat(forecast.sentence())
                .isEqualTo("If edge-a failed now, its users of 1 name would go to edge-b within about 29 s.");
        assertThat(all.served.getLast().at().plusSeconds(20))
                .isBefore(failed.plus(forecast.time().orElseThrow()));
    }

    @Test
    void a_freeze_keeps_them() {
        VirtualInstallation all = installation("auto", "100%");
        all.simulated
                .store()
                .interventions()
                .put(new Intervention.Freeze(
                        "f1",
                        Optional.empty(),
                        Intervention.Freeze.Scope.EVERYTHING,
                        new Intervention.Claim(
                                "ada", "release", all.now(), all.now().plusSeconds(600), new TreeSet<>())));
        all.run(Duration.ofSeconds(1));

        FailureForecast forecast = cameTrue(all);

        assertThat(forecast.obstacles()).singleElement().asString().contains("freeze f1 of ada");
        assertThat(forecast.time()).isEmpty();
    }

    @Test
    void mode_recommend_waits_for_an_approval() {
        FailureForecast forecast = cameTrue(installation("recommend", "100%"));

        assertThat(forecast.destinations()).isEmpty();
        assertThat(forecast.obstacles()).singleElement().asString().contains("approv");
    }

    @Test
    void too_little_capacity_keeps_a_part() {
        FailureForecast forecast = cameTrue(installation("auto", "70%"));

        assertThat(forecast.sentence()).contains("edge-b (40 %)", "60 % would stay");
        assertThat(forecast.obstacles()).hasSize(1);
    }

    @Test
    void without_a_healthy_alternative_all_stay() {
        VirtualInstallation all = installation("auto", "100%");
        all.world = (vantage, cdn, at) -> cdn.equals("edge-b");
        all.run(SETTLES);
        assertThat(FailureForecast.of(all.view(), List.of()))
                .as("edge-b has no users")
                .hasSize(1);

        FailureForecast forecast = cameTrue(all);

        assertThat(forecast.destinations()).isEmpty();
        assertThat(forecast.obstacles()).hasSize(1);
    }

    @Test
    void without_a_quorum_the_failure_is_not_noticed() {
        VirtualInstallation all = installation("auto", "100%");
        all.lose("v1");
        all.lose("v2");
        all.run(SETTLES);

        FailureForecast forecast = FailureForecast.of(all.view(), List.of()).getFirst();

        assertThat(forecast.destinations()).isEmpty();
        assertThat(forecast.obstacles()).singleElement().asString().startsWith("No quorum would notice");
    }

    @Test
    void the_loop_stores_the_shares_that_the_history_reads() {
        VirtualInstallation all = installation("auto", "66.67%");

        cameTrue(all);

        assertThat(all.events.stream()
                        .filter(event -> event.type() == Event.Type.DECISION_MADE)
                        .map(event -> Shares.parse(event.facts().getOrDefault("shares.default", ""))))
                .containsExactlyElementsOf(all.served.stream()
                        .map(VirtualInstallation.Served::shares)
                        .toList());
    }
}
