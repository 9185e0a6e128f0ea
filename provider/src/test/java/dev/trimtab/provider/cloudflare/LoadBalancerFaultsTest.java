package dev.trimtab.provider.cloudflare;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Confirmation;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.ReadResult.Trouble;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.provider.adapter.Json;
import dev.trimtab.provider.server.FakeService;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Faults of the service, and changes that others make to our load balancers. */
class LoadBalancerFaultsTest extends CloudflareTestCase<LoadBalancerProvider> {
    @Override
    protected LoadBalancerProvider open(String... settings) {
        return CloudflareAdapters.balancing(environment(), service.endpoint(), token, settings);
    }

    private static JsonNode json(String text) {
        try {
            return Json.MAPPER.readTree(text);
        } catch (JsonProcessingException wrong) {
            throw new IllegalArgumentException(text, wrong);
        }
    }

    // ---- weights ----

    @Test
    void a_change_of_shares_is_one_call_with_a_weight_for_each_pool_and_no_empty_object() {
        write(set(NAME, 1, 7_000, 3_000));
        int before = service.writeCalls().size();

        assertThat(write(set(NAME, 2, 0, 10_000))).isEqualTo(new WriteResult.Accepted());

        List<FakeService.Call> sent =
                service.writeCalls().subList(before, service.writeCalls().size());
        assertThat(sent).singleElement().satisfies(call -> {
            assertThat(call.method()).isEqualTo("PATCH");
            JsonNode random = json(call.body()).path("random_steering");
            assertThat(random.path("default_weight").isNumber()).isTrue();
            assertThat(random.path("pool_weights")).hasSize(1);
            assertThat(json(call.body()).has("pool_sets"))
                    .as("not available in every plan")
                    .isFalse();
        });
    }

    @Test
    void names_with_the_same_target_share_a_pool() {
        write(set(NAME, 1, 7_000, 3_000));
        write(set(OTHER, 1, 5_000, 5_000));

        assertThat(service.balancers().pools()).hasSize(2);
    }

    @Test
    void a_country_listed_in_one_region_is_not_part_of_another_through_its_continent() {
        write(apart(apart(set(NAME, 1, 10_000), EU, set(NAME, 1, 0, 10_000)), NA, set(NAME, 1, 0, 0, 10_000)));

        JsonNode sets = json(service.writeCalls().getLast().body()).path("pool_sets");

        assertThat(sets).hasSize(3);
        assertThat(sets.path(0).path("match").toString())
                .contains("\"DE\"", "\"TR\"", "\"IL\"")
                .doesNotContain("\"US\"");
        assertThat(sets.path(1).path("match").toString()).contains("[\"CA\",\"US\"]");
        assertThat(sets.path(2).path("match").toString()).isEqualTo("{\"default\":true}");
    }

    @Test
    void users_are_placed_by_their_own_network_and_not_by_the_way_of_their_query() {
        write(apart(set(NAME, 1, 10_000), EU, set(NAME, 1, 0, 10_000)));

        assertThat(service.balancers().answering(NAME.withoutDot(), new FakeBalancers.Query("DE", "US", "US")))
                .contains("trimtab eu");
        assertThat(service.balancers().answering(NAME.withoutDot(), new FakeBalancers.Query("US", "DE", "DE")))
                .contains("trimtab default");
    }

    @Test
    void a_load_balancer_that_places_users_by_data_center_is_written_again() {
        RecordSet wanted = apart(set(NAME, 1, 10_000), EU, set(NAME, 1, 0, 10_000));
        write(wanted);
        assertThat(provider.plan(wanted, read(provider, NAME)))
                .as("the service returns the countries in another order")
                .isEqualTo(new Proposal.Nothing());
        for (String byDataCenter : List.of(
                "{\"location_strategy\": {\"mode\": \"pop\", \"prefer_ecs\": \"proximity\"}}",
                "{\"steering_policy\": \"random\"}")) {
            service.balancers().edit(NAME.withoutDot(), json(byDataCenter));

            assertThat(write(wanted)).as(byDataCenter).isEqualTo(new WriteResult.Accepted());

            assertThat(provider.plan(wanted, read(provider, NAME))).isEqualTo(new Proposal.Nothing());
        }
    }

    @Test
    void the_account_is_found_by_the_name_of_the_zone() {
        try (LoadBalancerProvider named = open("zoneId", "", "accountId", "")) {
            assertThat(named.apply(planned(named, set(NAME, 1, 10_000)), LONG)).isEqualTo(new WriteResult.Accepted());
        }
        assertThat(service.balancers().pools()).hasSize(1);
    }

