package dev.trimtab.controller.leadership;

import dev.trimtab.lease.LeaseRecord;
import dev.trimtab.store.PgBouncer;
import dev.trimtab.store.PostgresConnections;
import dev.trimtab.store.PostgresServer;
import dev.trimtab.store.StoreAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;

/** A new database with the leadership row, created by the store's migrations. */
record LeaseTable(PostgresServer server, String url) {
    static LeaseTable in(PostgresServer server) {
        LeaseTable table = new LeaseTable(server, server.newDatabase());
        try (var migration = LeaseTable.class.getResourceAsStream("/db/migration/V2__leadership.sql")) {
            table.run(new String(migration.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return table;
    }

    LeaseRecord way() {
        return at(server.port());
    }

    /** Connects through a pooler in front of the same server. */
    LeaseRecord way(PgBouncer pooler) {
        return at(pooler.port());
    }

    /** Connects to port 1, where nothing listens. */
    LeaseRecord nowhere() {
        return at(1);
    }

    private LeaseRecord at(int port) {
        StoreAddress.Postgres address = new StoreAddress.Postgres(
                List.of(new StoreAddress.Server("127.0.0.1", port)),
                url.substring(url.lastIndexOf('/') + 1),
                PostgresServer.USER,
                server.passwordFile(),
                Optional.empty());
        return new PostgresLease(new PostgresConnections(address), address.where());
    }

    /** Terminates all other sessions in this database and waits until they have ended. */
    void endSessions() {
        run("SELECT pg_terminate_backend(pid, 20000) FROM pg_stat_activity"
                + " WHERE datname = current_database() AND pid <> pg_backend_pid()");
    }

    String ask(String query) {
        try (Connection connection = server.connect(url);
                Statement statement = connection.createStatement();
                ResultSet answer = statement.executeQuery(query)) {
            return answer.next() ? answer.getString(1) : "";
        } catch (SQLException failed) {
            throw new IllegalStateException(failed);
        }
    }

    void run(String sql) {
        try (Connection connection = server.connect(url);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException failed) {
            throw new IllegalStateException(failed);
        }
    }
}
