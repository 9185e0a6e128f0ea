package dev.trimtab.provider.cloudflare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.ReadResult.Trouble;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.records.ZoneUsage;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Faults of the service, and changes that others make to our records; for plain records. */
class CloudflareFaultsTest extends CloudflareTestCase<CloudflareProvider> {
    @Override
    protected CloudflareProvider open(String... settings) {
        return CloudflareAdapters.plain(environment(), service.endpoint(), token, settings);
    }

    // ---- faults of the service ----

    @Test
    void no_calls_are_sent_until_a_block_is_over() {
        Change change = planned(provider, set(NAME, 1, 10_000));
        service.nextWrite(FakeCloudflare.Trouble.BLOCKED);
        assertThat(provider.apply(change, LONG)).isEqualTo(new WriteResult.Throttled(Duration.ofMinutes(1)));
        int calls = service.calls().size();

        assertThat(provider.apply(change, LONG)).isInstanceOf(WriteResult.Throttled.class);
        assertThat(trouble(NAME)).isEqualTo(Trouble.UNREACHABLE);
        assertThat(service.calls()).as("during the block").hasSize(calls);

        ahead = Duration.ofSeconds(241);
        assertThat(provider.apply(change, LONG)).isEqualTo(new WriteResult.Accepted());
    }

    @Test
    void a_block_without_a_retry_time_lasts_two_seconds() {
        Change change = planned(provider, set(NAME, 1, 10_000));
        service.nextWrite(FakeCloudflare.Trouble.BLOCKED_WITHOUT_RETRY_AFTER);
        assertThat(provider.apply(change, LONG)).isEqualTo(new WriteResult.Throttled(Duration.ofSeconds(2)));
    }

    @Test
    void ordinary_calls_stop_long_before_the_limit_and_failovers_continue() {
        write(set(NAME, 1, 10_000));
        Snapshot held = read(provider, NAME);
        service.left(301);
        read(provider, NAME);
        int calls = service.calls().size();

        assertThat(trouble(NAME)).as("a quarter is left").isEqualTo(Trouble.UNREACHABLE);
        assertThat(service.calls()).hasSize(calls);

        assertThat(provider.read(NAME, Priority.FAILOVER, LONG)).isInstanceOf(ReadResult.Read.class);
        Change failover = ((Proposal.Write) provider.plan(set(NAME, 2, 0, 10_000), held)).change();
        assertThat(provider.apply(failover, Priority.FAILOVER, LONG)).isEqualTo(new WriteResult.Accepted());

        ahead = Duration.ofSeconds(31);
        service.left(1_200);
        assertThat(read(provider, NAME).holds(failover.wanted())).isTrue();
    }

    @Test
    void a_write_without_an_answer_is_in_doubt_and_the_next_read_finds_it() {
        write(set(NAME, 1, 10_000));
        Change change = planned(provider, set(NAME, 2, 4_000, 6_000));
        service.nextWrite(FakeCloudflare.Trouble.CLOSED_AFTER_CHANGE);

        assertThat(provider.apply(change, LONG)).isInstanceOf(WriteResult.InDoubt.class);

        assertThat(read(provider, NAME).holds(change.wanted())).isTrue();
        assertThat(provider.apply(change, LONG)).as("sent again").isInstanceOf(WriteResult.Conflict.class);
        assertThat(write(set(NAME, 3, 10_000))).isEqualTo(new WriteResult.Accepted());
    }

    @Test
    void a_connection_that_ends_before_the_write_is_in_doubt_and_the_write_can_be_repeated() {
        service.nextWrite(
                FakeCloudflare.Trouble.CLOSED_BEFORE_CHANGE,
                FakeCloudflare.Trouble.SERVER_ERROR,
                FakeCloudflare.Trouble.FOREIGN_FORBIDDEN,
                FakeCloudflare.Trouble.FOREIGN_PAGE);
        for (int i = 0; i < 4; i++) {
            assertThat(write(set(NAME, 1, 10_000))).isInstanceOf(WriteResult.InDoubt.class);
        }
        assertThat(write(set(NAME, 1, 10_000))).isEqualTo(new WriteResult.Accepted());
    }

