package dev.trimtab.dns.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.core.spec.ProviderSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A zone survives a crash at any moment, and its copies end with equal content whatever the order of updates. */
class ServedZoneTest {
    private static final SteeredName WWW = SteeredName.of("www.steer.example.com");

    @TempDir
    Path folder;

    @Test
    void many_changes_are_restored_from_the_complete_copy_and_the_journal() throws IOException {
        ServedZone zone = open("a");
        for (int i = 1; i <= 700; i++) {
            put(zone, SteeredName.of("n" + i % 300 + ".steer.example.com"), new Generation(1, i));
        }
        ServedZone again = open("a");
        assertThat(new TreeSet<>(lines(again)))
                .isEqualTo(new TreeSet<>(lines(zone)))
                .hasSize(300);
        assertThat(again.view().serial()).isEqualTo(zone.view().serial());
    }

    @Test
    void a_record_type_of_a_later_version_does_not_silence_the_zone() throws IOException {
        SteeredName name = SteeredName.of("n1.steer.example.com");
        ServedZone zone = open("a");
        put(zone, name, new Generation(1, 1));
        put(zone, name, new Generation(1, 2));
        Files.writeString(journal("a"), Files.readString(journal("a")).replace("CNAME", "SVCB"));
        assertThat(Files.readString(journal("a"))).contains("\"SVCB\"");

        assertThat(open("a").held(name).set()).contains(set(name, new Generation(1, 2), Duration.ofSeconds(30)));
    }

    @Test
    void a_truncated_change_is_ignored_and_the_next_one_is_complete() throws IOException {
        ServedZone zone = open("a");
        put(zone, WWW, new Generation(1, 1));
        put(zone, WWW, new Generation(1, 2));
        Files.writeString(journal("a"), "{\"name\":\"www.ste", StandardOpenOption.APPEND);

        ServedZone again = open("a");
        assertThat(again.held(WWW).generation()).isEqualTo(new Generation(1, 2));
        assertThat(again.view().mayLackNames()).isFalse();
        put(again, WWW, new Generation(1, 3));
        assertThat(open("a").held(WWW).generation()).isEqualTo(new Generation(1, 3));
    }

    @Test
    void the_readable_part_of_a_damaged_journal_is_used_and_the_file_is_kept() throws IOException {
        ServedZone zone = open("a");
        put(zone, WWW, new Generation(1, 1));
        put(zone, WWW, new Generation(1, 2));
        String text = Files.readString(journal("a"), StandardCharsets.UTF_8);
        Files.writeString(journal("a"), "nonsense\n" + text);

        ServedZone again = open("a");
        assertThat(again.held(WWW).generation()).isEqualTo(new Generation(1, 1));
        assertThat(again.view().mayLackNames()).isTrue();
        put(again, WWW, new Generation(1, 3));
        assertThat(folder.resolve("a.json.journal.unreadable-1")).content().isEqualTo("nonsense\n" + text);
    }

    @Test
    void the_readable_part_of_a_damaged_journal_survives_further_restarts() throws IOException {
        SteeredName shop = SteeredName.of("shop.steer.example.com");
        ServedZone zone = open("a");
        put(zone, WWW, new Generation(1, 1));
        put(zone, WWW, new Generation(1, 2));
        Files.writeString(journal("a"), "nonsense\n", StandardOpenOption.APPEND);

        assertThat(open("a").held(WWW).generation()).isEqualTo(new Generation(1, 2));
        ServedZone second = open("a");
        assertThat(second.held(WWW).generation()).isEqualTo(new Generation(1, 2));
        put(second, shop, new Generation(1, 3));

        ServedZone third = open("a");
        assertThat(third.held(WWW).generation()).isEqualTo(new Generation(1, 2));
        assertThat(third.held(shop).generation()).isEqualTo(new Generation(1, 3));
        assertThat(third.view().mayLackNames()).isTrue();
    }

