package dev.trimtab.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.operations.port.ReplacedRecordStore.ReplacedRecords;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecentReplacedRecordsTest {
    private static final Instant NOW = Instant.parse("2026-11-25T10:00:00Z");

    private final OpenStores stores = new OpenStores();

    @TempDir
    Path folder;

    @AfterEach
    void close() {
        stores.close();
    }

    @Test
    void recent_records_are_known_after_a_restart() throws Exception {
        StoreAddress file = new StoreAddress.Embedded(folder.resolve("trimtab.db"));
        Store before = stores.open(file, folder, "a", NOW);
        before.replacedRecords().put(List.of(at(1), at(3)));
        before.close();

        assertThat(stores.open(file, folder, "a", NOW).replacedRecords().after(NOW.plusSeconds(2)))
                .contains(List.of(at(3)));
    }

    private static ReplacedRecords at(int second) {
        return new ReplacedRecords(
                SteeredName.of("www.example.com"), new ProviderId("dns"), NOW.plusSeconds(second), "ops", "old");
    }
}
