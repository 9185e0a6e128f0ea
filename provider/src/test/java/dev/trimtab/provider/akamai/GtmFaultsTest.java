package dev.trimtab.provider.akamai;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Confirmation;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult.Trouble;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WriteResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Faults of the service, and changes that others make to our properties. */
class GtmFaultsTest extends GtmTestCase {
    // ---- faults of the service ----

    @Test
    void a_rate_limit_is_reported_with_the_services_pause() {
        Change change = planned(provider, set(NAME, 1, 10_000));
        service.nextWrite(FakeGtm.Trouble.BURST);
        assertThat(provider.apply(change, LONG)).isEqualTo(new WriteResult.Throttled(AkamaiQuota.WAIT));

        service.nextWrite(FakeGtm.Trouble.THROTTLE);
        assertThat(provider.apply(change, LONG))
                .isInstanceOfSatisfying(
                        WriteResult.Throttled.class,
                        throttled -> assertThat(throttled.retryAfter())
                                .isBetween(Duration.ofSeconds(10), Duration.ofSeconds(20)));
        int calls = service.calls().size();
        assertThat(provider.apply(change, LONG)).isInstanceOf(WriteResult.Throttled.class);
        assertThat(trouble(NAME)).isEqualTo(Trouble.UNREACHABLE);
        assertThat(service.calls()).as("no call before the pause is over").hasSize(calls);

        ahead = Duration.ofSeconds(21);
        assertThat(provider.apply(change, LONG)).isEqualTo(new WriteResult.Accepted());
    }

    @Test
    void the_last_calls_are_reserved_for_failovers() {
        write(set(NAME, 1, 5_000, 5_000));
        Change back = planned(provider, set(NAME, 2, 6_000, 4_000));
        Change failover = planned(provider, set(NAME, 2, 0, 10_000));
        service.left(90);
        read(provider, NAME);

        assertThat(provider.apply(back, LONG)).isInstanceOf(WriteResult.Throttled.class);
        assertThat(provider.apply(failover, Priority.FAILOVER, LONG)).isEqualTo(new WriteResult.Accepted());
    }

    @Test
    void a_domain_of_a_type_without_weighted_properties_is_reported() {
        assertThat(provider.servingObstacle(List.of(NAME), LONG)).isEmpty();

        service.type("failover-only");

        assertThat(provider.servingObstacle(List.of(NAME), LONG))
                .hasValueSatisfying(why -> assertThat(why).contains("failover-only", "weighted, basic or full"));
    }

    @Test
    void a_write_without_an_answer_is_in_doubt_and_the_next_read_finds_it() {
        write(set(NAME, 1, 10_000));
        Change change = planned(provider, set(NAME, 2, 4_000, 6_000));
        service.nextWrite(FakeGtm.Trouble.CLOSED_AFTER_CHANGE);

        assertThat(provider.apply(change, LONG)).isInstanceOf(WriteResult.InDoubt.class);

        assertThat(read(provider, NAME).holds(change.wanted())).isTrue();
        assertThat(provider.apply(change, LONG)).as("sent again").isInstanceOf(WriteResult.Conflict.class);
    }

    @Test
    void a_connection_that_ends_before_the_write_is_in_doubt_and_the_write_can_be_repeated() {
        service.nextWrite(
                FakeGtm.Trouble.CLOSED_BEFORE_CHANGE, FakeGtm.Trouble.SERVER_ERROR, FakeGtm.Trouble.FOREIGN_PAGE);
        for (int i = 0; i < 3; i++) {
            assertThat(write(set(NAME, 1, 10_000))).isInstanceOf(WriteResult.InDoubt.class);
        }
        assertThat(write(set(NAME, 1, 10_000))).isEqualTo(new WriteResult.Accepted());
    }

