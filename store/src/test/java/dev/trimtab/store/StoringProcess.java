package dev.trimtab.store;

import dev.trimtab.contract.PlanStoreContract;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.contract.InterventionStoreContract;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A process that stores plans and drains in turn and prints a line for each one once it is stored, until it is killed
 * or a write is refused.
 */
final class StoringProcess {
    static final int NAMES = 7;
    static final Instant NOW = Instant.parse("2026-11-25T10:00:00Z");

    private StoringProcess() {}

    static SteeredName name(long sequence) {
        return SteeredName.of("n" + sequence % NAMES + ".steer.example.com");
    }

    /** Arguments: folder, first number, and for PostgreSQL also host, port, database and password file. */
    public static void main(String[] arguments) {
        Path folder = Path.of(arguments[0]);
        StoreAddress address = arguments.length == 2
                ? new StoreAddress.Embedded(folder.resolve("trimtab.db"))
                : new StoreAddress.Postgres(
                        List.of(new StoreAddress.Server(arguments[2], Integer.parseInt(arguments[3]))),
                        arguments[4],
                        PostgresServer.USER,
                        Path.of(arguments[5]),
                        Optional.empty());
        try {
            Store store = Store.open(address, folder, "child", () -> NOW, event -> {});
            for (long i = Long.parseLong(arguments[1]); ; i++) {
                store.plans().putAll(1, new TreeMap<>(Map.of(name(i), PlanStoreContract.memory(name(i), 1, i, "a"))));
                System.out.println("plan " + i);
                store.interventions().put(InterventionStoreContract.drain("drain-" + i, NOW));
                System.out.println("drain " + i);
            }
        } catch (StoreException refused) {
            System.out.println("refused " + refused.getMessage());
            Runtime.getRuntime().halt(3);
        }
    }
}
