package dev.trimtab.provider.powerdns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.TestRecord;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.core.spec.RegionSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Type;

/** The adapter with the installed PowerDNS, and the answers that many clients get. */
class PowerDnsProviderIT extends PowerDnsTestCase {
    @Test
    void a_missing_zone_is_reported_by_name() {
        try (DnsProvider elsewhere = of(server().api(), "right", server().apiKey(), "elsewhere.example.")) {
            assertThat(elsewhere.read(SteeredName.of("www.elsewhere.example"), TIMEOUT))
                    .isInstanceOfSatisfying(
                            ReadResult.Unreadable.class,
                            unreadable -> assertThat(unreadable.trouble()).isEqualTo(ReadResult.Trouble.WRONG_ZONE));
        }
    }

    @Test
    void a_change_by_others_is_drift() {
        SteeredName name = freshName();
        write(set(name, 1, 10_000));
        replace(name, "LUA", "CNAME \\\"pickrandom({'elsewhere.example.net.'})\\\"");

        Snapshot drifted = read(name);

        assertThat(drifted.holding()).isEqualTo(Snapshot.Holding.OURS);
        assertThat(drifted.answers()).isEmpty();
        assertThat(drifted.raw()).contains("elsewhere.example.net.");
    }

    @Test
    void many_long_targets_are_written_and_answered_although_a_segment_has_255_octets() {
        SteeredName name = freshName();
        List<WeightedAnswer> answers = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            answers.add(new WeightedAnswer(
                    new CdnId("cdn" + i),
                    new Answer.Cname(new HostName("a-rather-long-name-of-a-target-" + i + ".edge.cdn.example.net")),
                    1_000));
        }
        RecordSet held = write(new RecordSet(
                name,
                RecordType.CNAME,
                Duration.ofSeconds(30),
                answers,
                new OwnershipMark(OWNER, new Generation(1, 1))));

