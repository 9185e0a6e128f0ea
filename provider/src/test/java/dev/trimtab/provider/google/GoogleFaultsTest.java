package dev.trimtab.provider.google;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.ReadResult.Trouble;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.records.ZoneUsage;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec.RecordType;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Faults of the service, and changes that others make to our records. */
class GoogleFaultsTest extends GoogleTestCase {
    private static final SteeredName APEX = SteeredName.of(GoogleAdapters.ZONE);

    // ---- faults of the service ----

    @Test
    void a_rate_limit_is_reported_with_the_services_pause_and_the_next_attempt_succeeds() {
        service.nextWrite(FakeCloudDns.Trouble.TOO_FAST, FakeCloudDns.Trouble.TOO_FAST_FOR_SEVEN_SECONDS);
        assertThat(write(set(NAME, 1, 10_000))).isEqualTo(new WriteResult.Throttled(Duration.ofSeconds(2)));
        assertThat(write(set(NAME, 1, 10_000))).isEqualTo(new WriteResult.Throttled(Duration.ofSeconds(7)));
        service.nextRead(FakeCloudDns.Trouble.TOO_FAST);
        assertThat(trouble()).isEqualTo(Trouble.UNREACHABLE);
        assertThat(write(set(NAME, 1, 10_000))).isEqualTo(new WriteResult.Accepted());
    }

    @Test
    void a_write_without_an_answer_is_in_doubt_and_repeating_it_is_a_conflict() {
        write(set(NAME, 1, 10_000));
        service.nextWrite(FakeCloudDns.Trouble.CLOSED_AFTER_CHANGE);
        Change change = planned(provider, set(NAME, 2, 4_000, 6_000));

        assertThat(provider.apply(change, LONG)).isInstanceOf(WriteResult.InDoubt.class);

        assertThat(read(provider, NAME).holds(change.wanted())).isTrue();
        assertThat(provider.apply(change, LONG)).isInstanceOf(WriteResult.Conflict.class);
    }

    @Test
    void an_unexpected_answer_leaves_a_write_in_doubt() {
        for (FakeCloudDns.Trouble trouble : List.of(
                FakeCloudDns.Trouble.CLOSED_BEFORE_CHANGE,
                FakeCloudDns.Trouble.SERVER_ERROR,
                FakeCloudDns.Trouble.FOREIGN_PAGE,
                FakeCloudDns.Trouble.FOREIGN_JSON)) {
            service.nextWrite(trouble);
            assertThat(write(set(NAME, 1, 10_000))).as("%s", trouble).isInstanceOf(WriteResult.InDoubt.class);
        }
        assertThat(write(set(NAME, 1, 10_000))).isEqualTo(new WriteResult.Accepted());
    }

    @Test
    void an_unreadable_answer_does_not_count_as_an_absence() {
        write(set(NAME, 1, 10_000));
        service.nextRead(FakeCloudDns.Trouble.FOREIGN_PAGE);
        assertThat(trouble()).isEqualTo(Trouble.NOT_UNDERSTOOD);
        service.nextRead(FakeCloudDns.Trouble.FOREIGN_JSON);
        assertThat(trouble()).isEqualTo(Trouble.NOT_UNDERSTOOD);
        service.nextRead(FakeCloudDns.Trouble.CLOSED_AFTER_CHANGE);
        assertThat(trouble()).isEqualTo(Trouble.UNREACHABLE);
        service.nextRead(FakeCloudDns.Trouble.SERVER_ERROR);
        assertThat(trouble()).isEqualTo(Trouble.UNREACHABLE);
    }

    @Test
    void verification_finds_an_accepted_plan_that_is_not_answered() {
        acceptedAndNotServed(NAME, name -> GoogleStandIn.held(service, name));
    }

    @Test
    void a_missing_permission_is_reported_with_the_services_message() {
        service.nextRead(FakeCloudDns.Trouble.FORBIDDEN);
        assertThat(trouble()).isEqualTo(Trouble.WRONG_KEY);
        service.nextWrite(FakeCloudDns.Trouble.FORBIDDEN);
        assertThat(write(set(NAME, 1, 10_000)).toString()).contains("Rejected", "dns.changes.create");
    }

    @Test
    void a_missing_scope_is_reported_with_what_adds_it() {
        service.nextRead(FakeCloudDns.Trouble.NO_SCOPE);
        assertThat(provider.read(NAME, LONG).toString())
                .contains("WRONG_KEY", GoogleCredentials.SCOPE, "set-service-account", "GKE");
        service.nextWrite(FakeCloudDns.Trouble.NO_SCOPE);
        assertThat(write(set(NAME, 1, 10_000)).toString()).contains("Rejected", "set-service-account");
    }

