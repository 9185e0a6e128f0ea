package dev.trimtab.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.controller.http.RecordAdoption;
import dev.trimtab.core.control.World;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.fake.MemoryReplacedRecords;
import dev.trimtab.operations.port.ReplacedRecordStore.ReplacedRecords;
import dev.trimtab.operations.status.AnsweredShares;
import dev.trimtab.operations.status.RoundProblems;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A CNAME to edge-a with a TTL of five minutes was adopted at 10:00:20, and the controller restarts. */
class EarlierAdoptionsTest {
    private final World world = new World();
    private final MemoryReplacedRecords store = new MemoryReplacedRecords();
    private final SortedMap<ProviderId, DnsProvider> providers = new TreeMap<>(Map.of(World.DNS, world.provider));

    @BeforeEach
    void adopt() {
        world.provider.putForeign(World.WWW, "www.steer.example.com. 300 CNAME edge-a.example.net");
        world.run(Duration.ofSeconds(20));
        ConfirmedAdoption adoption = new ConfirmedAdoption(
                world.loop()::view,
                () -> providers,
                store,
                new OperatorWrites(world.leadership, Duration.ofSeconds(1)),
                world.events::add,
                () -> world.now,
                world.loop()::recordsChanged,
                World.OWNER);
        RecordAdoption.Result.Proposed proposed =
                (RecordAdoption.Result.Proposed) adoption.adopt(World.WWW, Optional.empty(), "ops");
        adoption.adopt(World.WWW, Optional.of(proposed.digest()), "ops");
        world.run(Duration.ofMinutes(2));
        world.fail(World.A, FailureClass.STATUS);
    }

    @Test
    void users_get_the_adopted_records_until_their_ttl_is_over() {
        world.run(Duration.ofSeconds(40));
        restart();
        world.run(Duration.ofSeconds(20));

        assertThat(status())
                .startsWith("About 40 % of the users of www.steer.example.com still get errors, the last ones until"
                        + " 10:05:20 UTC: edge-a has failed since 10:02:20 UTC");

        world.run(Duration.ofSeconds(121));
        assertThat(status())
                .startsWith("No user of www.steer.example.com gets errors: edge-a has failed since 10:02:20 UTC");
        world.run(Duration.ofSeconds(65));
        assertThat(world.view().syncStatuses().get(World.DNS).expiring()).isEmpty();
    }

    @Test
    void our_own_records_from_before_the_failover_count_too() {
        world.run(Duration.ofSeconds(1));
        restart();
        world.run(Duration.ofSeconds(1));

        // 59 % have the adopted records. Most of the others have our first ones, which send half of them there.
        assertThat(AnsweredShares.of(round(), world.view(), RegionId.DEFAULT)
                        .users()
                        .get(World.A))
                .isBetween(7_000, 7_600);
    }

    @Test
    void records_that_the_provider_cannot_read_stop_nothing() {
        store.put(List.of(new ReplacedRecords(World.WWW, World.DNS, world.now, "ops", "[{\"type\":\"A\"}]")));
        world.run(Duration.ofSeconds(40));
        restart();
        world.run(Duration.ofSeconds(20));

        assertThat(status()).contains("edge-a has failed since 10:02:20 UTC");
    }

    private void restart() {
        world.restart();
        new EarlierAdoptions(world.loop(), store, () -> providers, world.now).tell();
    }

    private RoundView round() {
        return world.loop().view().orElseThrow();
    }

    private String status() {
        return RoundProblems.of(round(), List.of(), world.now).getFirst().sentence();
    }
}