    @Test
    void an_unreadable_answer_does_not_count_as_an_absence() {
        write(set(NAME, 1, 10_000));
        for (FakeCloudflare.Trouble strange :
                List.of(FakeCloudflare.Trouble.FOREIGN_PAGE, FakeCloudflare.Trouble.FOREIGN_JSON)) {
            service.nextRead(strange);
            assertThat(trouble(NAME)).isEqualTo(Trouble.NOT_UNDERSTOOD);
        }
        for (FakeCloudflare.Trouble broken :
                List.of(FakeCloudflare.Trouble.CLOSED_AFTER_CHANGE, FakeCloudflare.Trouble.SERVER_ERROR)) {
            service.nextRead(broken);
            assertThat(trouble(NAME)).isEqualTo(Trouble.UNREACHABLE);
        }
    }

    @Test
    void a_replaced_token_is_used_from_the_next_call_on_and_is_never_logged() {
        write(set(NAME, 1, 10_000));
        service.replaceToken("v1.0-the-next-token");
        assertThat(trouble(NAME)).isEqualTo(Trouble.WRONG_KEY);

        CloudflareAdapters.write(token, "v1.0-the-next-token");
        Change change = planned(provider, set(NAME, 2, 0, 10_000));
        service.nextWrite(FakeCloudflare.Trouble.ECHO);
        assertThat(provider.apply(change, LONG).toString()).contains("(key)").doesNotContain("the-next-token");
        assertThat(provider.apply(change, LONG)).isEqualTo(new WriteResult.Accepted());
    }

    @Test
    void a_valid_token_that_is_refused_once_is_tried_once_more() {
        Change change = planned(provider, set(NAME, 1, 10_000));
        service.nextWrite(FakeCloudflare.Trouble.NOT_AUTHENTICATED);
        assertThat(provider.apply(change, LONG)).isEqualTo(new WriteResult.Accepted());

        service.nextRead(FakeCloudflare.Trouble.NOT_AUTHENTICATED);
        assertThat(read(provider, NAME).holds(change.wanted())).isTrue();
    }

    @Test
    void after_the_second_refusal_both_possible_causes_are_named() {
        try (CloudflareProvider elsewhere = open("zoneId", FakeCloudflare.FOREIGN_ZONE_ID)) {
            assertThat(elsewhere.read(NAME, LONG).toString())
                    .contains("WRONG_KEY", "10000 Authentication error", "the token or the zone id is wrong");
            assertThat(service.calls()).hasSize(2);
        }
    }

    @Test
    void a_zone_without_a_configured_id_is_found_by_its_name() {
        try (CloudflareProvider named = open("zoneId", "")) {
            Change change = planned(named, set(NAME, 1, 10_000));
            assertThat(named.apply(change, LONG)).isEqualTo(new WriteResult.Accepted());
            assertThat(service.calls())
                    .anySatisfy(
                            call -> assertThat(call.toString()).contains("POST", "/zones/" + FakeCloudflare.ZONE_ID));
        }
        assertThat(read(provider, NAME).holds(set(NAME, 1, 10_000))).isTrue();
        assertThat(service.calls().stream()
                        .filter(call -> call.path().endsWith("/zones"))
                        .toList())
                .singleElement()
                .satisfies(call -> assertThat(call.query()).containsEntry("name", "steer.example"));
    }

    @Test
    void a_zone_that_cannot_be_found_by_its_name_is_explained() {
        try (CloudflareProvider named = open("zoneId", "")) {
            service.zones().put(FakeCloudflare.FOREIGN_ZONE_ID, "steer.example");
            assertThat(named.read(NAME, LONG).toString())
                    .contains("WRONG_ZONE", "2 zones steer.example", "zoneId", FakeCloudflare.FOREIGN_ZONE_ID);

            service.zones().clear();
            assertThat(named.read(NAME, LONG).toString()).contains("WRONG_ZONE", "no zone steer.example", "Zone: Read");
        }
    }

    @Test
    void a_wrong_zone_is_reported_by_name() {
        try (CloudflareProvider elsewhere = open("zoneId", "0".repeat(32))) {
            assertThat(elsewhere.read(NAME, LONG))
                    .isInstanceOfSatisfying(
                            ReadResult.Unreadable.class,
                            unreadable -> assertThat(unreadable.trouble()).isEqualTo(Trouble.WRONG_ZONE));
        }
    }

    @Test
    void the_id_of_another_zone_is_detected_before_the_first_write() {
        try (FakeCloudflare other = new FakeCloudflare("other.example.", CloudflareAdapters.TOKEN)) {
            other.records().put("www.other.example", "A", "192.0.2.1");
            try (CloudflareProvider elsewhere = CloudflareAdapters.plain(environment(), other.endpoint(), token)) {
                assertThat(elsewhere.read(NAME, LONG).toString()).contains("WRONG_ZONE", "www.other.example");
                assertThat(elsewhere.apply(new Change(set(NAME, 1, 10_000), Snapshot.absent(NAME)), LONG))
                        .isInstanceOf(WriteResult.Rejected.class);
            }
            assertThat(other.writeCalls()).isEmpty();
        }
    }

