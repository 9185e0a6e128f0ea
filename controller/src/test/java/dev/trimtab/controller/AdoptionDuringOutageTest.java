package dev.trimtab.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.controller.http.RecordAdoption;
import dev.trimtab.core.control.World;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.LimitsSpec;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.core.verify.ServerAnswer;
import dev.trimtab.fake.FakeDnsProvider;
import dev.trimtab.operations.fake.MemoryReplacedRecords;
import dev.trimtab.operations.status.ActiveProblems;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An operator takes over a name with foreign records while a CDN fails, beside the control loop. */
class AdoptionDuringOutageTest {
    private final World world = new World();

    @BeforeEach
    void the_first_plan_is_published_but_no_user_gets_it() {
        world.provider.putForeign(World.WWW, "www.steer.example.com. 300 CNAME legacy.example.org.");
        world.run(Duration.ofSeconds(20));
        assertThat(world.view().publication()).isPresent();
        assertThat(world.writes()).isZero();
    }

    @ParameterizedTest
    @EnumSource(Automation.class)
    void the_records_become_what_is_decided_now(Automation mode) {
        world.configure(mode);
        world.fail(World.A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(20));

        assertThat(adopt().plan().shares().values()).containsExactly(all(World.B));
        assertThat(world.published()).isEqualTo(all(World.B));

        world.run(Duration.ofMinutes(1));
        assertThat(world.published()).isEqualTo(all(World.B));
        assertThat(world.view().publication().orElseThrow().plan().shares().values())
                .containsExactly(all(World.B));
        assertThat(world.view().syncStatuses().get(World.DNS).state()).isEqualTo(SyncStatus.State.IN_SYNC);
    }

    @Test
    void a_freeze_does_not_bring_an_old_plan_back() {
        world.interventions()
                .put(new Intervention.Freeze(
                        "f1",
                        Optional.empty(),
                        Intervention.Freeze.Scope.EVERYTHING,
                        new Intervention.Claim(
                                "ops", "a release", world.now, world.now.plus(Duration.ofHours(1)), new TreeSet<>())));
        world.fail(World.A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(20));

        adopt();

        assertThat(world.published()).isEqualTo(all(World.B));
    }

    @Test
    void while_a_safety_rule_holds_the_present_plan_nothing_is_written() {
        world.configure(Automation.AUTO, new LimitsSpec(1_000, 6, 3));
        world.fail(World.A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(5)).repair(World.A);
        world.run(Duration.ofMinutes(2));
        assertThat(world.view().decision().holds()).isTrue();
        Shares published = world.view().publication().orElseThrow().plan().in(RegionId.DEFAULT);
        assertThat(world.view().decision().wanted().orElseThrow().in(RegionId.DEFAULT))
                .isNotEqualTo(published);

        assertThat(adoption(world).adopt(World.WWW, Optional.empty(), "ops"))
                .isInstanceOfSatisfying(
                        RecordAdoption.Result.Refused.class,
                        refused -> assertThat(refused.why())
                                .startsWith(
                                        "safety rule changes-per-hour holds the present plan of www.steer.example.com.")
                                .contains("Adopt the records after this: ")
                                .endsWith("nothing was changed"));
        assertThat(world.writes()).isZero();
    }

    @Test
    void users_are_not_sent_to_a_failing_cdn_because_those_of_another_provider_still_are() {
        FakeDnsProvider second = new FakeDnsProvider(new ProviderId("second"), FakeDnsProvider.EXACT);
        TreeMap<ProviderId, DnsProvider> providers = new TreeMap<>(Map.of(second.id(), second));
        World both = new World(providers, (server, name, type, timeout) -> new ServerAnswer.Failed(server, "none"));
        providers.put(World.DNS, both.provider);
        both.configureProviders();
        second.putForeign(World.WWW, "www.steer.example.com. 300 CNAME legacy.example.org.");
        both.run(Duration.ofSeconds(20));
        String digest = ((RecordAdoption.Result.Proposed)
                        adoption(both, providers).adopt(World.WWW, Optional.empty(), "ops"))
                .digest();
        both.configure(Automation.RECOMMEND);
        both.configureProviders();
        both.fail(World.A, FailureClass.STATUS);
        both.run(Duration.ofSeconds(20));

        assertThat(adoption(both, providers).adopt(World.WWW, Optional.of(digest), "ops"))
                .isInstanceOfSatisfying(
                        RecordAdoption.Result.Refused.class,
                        refused -> assertThat(refused.why())
                                .contains("at its other providers are still on a CDN that fails"));
        assertThat(second.applied()).isEmpty();
    }

    @Test
    void a_name_that_was_only_observed_gets_what_is_decided_now() {
        World observed = new World();
        observed.configure(Automation.OBSERVE);
        observed.provider.putForeign(World.WWW, "www.steer.example.com. 300 CNAME legacy.example.org.");
        observed.fail(World.A, FailureClass.STATUS);
        observed.run(Duration.ofSeconds(20));
        assertThat(observed.view().publication()).isEmpty();

        adopt(observed);
        observed.run(Duration.ofSeconds(1));

        assertThat(observed.published()).isEqualTo(all(World.B));
        assertThat(observed.view().publication().orElseThrow().plan().shares().values())
                .containsExactly(all(World.B));
        assertThat(observed.view().syncStatuses().get(World.DNS).state()).isEqualTo(SyncStatus.State.IN_SYNC);
    }

    @ParameterizedTest
    @EnumSource(Automation.class)
    void the_status_counts_the_users_whose_resolvers_still_have_the_old_records(Automation mode) {
        World site = new World();
        site.configure(mode);
        Answer edgeA =
                World.spec(mode).names().get(World.WWW).targets().getFirst().answer();
        site.provider.putForeign(World.WWW, "www CNAME edge-a", new Snapshot.HeldAnswer(edgeA, Shares.WHOLE));
        site.fail(World.A, FailureClass.STATUS);
        site.run(Duration.ofSeconds(20));

        adopt(site);
        site.run(Duration.ofSeconds(2));

        assertThat(errorsBp(site)).isGreaterThan(Shares.WHOLE / 2);
        site.run(Duration.ofMinutes(5));
        assertThat(errorsBp(site)).isZero();
    }

    private static int errorsBp(World world) {
        return ActiveProblems.errorsBp(world.loop().view().orElseThrow(), world.now)
                .getOrDefault(World.WWW, 0);
    }

    private static Shares all(CdnId cdn) {
        return new Shares(new TreeMap<>(Map.of(cdn, Shares.WHOLE)));
    }

    private RecordAdoption.Result.Adopted adopt() {
        return adopt(world);
    }

    private static ConfirmedAdoption adoption(World world) {
        return adoption(world, new TreeMap<>(Map.of(World.DNS, world.provider)));
    }

    private static ConfirmedAdoption adoption(World world, SortedMap<ProviderId, DnsProvider> providers) {
        return new ConfirmedAdoption(
                world.loop()::view,
                () -> providers,
                new MemoryReplacedRecords(),
                new OperatorWrites(world.leadership, Duration.ofSeconds(1)),
                world.events::add,
                () -> world.now,
                world.loop()::recordsChanged,
                World.OWNER);
    }

    private static RecordAdoption.Result.Adopted adopt(World world) {
        ConfirmedAdoption adoption = adoption(world);
        RecordAdoption.Result.Proposed proposed =
                (RecordAdoption.Result.Proposed) adoption.adopt(World.WWW, Optional.empty(), "ops");
        return (RecordAdoption.Result.Adopted) adoption.adopt(World.WWW, Optional.of(proposed.digest()), "ops");
    }
}