    @Test
    void an_unreadable_answer_does_not_count_as_an_absence() {
        service.nextRead(FakeGtm.Trouble.FOREIGN_PAGE);
        assertThat(trouble(NAME)).isEqualTo(Trouble.NOT_UNDERSTOOD);
        service.nextRead(FakeGtm.Trouble.CLOSED_AFTER_CHANGE);
        assertThat(trouble(NAME)).isEqualTo(Trouble.UNREACHABLE);
        service.nextRead(FakeGtm.Trouble.SERVER_ERROR);
        assertThat(trouble(NAME)).isEqualTo(Trouble.UNREACHABLE);
    }

    @Test
    void a_missing_domain_is_reported_by_name() {
        try (AkamaiGtmProvider elsewhere =
                GtmAdapters.provider(vertx, service.endpoint(), keyFile, "zone", "elsewhere.example.")) {
            assertThat(elsewhere
                            .read(SteeredName.of("www.elsewhere.example"), LONG)
                            .toString())
                    .contains("WRONG_ZONE", "Domain not found");
            assertThat(elsewhere.read(NAME, LONG).toString()).contains("WRONG_ZONE", "not in the zone");
        }
    }

    @Test
    void an_echoed_key_is_removed_from_messages() {
        service.nextRead(FakeGtm.Trouble.ECHO);
        assertThat(provider.read(NAME, LONG).toString())
                .contains("(secret)", "(token)")
                .doesNotContain(GtmAdapters.RIGHT.clientSecret(), GtmAdapters.RIGHT.accessToken());
        service.nextRead(FakeGtm.Trouble.LONG_ECHO);
        assertThat(provider.read(NAME, LONG).toString())
                .contains("xxx")
                .doesNotContain(GtmAdapters.RIGHT.clientSecret().substring(0, 6));
    }

    @Test
    void a_call_is_refused_if_the_call_budget_exceeds_its_time_limit() {
        Change change = planned(provider, set(NAME, 1, 10_000));
        try (AkamaiGtmProvider slow = GtmAdapters.provider(vertx, service.endpoint(), keyFile, "callsPerSecond", "1")) {
            for (int i = 0; i < 3; i++) {
                read(slow, OTHER);
            }
            assertThat(slow.apply(change, Duration.ofMillis(50))).isInstanceOf(WriteResult.Throttled.class);
            assertThat(writes()).isZero();
        }
    }

    // ---- changes by others ----

    /** Makes every read too old for the next write, so that the adapter reads again. */
    private void careful() {
        provider.close();
        provider = GtmAdapters.provider(vertx, service.endpoint(), keyFile, "alwaysLook", "");
    }

    @Test
    void fields_of_others_are_written_back_unchanged() {
        careful();
        write(set(NAME, 1, 7_000, 3_000));
        Change change = planned(provider, set(NAME, 2, 0, 10_000));
        service.edit("www", "livenessTests", List.of(Map.of("name", "by people", "testTimeout", 10.50)));
        service.edit("www", "aFieldOfTomorrow", Map.of("deep", List.of(1, 2.50)));
        service.edit("www", "type", "weighted-hashed");
        service.edit(
                "www",
                "comments",
                "ask Ann. " + service.property("www").path("comments").asText() + " Since May.");

        assertThat(provider.apply(change, LONG))
                .as("others changed the answers")
                .isInstanceOf(WriteResult.Conflict.class);
        assertThat(write(set(NAME, 2, 0, 10_000))).isEqualTo(new WriteResult.Accepted());

        assertThat(service.look("www"))
                .contains("\"testTimeout\":10.5", "\"aFieldOfTomorrow\":{\"deep\":[1,2.5]}", "weighted-hashed")
                .contains("ask Ann. trimtab v=1 owner=" + OWNER + " gen=1.2 Since May.");
    }