        assertThat(read(name).holds(held)).as("%s", read(name)).isTrue();
        for (int client = 0; client < 60; client++) {
            assertThat(answer(name, Type.CNAME, client))
                    .matches("\\[a-rather-long-name-of-a-target-\\d\\.edge\\.cdn\\.example\\.net\\.]");
        }
    }

    @Test
    @Tag("slow")
    void two_thousand_clients_are_split_70_to_30_and_a_change_by_ten_points_moves_no_more_than_ten_percent() {
        SteeredName name = freshName();
        write(set(name, 1, 7_000, 3_000));
        List<String> before = answersOfAllClients(name);
        double first = before.stream().filter(text -> text.contains("cdn0")).count() * 100.0 / CLIENTS;
        assertThat(first).isCloseTo(70.0, within(3.0));

        write(set(name, 2, 6_000, 4_000));
        List<String> after = answersOfAllClients(name);
        long moved = java.util.stream.IntStream.range(0, CLIENTS)
                .filter(client -> !before.get(client).equals(after.get(client)))
                .count();
        assertThat(moved * 100.0 / CLIENTS).isLessThanOrEqualTo(11.0).isPositive();
    }

    @Test
    void parallel_queries_from_one_client_always_get_the_same_cdn() throws Exception {
        SteeredName name = freshName();
        write(set(name, 1, 5_000, 5_000));
        try (ExecutorService together = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int round = 0; round < 60; round++) {
                int client = round;
                List<Callable<String>> everyType = List.of(
                        () -> answer(name, Type.A, client),
                        () -> answer(name, Type.AAAA, client),
                        () -> answer(name, Type.HTTPS, client));
                Set<String> met = new TreeSet<>();
                for (Future<String> answer : together.invokeAll(everyType)) {
                    met.add(answer.get());
                }
                assertThat(met).singleElement().asString().contains("cdn");
            }
        }
    }

    @Test
    void parallel_writes_all_succeed_after_at_most_one_repetition() throws Exception {
        List<SteeredName> names = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            names.add(freshName());
        }
        int waves = 0;
        try (ExecutorService together = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int wave = 1; wave <= 8; wave++) {
                int generation = wave;
                List<Callable<WriteResult>> writes = new ArrayList<>();
                for (SteeredName name : names) {
                    RecordSet wanted = set(name, generation, generation * 1_000, 10_000 - generation * 1_000);
                    Snapshot current = ((ReadResult.Read) provider().read(name, TIMEOUT)).snapshot();
                    Proposal.Write write = (Proposal.Write) provider().plan(wanted, current);
                    writes.add(() -> provider().apply(write.change(), TIMEOUT));
                }
                boolean failed = false;
                for (Future<WriteResult> result : together.invokeAll(writes)) {
                    failed |= !(result.get() instanceof WriteResult.Accepted);
                }
                waves += failed ? 1 : 0;
            }
        }
        // SQLite allows one writer at a time. Whether two writes collide is random; after the first collision the
        // adapter sends one at a time.
        assertThat(waves).isLessThanOrEqualTo(1);
    }

    @Test
    void each_test_record_replaces_the_previous_one() {
        SteeredName test = TestRecord.owner(zone());
        Backdoor zone = backdoor().orElseThrow();
        assertThat(provider().testWrite(TIMEOUT)).isEqualTo(new WriteResult.Accepted());
        String first = zone.look(test);
        assertThat(first).contains(test.value(), "TXT", "trimtab canary");

        assertThat(provider().testWrite(TIMEOUT)).isEqualTo(new WriteResult.Accepted());

        assertThat(zone.look(test)).isNotEqualTo(first).containsOnlyOnce("trimtab canary");
    }

    @Test
    void both_address_families_select_the_same_target_and_return_all_its_addresses() {
        SteeredName name = freshName();
        write(addresses(name, 1, 5_000, 5_000));
        for (int client = 0; client < 60; client++) {
            String v4 = answer(name, Type.A, client);
            String v6 = answer(name, Type.AAAA, client);
            if (v4.contains("192.0.2.11")) {
                assertThat(v4).isEqualTo("[192.0.2.11, 192.0.2.12]");
                assertThat(v6).isEqualTo("[2001:db8:0:0:0:0:0:11]");
            } else {
                assertThat(v4).isEqualTo("[192.0.2.1, 192.0.2.2]");
                assertThat(v6).isEqualTo("[2001:db8:0:0:0:0:0:1]");
            }
        }
    }

    @Test
    void users_get_the_answers_of_their_region_and_the_most_specific_definition_applies() {
        RegionId office = new RegionId("office");
        TreeMap<RegionId, RegionSpec> regions = new TreeMap<>(REGIONS);
        regions.put(office, new RegionSpec(office, List.of(), List.of(), List.of("10.101.7.0/24"), 0));
        SteeredName name = freshName();
        RecordSet wanted = apart(set(name, 1, 10_000), EU, set(name, 1, 0, 10_000));
        wanted = apart(apart(wanted, NA, set(name, 1, 0, 0, 10_000)), office, set(name, 1, 0, 0, 0, 10_000));
        assertThat(provider().plan(wanted, read(name)).toString()).contains("has no definition of region office");
        try (DnsProvider withOffice = of(server().api(), "right", server().apiKey(), ZONE, regions)) {
            Proposal.Write write = (Proposal.Write) withOffice.plan(wanted, read(name));
            assertThat(withOffice.apply(write.change(), TIMEOUT)).isEqualTo(new WriteResult.Accepted());
        }

        Map<String, String> met = new TreeMap<>();
        Map<String, String> clients = Map.of(
                "Germany", "10.101.1.1",
                "the office in Germany", "10.101.7.9",
                "the United States", "10.102.1.1",
                "Turkey, which is not on the continent", "10.103.1.1",
                "Japan", "10.104.1.1",
                "Mexico, which is not among the countries", "10.105.1.1",
                "nowhere known", "10.9.1.1");
        clients.forEach((place, client) -> met.put(place, answer(name, Type.A, client)));

        assertThat(met)
                .isEqualTo(Map.of(
                        "Germany", "[cdn1.example.net.]",
                        "the office in Germany", "[cdn3.example.net.]",
                        "the United States", "[cdn2.example.net.]",
                        "Turkey, which is not on the continent", "[cdn1.example.net.]",
                        "Japan", "[cdn0.example.net.]",
                        "Mexico, which is not among the countries", "[cdn0.example.net.]",
                        "nowhere known", "[cdn0.example.net.]"));
    }

    @Test
    void a_redefined_region_is_written_although_its_shares_are_unchanged() {
        SteeredName name = freshName();
        RecordSet wanted = apart(set(name, 1, 10_000), EU, set(name, 1, 0, 10_000));
        write(wanted);
        TreeMap<RegionId, RegionSpec> larger = new TreeMap<>(REGIONS);
        larger.put(EU, new RegionSpec(EU, List.of("EU"), List.of("JP"), List.of(), 0));

        try (DnsProvider anew = of(server().api(), "right", server().apiKey(), ZONE, larger)) {
            Proposal.Write write = (Proposal.Write) anew.plan(wanted, read(name));
            anew.apply(write.change(), TIMEOUT);
            assertThat(anew.plan(wanted, read(name))).isEqualTo(new Proposal.Nothing());
        }

        assertThat(answer(name, Type.A, "10.104.1.1")).isEqualTo("[cdn1.example.net.]");
    }
}