    @Test
    void a_managed_zone_is_found_by_its_dns_name() {
        try (GoogleProvider found = GoogleAdapters.provider(vertx, service.endpoint(), keyFile, "managedZone", "")) {
            assertThat(found.apply(planned(found, set(NAME, 1, 10_000)), LONG)).isEqualTo(new WriteResult.Accepted());
        }
        assertThat(service.calls())
                .filteredOn(call -> call.path().endsWith("/managedZones"))
                .hasSize(1);
        assertThat(read(provider, NAME).holds(set(NAME, 1, 10_000))).isTrue();
    }

    @Test
    void a_managed_zone_that_exists_twice_is_not_chosen_by_chance() {
        service.alsoServedBy("steer-old");
        try (GoogleProvider twice = GoogleAdapters.provider(vertx, service.endpoint(), keyFile, "managedZone", "")) {
            assertThat(twice.read(NAME, LONG).toString())
                    .contains("WRONG_ZONE", "steer, steer-old", "set `managedZone`");
            assertThat(twice.testWrite(LONG)).isInstanceOf(WriteResult.Rejected.class);
        }
    }

    @Test
    void the_project_tells_how_full_the_zone_may_be() {
        service.pagesOf(2);
        write(set(NAME, 1, 10_000));

        assertThat(provider.usage(LONG)).contains(new ZoneUsage(4, 20_000));
        service.nextRead(FakeCloudDns.Trouble.FORBIDDEN);
        assertThat(provider.usage(LONG)).isEmpty();
    }

    @Test
    void a_wrong_zone_is_reported_by_name() {
        try (GoogleProvider elsewhere =
                GoogleAdapters.provider(vertx, service.endpoint(), keyFile, "managedZone", "nobodys")) {
            assertThat(elsewhere.read(NAME, LONG))
                    .isInstanceOfSatisfying(
                            ReadResult.Unreadable.class,
                            unreadable -> assertThat(unreadable.trouble()).isEqualTo(Trouble.WRONG_ZONE));
        }
    }

    @Test
    void a_call_is_refused_if_the_call_budget_exceeds_its_time_limit() {
        try (GoogleProvider slow = GoogleAdapters.provider(vertx, service.endpoint(), keyFile, "callsPerSecond", "1")) {
            Change change = planned(provider, set(NAME, 1, 10_000));
            for (int i = 0; i < 2; i++) {
                read(slow, OTHER);
            }
            assertThat(slow.apply(change, Duration.ofMillis(50))).isInstanceOf(WriteResult.Throttled.class);
            assertThat(writes()).isZero();
        }
    }

    @Test
    void an_echoed_token_is_removed_from_messages() {
        service.nextWrite(FakeCloudDns.Trouble.ECHO);

        assertThat(write(set(NAME, 1, 10_000)).toString())
                .contains("headers were", "(token)")
                .doesNotContain(tokens.token());
    }

    // ---- the exact text of record sets ----

    @Test
    void a_weight_is_sent_back_with_its_original_text() {
        write(set(NAME, 1, 7_000, 3_000));
        write(set(NAME, 2, 0, 10_000));

        assertThat(service.writeCalls().getLast().body()).contains("\"weight\":70.00", "\"weight\":100,");
    }

    @Test
    void records_with_other_weights_of_the_same_proportion_are_not_rewritten() {
        write(set(NAME, 1, 6_667, 3_333));
        assertThat(service.zone().look(NAME.value())).contains("\"weight\":66.67", "\"weight\":33.33");
        // As earlier versions wrote them.
        ObjectNode set = GoogleRecordSet.of(NAME.value(), "CNAME", 30);
        ArrayNode items = set.putObject("routingPolicy").putObject("wrr").putArray("items");
        items.addObject().put("weight", 6_667).putArray("rrdatas").add("cdn0.example.net.");
        items.addObject().put("weight", 3_333).putArray("rrdatas").add("cdn1.example.net.");
        service.zone().put(set);

        assertThat(provider.plan(set(NAME, 1, 6_667, 3_333), read(provider, NAME)))
                .isEqualTo(new Proposal.Nothing());
    }

    @Test
    void a_partly_refused_change_is_not_applied_at_all() {
        write(addresses(NAME, 1, 7_000, 3_000));
        Change change = planned(provider, addresses(NAME, 2, 10_000));
        service.zone().remove(NAME.value(), "AAAA");
        String before = service.zone().look(NAME.value()) + service.zone().look(NAME.markOwner());

        assertThat(provider.apply(change, LONG)).isInstanceOf(WriteResult.Conflict.class);

        assertThat(service.zone().look(NAME.value()) + service.zone().look(NAME.markOwner()))
                .isEqualTo(before);
    }

    @Test
    void a_concurrently_added_address_is_a_conflict() {
        Change change = planned(provider, set(NAME, 1, 10_000));
        service.zone().put(NAME.value(), "A", "192.0.2.7");

        assertThat(provider.apply(change, LONG)).isInstanceOf(WriteResult.Conflict.class);
    }

    // ---- changes by others ----

