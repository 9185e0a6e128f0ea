package dev.trimtab.controller;

import dev.trimtab.controller.leadership.LeadershipChoice;
import dev.trimtab.controller.leadership.LocalLeadership;
import dev.trimtab.core.port.EventSink;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.file.SmallFile;
import dev.trimtab.store.Store;
import dev.trimtab.store.StoreAddress;
import dev.trimtab.store.UnreadableStateException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the lock of a single controller and the store before steering starts. Without the store, the operators'
 * interventions are unknown. A single controller whose DNS server has answers keeps running and retries until the disk
 * or the file is repaired, because no other server answers its users. With several controllers, this one exits and the
 * others continue.
 */
record StoreOpening(Environment environment, InstantSource clock, EventSink events) {
    /** Pause between two attempts. */
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(2);

    /** An operation that may fail until an operator repairs something. */
    private interface Opening<T> {
        T open() throws IOException;
    }

    /** Competes for leadership. Empty when this is a single controller whose disk refuses the lock. */
    Optional<Leadership> leadership(Spec spec) throws IOException {
        try {
            return Optional.of(begin(spec));
        } catch (LocalLeadership.DiskRefusesException refused) {
            if (alone()) {
                return Optional.empty();
            }
            throw refused;
        }
    }

    /** @param answers whether the DNS server has records to answer with */
    Leadership retryLeadership(Spec spec, BooleanSupplier answers) throws IOException {
        return retryUntilOpen(() -> begin(spec), () -> true, answers);
    }

    private Leadership begin(Spec spec) throws IOException {
        return environment.leadership().begin(environment.state(), spec, environment.owner(), environment.store());
    }

    /** @param answers whether the DNS server has records to answer with */
    Store open(BooleanSupplier answers) throws IOException {
        return retryUntilOpen(
                () -> Store.open(
                        environment.store(),
                        environment.state(),
                        PersistentControllerName.in(environment.state()),
                        clock,
                        events),
                this::fileExists,
                answers);
    }

    private <T> T retryUntilOpen(Opening<T> opening, BooleanSupplier fileExists, BooleanSupplier answers)
            throws IOException {
        String lastPrinted = "";
        while (true) {
            try {
                if (lastPrinted.isEmpty() || fileExists.getAsBoolean()) {
                    return opening.open();
                }
            } catch (StoreException | UnreadableStateException | LocalLeadership.DiskRefusesException unusable) {
                if (!alone() || !answers.getAsBoolean()) {
                    throw unusable;
                }
                String why = String.valueOf(unusable.getMessage());
                if (!why.equals(lastPrinted)) {
                    System.err.println(
                            "trimtab-controller: " + why + ". The DNS server keeps answering with the last published"
                                    + " records. Steering and the API start once this is repaired");
                    lastPrinted = why;
                }
            }
            if (!pause()) {
                throw new IOException("stopped while its state could not be used: " + lastPrinted);
            }
        }
    }

    private boolean alone() {
        return environment.leadership().place() == LeadershipChoice.Place.LOCAL
                && environment.store() instanceof StoreAddress.Embedded;
    }

    /** While the file is missing, an operator is replacing it. Opening the store now would create an empty one. */
    private boolean fileExists() {
        return environment.store() instanceof StoreAddress.Embedded embedded && Files.exists(embedded.file());
    }

    /** Returns false when the process is shutting down. */
    private static boolean pause() {
        try {
            Thread.sleep(RETRY_PAUSE);
            return true;
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * The name of a controller's audit chain, kept in its state folder. Nothing else depends on it, so an empty or damaged
     * file is replaced and a new chain begins.
     */
    static final class PersistentControllerName {
        private static final Logger LOG = LoggerFactory.getLogger(PersistentControllerName.class);

        private PersistentControllerName() {}

        static String in(Path state) throws IOException {
            Path file = state.resolve("controller-name");
            if (Files.exists(file)) {
                String name = new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip();
                if (name.matches("[A-Za-z0-9.-]{1,200}")) {
                    return name;
                }
                LOG.warn("{} is damaged. This controller gets a new name and starts a new audit chain", file);
            }
            byte[] random = new byte[4];
            new SecureRandom().nextBytes(random);
            String fresh = host().replaceAll("[^A-Za-z0-9.-]", "-") + "-"
                    + HexFormat.of().formatHex(random);
            SmallFile.write(file, fresh + "\n");
            return fresh;
        }

        /** A machine whose host name cannot be resolved must still start. */
        private static String host() {
            try {
                return InetAddress.getLocalHost().getHostName();
            } catch (UnknownHostException nameless) {
                return "controller";
            }
        }
    }
}
