package dev.trimtab.provider.azure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult.Trouble;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.RecordSets;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.TestRecord;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.records.WriteResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Faults of Traffic Manager, and changes that others make to our profiles. */
class TrafficManagerFaultsTest extends AzureTestCase {
    TrafficManagerFaultsTest() {
        super("azure-traffic-manager");
    }

    // ---- what is written ----

    @Test
    void all_weights_are_written_in_one_call_and_targets_without_a_share_are_disabled() {
        write(set(PROFILE, 1, 7_000, 3_000));
        assertThat(service.profiles().answers("shop"))
                .isEqualTo(Map.of("cdn0.example.net", 700, "cdn1.example.net", 300));

        write(set(PROFILE, 2, 0, 10_000));

        assertThat(service.writeCalls())
                .hasSize(2)
                .allMatch(call -> call.method().equals("PUT"));
        assertThat(service.profiles().answers("shop")).isEqualTo(Map.of("cdn1.example.net", 1_000));
        assertThat(service.profiles().look("shop")).contains("cdn0.example.net", "\"endpointStatus\":\"Disabled\"");
        assertThat(service.writeCalls().getLast().body()).doesNotContain("\"weight\":0");

        write(set(PROFILE, 3, 10, 9_990));
        assertThat(service.profiles().answers("shop"))
                .isEqualTo(Map.of("cdn0.example.net", 1, "cdn1.example.net", 999));
    }

    @Test
    void results_of_the_services_own_probes_affect_no_answers_and_are_not_drift() {
        write(set(PROFILE, 1, 5_000, 5_000));

        assertThat(service.writeCalls().getLast().body()).contains("\"alwaysServe\":\"Enabled\"");
        read(provider, PROFILE);
        assertThat(read(provider, PROFILE)).as("statuses changed").isEqualTo(read(provider, PROFILE));
    }

    @Test
    void additions_of_others_to_a_profile_are_kept() {
        write(set(PROFILE, 1, 5_000, 5_000));
        edit("shop", profile -> {
            profile.withObject("/tags").put("team", "shop");
            profile.withObject("/properties/monitorConfig").put("path", "/theirs");
            profile.withObject("/properties").withArray("endpoints").add(endpoint("spare", "Disabled"));
        });
        read(provider, PROFILE);

        assertThat(write(set(PROFILE, 2, 10_000))).isEqualTo(new WriteResult.Accepted());

        assertThat(service.profiles().look("shop")).contains("\"team\":\"shop\"", "/theirs", "spare.example.org");
        assertThat(provider.retire(read(provider, PROFILE), LONG).toString()).contains("Rejected", "spare");
    }

    @Test
    void headers_of_the_services_probes_are_kept_and_never_logged() {
        service.profiles()
                .put("shop", TrafficManagerContractTest.THEIRS.formatted("shop").replace("\"path\": \"/health\"", """
                        "path": "/health", "customHeaders": [{"name": "Authorization", "value": "Basic canary-key"}]"""));
        Snapshot theirs = read(provider, PROFILE);
        Change adoption = ((Proposal.Write)
                        provider.adoption(set(PROFILE, 1, 10_000), theirs).orElseThrow())
                .change();
        assertThat(provider.apply(adoption, LONG)).isEqualTo(new WriteResult.Accepted());
        edit("shop", profile -> {
            ObjectNode spare = endpoint("spare", "Disabled");
            spare.withObject("/properties")
                    .withArray("customHeaders")
                    .addObject()
                    .put("name", "X-Key")
                    .put("value", "canary-key-2");
            profile.withObject("/properties").withArray("endpoints").add(spare);
        });
        Change next = planned(provider, set(PROFILE, 2, 5_000, 5_000));

        assertThat(provider.apply(next, LONG)).isEqualTo(new WriteResult.Accepted());

        assertThat(service.profiles().look("shop")).contains("Basic canary-key", "canary-key-2");
        assertThat(adoption + " " + next + " " + provider.apply(next, LONG))
                .contains("Authorization", "X-Key", "Conflict")
                .doesNotContain("canary-key");
    }

    @Test
    void a_concurrent_write_is_found_when_the_profile_is_read_back() {
        Change ours = planned(provider, set(PROFILE, 2, 10_000));
        try (DnsProvider enabledForeignEndpoint = another()) {
            Change theirs = planned(enabledForeignEndpoint, set(PROFILE, 1, 0, 10_000));
            assertThat(provider.apply(ours, LONG)).isEqualTo(new WriteResult.Accepted());
            assertThat(enabledForeignEndpoint.apply(theirs, LONG)).isEqualTo(new WriteResult.Accepted());
        }

        assertThat(read(provider, PROFILE).holds(ours.wanted())).isFalse();
    }

