package dev.trimtab.store;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.port.PlanStore.Memory;
import dev.trimtab.core.port.StoreException;
import dev.trimtab.operations.audit.AuditLink;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.result.FailureText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jdbi.v3.core.Handle;

/**
 * Restores a backup into a store in one transaction. Data that only the store has is kept. Plans that are older than
 * the newest generation in the store are skipped, because DNS already has the newer one.
 */
public final class Restore {
    /** The file beside the store that a running controller keeps locked. */
    private static final String FENCE = "fence";

    private Restore() {}

    /**
     * What was restored.
     *
     * @param notes sentences about what was skipped and why
     */
    public record Result(Backup.Counts restored, List<String> notes) {}

    /**
     * Restores a backup.
     *
     * @param replace whether to restore into a store that contains data or is damaged; a damaged file is kept under
     *     another name
     * @throws IOException with a sentence for the operator when the backup or the store cannot be used
     * @throws StoreException when the transaction failed
     */
    public static Result from(Path file, StoreAddress address, boolean replace, Instant now) throws IOException {
        // Verify the whole backup before changing anything.
        BackupFile.read(file, node -> {});
        List<String> notes = new ArrayList<>();
        try (ExclusiveUse exclusive = ExclusiveUse.on(address);
                Database database = prepared(address, replace, now, notes)) {
            if (address instanceof StoreAddress.Embedded embedded) {
                giveToOwnerOfFolder(embedded.file(), notes);
            }
            return database.run(handle -> into(handle, database, file, replace, notes));
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
    }

    private static Database prepared(StoreAddress address, boolean replace, Instant now, List<String> notes)
            throws IOException {
        Database database = Database.ofCommand(address);
        try {
            database.prepare();
            return database;
        } catch (StoreException unusable) {
            database.close();
            if (!replace || !(address instanceof StoreAddress.Embedded embedded) || !Files.exists(embedded.file())) {
                throw unusable;
            }
            String end = ".damaged-" + now.toEpochMilli();
            for (String part : List.of("", "-wal", "-shm")) {
                Path old = embedded.file().resolveSibling(embedded.file().getFileName() + part);
                if (Files.exists(old)) {
                    Files.move(old, old.resolveSibling(old.getFileName() + end), StandardCopyOption.ATOMIC_MOVE);
                }
            }
            notes.add(unusable.getMessage() + "; the old file is kept as " + embedded.file() + end);
            Database anew = Database.ofCommand(address);
            anew.prepare();
            return anew;
        }
    }

    /** Root often restores for a controller that runs as another user, who could not write root's files. */
    private static void giveToOwnerOfFolder(Path store, List<String> notes) throws IOException {
        Path folder = Objects.requireNonNull(store.toAbsolutePath().getParent(), "a file lies in a folder");
        UserPrincipal owner = Files.getOwner(folder);
        String name = store.getFileName().toString();
        try {
            for (String written : List.of(name, name + "-wal", name + "-shm", FENCE)) {
                FileOwnerAttributeView file = Files.getFileAttributeView(
                        folder.resolve(written), FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS);
                if (Files.exists(folder.resolve(written))
                        && file.getOwner().getName().equals("root")
                        && !file.getOwner().equals(owner)) {
                    file.setOwner(owner);
                }
            }
        } catch (FileSystemException refused) {
            notes.add(store + " belongs to root and its folder to " + owner.getName() + " ("
                    + FailureText.about(store, refused) + "): give it to the user who runs the controller");
        }
    }

    private static Result into(Handle handle, Database database, Path file, boolean replace, List<String> before) {
        List<String> notes = new ArrayList<>(before);
        long existing = handle.createQuery(
                        "SELECT (SELECT COUNT(*) FROM plan) + (SELECT COUNT(*) FROM intervention)"
                                + " + (SELECT COUNT(*) FROM drill_run) + (SELECT COUNT(*) FROM configuration) + (SELECT COUNT(*) FROM audit) + (SELECT COUNT(*) FROM decision)")
                .mapTo(Long.class)
                .one();
        if (existing > 0 && !replace) {
            throw StoreException.refused(
                    database.where() + " already contains " + existing + " rows: use --replace to restore into it."
                            + " Data that only the store has is kept, and older plans do not replace newer ones",
                    new IllegalStateException("not empty"));
        }
        removeDamaged(handle, "intervention", notes);
        removeDamaged(handle, "drill_run", notes);
        long known = Backup.fence(handle);
        SortedMap<SteeredName, Memory> plans = new TreeMap<>();
        SortedMap<SteeredName, JsonNode> stored = new TreeMap<>();
        SortedMap<String, Long> unknownRows = new TreeMap<>();
        SortedMap<String, List<AuditLink>> chains = new TreeMap<>();
        long[] counts = new long[5];
        JsonNode head;
        try {
            head = BackupFile.read(file, node -> {
                switch (node.path("row").asText()) {
                    case "plan" -> {
                        SteeredName name = SteeredName.of(node.path("name").asText());
                        plans.put(name, PlanningStateJson.read(name, node.path("memory")));
                        stored.put(name, node.path("memory"));
                    }
                    case "intervention" -> counts[1] += intervention(handle, node.path("body")) ? 1 : 0;
                    case "drill-run" -> {
                        Optional<DrillRun> run = drillRun(node.path("body"));
                        if (run.isEmpty()) {
                            unknownRows.merge("drill-run", 1L, Long::sum);
                        } else if (SqlDrills.insert(handle, run.get(), node.path("body"))) {
                            counts[3]++;
                        }
                    }
                    case "configuration", "damaged-configuration" -> counts[4] += configuration(handle, node) ? 1 : 0;
                    case "decision" -> counts[2] += decision(handle, node);
                    case "audit" -> {
                        AuditLink link = Backup.link(node);
                        chains.computeIfAbsent(link.controller(), id -> new ArrayList<>())
                                .add(link);
                    }
                    default -> unknownRows.merge(node.path("row").asText(), 1L, Long::sum);
                }
            });
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        unknownRows.forEach((kind, count) -> notes.add(
                count + " rows of kind " + kind + " are skipped: a later version stored them; keep the backup file"));
        EarlierTargets.add(handle, earlierTargets(head, plans));
        head.path(Backup.REPLACED_RECORDS)
                .forEach(node -> SqlReplacedRecords.restore(
                        handle, SqlReplacedRecords.Row.of(replacedRecords(node).records())));
        head.path(Backup.DAMAGED_REPLACED_RECORDS)
                .forEach(node -> SqlReplacedRecords.restore(handle, replacedRecords(node)));
        EnrolledKeys.rows(head.path(Backup.ENROLLED_KEYS)).forEach(row -> EnrolledKeys.restore(handle, row));
        counts[0] =
                plans(handle, plans, stored, Math.max(known, head.path("fence").asLong()), known, notes);
        long audited = 0;
        for (var chain : chains.entrySet()) {
            audited += audit(handle, chain.getKey(), chain.getValue(), notes);
        }
        // Makes running controllers read everything again.
        handle.execute(
                "UPDATE revision SET removals = removals + 1, interventions = interventions + 1, drills = drills + 1"
                        + " WHERE id = 1");
        return new Result(new Backup.Counts(counts[0], counts[1], counts[3], counts[4], counts[2], audited), notes);
    }

    /** Removes damaged rows, which are ignored anyway and would block the backup's rows with the same ids. */
    private static void removeDamaged(Handle handle, String table, List<String> notes) {
        List<String> damaged = handle.createQuery("SELECT id, body, seal FROM " + table)
                .map((row, context) -> RowChecksum.matches(row.getString(3), row.getString(1), row.getString(2))
                        ? ""
                        : row.getString(1))
                .list();
        damaged.removeIf(String::isEmpty);
        damaged.forEach(id -> {
            handle.execute("DELETE FROM " + table + " WHERE id = ?", id);
            notes.add(id + " was damaged and is replaced by the backup's copy, if there is one");
        });
    }

    /** An earlier version knew all targets in its backup. */
    private static Set<TargetId> earlierTargets(JsonNode head, SortedMap<SteeredName, Memory> plans) {
        Set<TargetId> targets = new TreeSet<>();
        if (head.has(Backup.EARLIER_TARGETS)) {
            head.get(Backup.EARLIER_TARGETS)
                    .forEach(target -> targets.add(new TargetId(
                            SteeredName.of(target.path(0).asText()),
                            new CdnId(target.path(1).asText()))));
        } else {
            plans.forEach((name, memory) -> targets.addAll(EarlierTargets.of(name, memory)));
        }
        return targets;
    }

    private static SqlReplacedRecords.Row replacedRecords(JsonNode node) {
        return Backup.JSON.read(node, SqlReplacedRecords.Row.class);
    }

    private static long plans(
            Handle handle,
            SortedMap<SteeredName, Memory> plans,
            SortedMap<SteeredName, JsonNode> backup,
            long fence,
            long known,
            List<String> notes) {
        plans.entrySet().removeIf(entry -> {
            long planFence = entry.getValue().generation().fence();
            if (planFence < known) {
                notes.add("the plan of " + entry.getKey() + ", generation "
                        + entry.getValue().generation() + ", is skipped: a leader with fence " + known
                        + " has written since, so the plan is read from DNS instead");
            }
            return planFence < known;
        });
        handle.execute("UPDATE revision SET plans = plans + 1, fence = ? WHERE id = 1", fence);
        long revision = handle.createQuery("SELECT plans FROM revision WHERE id = 1")
                .mapTo(Long.class)
                .one();
        Set<SteeredName> stored = SqlPlans.put(handle, plans, backup, revision);
        plans.keySet().stream()
                .filter(name -> !stored.contains(name))
                .forEach(name -> notes.add("the plan of " + name + " is skipped: the store has a newer one"));
        return stored.size();
    }

    private static boolean intervention(Handle handle, JsonNode stored) {
        return SqlInterventions.insert(handle, StoredInterventionJson.read(stored), stored);
    }

    /** Empty for a drill of an unknown kind. */
    private static Optional<DrillRun> drillRun(JsonNode stored) {
        try {
            return Optional.of(DrillJson.read(stored));
        } catch (IllegalArgumentException unknown) {
            return Optional.empty();
        }
    }

    private static boolean configuration(Handle handle, JsonNode node) {
        Configurations.Revision revision = Backup.JSON.read(node, Configurations.Revision.class);
        String seal = node.path("seal").asText(RowChecksum.of(Long.toString(revision.number()), revision.text()));
        return Configurations.insert(handle, revision, seal);
    }

    private static int decision(Handle handle, JsonNode node) {
        Backup.DecisionRow row = Backup.JSON.read(node, Backup.DecisionRow.class);
        return handle.execute(
                "INSERT INTO decision (controller, at_ms, position, name, type, sentence, facts)"
                        + " VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
                row.controller(),
                row.at(),
                row.position(),
                row.name(),
                row.type(),
                row.sentence(),
                row.facts().toString());
    }

    /**
     * Appends the missing end of a controller's audit chain. A chain that differs from the one in the store is skipped,
     * because mixing both would break the hashes.
     */
    private static long audit(Handle handle, String controller, List<AuditLink> chain, List<String> notes) {
        List<AuditLink> stored = SqlAudit.chains(handle).getOrDefault(controller, List.of());
        int common = Math.min(stored.size(), chain.size());
        if (!stored.subList(0, common).equals(chain.subList(0, common))) {
            notes.add("the audit of " + controller + " is skipped, because the store has a different chain for it;"
                    + " keep the backup file");
            return 0;
        }
        List<AuditLink> rest = chain.subList(common, chain.size());
        rest.forEach(link -> SqlAudit.insert(handle, link));
        return rest.size();
    }

    /**
     * Makes sure that no controller uses the embedded store during the restore: a controller holds a lock on its fence
     * file.
     */
    private record ExclusiveUse(List<AutoCloseable> locks) implements AutoCloseable {
        static ExclusiveUse on(StoreAddress address) throws IOException {
            List<AutoCloseable> locks = new ArrayList<>();
            if (address instanceof StoreAddress.Embedded embedded) {
                Path fence = embedded.file().resolveSibling(FENCE);
                FileChannel channel = FileChannel.open(fence, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                locks.add(channel);
                if (!locked(channel)) {
                    channel.close();
                    throw new IOException("a controller is using " + embedded.file() + ": stop it first");
                }
            }
            return new ExclusiveUse(locks);
        }

        private static boolean locked(FileChannel channel) throws IOException {
            try {
                return channel.tryLock() != null;
            } catch (OverlappingFileLockException inThisProcess) {
                return false;
            }
        }

        @Override
        public void close() throws IOException {
            for (AutoCloseable one : locks) {
                try {
                    one.close();
                } catch (IOException failed) {
                    throw failed;
                } catch (Exception failed) {
                    throw new IOException(failed);
                }
            }
        }
    }
}