    @Test
    void records_overwritten_by_others_are_drift_and_are_replaced_by_the_next_plan() {
        write(set(NAME, 1, 7_000, 3_000));
        service.zone().put(NAME.value(), "CNAME", "legacy.example.org.");

        Snapshot drifted = read(provider, NAME);

        assertThat(drifted.holding()).isEqualTo(Snapshot.Holding.OURS);
        assertThat(drifted.answers().toString()).contains("legacy.example.org");
        assertThat(write(set(NAME, 2, 0, 10_000))).isEqualTo(new WriteResult.Accepted());
        assertThat(read(provider, NAME).holds(set(NAME, 2, 0, 10_000))).isTrue();
    }

    @Test
    void geographic_and_health_checked_answers_are_not_interpreted_as_weights() {
        write(set(NAME, 1, 10_000));
        ObjectNode set = GoogleRecordSet.of(NAME.value(), "CNAME", 30);
        set.putObject("routingPolicy")
                .put("healthCheck", "checked")
                .putObject("wrr")
                .putArray("items")
                .addObject()
                .put("weight", 10_000)
                .putArray("rrdatas")
                .add("cdn0.example.net.");
        service.zone().put(set);

        assertThat(read(provider, NAME).answers()).isEmpty();
    }

    @Test
    void the_shares_of_weights_set_by_others_add_up_to_the_whole() {
        write(set(NAME, 1, 10_000));
        ObjectNode set = GoogleRecordSet.of(NAME.value(), "CNAME", 30);
        ArrayNode items = set.putObject("routingPolicy").putObject("wrr").putArray("items");
        for (int cdn = 0; cdn < 3; cdn++) {
            items.addObject().put("weight", 1).putArray("rrdatas").add("cdn" + cdn + ".example.net.");
        }
        service.zone().put(set);

        assertThat(read(provider, NAME).answers())
                .extracting(Snapshot.HeldAnswer::shareBp)
                .containsExactly(3_334, 3_333, 3_333);
    }

    @Test
    void an_address_family_added_by_others_is_reported_and_kept() throws IOException {
        RecordSet v4 = new RecordSet(
                NAME,
                RecordType.ADDRESS,
                TTL,
                List.of(new WeightedAnswer(
                        cdn(1), new Answer.Addresses(List.of(InetAddress.getByName("192.0.2.99"))), 10_000)),
                new OwnershipMark(OWNER, new Generation(1, 1)));
        write(v4);
        service.zone().put(NAME.value(), "AAAA", "2001:db8::bad");

        Snapshot seen = read(provider, NAME);

        assertThat(seen.holds(v4)).isFalse();
        RecordSet next =
                new RecordSet(NAME, v4.type(), TTL, v4.answers(), new OwnershipMark(OWNER, new Generation(1, 2)));
        assertThat(provider.plan(next, seen).toString()).contains("Refused", "AAAA", "remove it");
        assertThat(provider.retire(seen, LONG)).isEqualTo(new WriteResult.Accepted());
        assertThat(service.zone().look(NAME.value())).contains("2001:db8::bad").doesNotContain("192.0.2.99");
    }

    // ---- what the service supports ----

    @Test
    void unsupported_records_are_refused_with_a_reason() {
        assertThat(refused(set(APEX, 1, 10_000))).contains("no CNAME", "addresses");
        assertThat(refused(apart(set(NAME, 1, 10_000), new RegionId("eu"), set(NAME, 1, 10_000))))
                .contains("either weights or regions", "eu");
        assertThat(refused(set(SteeredName.of("www.elsewhere.example"), 1, 10_000)))
                .contains("not in the zone");
        write(set(NAME, 1, 10_000));
        assertThat(provider.plan(addresses(NAME, 2, 10_000), read(provider, NAME))
                        .toString())
                .contains("CNAME", "never changes the type");
    }

    private String refused(RecordSet wanted) {
        Proposal proposal = provider.plan(wanted, Snapshot.absent(wanted.name()));
        assertThat(proposal).isInstanceOf(Proposal.Refused.class);
        return proposal.toString();
    }

    @Test
    void a_target_without_ipv6_can_take_over_and_return_also_at_the_apex() throws IOException {
        for (SteeredName name : List.of(NAME, APEX)) {
            write(addresses(name, 1, 10_000));
            WeightedAnswer v4 = new WeightedAnswer(
                    cdn(1), new Answer.Addresses(List.of(InetAddress.getByName("192.0.2.99"))), 10_000);
            RecordSet failover = new RecordSet(
                    name, RecordType.ADDRESS, TTL, List.of(v4), new OwnershipMark(OWNER, new Generation(1, 2)));

            assertThat(write(failover)).isEqualTo(new WriteResult.Accepted());

            assertThat(read(provider, name).holds(failover)).isTrue();
            assertThat(service.zone().look(name.value())).doesNotContain("AAAA");
            RecordSet back = addresses(name, 3, 10_000);
            assertThat(write(back)).isEqualTo(new WriteResult.Accepted());
            assertThat(read(provider, name).holds(back)).isTrue();
        }
        assertThat(service.zone().look(APEX.value())).contains("SOA", "\"NS\"");
    }
}