    @Test
    void the_zone_check_is_repeated_after_a_failure() {
        try (FakeCloudflare other = new FakeCloudflare("other.example.", CloudflareAdapters.TOKEN)) {
            other.records().put("www.other.example", "A", "192.0.2.1");
            other.nextRead(FakeCloudflare.Trouble.NONE, FakeCloudflare.Trouble.SERVER_ERROR);
            try (CloudflareProvider elsewhere = CloudflareAdapters.plain(environment(), other.endpoint(), token)) {
                assertThat(elsewhere.read(NAME, LONG).toString()).contains("UNREACHABLE");
                assertThat(elsewhere.read(NAME, LONG).toString()).contains("WRONG_ZONE");
            }
        }
    }

    @Test
    void a_partly_refused_change_is_not_applied_at_all() {
        Change change = planned(provider, addresses(NAME, 1, 10_000));
        // The change happens between our read and our write, so a second read would not find it either.
        service.records().put(NAME.withoutDot(), "CNAME", "blue.example.org");
        String before = service.records().look(NAME.withoutDot());

        assertThat(provider.apply(change, LONG)).isInstanceOf(WriteResult.Conflict.class);

        assertThat(service.records().look(NAME.withoutDot())).isEqualTo(before);
    }

    @Test
    void the_service_tells_how_full_a_zone_is_and_refuses_further_records() {
        write(set(NAME, 1, 10_000));
        service.records().limit(2);

        assertThat(provider.usage(LONG)).contains(new ZoneUsage(2, 2));
        assertThat(write(set(OTHER, 1, 10_000)).toString()).contains("Rejected", "Record quota exceeded");
        assertThat(write(set(NAME, 2, 0, 10_000)))
                .as("a failover creates no further record")
                .isEqualTo(new WriteResult.Accepted());
    }

    @Test
    void an_enterprise_zone_has_no_limit_of_its_own() {
        assertThat(provider.usage(LONG)).isEmpty();
    }

    // ---- changes by others ----

    @Test
    void a_record_added_by_others_is_drift_and_is_reported() {
        write(addresses(NAME, 1, 10_000));
        service.records().put(NAME.withoutDot(), "A", "198.51.100.7");

        Snapshot drifted = read(provider, NAME);

        assertThat(drifted.answers()).isEmpty();
        assertThat(provider.plan(addresses(NAME, 2, 0, 10_000), drifted).toString())
                .contains("Refused", "198.51.100.7", "remove it");
        assertThat(provider.retire(drifted, LONG)).isEqualTo(new WriteResult.Accepted());
        assertThat(service.records().look(NAME.withoutDot()))
                .contains("198.51.100.7")
                .doesNotContain("192.0.2.1");
    }

    @Test
    void a_record_whose_mark_others_removed_is_not_deleted() {
        write(set(NAME, 1, 10_000));
        Snapshot held = read(provider, NAME);
        service.records().edit(NAME.withoutDot(), "comment", "ours now");

        assertThat(provider.retire(held, LONG)).isInstanceOf(WriteResult.Conflict.class);

        assertThat(service.records().look(NAME.withoutDot())).contains("ours now");
    }

    @Test
    void changed_answers_are_restored_and_fields_of_others_are_kept() {
        write(set(NAME, 1, 10_000));
        service.records().edit(NAME.withoutDot(), "content", "blue.example.org");
        service.records().edit(NAME.withoutDot(), "their_field", "kept");

        Change back = planned(provider, set(NAME, 2, 10_000));
        assertThat(provider.apply(back, LONG)).isEqualTo(new WriteResult.Accepted());

        assertThat(read(provider, NAME).holds(back.wanted())).isTrue();
        assertThat(service.records().look(NAME.withoutDot())).contains("their_field");
    }

    @Test
    void a_foreign_record_at_the_name_of_the_zones_mark_is_reported_and_kept() {
        String owner = "_trimtab." + CloudflareAdapters.ZONE.substring(0, CloudflareAdapters.ZONE.length() - 1);
        service.records().put(owner, "TXT", "v=spf1 -all");
        String before = service.records().look(owner);

        ReadResult reading = provider.read(NAME, LONG);

        assertThat(reading.toString()).contains("NOT_UNDERSTOOD", owner, "remove it");
        assertThat(service.records().look(owner)).isEqualTo(before);
    }

