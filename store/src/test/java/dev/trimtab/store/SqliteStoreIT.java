package dev.trimtab.store;

import java.nio.file.Path;
import org.junit.jupiter.api.Nested;

/** Runs the port contracts on the embedded store. */
class SqliteStoreIT {
    private static StoreAddress file(Path folder) {
        return new StoreAddress.Embedded(folder.resolve("trimtab.db"));
    }

    @Nested
    class Plans extends OpenStores.Plans {
        Plans() {
            super(SqliteStoreIT::file);
        }
    }

    @Nested
    class Interventions extends OpenStores.Interventions {
        Interventions() {
            super(SqliteStoreIT::file);
        }
    }

    @Nested
    class Drills extends OpenStores.Drills {
        Drills() {
            super(SqliteStoreIT::file);
        }
    }

    @Nested
    class Notifications extends OpenStores.Notifications {
        Notifications() {
            super(SqliteStoreIT::file);
        }
    }

    @Nested
    class Audits extends OpenStores.Audits {
        Audits() {
            super(SqliteStoreIT::file);
        }
    }
}
