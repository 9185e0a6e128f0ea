package dev.trimtab.controller.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.lease.LeaseRecord;
import dev.trimtab.lease.LeaseRecord.Held;
import dev.trimtab.lease.LeaseRecord.Reading;
import dev.trimtab.lease.LeaseRecord.Writing;
import dev.trimtab.store.PgBouncer;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The leadership row through a real PgBouncer, where a connection has no fixed session. */
@Tag("slow")
class PooledLeaseIT extends PostgresLeaseIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static Optional<PgBouncer> pooler = Optional.empty();

    @BeforeAll
    static void pool() {
        pooler = Optional.of(PgBouncer.before(server(), "transaction"));
    }

    @AfterAll
    static void unpool() {
        pooler.ifPresent(PgBouncer::close);
    }

    @Override
    protected LeaseRecord way() {
        return table.way(pooler.orElseThrow());
    }

    /** The pooler provides another session without an error. */
    @Test
    @Override
    void a_closed_connection_is_replaced() {
        try (LeaseRecord one = way()) {
            Held held = new Held("one/1", 7, Duration.ofMinutes(1), 1);
            Writing written = one.write(held, ((Reading.Found) one.read(TIMEOUT)).version(), TIMEOUT);
            table.endSessions();
            assertThat(((Reading.Found) one.read(TIMEOUT)).held()).contains(held);
            table.endSessions();
            Held updateZones = new Held("one/1", 7, Duration.ofMinutes(1), 2);
            assertThat(one.write(updateZones, ((Writing.Written) written).version(), TIMEOUT))
                    .isInstanceOf(Writing.Written.class);
        }
    }

    @Test
    void a_renewal_is_durable_and_does_not_wait_forever_for_a_lock() {
        // A trigger records the settings of each transaction.
        table.run("""
            ALTER ROLE trimtab SET synchronous_commit = off;
            CREATE TABLE seen (settings text);
            CREATE FUNCTION see() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
              INSERT INTO seen VALUES (current_setting('synchronous_commit') || ' ' || current_setting('lock_timeout')
                || ' ' || current_setting('statement_timeout'));
              RETURN NEW; END $$;
            CREATE TRIGGER see BEFORE INSERT OR UPDATE ON leadership FOR EACH ROW EXECUTE FUNCTION see();
            """);
        try (LeaseRecord one = way()) {
            String version = ((Reading.Found) one.read(TIMEOUT)).version();
            for (int turn = 1; turn <= 5; turn++) {
                // The next session has default settings.
                table.endSessions();
                Writing written = one.write(new Held("one/1", 7, Duration.ofMinutes(1), turn), version, TIMEOUT);
                version = ((Writing.Written) written).version();
            }
        } finally {
            table.run("ALTER ROLE trimtab RESET synchronous_commit");
        }
        assertThat(table.ask("SELECT string_agg(DISTINCT settings, ', ') || ' ' || count(*) FROM seen"))
                .isEqualTo("on 2s 5s 5");
    }
}
