package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.core.verify.Verification;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The metric behind the alert TrimtabNotPublished. */
class ProviderBehindTest {
    private static final String METRIC =
            "trimtab_provider_behind{name=\"www.steer.example.com.\",provider=\"embedded\"} ";

    private static RoundView seen(Verification verification) {
        RoundView round = Rounds.allHealthy();
        NameView name = round.names().get(Rounds.WWW);
        TreeMap<ProviderId, SyncStatus> statuses = new TreeMap<>(name.syncStatuses());
        statuses.replaceAll((provider, status) -> status.seen(verification, Rounds.NOW));
        return round.with(new TreeMap<>(Map.of(
                Rounds.WWW,
                new NameView(
                        name.spec(),
                        name.verdicts(),
                        name.interventions(),
                        name.targetStates(),
                        name.decision(),
                        name.lastMove(),
                        name.publication(),
                        statuses,
                        name.division(),
                        name.changes(),
                        name.context()))));
    }

    @Test
    void a_provider_whose_name_servers_lack_the_records_is_behind() {
        Metrics metrics = new Metrics("test");

        assertThat(MetricsTextTest.scrape(metrics, Optional.of(seen(new Verification.Converged(2, 0)))))
                .contains(METRIC + "0");
        assertThat(MetricsTextTest.scrape(
                        metrics, Optional.of(seen(new Verification.Diverged("1 of 2 answers NXDOMAIN", 0, 5_000)))))
                .contains(METRIC + "1");
    }
}
