package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.provider.server.RecursiveServer;
import dev.trimtab.provider.server.Served;
import dev.trimtab.provider.server.StandIn;
import dev.trimtab.provider.several.Vendor;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a live drill at a fake of a DNS vendor's service. {@code -Dtrimtab.vendor=route53} selects the vendor; {@link Vendor} lists
 * all of them.
 */
@Tag("drills")
class VendorDrillIT {
    private static final String VENDOR = System.getProperty("trimtab.vendor", "ns1");

    @TempDir
    Path folder;

    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    private <T extends AutoCloseable> T opened(T part) {
        open.push(part);
        return part;
    }

    @AfterEach
    void stop_everything() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    @Test
    void a_drill_passes_and_restores_the_vendors_records() throws Exception {
        StandIn vendor = opened(Vendor.open(VENDOR, folder));
        SteeredName name = SteeredName.of("www." + vendor.zone());
        RecursiveServer users = opened(RecursiveServer.unbound(vendor.zone(), vendor.nameServer()));
        SmallFleet fleet = opened(new SmallFleet(folder, 1, 0, 2, "-Xmx160m"));
        fleet.configuration().provider(vendor.zone(), vendor.provider(), vendor.credential());
        fleet.configuration().failback("holdDown: 3s, holdDownMax: 3s, firstStep: 25%, stepMax: 25%, stepEvery: 1s");
        fleet.configuration()
                .edges(opened(new Edge()).port(), opened(new Edge()).port());
        fleet.configure();
        vendor.variables().forEach(fleet::variable);
        fleet.start(0);
        fleet.resolver(users.address());
        fleet.startAgent(0);
        fleet.startAgent(1);
        fleet.await(
                "the first published records",
                () -> !vendor.held(name).weights().isEmpty());
        Served before = vendor.held(name);
        String edge = before.weights().keySet().iterator().next();

        String request = """
                {"kind":"live-drain","name":"%s","cdn":"%s","hold":"%ds","reason":"a test"}\
                """.formatted(name, edge.replace(".example.net", ""), 2 * before.ttl());
        String id = fleet.drill(0, request);
        fleet.await("users to leave", () -> !vendor.held(name).weights().containsKey(edge));
        JsonNode[] run = new JsonNode[1];
        fleet.await("the drill to end", () -> {
            run[0] = fleet.json(0, "/v1/drill-runs/" + id);
            return run[0].has("verdict");
        });

        assertThat(run[0].path("verdict").asText()).as(run[0].toPrettyString()).isEqualTo("passed");
        assertThat(run[0].path("timeline").toString())
                .contains("all authoritative servers answer the shares from before the drill");
        assertThat(vendor.held(name)).isEqualTo(before);
    }
}