    @Test
    void a_property_in_capital_letters_is_found() {
        service.put(GtmAdapters.foreign("WWW"));

        Snapshot theirs = read(provider, NAME);

        assertThat(theirs.holding()).isEqualTo(Snapshot.Holding.FOREIGN);
        assertThat(provider.plan(set(NAME, 1, 10_000), theirs)).isInstanceOf(Proposal.Refused.class);
        Proposal.Write adoption =
                (Proposal.Write) provider.adoption(set(NAME, 1, 10_000), theirs).orElseThrow();
        assertThat(provider.apply(adoption.change(), LONG)).isEqualTo(new WriteResult.Accepted());
        assertThat(read(provider, NAME).holds(set(NAME, 1, 10_000))).isTrue();
    }

    @Test
    void concurrent_changes_that_do_not_affect_answers_are_kept() {
        careful();
        write(set(NAME, 1, 7_000, 3_000));
        Change change = planned(provider, set(NAME, 2, 0, 10_000));
        service.edit("www", "failoverDelay", 7);

        assertThat(provider.apply(change, LONG)).isEqualTo(new WriteResult.Accepted());

        assertThat(service.property("www").path("failoverDelay").asInt()).isEqualTo(7);
    }

    @Test
    void a_target_without_a_share_is_disabled_and_keeps_its_other_fields() {
        write(set(NAME, 1, 7_000, 3_000));

        write(set(NAME, 2, 0, 10_000));

        assertThat(service.property("www").path("trafficTargets").get(0).toString())
                .contains("\"enabled\":false", "\"weight\":70", "cdn0.example.net");
        write(set(NAME, 3, 0, 5_000, 5_000));
        assertThat(service.property("www").path("trafficTargets")).hasSize(3);
    }

    @Test
    void a_target_enabled_by_others_is_drift_and_is_disabled_again() {
        write(set(NAME, 1, 7_000, 3_000));
        RecordSet moved = set(NAME, 2, 0, 10_000);
        write(moved);
        String was = service.property("www").path("trafficTargets").toString();
        service.edit(
                "www",
                "trafficTargets",
                List.of(Map.of("datacenterId", 9, "enabled", true, "weight", 1, "handoutCName", "blue.example.org")));

        Snapshot drifted = read(provider, NAME);

        assertThat(drifted.holds(moved)).isFalse();
        assertThat(drifted.raw()).contains("blue.example.org");
        assertThat(write(moved)).isEqualTo(new WriteResult.Accepted());
        assertThat(read(provider, NAME).holds(moved)).isTrue();
        assertThat(was).contains("cdn1.example.net");
    }

    // ---- what the service does not support ----

    @Test
    void unsupported_records_are_refused_with_a_reason() {
        SteeredName top = SteeredName.of(GtmAdapters.ZONE);
        assertThat(provider.plan(set(top, 1, 10_000), Snapshot.absent(top)).toString())
                .contains("no CNAME");
        SteeredName elsewhere = SteeredName.of("www.elsewhere.example");
        assertThat(refused(set(elsewhere, 1, 10_000))).contains("not in the zone");
        assertThat(refused(addresses(NAME, 1, 10_000))).contains("cdn0", "host name");
        assertThat(refused(set(NAME, 1, 0, 0, 0, 10_000))).contains("cdn3", "`datacenters`");
        assertThat(refused(withTtl(set(NAME, 1, 10_000), Duration.ofHours(2)))).contains("3600 s", "7200 s");
    }

    private String refused(RecordSet wanted) {
        Proposal proposal = provider.plan(wanted, Snapshot.absent(wanted.name()));
        assertThat(proposal).isInstanceOf(Proposal.Refused.class);
        return proposal.toString();
    }

    @Test
    void a_ttl_below_the_minimum_is_raised_to_it() {
        assertThat(write(withTtl(set(NAME, 1, 10_000), Duration.ofSeconds(5)))).isEqualTo(new WriteResult.Accepted());
        assertThat(read(provider, NAME).ttl()).contains(Duration.ofSeconds(30));
    }

    // ---- status of changes ----

