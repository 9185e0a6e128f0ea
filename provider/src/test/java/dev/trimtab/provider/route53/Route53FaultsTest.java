package dev.trimtab.provider.route53;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Confirmation;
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
import dev.trimtab.provider.aws.Botocore;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Faults of the service, and changes that others make to our records. */
class Route53FaultsTest extends Route53TestCase {
    // ---- the fake ----

    @Test
    void botocore_can_use_the_fake() {
        ObjectNode talk = Botocore.ask("conversation")
                .put("accessKey", Route53Adapters.RIGHT.accessKey())
                .put("secret", Route53Adapters.RIGHT.secret())
                .put("endpoint", service.endpoint().toString())
                .put("zoneId", FakeRoute53.ZONE_ID);
        ArrayNode calls = talk.putArray("calls");
        step(calls, "CREATE", 200);
        step(calls, "DELETE", 7);
        calls.addObject().put("do", "list").put("page", 1);
        step(calls, "DELETE", 200);
        calls.addObject().put("do", "list").put("page", 2);

        JsonNode seen = Botocore.answers(List.of(talk)).get(0);

        assertThat(seen).isEqualTo(json("""
            ["PENDING", "InvalidChangeBatch",
             [["steer.example.", "NS", null], ["steer.example.", "SOA", null], ["www.steer.example.", "CNAME", 200]],
             "PENDING",
             [["steer.example.", "NS", null], ["steer.example.", "SOA", null]]]\
            """));
    }

    private static JsonNode json(String text) {
        try {
            return new ObjectMapper().readTree(text);
        } catch (JsonProcessingException wrong) {
            throw new IllegalArgumentException(text, wrong);
        }
    }

    private static void step(ArrayNode calls, String action, int weight) {
        ObjectNode step = calls.addObject()
                .put("do", "change")
                .put("comment", "by botocore")
                .putArray("steps")
                .addObject();
        step.put("action", action).put("name", NAME.value()).put("type", "CNAME");
        step.put("identifier", "a").put("weight", weight).put("ttl", 30);
        step.putArray("values").add("a.example.net.");
    }

    // ---- protections ----

    @Test
    void a_protected_record_set_is_named_before_and_after_the_refusal_and_stops_no_other_name() {
        SteeredName other = SteeredName.of("other." + Route53Adapters.ZONE);
        assertThat(provider.servingObstacle(List.of(NAME), LONG)).isEmpty();
        service.protect("mail." + Route53Adapters.ZONE, "MX");
        service.protect(NAME.value(), "CNAME");

        assertThat(provider.servingObstacle(List.of(other), LONG)).isEmpty();
        assertThat(provider.servingObstacle(List.of(other, NAME), LONG))
                .hasValueSatisfying(why -> assertThat(why)
                        .contains(NAME + " CNAME", "delete-resource-record-set-protections")
                        .doesNotContain("mail"));
        assertThat(write(set(NAME, 1, 10_000)))
                .isInstanceOfSatisfying(
                        WriteResult.Rejected.class,
                        rejected -> assertThat(rejected.reason()).contains("is protected and cannot be changed"));
        assertThat(write(set(other, 1, 10_000))).isEqualTo(new WriteResult.Accepted());
    }

    // ---- faults of the service ----

    @Test
    void a_rate_limit_is_reported_and_the_next_attempt_succeeds() {
        for (FakeRoute53.Trouble haste : List.of(FakeRoute53.Trouble.THROTTLE, FakeRoute53.Trouble.PRIOR_REQUEST)) {
            service.nextWrite(haste);
            assertThat(write(set(NAME, 1, 10_000))).isEqualTo(new WriteResult.Throttled(Duration.ofSeconds(2)));
        }
        service.nextRead(FakeRoute53.Trouble.THROTTLE);
        assertThat(trouble()).isEqualTo(Trouble.UNREACHABLE);
        assertThat(write(set(NAME, 1, 10_000))).isEqualTo(new WriteResult.Accepted());
    }

    @Test
    void a_write_without_an_answer_is_in_doubt_and_the_next_read_finds_it() {
        assertThat(write(set(NAME, 1, 10_000))).isEqualTo(new WriteResult.Accepted());
        service.nextWrite(FakeRoute53.Trouble.CLOSED_AFTER_CHANGE);
        Change change = planned(provider, set(NAME, 2, 4_000, 6_000));

        assertThat(provider.apply(change, LONG)).isInstanceOf(WriteResult.InDoubt.class);

        assertThat(read(provider, NAME).holds(change.wanted())).isTrue();
        assertThat(provider.apply(change, LONG)).as("sent again").isInstanceOf(WriteResult.Conflict.class);
        assertThat(write(set(NAME, 3, 10_000))).isEqualTo(new WriteResult.Accepted());
    }

