package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The disk of a single controller with the embedded DNS server becomes read-only. */
@Tag("operators")
class ReadOnlyDiskIT {
    @TempDir
    Path folder;

    @Test
    void users_leave_a_failing_edge_and_do_not_return_after_a_restart() throws Exception {
        SmallFleet newFleet = new SmallFleet(folder, 1, 1, 3, "-Xmx160m");
        Path zones = Files.createDirectories(newFleet.state(0).resolve("dns"));
        try (ReadOnlyMount state = ReadOnlyMount.of(newFleet.state(0));
                ReadOnlyMount dns = ReadOnlyMount.of(zones);
                SmallFleet fleet = newFleet) {
            fleet.start(0);
            fleet.watch();
            fleet.await("both edges to be served", () -> fleet.serves(0, SmallFleet.EDGE_A, SmallFleet.EDGE_B));

            dns.makeReadOnly();
            fleet.vantages().forEach(vantage -> vantage.seesFailing("edge-a"));
            fleet.await("users to leave edge-a", () -> fleet.serves(0, SmallFleet.EDGE_B));
            fleet.await(
                    "the controller to report the read-only disk",
                    () -> fleet.get(0, "/readyz").contains("Read-only file system"));
            assertThat(fleet.status(0)).contains("Make the disk of TRIMTAB_STATE writable");

            fleet.kill(0);
            state.makeReadOnly();
            fleet.start(0);
            fleet.await("the answers from before the restart", () -> fleet.serves(0, SmallFleet.EDGE_B));
            fleet.await(
                    "the controller to log why it does nothing else",
                    () -> fleet.controller(0).output().contains("make sure that its disk is writable"));

            state.makeWritable();
            dns.makeWritable();
            fleet.await(
                    "the controller to recover", () -> fleet.get(0, "/readyz").contains("\"ready\":true"));
            assertThat(fleet.serves(0, SmallFleet.EDGE_B)).isTrue();
            fleet.await(
                    "the zones to be on disk", () -> !fleet.get(0, "/readyz").contains("cannot be written"));
            fleet.vantages().forEach(vantage -> vantage.seesHealthy("edge-a"));
            fleet.await("users to return to edge-a", () -> fleet.serves(0, SmallFleet.EDGE_A, SmallFleet.EDGE_B));
        }
    }
}
