package dev.trimtab.operations.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.operations.audit.AuditEntry;
import dev.trimtab.operations.audit.AuditLink;
import dev.trimtab.operations.audit.AuditSelection;
import dev.trimtab.operations.port.AuditTrail;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The tests for every {@link AuditTrail}. */
public abstract class AuditTrailContract {
    protected static final Instant NOW = Instant.parse("2026-11-25T10:00:00Z");

    /** The trail of the given controller. All controllers share one store. */
    protected abstract AuditTrail trail(String controller);

    /** Every chain in that store, complete and in order. */
    protected abstract SortedMap<String, List<AuditLink>> chains();

    protected static AuditEntry entry(String id) {
        return new AuditEntry(
                id, NOW.plusMillis(id.hashCode() & 0xff), "ops", "drain.start", "drain-1", "because: \"ü\"");
    }

    @Test
    void each_controller_has_its_own_chain_of_entries() {
        trail("a").append(entry("1"));
        trail("a").append(entry("2"));
        trail("b").append(entry("3"));
        assertThat(chains()).containsOnlyKeys("a", "b");
        assertThat(chains().get("a")).extracting(AuditLink::entry).containsExactly(entry("1"), entry("2"));
        assertThat(AuditLink.flaws(chains())).isEmpty();
    }

    @Test
    void a_selection_has_the_entries_on_its_subjects_and_those_of_its_period() {
        trail("b").append(new AuditEntry("earlier", NOW.minusSeconds(9), "ops", "drain.start", "drain-1", ""));
        trail("a").append(new AuditEntry("too early", NOW.minusSeconds(1), "ops", "name.approve", "www.", ""));
        trail("a").append(new AuditEntry("named", NOW, "ops", "name.approve", "www.", ""));
        trail("a").append(new AuditEntry("other name", NOW, "ops", "name.approve", "shop.", ""));
        trail("a").append(new AuditEntry("unrelated", NOW, "ops", "access.denied", "POST /v1/drains", ""));
        trail("a").append(new AuditEntry("config", NOW.plusSeconds(5), "ops", "config.apply", "7", ""));
        trail("a").append(new AuditEntry("too late", NOW.plusSeconds(6), "ops", "config.apply", "8", ""));
        AuditSelection selection = new AuditSelection(
                Set.of("drain-1"),
                Optional.of(new AuditSelection.Period(NOW, Optional.of(NOW.plusSeconds(5)), Set.of("www."))));

        assertThat(trail("a").select(selection, 9))
                .extracting(link -> link.entry().id())
                .containsExactly("earlier", "named", "config");
        assertThat(trail("a").select(selection, 2)).hasSize(2);
        assertThat(trail("a").select(new AuditSelection(Set.of("drain-1"), Optional.empty()), 9))
                .hasSize(1);
    }

    @Test
    void a_repeated_entry_is_stored_once() {
        trail("a").append(entry("1"));
        trail("a").append(entry("1"));
        assertThat(chains().get("a")).hasSize(1);
    }

    @Test
    void a_new_leader_links_all_chains() {
        trail("a").append(entry("1"));
        trail("b").append(entry("2"));
        trail("b").anchor(7, NOW);
        AuditLink anchor = chains().get("b").get(1);
        assertThat(anchor.entry().action()).isEqualTo("leadership.gained");
        assertThat(anchor.heads())
                .containsOnlyKeys("a")
                .containsEntry("a", chains().get("a").get(0).head());
        assertThat(AuditLink.flaws(chains())).isEmpty();
    }

    @Test
    void changed_missing_and_truncated_entries_are_found() {
        trail("a").append(entry("1"));
        trail("a").append(entry("2"));
        trail("b").anchor(7, NOW);
        trail("a").append(entry("3"));
        TreeMap<String, List<AuditLink>> chains = new TreeMap<>(chains());
        List<AuditLink> whole = List.copyOf(chains.get("a"));
        assertThat(AuditLink.flaws(chains)).isEmpty();

        chains.put("a", whole.subList(0, 1));
        assertThat(AuditLink.flaws(chains)).singleElement().asString().contains("entry 2", "b recorded", "is missing");
        chains.put("a", List.of(whole.get(0), whole.get(2)));
        assertThat(AuditLink.flaws(chains)).anySatisfy(flaw -> assertThat(flaw).contains("entry 2 is missing"));
        List<AuditLink> changed = new ArrayList<>(whole);
        AuditLink old = whole.get(1);
        AuditEntry other = new AuditEntry("2", NOW, "somebody", "drain.start", "drain-1", "another reason");
        changed.set(1, new AuditLink("a", 2, old.previous(), other, old.heads(), old.hash()));
        chains.put("a", changed);
        assertThat(AuditLink.flaws(chains)).containsExactly("audit of a: entry 2 was changed");
    }
}
