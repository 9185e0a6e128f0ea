package dev.trimtab.cli;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.spec.CredentialSpec;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.http.ClientVertx;
import dev.trimtab.provider.Adapters;
import dev.trimtab.provider.adapter.AdapterDefinition;
import io.vertx.core.Vertx;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the records of names at a DNS provider that no configuration contains yet. Writes nothing there. */
final class ProviderRecords {
    private static final Duration READ_MAX = Duration.ofSeconds(10);

    private ProviderRecords() {}

    /**
     * @param keyFile the file with the provider's key; empty to use the key in the environment
     * @throws CliFailure when the settings are wrong or a name cannot be read
     */
    static List<Snapshot> read(
            ProviderSpec provider, Optional<Path> keyFile, List<SteeredName> names, PrintWriter err) {
        List<Snapshot> found = new ArrayList<>();
        Vertx vertx = ClientVertx.open();
        try (DnsProvider adapter = open(vertx, provider, keyFile, err)) {
            for (SteeredName name : names) {
                switch (adapter.read(name, READ_MAX)) {
                    case ReadResult.Read read -> found.add(read.snapshot());
                    case ReadResult.Unreadable unreadable ->
                        throw new CliFailure(
                                unreadable.trouble() == ReadResult.Trouble.UNREACHABLE
                                        ? ExitCode.UNREACHABLE
                                        : unreadable.trouble() == ReadResult.Trouble.WRONG_KEY
                                                ? ExitCode.NOT_ALLOWED
                                                : ExitCode.ERROR,
                                name + ": " + unreadable.reason());
                }
            }
        } finally {
            vertx.close().await();
        }
        return found;
    }

    private static DnsProvider open(Vertx vertx, ProviderSpec provider, Optional<Path> keyFile, PrintWriter err) {
        Optional<CredentialSpec> credential = keyFile.map(path -> new CredentialSpec(
                provider.type(),
                "file",
                new TreeMap<>(Map.of("path", path.toAbsolutePath().toString()))));
        try {
            return new Adapters(
                            Optional.of(vertx),
                            System.getenv(),
                            InstantSource.system(),
                            (id, trouble) -> err.println("trimtab: " + trouble))
                    .open(new AdapterDefinition(provider, credential, Optional.empty(), new TreeMap<>()))
                    .orElseThrow();
        } catch (IllegalArgumentException badSetting) {
            throw new CliFailure(ExitCode.USAGE, String.valueOf(badSetting.getMessage()));
        }
    }
}