    @Test
    @Tag("services")
    void a_thousand_names_fail_over_within_the_calls_of_one_window() throws Exception {
        List<SteeredName> names = IntStream.range(0, 1_000)
                .mapToObj(i -> SteeredName.of("n" + i + "." + CloudflareAdapters.ZONE))
                .toList();
        inLanes(provider, names, name -> set(name, 1, 7_000, 3_000));
        service.left(CloudflareQuota.CALLS);
        int before = service.calls().size();

        // Ten times faster than real calls.
        try (LoadBalancerProvider hurried = open("callsPerSecond", "200")) {
            inLanes(hurried, names, name -> set(name, 2, 0, 10_000));
        }

        assertThat(service.calls().size() - before).isLessThan(CloudflareQuota.CALLS - 10);
        assertThat(names)
                .allMatch(name -> service.balancers().look(name.withoutDot()).contains("gen=1.2"));
    }

    /** Writes names as the controller does: each is read, written and read back. */
    private static void inLanes(DnsProvider provider, List<SteeredName> names, Function<SteeredName, RecordSet> wanted)
            throws Exception {
        ConcurrentLinkedQueue<SteeredName> queue = new ConcurrentLinkedQueue<>(names);
        List<Thread> lanes = new ArrayList<>();
        for (int i = 0; i < provider.lanes(); i++) {
            lanes.add(Thread.ofVirtual().start(() -> {
                for (SteeredName name = queue.poll(); name != null; name = queue.poll()) {
                    Snapshot held = ((ReadResult.Read) provider.read(name, Priority.FAILOVER, LONG)).snapshot();
                    Change change = ((Proposal.Write) provider.plan(wanted.apply(name), held)).change();
                    provider.apply(change, Priority.FAILOVER, LONG);
                    provider.read(name, Priority.FAILOVER, LONG);
                }
            }));
        }
        for (Thread lane : lanes) {
            lane.join();
        }
    }

    // ---- flattened CNAMEs ----

    @Test
    void an_account_that_may_not_answer_cnames_raises_an_alarm() {
        Change change = planned(provider, set(NAME, 1, 10_000));
        provider.apply(change, LONG);
        assertThat(provider.confirm(change, LONG)).isEqualTo(new Confirmation.Unsupported());

        service.balancers().flattenAlways();
        Change flattened = planned(provider, set(NAME, 2, 0, 10_000));
        assertThat(provider.apply(flattened, LONG)).isEqualTo(new WriteResult.Accepted());

        assertThat(provider.confirm(flattened, LONG))
                .isInstanceOfSatisfying(
                        Confirmation.NotServable.class,
                        lacking -> assertThat(lacking.what()).contains("cdn1.example.net", "flatten_cname"));
    }

    // ---- faults of the service ----

    @Test
    void a_write_without_an_answer_is_in_doubt_and_the_next_read_finds_it() {
        write(set(NAME, 1, 5_000, 5_000));
        Change change = planned(provider, set(NAME, 2, 4_000, 6_000));
        service.nextWrite(FakeCloudflare.Trouble.CLOSED_AFTER_CHANGE);

        assertThat(provider.apply(change, LONG)).isInstanceOf(WriteResult.InDoubt.class);

        assertThat(read(provider, NAME).holds(change.wanted())).isTrue();
    }

    @Test
    void an_unreadable_answer_does_not_count_as_an_absence() {
        write(set(NAME, 1, 10_000));
        service.nextRead(FakeCloudflare.Trouble.FOREIGN_PAGE);
        assertThat(trouble(NAME)).isEqualTo(Trouble.NOT_UNDERSTOOD);
        service.nextRead(FakeCloudflare.Trouble.FOREIGN_JSON);
        assertThat(trouble(NAME)).isEqualTo(Trouble.NOT_UNDERSTOOD);
        service.nextRead(FakeCloudflare.Trouble.SERVER_ERROR);
        assertThat(trouble(NAME)).isEqualTo(Trouble.UNREACHABLE);
    }

    @Test
    void a_pool_that_cannot_be_created_changes_no_answers() {
        RecordSet before = set(NAME, 1, 10_000);
        write(before);
        for (FakeCloudflare.Trouble trouble :
                List.of(FakeCloudflare.Trouble.CLOSED_AFTER_CHANGE, FakeCloudflare.Trouble.SERVER_ERROR)) {
            service.nextWrite(trouble);
            assertThat(write(set(NAME, 2, 0, 10_000))).isInstanceOf(WriteResult.Rejected.class);
            assertThat(read(provider, NAME).holds(before)).isTrue();
            // The pool may exist by now, and another person removes it.
            ahead = ahead.plus(OriginPools.FRESH);
            service.balancers()
                    .pools()
                    .values()
                    .removeIf(pool -> pool.toString().contains("cdn1"));
        }
        assertThat(write(set(NAME, 2, 0, 10_000))).isEqualTo(new WriteResult.Accepted());
    }

