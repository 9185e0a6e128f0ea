package dev.trimtab.decisions.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.link.message.Assignments;
import dev.trimtab.operations.status.ActiveProblem;
import dev.trimtab.operations.status.ActiveProblems;
import dev.trimtab.operations.status.Impacts;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The team that probes a name is silent, while the other team of its network goes on reporting. */
class SilentTeamTest {
    private static final CdnId A = new CdnId("edge-a");

    @Test
    void the_name_lacks_a_quorum_so_dns_stays_and_status_says_it() {
        VirtualInstallation all = withSilentTeam(3);
        assertThat(verdicts(all)).containsExactly(Verdict.State.UNKNOWN, Verdict.State.UNKNOWN);
        assertThat(ActiveProblems.of(all.view(), new Impacts(all.view()), List.of(), all.now()))
                .filteredOn(problem -> problem.type() == ActiveProblem.Type.BLIND)
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.affected().names()).containsExactly(VirtualInstallation.WWW);
                    assertThat(problem.what()).contains("have no results");
                });

        failA(all);

        assertThat(all.served).hasSize(1);
    }

    @Test
    void other_networks_that_are_a_quorum_still_move_the_users() {
        VirtualInstallation all = withSilentTeam(2);
        assertThat(verdicts(all)).containsExactly(Verdict.State.HEALTHY, Verdict.State.HEALTHY);

        failA(all);

        assertThat(all.served.getLast().shares().of(A)).isZero();
    }

    private static void failA(VirtualInstallation all) {
        all.world = (vantage, cdn, at) -> cdn.equals(A.value());
        all.run(Duration.ofSeconds(30));
    }

    private static List<Verdict.State> verdicts(VirtualInstallation all) {
        return all.name().verdicts().get(RegionId.DEFAULT).values().stream()
                .map(Verdict::state)
                .toList();
    }

    private static VirtualInstallation withSilentTeam(int reporting) {
        VirtualInstallation all = new VirtualInstallation("""
                apiVersion: trimtab.dev/v1
                kind: Config
                defaults:
                  detect: { interval: 5s, timeout: 2s, fall: 2, rise: 3, replicas: 2 }
                  quorum: { networks: 2, reporting: %d }
                  automation: auto
                providers: [{ name: here, type: embedded, zone: steer.example.com }]
                cdns: [{ name: edge-a, kind: edge }, { name: edge-b, kind: edge }]
                vantages:
                  - { name: a0, region: default, network: AS64500 }
                  - { name: a1, region: default, network: AS64500 }
                  - { name: a2, region: default, network: AS64500 }
                  - { name: a3, region: default, network: AS64500 }
                  - { name: a4, region: default, network: AS64500 }
                  - { name: b, region: default, network: AS64501 }
                  - { name: c, region: default, network: AS64502 }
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
                """.formatted(reporting), new SplittableRandom(1));
        all.run(Duration.ofSeconds(60));
        assertThat(all.served).hasSize(1);

        // Its members are those that would probe the name if they were alone.
        Assignments assignments = new Assignments(all.spec);
        List<String> team = all.spec.vantages().keySet().stream()
                .filter(vantage -> !assignments.checks(vantage, Set.of()).isEmpty())
                .map(VantageId::value)
                .filter(vantage -> vantage.startsWith("a"))
                .toList();
        assertThat(team).hasSizeBetween(2, 3);
        team.forEach(all::lose);
        all.run(Duration.ofSeconds(60));
        return all;
    }
}
