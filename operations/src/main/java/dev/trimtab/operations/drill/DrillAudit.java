package dev.trimtab.operations.drill;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.audit.AuditLink;
import dev.trimtab.operations.audit.AuditSelection;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * The audit entries in the report of a run.
 *
 * @param links the oldest first
 * @param flaws a sentence for each entry that was found changed or missing
 * @param incomplete why some or all entries of the run are not among them
 */
public record DrillAudit(
        @JsonProperty("entries") List<AuditLink> links,
        @JsonProperty("flaws") List<String> flaws,
        @JsonProperty("incomplete") @JsonInclude(NON_ABSENT) Optional<String> incomplete) {
    public static final DrillAudit NONE = new DrillAudit(List.of(), List.of(), Optional.empty());

    /** A failover in mode {@code recommend} can have an approval for each name. */
    static final int ENTRIES_MAX = 1_000;

    public DrillAudit {
        links = List.copyOf(links);
        flaws = List.copyOf(flaws);
    }

    /** Reads the entries of a run, and checks each against its own hash. May block. */
    public static DrillAudit read(DrillRun run, BiFunction<AuditSelection, Integer, List<AuditLink>> select) {
        List<AuditLink> links;
        try {
            links = select.apply(selection(run), ENTRIES_MAX + 1);
        } catch (StoreException unavailable) {
            return new DrillAudit(
                    List.of(),
                    List.of(),
                    Optional.of("the audit entries are missing, because the store cannot be read: "
                            + unavailable.getMessage()));
        }
        List<AuditLink> shown = links.stream().limit(ENTRIES_MAX).toList();
        return new DrillAudit(
                shown,
                shown.stream().flatMap(link -> link.flaw().stream()).toList(),
                links.size() > ENTRIES_MAX
                        ? Optional.of("only the first " + ENTRIES_MAX
                                + " audit entries are shown; trimtab drill report --audit shows all")
                        : Optional.empty());
    }

    private static AuditSelection selection(DrillRun run) {
        return run.drill() instanceof Drill.RealFailover failover
                ? ofFailover(
                        run.id(),
                        failover.interventions(),
                        failover.names().stream().map(SteeredName::value).toList(),
                        failover.namesInAll(),
                        run.requestedAt(),
                        Optional.of(run.since()).filter(end -> run.ended()))
                : ofDrill(run.id());
    }

    /** The entries on a run and its findings. */
    public static AuditSelection ofDrill(String id) {
        return new AuditSelection(Set.of(id), Optional.empty());
    }

    /** Also those on its interventions, and those from its time on its names and the configuration. */
    public static AuditSelection ofFailover(
            String id,
            Collection<String> interventions,
            Collection<String> names,
            int namesInAll,
            Instant from,
            Optional<Instant> until) {
        Set<String> subjects = new HashSet<>(interventions);
        subjects.add(id);
        Set<String> listed = namesInAll > names.size() ? Set.of() : Set.copyOf(names);
        return new AuditSelection(subjects, Optional.of(new AuditSelection.Period(from, until, listed)));
    }
}
