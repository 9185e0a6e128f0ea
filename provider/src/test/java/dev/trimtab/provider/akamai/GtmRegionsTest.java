package dev.trimtab.provider.akamai;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.provider.server.FakeService;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Regional shares: one property per region, and a map that sends users there. */
class GtmRegionsTest extends GtmTestCase {
    private static RecordSet europeanShares(long sequence, int... shares) {
        return apart(set(NAME, sequence, 5_000, 5_000), EU, set(NAME, sequence, shares));
    }

    @Test
    void users_are_not_sent_to_a_property_before_it_is_active() {
        write(set(NAME, 1, 10_000));
        service.propagate();
        service.takeYourTime();

        assertThat(write(europeanShares(2, 8_000, 2_000)).toString()).contains("InDoubt", "only a part");
        assertThat(write(europeanShares(2, 8_000, 2_000))).isInstanceOf(WriteResult.Throttled.class);
        assertThat(service.property("www").path("type").asText()).isEqualTo("weighted-round-robin");
        assertThat(service.look("www")).contains("eu.trimtab-to.www", "default.trimtab-to.www");

        service.propagate();
        assertThat(write(europeanShares(2, 8_000, 2_000))).isEqualTo(new WriteResult.Accepted());
        assertThat(service.property("www").toString())
                .contains("geographic", "trimtab-" + OWNER, "eu.trimtab-to.www.steer.example");
    }

    private static RecordSet withEurope(SteeredName name, long sequence, int... shares) {
        return apart(set(name, sequence, 5_000, 5_000), EU, set(name, sequence, shares));
    }

    @Test
    void names_do_not_wait_for_each_other_once_their_regions_are_active() {
        service.takeYourTime();
        write(withEurope(NAME, 1, 0, 10_000));
        write(withEurope(OTHER, 1, 0, 10_000));
        service.propagate();

        assertThat(write(withEurope(NAME, 1, 0, 10_000))).isEqualTo(new WriteResult.Accepted());
        provider.testWrite(LONG);
        assertThat(write(withEurope(OTHER, 1, 0, 10_000)))
                .as("while the domain is pending again")
                .isEqualTo(new WriteResult.Accepted());

        write(set(OTHER, 2, 10_000));
        assertThat(write(withEurope(OTHER, 3, 10_000)))
                .as("its regions have existed since the first write")
                .isEqualTo(new WriteResult.Accepted());
    }

    @Test
    void properties_of_an_earlier_process_are_active_once_the_domain_was_complete() {
        service.takeYourTime();
        write(withEurope(NAME, 1, 0, 10_000));
        write(withEurope(OTHER, 1, 0, 10_000));
        try (AkamaiGtmProvider later = GtmAdapters.provider(vertx, service.endpoint(), keyFile)) {
            for (SteeredName name : List.of(NAME, OTHER)) {
                assertThat(later.apply(planned(later, withEurope(name, 1, 0, 10_000)), LONG))
                        .isInstanceOf(WriteResult.Throttled.class);
            }
            service.propagate();
            for (SteeredName name : List.of(NAME, OTHER)) {
                assertThat(later.apply(planned(later, withEurope(name, 1, 0, 10_000)), LONG))
                        .isEqualTo(new WriteResult.Accepted());
            }
        }
    }

    @Test
    void an_unreadable_map_does_not_count_as_up_to_date() {
        RecordSet wanted = europeanShares(1, 8_000, 2_000);
        write(wanted);
        service.redrawMaps();
        try (AkamaiGtmProvider later = GtmAdapters.provider(vertx, service.endpoint(), keyFile)) {
            Change change = planned(later, wanted);
            long before = writes();
            service.nextRead(FakeGtm.Trouble.SERVER_ERROR);

            assertThat(later.apply(change, LONG)).isInstanceOf(WriteResult.Rejected.class);

            assertThat(writes()).isEqualTo(before);
            assertThat(later.apply(change, LONG)).isEqualTo(new WriteResult.Accepted());
        }
    }

    @Test
    void a_failover_in_one_region_is_one_write() {
        write(europeanShares(1, 8_000, 2_000));
        long before = writes();

        RecordSet failover = europeanShares(2, 0, 10_000);
        assertThat(write(failover)).isEqualTo(new WriteResult.Accepted());

        assertThat(writes() - before).isEqualTo(1);
        assertThat(read(provider, NAME).holds(failover)).isTrue();
    }

