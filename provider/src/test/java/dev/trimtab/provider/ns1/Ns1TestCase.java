package dev.trimtab.provider.ns1;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.ReadResult.Trouble;
import dev.trimtab.provider.server.ProviderTestCase;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;

/** Base class for tests with the fake service and an adapter. */
abstract class Ns1TestCase extends ProviderTestCase<FakeNs1, Ns1Provider> {
    protected static final SteeredName NAME = SteeredName.of("www." + Ns1Adapters.ZONE);
    protected static final String RECORD = NAME.withoutDot() + "/CNAME";

    private volatile InstantSource machine = InstantSource.system();

    /** The clock of the adapter and of the service. */
    protected final InstantSource clock = () -> machine.instant().plus(ahead);

    protected Path keyFile;

    @Override
    protected FakeNs1 openService() {
        return new FakeNs1(Ns1Adapters.ZONE, Ns1Adapters.RIGHT, clock);
    }

    @Override
    protected Ns1Provider openProvider() {
        keyFile = Ns1Adapters.write(folder.resolve("key"), Ns1Adapters.RIGHT);
        return Ns1Adapters.provider(vertx, clock, service.endpoint(), keyFile);
    }

    protected final Trouble trouble() {
        return trouble(NAME);
    }

    /** From now on, only {@link #ahead} moves the clock. */
    protected final void clockStands() {
        machine = InstantSource.fixed(Instant.now());
    }
}