    @Test
    void a_connection_that_ends_before_the_write_is_in_doubt_and_the_write_can_be_repeated() {
        service.nextWrite(
                FakeRoute53.Trouble.CLOSED_BEFORE_CHANGE,
                FakeRoute53.Trouble.SERVER_ERROR,
                FakeRoute53.Trouble.FOREIGN_PAGE);
        for (int i = 0; i < 3; i++) {
            assertThat(write(set(NAME, 1, 10_000))).isInstanceOf(WriteResult.InDoubt.class);
        }
        assertThat(write(set(NAME, 1, 10_000))).isEqualTo(new WriteResult.Accepted());
    }

    @Test
    void an_unreadable_answer_does_not_count_as_an_absence() {
        write(set(NAME, 1, 10_000));
        service.nextRead(FakeRoute53.Trouble.FOREIGN_PAGE);
        assertThat(trouble()).isEqualTo(Trouble.NOT_UNDERSTOOD);
        service.nextRead(FakeRoute53.Trouble.CLOSED_AFTER_CHANGE);
        assertThat(trouble()).isEqualTo(Trouble.UNREACHABLE);
        service.nextRead(FakeRoute53.Trouble.SERVER_ERROR);
        assertThat(trouble()).isEqualTo(Trouble.UNREACHABLE);
    }

    @Test
    void a_wrong_zone_is_reported_by_name() {
        try (Route53Provider elsewhere =
                Route53Adapters.provider(vertx, service.endpoint(), keyFile, "zoneId", "Z0NOBODYS")) {
            assertThat(elsewhere.read(NAME, LONG))
                    .isInstanceOfSatisfying(
                            ReadResult.Unreadable.class,
                            unreadable -> assertThat(unreadable.trouble()).isEqualTo(Trouble.WRONG_ZONE));
        }
    }

    @Test
    void a_zone_is_found_by_its_name_if_only_one_public_zone_has_it() {
        service.addZone("Z0PRIVATE", Route53Adapters.ZONE, true);
        service.addZone("Z0OTHER", "a." + Route53Adapters.ZONE, false);
        try (Route53Provider byName = Route53Adapters.provider(vertx, service.endpoint(), keyFile, "zoneId", "")) {
            assertThat(byName.testWrite(LONG)).isEqualTo(new WriteResult.Accepted());
            RecordSet wanted = apart(set(NAME, 1, 10_000), EU, set(NAME, 1, 0, 10_000));
            assertThat(byName.apply(planned(byName, wanted), LONG)).isEqualTo(new WriteResult.Accepted());
            assertThat(read(provider, NAME).holds(wanted)).isTrue();
        }

        service.addZone("Z0TWIN", Route53Adapters.ZONE, false);
        try (Route53Provider ambiguous = Route53Adapters.provider(vertx, service.endpoint(), keyFile, "zoneId", "")) {
            assertThat(ambiguous.read(NAME, LONG).toString()).contains("WRONG_ZONE", "2 public", "Z0TWIN", "`zoneId`");
            assertThat(ambiguous.testWrite(LONG).toString()).contains("Rejected", "`zoneId`");
        }
    }

    @Test
    void the_number_of_records_in_the_zone_and_its_limit_are_read() {
        write(set(NAME, 1, 7_000, 3_000));

        assertThat(provider.usage(LONG)).contains(new ZoneUsage(5, 10_000));
        service.forget(Route53Adapters.RIGHT.accessKey());
        assertThat(provider.usage(LONG)).isEmpty();
    }

    @Test
    void a_call_is_refused_if_the_call_budget_exceeds_its_time_limit() {
        try (Route53Provider slow =
                Route53Adapters.provider(vertx, service.endpoint(), keyFile, "callsPerSecond", "1")) {
            Change change = planned(provider, set(NAME, 1, 10_000));
            for (int i = 0; i < 5; i++) {
                read(slow, OTHER);
            }
            assertThat(slow.apply(change, Duration.ofMillis(50)))
                    .isEqualTo(new WriteResult.Throttled(Duration.ofSeconds(2), true));
            assertThat(writes()).isZero();
        }
    }

    // ---- changes by others ----