    @Test
    void a_deleted_zone_mark_is_created_again() {
        write(set(NAME, 1, 10_000));
        service.records().remove("_trimtab.steer.example");

        assertThat(write(set(NAME, 2, 0, 10_000))).isEqualTo(new WriteResult.Accepted());
        assertThat(service.records().look("_trimtab.steer.example")).contains("batch=1");
    }

    @Test
    void the_next_batch_reduces_several_zone_marks_to_one() {
        write(set(NAME, 1, 10_000));
        service.records().put("_trimtab.steer.example", "TXT", "trimtab v=1 batch=7");

        try (CloudflareProvider next = open()) {
            assertThat(next.apply(planned(next, set(NAME, 2, 0, 10_000)), LONG)).isEqualTo(new WriteResult.Accepted());
        }

        assertThat(service.records().list("_trimtab.steer.example"))
                .singleElement()
                .satisfies(mark -> assertThat(mark.path("content").asText()).contains("batch=8"));
    }

    @Test
    void only_one_of_two_controllers_with_the_same_read_can_write() {
        try (CloudflareProvider rival = open()) {
            Change ours = planned(provider, set(NAME, 2, 10_000));
            Change theirs = planned(rival, set(NAME, 1, 0, 10_000));
            assertThat(provider.apply(ours, LONG)).isEqualTo(new WriteResult.Accepted());

            assertThat(rival.apply(theirs, LONG)).isInstanceOf(WriteResult.Conflict.class);

            Change stale = planned(rival, set(NAME, 3, 0, 10_000));
            assertThat(write(set(NAME, 4, 0, 0, 10_000))).isEqualTo(new WriteResult.Accepted());
            assertThat(rival.apply(stale, LONG)).isInstanceOf(WriteResult.Conflict.class);
            assertThat(read(provider, NAME).mark().orElseThrow().generation().sequence())
                    .isEqualTo(4);
        }
    }

    // ---- what the service supports ----

    @Test
    void a_record_is_changed_in_place_so_that_there_is_always_an_answer() {
        write(set(NAME, 1, 10_000));
        write(set(NAME, 2, 0, 10_000));

        String last = service.writeCalls().getLast().body();

        assertThat(last)
                .contains("\"patches\":[{", "cdn1.example.net")
                .doesNotContain("\"type\":\"CNAME\",\"id\":null");
        assertThat(last.substring(last.indexOf("\"posts\""))).doesNotContain("CNAME");
    }

    @Test
    void the_zones_apex_can_have_a_cname_beside_mail_records() {
        SteeredName top = SteeredName.of(CloudflareAdapters.ZONE);
        service.records().put(top.withoutDot(), "TXT", "v=spf1 -all");
        RecordSet wanted = set(top, 1, 10_000);

        assertThat(write(wanted)).isEqualTo(new WriteResult.Accepted());

        assertThat(read(provider, top).holds(wanted)).isTrue();
        assertThat(service.records().look(top.withoutDot())).contains("spf1");
    }

    @Test
    void unsupported_records_are_refused_with_a_reason() {
        write(set(NAME, 1, 10_000));
        assertThat(provider.plan(addresses(NAME, 2, 10_000), read(provider, NAME))
                        .toString())
                .contains("Refused", "has CNAME records, but its configuration needs addresses");
        SteeredName elsewhere = SteeredName.of("www.elsewhere.example");
        assertThat(provider.plan(set(elsewhere, 1, 10_000), Snapshot.absent(elsewhere))
                        .toString())
                .contains("not in the zone");
        assertThat(provider.plan(apart(set(OTHER, 1, 10_000), EU, set(OTHER, 1, 10_000)), Snapshot.absent(OTHER))
                        .toString())
                .contains("regions");
    }

    @Test
    void the_ttl_is_raised_to_the_minimum_of_the_subscription_plan() {
        try (CloudflareProvider small = open("plan", "free")) {
            Change change = planned(small, set(NAME, 1, 10_000));
            assertThat(small.apply(change, LONG)).isEqualTo(new WriteResult.Accepted());
            assertThat(read(small, NAME).ttl()).contains(Duration.ofSeconds(60));
            assertThat(small.plan(set(NAME, 1, 10_000), read(small, NAME))).isEqualTo(new Proposal.Nothing());
        }
    }
}
