package dev.trimtab.provider.several;

import dev.trimtab.clock.OtherClocks;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.provider.powerdns.PowerDnsProvider;
import dev.trimtab.provider.rfc2136.Rfc2136Provider;
import dev.trimtab.provider.server.BindServer;
import dev.trimtab.provider.server.Definitions;
import dev.trimtab.provider.server.PowerDnsServer;
import dev.trimtab.provider.server.ProviderFixture;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Adapters for servers that run on this machine. */
final class RealServers {
    static final String ZONE = "steer.example.com.";
    static final ProviderId BIND = new ProviderId("bind");
    static final ProviderId POWERDNS = new ProviderId("powerdns");

    private RealServers() {}

    static DnsProvider of(PowerDnsServer server, Path folder) {
        return new PowerDnsProvider(
                Definitions.withFile(
                        spec(POWERDNS, "powerdns", Map.of("url", server.api().toString())),
                        key(folder.resolve("powerdns"), server.apiKey())),
                server.environment());
    }

    static DnsProvider of(BindServer server, Path folder) {
        Map<String, String> settings =
                Map.of("server", "127.0.0.1:" + server.address().getPort(), "keyName", server.keyName());
        return new Rfc2136Provider(
                Definitions.withFile(spec(BIND, "rfc2136", settings), key(folder.resolve("bind"), server.secret())),
                new OtherClocks());
    }

    private static Path key(Path file, String text) {
        try {
            return Files.writeString(file, text);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static ProviderSpec spec(ProviderId id, String type, Map<String, String> settings) {
        return new ProviderSpec(id, type, ZONE, Optional.of("key"), new TreeMap<>(settings));
    }

    static ProviderFixture powerDns(Path folder) {
        // Otherwise each write waits for the disk, which is not tested here.
        PowerDnsServer server = PowerDnsServer.start(ZONE, "gsqlite3-pragma-synchronous=0");
        return new Running(of(server, folder), server);
    }

    static ProviderFixture bind(Path folder) {
        BindServer server = BindServer.start(ZONE);
        return new Running(of(server, folder), server);
    }

    /** A server without a rate limit. */
    private record Running(DnsProvider provider, AutoCloseable server) implements ProviderFixture {
        @Override
        public String zone() {
            return ZONE;
        }

        @Override
        public int refusals() {
            return 0;
        }

        @Override
        public void close() {
            provider.close();
            try {
                server.close();
            } catch (Exception failed) {
                throw new IllegalStateException(failed);
            }
        }
    }
}
