package dev.trimtab.store;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;

/** Runs the port contracts on a real PostgreSQL server. */
class PostgresStoreIT {
    private static PostgresServer server;

    @BeforeAll
    static void start() {
        server = PostgresServer.start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    static StoreAddress.Postgres freshDatabase(PostgresServer server) {
        return server.address(server.newDatabase());
    }

    private static OpenStores.Where fresh() {
        StoreAddress address = freshDatabase(server);
        return folder -> address;
    }

    @Nested
    class Plans extends OpenStores.Plans {
        Plans() {
            super(fresh());
        }
    }

    @Nested
    class Interventions extends OpenStores.Interventions {
        Interventions() {
            super(fresh());
        }
    }

    @Nested
    class Drills extends OpenStores.Drills {
        Drills() {
            super(fresh());
        }
    }

    @Nested
    class Notifications extends OpenStores.Notifications {
        Notifications() {
            super(fresh());
        }
    }

    @Nested
    class Audits extends OpenStores.Audits {
        Audits() {
            super(fresh());
        }
    }
}