    @Test
    void an_endpoint_added_by_others_is_drift_and_is_reported() {
        write(set(PROFILE, 1, 10_000));
        read(provider, PROFILE);
        edit(
                "shop",
                profile ->
                        profile.withObject("/properties").withArray("endpoints").add(endpoint("blue", "Enabled")));

        Snapshot drifted = read(provider, PROFILE);

        assertThat(drifted.answers()).isEmpty();
        assertThat(provider.plan(set(PROFILE, 2, 0, 10_000), drifted).toString())
                .contains("Refused", "blue", "remove or disable it");
    }

    private void edit(String name, java.util.function.Consumer<ObjectNode> change) {
        ObjectNode profile = FakeAzure.read(service.profiles().look(name));
        change.accept(profile);
        profile.path("properties")
                .path("endpoints")
                .forEach(one -> ((ObjectNode) one.path("properties")).remove("priority"));
        service.profiles().put(name, profile.toString());
    }

    private static ObjectNode endpoint(String name, String status) {
        return FakeAzure.read("""
                {"name": "%s", "type": "Microsoft.Network/trafficManagerProfiles/externalEndpoints",
                 "properties": {"target": "%s.example.org", "endpointStatus": "%s"}}
                """.formatted(name, name, status));
    }

    // ---- faults of the service ----

    @Test
    void a_rate_limit_is_reported_with_the_services_pause_and_the_next_attempt_succeeds() {
        service.nextWrite(FakeAzure.Trouble.THROTTLE);
        assertThat(write(set(PROFILE, 1, 10_000)))
                .isEqualTo(new WriteResult.Throttled(Duration.ofSeconds(FakeAzure.RETRY_AFTER)));

        ahead = Duration.ofSeconds(FakeAzure.RETRY_AFTER + 1);
        service.nextWrite(FakeAzure.Trouble.OTHER_OPERATION);
        assertThat(write(set(PROFILE, 1, 10_000))).isEqualTo(new WriteResult.Throttled(Duration.ofSeconds(2)));
        assertThat(write(set(PROFILE, 1, 10_000))).isEqualTo(new WriteResult.Accepted());
    }

    @Test
    void the_last_calls_of_a_quota_are_reserved_for_failovers() {
        write(set(PROFILE, 1, 5_000, 5_000));
        service.leave(FakeAzure.Quota.PROFILE_WRITES, AzureQuota.RESERVED);
        assertThat(write(set(PROFILE, 2, 6_000, 4_000))).isEqualTo(new WriteResult.Accepted());
        int writes = service.writeCalls().size();

        assertThat(write(set(PROFILE, 3, 5_000, 5_000))).isInstanceOf(WriteResult.Throttled.class);
        assertThat(service.writeCalls()).as("not sent").hasSize(writes);

        assertThat(writeFailover(set(PROFILE, 3, 9_900, 100))).as("a failover").isEqualTo(new WriteResult.Accepted());
        ahead = AzureQuota.PAUSE.plusSeconds(1);
        assertThat(write(set(PROFILE, 4, 5_000, 5_000))).isEqualTo(new WriteResult.Accepted());
    }

    @Test
    void a_write_without_an_answer_is_in_doubt_and_the_next_read_shows_its_result() {
        service.nextWrite(
                FakeAzure.Trouble.CLOSED_BEFORE_CHANGE,
                FakeAzure.Trouble.SERVER_ERROR,
                FakeAzure.Trouble.FOREIGN_PAGE,
                FakeAzure.Trouble.FOREIGN_JSON);
        for (int i = 0; i < 4; i++) {
            assertThat(write(set(PROFILE, 1, 10_000))).isInstanceOf(WriteResult.InDoubt.class);
            assertThat(read(provider, PROFILE).holding()).isEqualTo(Snapshot.Holding.ABSENT);
        }
        service.nextWrite(FakeAzure.Trouble.CLOSED_AFTER_CHANGE);
        Change change = planned(provider, set(PROFILE, 1, 10_000));
        assertThat(provider.apply(change, LONG)).isInstanceOf(WriteResult.InDoubt.class);
        assertThat(read(provider, PROFILE).holds(change.wanted())).isTrue();
    }