    @Test
    void a_pool_that_was_created_without_an_answer_is_found_by_the_next_attempt() {
        write(set(NAME, 1, 10_000));
        service.nextWrite(FakeCloudflare.Trouble.CLOSED_AFTER_CHANGE);
        assertThat(write(set(NAME, 2, 0, 10_000))).isInstanceOf(WriteResult.Rejected.class);

        assertThat(write(set(NAME, 2, 0, 10_000))).isEqualTo(new WriteResult.Accepted());
    }

    // ---- changes by others ----

    @Test
    void manual_changes_of_answers_are_restored_and_others_are_kept() {
        RecordSet wanted = set(NAME, 1, 7_000, 3_000);
        write(wanted);
        for (String change : List.of(
                "{\"random_steering\": {}}",
                "{\"proxied\": true}",
                "{\"enabled\": false}",
                "{\"steering_policy\": \"off\"}")) {
            service.balancers().edit(NAME.withoutDot(), json(change));
            service.balancers().edit(NAME.withoutDot(), json("{\"session_affinity\": \"cookie\"}"));
            assertThat(read(provider, NAME).holds(wanted)).as(change).isFalse();

            assertThat(write(wanted)).isEqualTo(new WriteResult.Accepted());

            assertThat(read(provider, NAME).holds(wanted)).as(change).isTrue();
            assertThat(service.balancers().look(NAME.withoutDot())).contains("\"session_affinity\":\"cookie\"");
        }
    }

    @Test
    void a_changed_pool_is_restored() {
        RecordSet wanted = set(NAME, 1, 10_000);
        write(wanted);
        service.balancers().pools().values().forEach(pool -> pool.put("enabled", false));
        ahead = OriginPools.FRESH;
        assertThat(read(provider, NAME).answers()).isEmpty();

        assertThat(write(wanted)).isEqualTo(new WriteResult.Accepted());

        assertThat(read(provider, NAME).holds(wanted)).isTrue();
    }

    @Test
    void a_record_that_a_list_missed_is_found_before_it_is_overridden() {
        Change change = planned(provider, set(NAME, 1, 10_000));
        service.records().put(NAME.withoutDot(), "CNAME", "legacy.example.org");

        assertThat(provider.apply(change, LONG)).isInstanceOf(WriteResult.Conflict.class);

        assertThat(service.writeCalls()).isEmpty();
        assertThat(service.calls().getLast().query()).containsEntry("name.exact", NAME.withoutDot());
    }

    @Test
    void a_foreign_pool_set_is_reported_and_kept() {
        write(set(NAME, 1, 10_000));
        service.balancers()
                .edit(
                        NAME.withoutDot(),
                        json("{\"pool_sets\": [{\"name\": \"blue\", \"overrides\": {\"pools\": []}}]}"));

        assertThat(provider.plan(set(NAME, 2, 0, 10_000), read(provider, NAME)).toString())
                .contains("Refused", "blue", "remove it");
    }

    @Test
    void plain_records_of_an_adopted_name_are_kept_and_answer_again_after_its_removal() {
        service.records().put(NAME.withoutDot(), "CNAME", "legacy.example.org");
        Snapshot foreign = read(provider, NAME);
        Change change = ((Proposal.Write)
                        provider.adoption(set(NAME, 1, 10_000), foreign).orElseThrow())
                .change();
        assertThat(provider.apply(change, LONG)).isEqualTo(new WriteResult.Accepted());
        assertThat(read(provider, NAME).holds(change.wanted())).isTrue();

        assertThat(provider.retire(read(provider, NAME), LONG)).isEqualTo(new WriteResult.Accepted());

        assertThat(read(provider, NAME).answers()).isEqualTo(foreign.answers());
    }

    // ---- what the service does not support ----

    @Test
    void unsupported_records_are_refused_with_a_reason() {
        SteeredName top = SteeredName.of(CloudflareAdapters.ZONE);
        assertThat(provider.plan(set(top, 1, 10_000), Snapshot.absent(top)).toString())
                .contains("Refused", "the zone's apex");
        assertThat(provider.plan(addresses(NAME, 1, 10_000), Snapshot.absent(NAME))
                        .toString())
                .contains("Refused", "addresses");
        RegionId nowhere = new RegionId("atlantis");
        assertThat(provider.plan(apart(set(NAME, 1, 10_000), nowhere, set(NAME, 1, 10_000)), Snapshot.absent(NAME))
                        .toString())
                .contains("Refused", "atlantis");
    }
}
