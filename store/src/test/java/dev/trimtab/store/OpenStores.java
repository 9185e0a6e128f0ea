package dev.trimtab.store;

import dev.trimtab.contract.PlanStoreContract;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.port.PlanStore;
import dev.trimtab.operations.audit.AuditLink;
import dev.trimtab.operations.contract.AuditTrailContract;
import dev.trimtab.operations.contract.DrillStoreContract;
import dev.trimtab.operations.contract.InterventionStoreContract;
import dev.trimtab.operations.contract.NotificationStoreContract;
import dev.trimtab.operations.port.AuditTrail;
import dev.trimtab.operations.port.DrillStore;
import dev.trimtab.operations.port.InterventionStore;
import dev.trimtab.operations.port.NotificationStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Opens stores for tests, one for each controller, and runs the port contracts on them. */
final class OpenStores implements AutoCloseable {
    private final Deque<Store> open = new ArrayDeque<>();
    private final Map<String, Store> byController = new HashMap<>();
    final List<Event> events = new CopyOnWriteArrayList<>();

    Store open(StoreAddress address, Path state, String controller, Instant now) {
        Store store = Store.open(address, state, controller, () -> now, events::add);
        open.push(store);
        return store;
    }

    Store of(StoreAddress address, Path state, String controller, Instant now) {
        return byController.computeIfAbsent(controller, id -> open(address, state, id, now));
    }

    @Override
    public void close() {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    /** The address of a test's store, the same during the whole test. */
    interface Where {
        /** @param folder the test's own */
        StoreAddress of(Path folder);
    }

    /** Runs the contract of plans on a store whose address the subclass provides. */
    @SuppressWarnings("NullAway.Init") // set before each test
    abstract static class Plans extends PlanStoreContract {
        @TempDir
        Path folder;

        private final OpenStores stores = new OpenStores();
        private final Where where;

        Plans(Where where) {
            this.where = where;
        }

        @Override
        protected PlanStore store() {
            return stores.of(where.of(folder), folder, "a", NOW).plans();
        }

        @Override
        protected PlanStore reopened() {
            return stores.open(where.of(folder), folder, "anew", NOW).plans();
        }

        @AfterEach
        void close() {
            stores.close();
        }
    }

    @SuppressWarnings("NullAway.Init") // set before each test
    abstract static class Interventions extends InterventionStoreContract {
        @TempDir
        Path folder;

        private final OpenStores stores = new OpenStores();
        private final Where where;

        Interventions(Where where) {
            this.where = where;
        }

        @Override
        protected InterventionStore store() {
            return stores.of(where.of(folder), folder, "a", NOW).interventions();
        }

        @Override
        protected InterventionStore reopenedAt(Instant now) {
            return stores.open(where.of(folder), folder, "anew", now).interventions();
        }

        @AfterEach
        void close() {
            stores.close();
        }
    }

    @SuppressWarnings("NullAway.Init") // set before each test
    abstract static class Drills extends DrillStoreContract {
        @TempDir
        Path folder;

        private final OpenStores stores = new OpenStores();
        private final Where where;

        Drills(Where where) {
            this.where = where;
        }

        @Override
        protected DrillStore store() {
            return stores.of(where.of(folder), folder, "a", NOW).drills();
        }

        @Override
        protected DrillStore reopened() {
            return stores.open(where.of(folder), folder, "anew", NOW).drills();
        }

        @AfterEach
        void close() {
            stores.close();
        }
    }

    @SuppressWarnings("NullAway.Init") // set before each test
    abstract static class Notifications extends NotificationStoreContract {
        @TempDir
        Path folder;

        private final OpenStores stores = new OpenStores();
        private final Where where;

        Notifications(Where where) {
            this.where = where;
        }

        @Override
        protected NotificationStore store() {
            return stores.of(where.of(folder), folder, "a", NOW).notifications();
        }

        @Override
        protected NotificationStore reopened() {
            return stores.open(where.of(folder), folder, "anew", NOW).notifications();
        }

        @AfterEach
        void close() {
            stores.close();
        }
    }

    @SuppressWarnings("NullAway.Init") // set before each test
    abstract static class Audits extends AuditTrailContract {
        @TempDir
        Path folder;

        private final OpenStores stores = new OpenStores();
        private final Where where;

        Audits(Where where) {
            this.where = where;
        }

        @Override
        protected AuditTrail trail(String controller) {
            return stores.of(where.of(folder), folder, controller, NOW).audit();
        }

        @Override
        protected SortedMap<String, List<AuditLink>> chains() {
            try {
                return StoredAudit.read(where.of(folder));
            } catch (IOException missing) {
                throw new UncheckedIOException(missing);
            }
        }

        @AfterEach
        void close() {
            stores.close();
        }
    }
}