    @Test
    void lost_names_are_not_answered_as_absent_after_later_restarts() throws IOException {
        Files.writeString(folder.resolve("a.json"), "{\"format\":2,\"zo");
        // The first start writes no name.
        open("a");
        ServedZone second = open("a");
        for (int i = 1; i <= 300; i++) {
            put(second, WWW, new Generation(1, i));
        }
        assertThat(second.view().mayLackNames()).as("second start").isTrue();
        assertThat(open("a").view().mayLackNames()).as("third start").isTrue();
    }

    @Test
    void lost_names_are_not_answered_as_absent_after_a_write() throws IOException {
        Files.writeString(folder.resolve("a.json"), "{\"format\":2,\"zo");
        ServedZone first = open("a");
        put(first, WWW, new Generation(1, 1));
        assertThat(first.view().mayLackNames()).isTrue();
    }

    @Test
    void a_closed_zone_accepts_no_further_changes() throws IOException {
        ServedZone old = open("a");
        put(old, WWW, new Generation(1, 1));
        ZoneRecordSet newer =
                new ZoneRecordSet(WWW, 0, 9_999, Optional.of(set(WWW, new Generation(1, 2), Duration.ofSeconds(30))));

        old.close();
        ServedZone next = open("a");

        assertThat(write(old, WWW, new Generation(1, 2)))
                .asString()
                .contains("Rejected", "cannot write the zone to disk", "the zone was closed");
        assertThatThrownBy(() -> old.takeNewer(List.of(newer))).isInstanceOf(IOException.class);
        assertThat(old.held(WWW)).as("still answered").isEqualTo(next.held(WWW));
        put(next, WWW, new Generation(1, 3));
        assertThat(open("a").held(WWW).generation()).isEqualTo(new Generation(1, 3));
    }

    @Test
    void a_closed_zone_can_be_reopened_if_its_successor_never_wrote() throws IOException {
        ServedZone old = open("a");
        put(old, WWW, new Generation(1, 1));
        old.close();
        open("a");

        old.reopen();

        put(old, WWW, new Generation(1, 2));
        assertThat(open("a").held(WWW).generation()).isEqualTo(new Generation(1, 2));
    }

    @Test
    void a_copy_takes_newer_versions_and_ignores_older_ones() throws IOException {
        ServedZone leader = open("a");
        ServedZone follower = open("b");
        put(leader, WWW, new Generation(1, 1));
        ZoneRecordSet first = leader.held(WWW);
        put(leader, WWW, new Generation(1, 2));

        assertThat(follower.takeNewer(List.of(leader.held(WWW)))).isEqualTo(1);
        assertThat(follower.takeNewer(List.of(first))).isZero();
        assertThat(follower.held(WWW)).isEqualTo(leader.held(WWW));
        assertThat(open("b").held(WWW)).isEqualTo(leader.held(WWW));
    }

    @Test
    void changes_within_one_generation_reach_the_copies() throws IOException {
        ServedZone leader = open("a");
        ServedZone follower = open("b");
        put(leader, WWW, new Generation(1, 1));
        follower.takeNewer(List.of(leader.held(WWW)));
        leader.replace(
                leader.held(WWW).set(),
                set(WWW, new Generation(1, 1), Duration.ofSeconds(5)),
                ServedZone.OnDiskFailure.NOTHING_CHANGES);

        assertThat(follower.takeNewer(List.of(leader.held(WWW)))).isEqualTo(1);
        assertThat(follower.held(WWW).set().orElseThrow().ttl()).isEqualTo(Duration.ofSeconds(5));
    }

    @Test
    void a_retired_name_is_not_restored_by_old_copies_and_can_be_created_again() throws IOException {
        ServedZone leader = open("a");
        ServedZone follower = open("b");
        put(leader, WWW, new Generation(4, 7));
        ZoneRecordSet old = leader.held(WWW);
        follower.takeNewer(List.of(old));
        leader.remove(old.set().orElseThrow());

        assertThat(leader.takeNewer(List.of(follower.held(WWW)))).isZero();
        follower.takeNewer(List.of(leader.held(WWW)));
        assertThat(follower.held(WWW).set()).isEmpty();
        assertThat(follower.view().node(ZoneView.name(WWW.value()))).isEmpty();

        put(leader, WWW, new Generation(4, 1));
        follower.takeNewer(List.of(leader.held(WWW)));
        assertThat(follower.held(WWW).generation()).isEqualTo(new Generation(4, 1));
        assertThat(follower.takeNewer(List.of(old))).isZero();
        assertThat(open("b").held(WWW)).isEqualTo(leader.held(WWW));
    }