    @Test
    void an_outdated_map_is_written_again() {
        RecordSet wanted = europeanShares(1, 8_000, 2_000);
        write(wanted);
        service.redrawMaps();
        try (AkamaiGtmProvider later = GtmAdapters.provider(vertx, service.endpoint(), keyFile)) {
            assertThat(later.apply(planned(later, wanted), LONG)).isEqualTo(new WriteResult.Accepted());
            assertThat(later.plan(wanted, read(later, NAME))).isEqualTo(new Proposal.Nothing());
        }
        assertThat(service.writeCalls().stream()
                        .filter(call -> call.path().contains("/geographic-maps/"))
                        .toList())
                .hasSize(2)
                .allSatisfy(call -> assertThat(call.body()).contains("\"TR\"", "\"DE\"", "\"US\""));
    }

    @Test
    void a_foreign_property_with_the_name_of_a_region_is_reported_and_kept() {
        service.put(GtmAdapters.foreign("eu.trimtab-to.www"));
        String before = service.look("eu.trimtab-to.www");

        assertThat(write(europeanShares(1, 8_000, 2_000)).toString())
                .contains("Rejected", "eu.trimtab-to.www", "remove the property");

        assertThat(service.look("www")).isEqualTo(before);
    }

    @Test
    void a_write_that_fails_for_one_region_is_in_doubt_and_then_completed() {
        write(europeanShares(1, 8_000, 2_000));
        RecordSet wanted = apart(set(NAME, 2, 1_000, 9_000), EU, set(NAME, 2, 3_000, 7_000));
        // The first change is accepted, but makes the domain invalid.
        service.nextWrite(FakeGtm.Trouble.DENY, FakeGtm.Trouble.BURST);

        assertThat(write(wanted).toString()).contains("InDoubt", "only a part");

        assertThat(read(provider, NAME).holds(wanted)).isFalse();
        assertThat(write(wanted)).isEqualTo(new WriteResult.Accepted());
        assertThat(read(provider, NAME).holds(wanted)).isTrue();
    }

    @Test
    void properties_of_removed_regions_are_deleted_when_the_name_is_retired() {
        write(europeanShares(1, 8_000, 2_000));
        write(set(NAME, 2, 10_000));
        assertThat(read(provider, NAME).regional()).isEmpty();

        assertThat(provider.retirable(read(provider, NAME)))
                .containsExactlyInAnyOrder(
                        "www.steer.example. CNAME",
                        "eu.trimtab-to.www.steer.example. CNAME",
                        "default.trimtab-to.www.steer.example. CNAME");
        assertThat(provider.retire(read(provider, NAME), LONG)).isEqualTo(new WriteResult.Accepted());
        assertThat(service.look("www")).isEmpty();
    }

    @Test
    void the_default_data_center_is_created_before_the_first_map_and_only_once() {
        write(europeanShares(1, 8_000, 2_000));
        try (AkamaiGtmProvider later = GtmAdapters.provider(vertx, service.endpoint(), keyFile)) {
            service.redrawMaps();
            assertThat(later.apply(planned(later, europeanShares(1, 8_000, 2_000)), LONG))
                    .isEqualTo(new WriteResult.Accepted());
        }

        assertThat(service.writeCalls().stream()
                        .map(FakeService.Call::toString)
                        .filter(call -> call.startsWith("POST")))
                .containsExactly("POST /config-gtm/v1/domains/steer.example/datacenters/default-datacenter-for-maps");
    }

    @Test
    void regions_that_an_earlier_version_created_keep_their_properties() {
        RecordSet wanted = europeanShares(1, 8_000, 2_000);
        write(wanted);
        service.renameRegions("trimtab-to", "_trimtab-to");
        try (AkamaiGtmProvider later = GtmAdapters.provider(vertx, service.endpoint(), keyFile)) {
            assertThat(later.plan(wanted, read(later, NAME))).isEqualTo(new Proposal.Nothing());
            service.takeYourTime();
            long before = writes();

            RecordSet failover = europeanShares(2, 0, 10_000);
            assertThat(later.apply(planned(later, failover), LONG))
                    .as("without waiting for new properties to become active")
                    .isEqualTo(new WriteResult.Accepted());

            assertThat(writes() - before).isEqualTo(1);
            assertThat(read(later, NAME).holds(failover)).isTrue();
            assertThat(later.retire(read(later, NAME), LONG)).isEqualTo(new WriteResult.Accepted());
            assertThat(service.look("www")).isEmpty();
            service.propagate();
            later.apply(planned(later, europeanShares(3, 8_000, 2_000)), LONG);
            assertThat(service.look("www")).contains("eu.trimtab-to.www").doesNotContain("_trimtab-to");
        }
    }
}
