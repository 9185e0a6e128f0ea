package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.controller.http.RunningApi;
import dev.trimtab.operations.audit.AuditEntry;
import dev.trimtab.operations.contract.DrillStoreContract;
import dev.trimtab.store.Store;
import dev.trimtab.store.StoreAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reports and findings on the command line. */
class DrillReportCommandIT {
    @TempDir
    Path directory;

    private RunningApi api;

    @BeforeEach
    void start() throws Exception {
        api = new RunningApi(directory);
        api.drills.put(DrillStoreContract.failover("failover-1", api.now.get()));
    }

    @AfterEach
    void stop() {
        api.close();
    }

    private String drill(String words) {
        List<String> all = new ArrayList<>(List.of(("drill " + words).split(" ", -1)));
        all.addAll(List.of("--server", api.url, "--token-file", api.tokenFile.toString()));
        CommandResult result = CommandResult.of(all.toArray(String[]::new));
        assertThat(result.exit()).as(result.err()).isZero();
        return result.out();
    }

    @Test
    void findings_are_added_assigned_and_closed() {
        assertThat(drill("report failover-1")).contains("exposed: up to 100 %", "approved by on-call", "needs-owner");

        assertThat(drill("finding add failover-1 --text slow --owner web --due 2027-02-01 --dry-run"))
                .contains("slow");
        assertThat(drill("finding assign failover-1 objective-1 --owner dns --due 2027-02-01"))
                .doesNotContain("needs-owner", "slow");
        assertThat(drill("finding close failover-1 1 --note copied")).contains("closed");
    }

    @Test
    void audit_entries_come_from_the_api_and_on_request_from_the_store() throws Exception {
        Path state = Files.createDirectory(directory.resolve("state"));
        Instant now = api.now.get();
        try (Store store = Store.open(
                new StoreAddress.Embedded(state.resolve("trimtab.db")), state, "one", () -> now, event -> {})) {
            store.audit().append(new AuditEntry("1", now, "ops", "drain.start", "drain-1", "<ours>"));
            store.audit().append(new AuditEntry("2", now, "ops", "drain.start", "drain-2", "unrelated"));
            store.audit()
                    .append(new AuditEntry(
                            "3", now, "on-call", "name.approve", "www.steer.example.com.", "plan approved"));
        }
        Path page = directory.resolve("report.html");
        Path json = directory.resolve("report.json");

        api.audit.append(new AuditEntry("4", now, "ops", "drain.extend", "drain-1", "through the API"));

        assertThat(drill("report failover-1 --html " + page)).contains("through the API");
        assertThat(json).doesNotExist();
        assertThat(Files.readString(page)).contains("through the API");

        drill("report failover-1 --html " + page + " --json " + json + " --audit --state " + state);
        assertThat(Files.readString(page))
                .contains("&lt;ours&gt;", "plan approved", "intact")
                .doesNotContain("unrelated", "through the API");
        assertThat(new ObjectMapper().readTree(json.toFile()).at("/audit/entries"))
                .hasSize(2);
    }

    @Test
    void the_report_says_when_the_store_cannot_be_read() {
        api.auditLog.becomeUnreadable();

        CommandResult result = CommandResult.of(
                "drill", "report", "failover-1", "--server", api.url, "--token-file", api.tokenFile.toString());

        assertThat(result.exit()).isZero();
        assertThat(result.out()).contains("exposed: up to 100 %");
        assertThat(result.err()).contains("the store cannot be read: the disk is gone");
    }

    @Test
    void a_replay_takes_the_newest_curve_from_a_controller_that_is_named() {
        for (int i = 1; i <= 30; i++) {
            api.drills.put(DrillStoreContract.access("drill-" + i, api.now.get().plusSeconds(i)));
        }
        List<String> replay = List.of(
                "replay",
                "gclb-2021-11-16",
                "--policy",
                "naive",
                "--server",
                api.url,
                "--token-file",
                api.tokenFile.toString());
        String said = "resolvers follow as measured in drill run failover-1";

        CommandResult measured = CommandResult.of(replay.toArray(String[]::new));
        CommandResult offline = CommandResult.of(
                Stream.concat(replay.stream(), Stream.of("--offline")).toArray(String[]::new));

        assertThat(measured.out()).contains(said);
        assertThat(measured.err()).contains("failover-1", "--offline");
        assertThat(offline.out() + offline.err()).doesNotContain("measured");
    }
}