    @Test
    void names_of_other_zones_are_not_taken_over() throws IOException {
        ServedZone zone = open("a");
        SteeredName elsewhere = SteeredName.of("www.example.net");
        ZoneRecordSet foreign = new ZoneRecordSet(
                elsewhere, 0, 9, Optional.of(set(elsewhere, new Generation(9, 9), Duration.ofSeconds(30))));
        assertThat(zone.takeNewer(List.of(foreign))).isZero();
        assertThat(zone.all()).isEmpty();
    }

    @Test
    void three_copies_that_exchange_their_versions_become_equal() throws IOException {
        for (int seed = 1; seed <= 20; seed++) {
            Random random = new Random(seed);
            List<ServedZone> copies = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                copies.add(open("s" + seed + "-" + i));
            }
            List<ZoneRecordSet> everything = new ArrayList<>();
            for (int step = 0; step < 60; step++) {
                ServedZone one = copies.get(random.nextInt(3));
                SteeredName name = SteeredName.of("n" + random.nextInt(4) + ".steer.example.com");
                ZoneRecordSet before = one.held(name);
                switch (random.nextInt(4)) {
                    case 0 -> one.takeNewer(copies.get(random.nextInt(3)).all());
                    case 1 -> {
                        if (before.set().isPresent()) {
                            one.remove(before.set().get());
                        }
                    }
                    default -> {
                        Generation next = new Generation(random.nextInt(3), random.nextInt(5));
                        if (next.compareTo(before.generation()) >= 0) {
                            put(one, name, next);
                        }
                    }
                }
                everything.add(one.held(name));
            }
            for (int i = 0; i < 2; i++) {
                for (ServedZone to : copies) {
                    for (ServedZone from : copies) {
                        to.takeNewer(from.all());
                    }
                }
            }
            List<String> first = lines(copies.get(0));
            assertThat(lines(copies.get(1))).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(first);
            assertThat(lines(copies.get(2))).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(first);
            // Repeating old versions in any order changes nothing.
            assertThat(copies.get(0).takeNewer(everything)).as("seed %d", seed).isZero();
        }
    }

    private static List<String> lines(ServedZone zone) {
        return zone.all().stream().map(ZoneRecordSetJson::line).toList();
    }

    private Path journal(String copy) {
        return folder.resolve(copy + ".json.journal");
    }

    private ServedZone open(String copy) throws IOException {
        TreeMap<String, String> settings = new TreeMap<>();
        ProviderSpec spec =
                new ProviderSpec(new ProviderId("here"), "embedded", "steer.example.com.", Optional.empty(), settings);
        // The copies start with different serials, as those of several controllers do.
        return ServedZone.open(
                spec,
                folder.resolve(copy + ".json"),
                InstantSource.fixed(Instant.ofEpochSecond(1_000 + copy.hashCode() % 7)));
    }

    private static void put(ServedZone zone, SteeredName name, Generation generation) {
        assertThat(write(zone, name, generation)).isEqualTo(new WriteResult.Accepted());
    }

    private static WriteResult write(ServedZone zone, SteeredName name, Generation generation) {
        return zone.replace(
                zone.held(name).set(),
                set(name, generation, Duration.ofSeconds(30)),
                ServedZone.OnDiskFailure.NOTHING_CHANGES);
    }

    private static RecordSet set(SteeredName name, Generation generation, Duration ttl) {
        return new RecordSet(
                name,
                RecordType.CNAME,
                ttl,
                List.of(new WeightedAnswer(
                        new CdnId("one"), new Answer.Cname(new HostName("one.example.net")), 10_000)),
                new OwnershipMark("00000000000000aa", generation));
    }
}
