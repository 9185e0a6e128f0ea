package dev.trimtab.provider.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.trimtab.contract.SampleSets;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Confirmation;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.ReadResult.Trouble;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.verify.ServerAnswer;
import dev.trimtab.core.verify.Verification;
import dev.trimtab.core.verify.VerificationSchedule;
import dev.trimtab.dns.query.DnsjavaResolver;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/**
 * Base class for tests with a fake service and an adapter.
 *
 * @param <F> the service
 * @param <P> the adapter
 */
public abstract class ProviderTestCase<F extends FakeService<?>, P extends DnsProvider> extends SampleSets {
    protected static final Duration LONG = Duration.ofSeconds(10);

    protected final Vertx vertx = Vertx.vertx();

    @TempDir
    protected Path folder;

    /** How far the adapter's clock is ahead of the machine's. */
    protected volatile Duration ahead = Duration.ZERO;

    /** Alarms that the adapter raised about its credentials. */
    protected final List<String> alarms = new CopyOnWriteArrayList<>();

    protected F service;
    protected P provider;
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    protected abstract F openService();

    /** Called when {@link #service} is running. */
    protected abstract P openProvider();

    @BeforeEach
    final void open() {
        service = openService();
        provider = openProvider();
        log.start();
        ((Logger) LoggerFactory.getLogger("dev.trimtab")).addAppender(log);
    }

    @AfterEach
    final void shut() throws Exception {
        ((Logger) LoggerFactory.getLogger("dev.trimtab")).detachAppender(log);
        provider.close();
        service.close();
        vertx.close().toCompletionStage().toCompletableFuture().get(10, TimeUnit.SECONDS);
    }

    protected static Snapshot read(DnsProvider by, SteeredName name) {
        ReadResult result = by.read(name, LONG);
        if (result instanceof ReadResult.Read read) {
            return read.snapshot();
        }
        throw new AssertionError("cannot read " + name + ": " + result);
    }

    protected static Change planned(DnsProvider by, RecordSet wanted) {
        Proposal proposal = by.plan(wanted, read(by, wanted.name()));
        if (proposal instanceof Proposal.Write write) {
            return write.change();
        }
        throw new AssertionError("no write planned for " + wanted + ": " + proposal);
    }

    protected final WriteResult write(RecordSet wanted) {
        return provider.apply(planned(provider, wanted), LONG);
    }

    /** Writes with the priority of a failover. */
    protected final WriteResult writeFailover(RecordSet wanted) {
        return provider.apply(planned(provider, wanted), Priority.FAILOVER, LONG);
    }

    /**
     * Writes twice while the name servers keep the first version, and checks that verification reports this.
     *
     * @param held the service's state of a name
     */
    protected final void acceptedAndNotServed(SteeredName name, Function<SteeredName, Served> held) {
        write(set(name, 1, 10_000));
        Served before = held.apply(name);
        Change change = planned(provider, set(name, 2, 0, 10_000));

        assertThat(provider.apply(change, LONG)).isEqualTo(new WriteResult.Accepted());
        assertThat(provider.confirm(change, LONG)).isEqualTo(new Confirmation.Unsupported());
        assertThat(verified(change.wanted(), any -> before)).isInstanceOf(Verification.Diverged.class);
        assertThat(verified(change.wanted(), held)).isEqualTo(new Verification.Converged(1, 0));
    }

    /** Verifies at a time long after the write. */
    private static Verification verified(RecordSet wanted, Function<SteeredName, Served> answers) {
        SteeredName name = wanted.name();
        try (NameServer server = new NameServer(name.value(), answers)) {
            ServerAnswer seen = new DnsjavaResolver().ask(server.address(), name, wanted.type(), LONG);
            return Verification.of(
                    wanted,
                    VerificationSchedule.ONCE,
                    List.of(seen),
                    Instant.EPOCH,
                    Instant.EPOCH.plus(Duration.ofHours(1)));
        }
    }

    /** Why a name cannot be read. */
    protected final Trouble trouble(SteeredName name) {
        ReadResult result = provider.read(name, LONG);
        if (result instanceof ReadResult.Unreadable unreadable) {
            return unreadable.trouble();
        }
        throw new AssertionError("was read: " + result);
    }

    /** All alarms and log messages. */
    protected final String warnings() {
        return alarms + " "
                + log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }
}
