package dev.trimtab.operations.status;

import dev.trimtab.core.records.Generation;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.sync.SyncStatus;
import java.util.Collection;
import java.util.List;

/**
 * How many providers of a name have accepted its published plan. One provider is enough for the plan to count as
 * published. The others are retried, and resolvers that query them get the old answer in the meantime.
 *
 * @param generation of the plan
 * @param holding providers that hold this plan, or a newer one of ours
 * @param behind the other providers, with their problems
 * @param certain false if one of them may have accepted the plan before this controller started
 */
public record ProviderAcceptance(Generation generation, int holding, List<SyncStatus> behind, boolean certain) {
    public ProviderAcceptance {
        behind = List.copyOf(behind);
    }

    /** For a name that has a published plan. */
    public static ProviderAcceptance of(NameView name) {
        Collection<SyncStatus> syncStatuses = name.syncStatuses().values();
        Generation generation = name.publication().orElseThrow().generation();
        List<SyncStatus> behind = syncStatuses.stream()
                .filter(syncStatus -> syncStatus.state() == SyncStatus.State.BLOCKED
                        || syncStatus.generation().compareTo(generation) < 0)
                .toList();
        boolean certain = name.plannedSinceStart() || behind.stream().noneMatch(SyncStatus::neverRead);
        return new ProviderAcceptance(generation, syncStatuses.size() - behind.size(), behind, certain);
    }

    /**
     * A description. Resolvers use the name servers of a zone about equally, so the old answer is estimated from the
     * number of providers.
     */
    public String sentence() {
        int all = holding + behind.size();
        if (behind.isEmpty()) {
            return "accepted by " + (all == 1 ? "its provider" : "all " + all + " providers");
        }
        String who = String.join(
                ", ",
                behind.stream()
                        .map(syncStatus -> syncStatus.provider()
                                + (syncStatus.trouble().isEmpty() ? "" : ": " + syncStatus.trouble()))
                        .toList());
        String resolvers = holding == 0 ? "all resolvers" : "about " + part(behind.size(), all) + " of the resolvers";
        return certain
                ? "accepted by " + holding + " of " + all + " providers: " + resolvers + " still get the old answer ("
                        + who + ")"
                : "confirmed by " + holding + " of " + all + " providers since this controller started: " + resolvers
                        + " may get an older answer (" + who + ")";
    }

    private static String part(int some, int all) {
        return 2 * some == all ? "half" : 3 * some == all ? "a third" : 100 * some / all + " %";
    }
}