    @Test
    void a_record_added_by_others_is_drift_and_is_reported() {
        write(set(NAME, 1, 10_000));
        service.zone().put(NAME.value(), "CNAME", "blue", "200", 30, "blue.example.org.");

        Snapshot drifted = read(provider, NAME);

        assertThat(drifted.answers()).isEmpty();
        assertThat(drifted.holding()).isEqualTo(Snapshot.Holding.OURS);
        assertThat(provider.plan(set(NAME, 2, 0, 10_000), drifted))
                .isInstanceOfSatisfying(
                        Proposal.Refused.class,
                        refused -> assertThat(refused.reason()).contains("blue").contains("remove it"));
        assertThat(provider.retire(drifted, LONG)).isEqualTo(new WriteResult.Accepted());
        assertThat(service.zone().look(NAME.value()))
                .contains("blue.example.org.")
                .doesNotContain("cdn0");
    }

    @Test
    void a_record_that_others_create_after_the_read_is_a_conflict() {
        Change simple = planned(provider, set(NAME, 1, 10_000));
        service.zone().put(NAME.value(), "CNAME", "legacy.example.org.");
        Change otherTtl = planned(provider, set(OTHER, 1, 10_000));
        service.zone().put(OTHER.value(), "CNAME", "blue", "200", 3_600, "blue.example.org.");

        assertThat(provider.apply(simple, LONG))
                .isInstanceOfSatisfying(
                        WriteResult.Conflict.class,
                        conflict -> assertThat(conflict.found()).contains("a non-weighted set exists"));
        assertThat(provider.apply(otherTtl, LONG))
                .isInstanceOfSatisfying(
                        WriteResult.Conflict.class,
                        conflict -> assertThat(conflict.found()).contains("must contain the same TTL"));
    }

    @Test
    void a_foreign_record_at_the_name_of_the_zones_mark_is_reported_and_kept() {
        String owner = "_trimtab." + Route53Adapters.ZONE;
        service.zone().put(owner, "TXT", "\"v=spf1 -all\"");
        String before = service.zone().look(owner);

        ReadResult reading = provider.read(NAME, LONG);
        WriteResult writing = provider.apply(new Change(set(NAME, 1, 10_000), Snapshot.absent(NAME)), LONG);

        assertThat(reading.toString()).contains("NOT_UNDERSTOOD", owner, "remove it");
        assertThat(writing.toString()).contains("Rejected", owner, "remove it");
        assertThat(service.zone().look(owner)).isEqualTo(before);
        assertThat(writes()).isZero();
    }

    @Test
    void additions_of_others_to_our_records_are_deleted_with_them() {
        write(set(NAME, 1, 10_000));
        service.zone().attachHealthCheck(NAME.value());
        assertThat(read(provider, NAME).raw()).contains("HealthCheckId");

        assertThat(write(set(NAME, 2, 0, 10_000))).isEqualTo(new WriteResult.Accepted());
        assertThat(service.zone().look(NAME.value())).doesNotContain("HealthCheckId");
    }

    @Test
    void a_name_with_more_records_than_a_page_is_read_completely() {
        int[] shares = new int[80];
        Arrays.fill(shares, 125);
        assertThat(write(set(NAME, 1, shares))).isEqualTo(new WriteResult.Accepted());
        assertThat(read(provider, NAME).answers()).hasSize(80);
    }

    // ---- what the service does not support ----

    @Test
    void unsupported_records_are_refused_with_a_reason() {
        SteeredName apex = SteeredName.of(Route53Adapters.ZONE);
        assertThat(provider.plan(set(apex, 1, 10_000), Snapshot.absent(apex)).toString())
                .contains("no CNAME", "addresses");
        RegionId undefinedRegion = new RegionId("atlantis");
        assertThat(provider.plan(
                                apart(set(NAME, 1, 10_000), undefinedRegion, set(NAME, 1, 10_000)),
                                Snapshot.absent(NAME))
                        .toString())
                .contains("Refused", "atlantis");
        SteeredName elsewhere = SteeredName.of("www.elsewhere.example");
        assertThat(provider.plan(set(elsewhere, 1, 10_000), Snapshot.absent(elsewhere))
                        .toString())
                .contains("not in the zone");
        write(set(NAME, 1, 10_000));
        assertThat(provider.plan(addresses(NAME, 2, 10_000), read(provider, NAME))
                        .toString())
                .contains("CNAME", "never changes the type");
    }