    @Test
    void an_unreadable_answer_does_not_count_as_an_absence() {
        read(provider, PROFILE);
        for (FakeAzure.Trouble page : List.of(FakeAzure.Trouble.FOREIGN_PAGE, FakeAzure.Trouble.FOREIGN_JSON)) {
            service.nextRead(page);
            assertThat(trouble(PROFILE)).isEqualTo(Trouble.NOT_UNDERSTOOD);
        }
        for (FakeAzure.Trouble silence : List.of(
                FakeAzure.Trouble.SERVER_ERROR, FakeAzure.Trouble.CLOSED_BEFORE_CHANGE, FakeAzure.Trouble.THROTTLE)) {
            service.nextRead(silence);
            assertThat(trouble(PROFILE)).isEqualTo(Trouble.UNREACHABLE);
            ahead = ahead.plusSeconds(60);
        }
    }

    @Test
    void verification_finds_an_accepted_plan_that_is_not_answered() {
        acceptedAndNotServed(PROFILE, name -> AzureStandIn.profile(service, name));
    }

    @Test
    void a_missing_permission_is_reported_with_the_services_message_and_without_a_token() {
        read(provider, PROFILE);
        service.nextRead(FakeAzure.Trouble.FORBIDDEN, FakeAzure.Trouble.ECHO);

        assertThat(provider.read(PROFILE, LONG).toString()).contains("WRONG_KEY", "AuthorizationFailed");
        assertThat(provider.read(PROFILE, LONG).toString())
                .contains("headers were", "(token)")
                .doesNotContain("canary-token");
    }

    @Test
    void a_wrong_profile_or_resource_group_is_reported_by_name() {
        for (String[] setting : new String[][] {
            {"resourceGroup", "elsewhere"},
            {"subscriptionId", "11111111-0000-0000-0000-00000000000a"}
        }) {
            try (DnsProvider elsewhere = another(setting)) {
                assertThat(elsewhere.read(PROFILE, LONG).toString()).contains("WRONG_ZONE", "NotFound");
            }
        }
        write(set(PROFILE, 1, 10_000));
        try (DnsProvider china = another("zone", "trafficmanager.cn")) {
            assertThat(china.read(SteeredName.of("shop.trafficmanager.cn"), LONG)
                            .toString())
                    .contains("WRONG_ZONE", "answers shop.trafficmanager.net");
        }
    }

    // ---- what the service does not support ----

    @Test
    void records_that_a_profile_does_not_support_are_refused_with_a_reason() {
        assertThat(provider.plan(addresses(PROFILE, 1, 10_000), Snapshot.absent(PROFILE))
                        .toString())
                .contains("Refused", "have addresses");
        SteeredName deep = SteeredName.of("www.shop." + AzureAdapters.PROFILE_ZONE);
        assertThat(provider.plan(set(deep, 1, 10_000), Snapshot.absent(deep)).toString())
                .contains("Refused", "cannot be a profile");
        WeightedAnswer first = set(PROFILE, 1, 10_000).answers().get(0);
        RecordSet twice = RecordSets.withAnswers(
                set(PROFILE, 1, 10_000),
                List.of(
                        new WeightedAnswer(cdn(0), first.answer(), 5_000),
                        new WeightedAnswer(cdn(1), first.answer(), 5_000)));
        assertThat(provider.plan(twice, Snapshot.absent(PROFILE)).toString()).contains("Refused", "the same host name");
        service.profiles()
                .put("shop", TrafficManagerContractTest.THEIRS.formatted("shop").replace("Weighted", "Performance"));
        assertThat(provider.adoption(set(PROFILE, 1, 10_000), read(provider, PROFILE)))
                .containsInstanceOf(Proposal.Refused.class);
    }

    @Test
    void many_names_are_read_with_few_calls() {
        for (int i = 0; i < 300; i++) {
            read(provider, SteeredName.of("n" + i + "." + AzureAdapters.PROFILE_ZONE));
        }
        long alone = service.calls().stream()
                .filter(call -> call.path().matches(".*/trafficmanagerprofiles/n\\d+"))
                .count();
        assertThat(alone).isLessThanOrEqualTo(120);
    }

    @Test
    void the_test_write_is_a_profile_that_answers_no_users() {
        assertThat(provider.testWrite(LONG)).isEqualTo(new WriteResult.Accepted());

        Snapshot trial = read(provider, TestRecord.owner(AzureAdapters.PROFILE_ZONE));
        assertThat(trial.raw()).contains("trimtab canary", "\"profileStatus\":\"Disabled\"");
        assertThat(trial.answers()).isEmpty();
        assertThat(provider.servesTestRecord()).isFalse();
    }
}