    @Test
    void a_change_is_pending_until_the_service_says_that_the_domain_is_complete() {
        service.takeYourTime();
        Change change = planned(provider, set(NAME, 1, 10_000));
        assertThat(provider.confirm(change, LONG)).isEqualTo(new Confirmation.Unsupported());
        provider.apply(change, LONG);
        assertThat(provider.confirm(change, LONG)).isEqualTo(new Confirmation.Pending());
        assertThat(service.served("www")).isEmpty();

        ahead = Activation.FIRST_STATUS_AFTER.plusSeconds(1);
        assertThat(provider.confirm(change, LONG)).isEqualTo(new Confirmation.Pending());
        provider.testWrite(LONG);
        service.propagate();
        ahead = ahead.plusSeconds(10);

        assertThat(provider.confirm(change, LONG)).as("by a later change").isEqualTo(new Confirmation.Propagated());
    }

    @Test
    void a_change_that_makes_the_domain_invalid_is_denied_with_the_services_message_until_it_is_fixed() {
        service.nextWrite(FakeGtm.Trouble.DENY);
        Change change = planned(provider, set(NAME, 1, 10_000));
        assertThat(provider.apply(change, LONG)).isEqualTo(new WriteResult.Accepted());

        assertThat(provider.confirm(change, LONG).toString()).contains("Denied", "server DNS lookup failed");

        Snapshot held = read(provider, NAME);
        assertThat(provider.plan(set(NAME, 1, 10_000), held).toString())
                .contains("Refused", "server DNS lookup failed");
        assertThat(write(set(NAME, 2, 0, 10_000))).isEqualTo(new WriteResult.Accepted());
        assertThat(provider.plan(set(NAME, 2, 0, 10_000), read(provider, NAME))).isEqualTo(new Proposal.Nothing());
    }

    @Test
    void a_domain_that_others_have_fixed_is_usable_again() {
        service.nextWrite(FakeGtm.Trouble.DENY);
        write(set(NAME, 1, 10_000));
        provider.testWrite(LONG);

        ahead = Activation.FIRST_STATUS_AFTER.plusSeconds(1);

        assertThat(provider.plan(set(NAME, 1, 10_000), read(provider, NAME))).isEqualTo(new Proposal.Nothing());
    }

    @Test
    void an_error_that_the_service_finds_later_is_reported() {
        service.takeYourTime();
        write(set(NAME, 1, 10_000));
        service.deny("Datacenter 3130 has no location");
        assertThat(provider.plan(set(NAME, 1, 10_000), read(provider, NAME))).isEqualTo(new Proposal.Nothing());

        ahead = Activation.FIRST_STATUS_AFTER.plusSeconds(1);

        assertThat(provider.plan(set(NAME, 1, 10_000), read(provider, NAME)).toString())
                .contains("Refused", "Datacenter 3130 has no location");
    }

    @Test
    void a_change_that_no_name_server_answers_is_sent_once_more() {
        RecordSet wanted = set(NAME, 1, 7_000, 3_000);
        write(wanted);
        provider.strayed(NAME, wanted.mark().generation());
        assertThat(write(wanted)).isEqualTo(new WriteResult.Accepted());
        assertThat(writes()).isEqualTo(2);

        provider.strayed(NAME, wanted.mark().generation());
        assertThat(provider.plan(wanted, read(provider, NAME))).isEqualTo(new Proposal.Nothing());
    }

    @Test
    void the_test_write_has_a_valid_host_name_and_replaces_that_of_earlier_versions() {
        service.put(Property.text("_trimtab-canary", Duration.ofMinutes(1), "trimtab canary")
                .json()
                .toString());

        assertThat(provider.testWrite(LONG)).isEqualTo(new WriteResult.Accepted());
        assertThat(provider.testWrite(LONG)).isEqualTo(new WriteResult.Accepted());

        assertThat(service.look("trimtab-canary")).contains("trimtab canary 20");
        assertThat(service.look("_trimtab-canary")).isEmpty();
        assertThat(writes()).as("two test writes and one removal").isEqualTo(3);
    }
}