    @Test
    void a_target_without_ipv6_can_take_over_and_return() throws IOException {
        for (SteeredName name : List.of(NAME, SteeredName.of(Route53Adapters.ZONE))) {
            write(addresses(name, 1, 10_000));
            WeightedAnswer v4 = new WeightedAnswer(
                    cdn(1), new Answer.Addresses(List.of(InetAddress.getByName("192.0.2.99"))), 10_000);
            RecordSet failover = new RecordSet(
                    name, RecordType.ADDRESS, TTL, List.of(v4), new OwnershipMark(OWNER, new Generation(1, 2)));

            assertThat(write(failover)).isEqualTo(new WriteResult.Accepted());

            assertThat(read(provider, name).holds(failover)).isTrue();
            assertThat(service.zone().answers(name.value(), "A")).containsExactly("192.0.2.99");
            assertThat(service.zone().look(name.value())).doesNotContain("AAAA");
            RecordSet back = addresses(name, 3, 10_000);
            assertThat(write(back)).isEqualTo(new WriteResult.Accepted());
            assertThat(read(provider, name).holds(back)).isTrue();
        }
    }

    @Test
    void addresses_are_never_replaced_by_a_cname() {
        write(addresses(NAME, 1, 10_000));

        assertThat(provider.plan(set(NAME, 2, 10_000), read(provider, NAME)).toString())
                .contains("Refused", "its configuration needs a CNAME");
    }

    // ---- status of changes ----

    @Test
    void a_change_is_pending_until_the_service_says_that_it_is_in_sync() {
        Change change = planned(provider, set(NAME, 1, 10_000));
        assertThat(provider.confirm(change, LONG)).isEqualTo(new Confirmation.Unsupported());
        provider.apply(change, LONG);
        assertThat(provider.confirm(change, LONG)).isEqualTo(new Confirmation.Pending());

        service.propagate();
        ahead = Changes.FIRST_STATUS_AFTER.plusSeconds(1);

        assertThat(provider.confirm(change, LONG)).isEqualTo(new Confirmation.Propagated());
    }

    @Test
    void a_lost_change_is_submitted_again_and_an_active_one_is_not() {
        RecordSet wanted = set(NAME, 1, 7_000, 3_000);
        assertThat(write(wanted)).isEqualTo(new WriteResult.Accepted());
        assertThat(provider.plan(wanted, read(provider, NAME))).isEqualTo(new Proposal.Nothing());

        ahead = Changes.LOST_AFTER.plusSeconds(1);
        Change again = planned(provider, wanted);
        assertThat(provider.apply(again, LONG)).isEqualTo(new WriteResult.Accepted());
        assertThat(service.bodies().getLast()).contains("cdn0.example.net.", "cdn1.example.net.");
        assertThat(read(provider, NAME).holds(again.wanted())).isTrue();
        assertThat(warnings()).contains("did not reach the name servers");

        service.propagate();
        ahead = ahead.multipliedBy(2);
        assertThat(provider.plan(wanted, read(provider, NAME))).isEqualTo(new Proposal.Nothing());
    }

    @Test
    void a_change_that_the_service_no_longer_knows_is_submitted_again() {
        RecordSet wanted = set(NAME, 1, 7_000, 3_000);
        write(wanted);
        service.forgetChanges();
        ahead = Changes.LOST_AFTER.plusSeconds(1);

        Change again = planned(provider, wanted);

        assertThat(provider.apply(again, LONG)).isEqualTo(new WriteResult.Accepted());
        assertThat(service.bodies().getLast()).contains("cdn0.example.net.", "cdn1.example.net.");
    }

    @Test
    void a_lost_change_of_an_earlier_process_is_submitted_once_more() {
        RecordSet wanted = set(NAME, 1, 7_000, 3_000);
        write(wanted);
        try (Route53Provider later = Route53Adapters.provider(vertx, service.endpoint(), keyFile)) {
            assertThat(later.plan(wanted, read(later, NAME))).isEqualTo(new Proposal.Nothing());

            later.strayed(NAME, wanted.mark().generation());
            Change again = planned(later, wanted);
            assertThat(later.apply(again, LONG)).isEqualTo(new WriteResult.Accepted());
            assertThat(service.bodies().getLast()).contains("cdn0.example.net.", "cdn1.example.net.");

            later.strayed(NAME, wanted.mark().generation());
            assertThat(later.plan(wanted, read(later, NAME))).isEqualTo(new Proposal.Nothing());
        }
    }
}
