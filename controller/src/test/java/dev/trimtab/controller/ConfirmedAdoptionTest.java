package dev.trimtab.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.controller.http.RecordAdoption;
import dev.trimtab.controller.http.Rounds;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.fake.FakeDnsProvider;
import dev.trimtab.fake.FakeLeadership;
import dev.trimtab.operations.fake.MemoryReplacedRecords;
import dev.trimtab.operations.port.ReplacedRecordStore.ReplacedRecords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfirmedAdoptionTest {
    private static final String LEGACY = "www.steer.example.com. 300 CNAME legacy.example.org.";

    private final FakeDnsProvider provider = new FakeDnsProvider(new ProviderId("embedded"), FakeDnsProvider.EXACT);
    private final MemoryReplacedRecords replaced = new MemoryReplacedRecords();
    private final List<Event> events = new ArrayList<>();
    private final List<SteeredName> adopted = new ArrayList<>();
    private final FakeLeadership leadership = new FakeLeadership("ctl-1", 7);

    @Test
    void foreign_records_are_shown_first_and_replaced_only_when_confirmed() {
        provider.putForeign(Rounds.WWW, LEGACY);

        String digest = proposed();
        assertThat(provider.look(Rounds.WWW).raw()).isEqualTo(LEGACY);

        assertThat(adopt(Optional.of(digest))).isInstanceOf(RecordAdoption.Result.Adopted.class);
        assertThat(provider.look(Rounds.WWW).holding()).isEqualTo(Snapshot.Holding.OURS);
        assertThat(adopted).containsExactly(Rounds.WWW);
        assertThat(events).singleElement().satisfies(event -> {
            assertThat(event.type()).isEqualTo(Event.Type.RECORDS_ADOPTED);
            assertThat(event.facts()).containsEntry("actor", "ops");
        });
        assertThat(replaced.of(Rounds.WWW).orElseThrow())
                .containsOnly(Map.entry(
                        provider.id(), new ReplacedRecords(Rounds.WWW, provider.id(), Rounds.NOW, "ops", LEGACY)));
    }

    @Test
    void nothing_is_replaced_while_the_records_cannot_be_stored() {
        provider.putForeign(Rounds.WWW, LEGACY);
        String digest = proposed();
        replaced.away(true);

        assertThatThrownBy(() -> adopt(Optional.of(digest))).isInstanceOf(StoreException.class);

        assertThat(provider.look(Rounds.WWW).raw()).isEqualTo(LEGACY);
    }

    @Test
    void records_that_changed_since_they_were_shown_are_not_replaced() {
        provider.putForeign(Rounds.WWW, LEGACY);
        String digest = proposed();
        provider.putForeign(Rounds.WWW, LEGACY.replace("legacy", "newer"));

        assertRefused(Optional.of(digest), "have changed since you confirmed them");
    }

    @ParameterizedTest
    @CsvSource({
        "cname-www.steer.example.com, 300, 'heritage=external-dns,external-dns/owner=prod', heritage=external-dns",
        "_owner.cname.www.steer.example.com, 60, *octodns*, octoDNS manages www.steer.example.com."
    })
    void records_managed_by_another_tool_are_not_replaced(String owner, int ttl, String text, String reason) {
        provider.putForeign(Rounds.WWW, LEGACY);
        provider.putForeign(SteeredName.of(owner), "%s. %d TXT \"%s\"".formatted(owner, ttl, text));

        assertRefused(Optional.empty(), reason);
    }

    @Test
    void records_are_not_replaced_by_ones_that_the_servers_would_not_answer() {
        provider.putForeign(Rounds.WWW, LEGACY);
        String digest = proposed();
        provider.condition(FakeDnsProvider.Condition.NOT_SERVED);

        assertRefused(Optional.of(digest), "the servers would not answer", "provider check embedded --rehearse");
    }

    @Test
    void a_hold_record_prevents_a_replacement() {
        provider.putForeign(Rounds.WWW, LEGACY);
        String digest = proposed();
        provider.hold(Rounds.WWW);

        assertRefused(Optional.of(digest), "_trimtab-hold.www.steer.example.com.", "nothing was changed");
        assertThat(replaced.of(Rounds.WWW).orElseThrow()).isEmpty();
    }

    @Test
    void own_or_absent_records_need_no_adoption() {
        assertRefused(Optional.empty(), "no provider of www.steer.example.com. has foreign records");
    }

    @Test
    void a_follower_replaces_nothing() {
        provider.putForeign(Rounds.WWW, LEGACY);
        leadership.lose();

        assertRefused(Optional.empty(), "does not lead");
    }

    @Test
    void an_unreadable_provider_prevents_any_change() {
        provider.putForeign(Rounds.WWW, LEGACY);
        provider.condition(FakeDnsProvider.Condition.UNREACHABLE);

        assertRefused(Optional.empty(), "cannot be read", "nothing was changed");
    }

    private String proposed() {
        RecordAdoption.Result result = adopt(Optional.empty());
        assertThat(result).isInstanceOf(RecordAdoption.Result.Proposed.class);
        RecordAdoption.Result.Proposed proposed = (RecordAdoption.Result.Proposed) result;
        assertThat(proposed.foreign())
                .singleElement()
                .satisfies(one -> assertThat(one.held()).isEqualTo(LEGACY));
        return proposed.digest();
    }

    private void assertRefused(Optional<String> digest, String... words) {
        Snapshot before = provider.look(Rounds.WWW);

        assertThat(adopt(digest))
                .isInstanceOfSatisfying(
                        RecordAdoption.Result.Refused.class,
                        refused -> assertThat(refused.why()).contains(words));

        assertThat(provider.look(Rounds.WWW)).isEqualTo(before);
        assertThat(events).isEmpty();
    }

    private RecordAdoption.Result adopt(Optional<String> digest) {
        return new ConfirmedAdoption(
                        () -> Optional.of(Rounds.allHealthy()),
                        () -> new TreeMap<>(Map.of(provider.id(), provider)),
                        replaced,
                        new OperatorWrites(leadership, Duration.ofSeconds(1)),
                        events::add,
                        () -> Rounds.NOW,
                        adopted::add,
                        "00000000000000aa")
                .adopt(Rounds.WWW, digest, "ops");
    }
}
