package dev.trimtab.operations.fake;

import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.audit.AuditEntry;
import dev.trimtab.operations.audit.AuditLink;
import dev.trimtab.operations.audit.AuditSelection;
import dev.trimtab.operations.port.AuditTrail;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The audit chains of all controllers in memory. */
public final class MemoryAudit {
    private final TreeMap<String, List<AuditLink>> chains = new TreeMap<>();

    private volatile boolean unreadable;

    /** From now on, a selection fails as in an outage of the store. */
    public void becomeUnreadable() {
        unreadable = true;
    }

    /** The trail of one controller. */
    public AuditTrail of(String controller) {
        return new Trail(controller);
    }

    private synchronized void add(String controller, AuditEntry entry, SortedMap<String, String> heads) {
        List<AuditLink> chain = chains.computeIfAbsent(controller, id -> new ArrayList<>());
        if (chain.stream().noneMatch(link -> link.entry().id().equals(entry.id()))) {
            Optional<AuditLink> last = chain.isEmpty() ? Optional.empty() : Optional.of(chain.getLast());
            chain.add(AuditLink.after(last, controller, entry, heads));
        }
    }

    /** Every chain, complete and in order. */
    public synchronized SortedMap<String, List<AuditLink>> chains() {
        TreeMap<String, List<AuditLink>> copy = new TreeMap<>(chains);
        copy.replaceAll((controller, chain) -> List.copyOf(chain));
        return copy;
    }

    private final class Trail implements AuditTrail {
        private final String controller;

        Trail(String controller) {
            this.controller = controller;
        }

        @Override
        public void append(AuditEntry entry) {
            add(controller, entry, new TreeMap<>());
        }

        @Override
        public void anchor(long fence, Instant now) {
            TreeMap<String, String> heads = new TreeMap<>();
            chains().forEach((other, chain) -> heads.put(other, chain.getLast().head()));
            heads.remove(controller);
            add(controller, new AuditEntry("leadership-" + fence, now, "trimtab", "leadership.gained", "", ""), heads);
        }

        @Override
        public List<AuditLink> select(AuditSelection selection, int most) {
            if (unreadable) {
                throw StoreException.refused("the disk is gone", new IllegalStateException("as the test says"));
            }
            return chains().values().stream()
                    .flatMap(List::stream)
                    .filter(link -> selection.contains(link.entry()))
                    .sorted(Comparator.comparing(link -> link.entry().at()))
                    .limit(most)
                    .toList();
        }
    }
}
