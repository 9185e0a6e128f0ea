package dev.trimtab.e2e;

import static dev.trimtab.e2e.SteeredSite.AS_CONFIGURED;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Edges fail. An operator who reads only the first sentence of the status knows what users get, and runs the command that helps. */
@Tag("operators")
class FirstSentenceIT {
    @TempDir
    Path folder;

    private SteeredSite site;

    @AfterEach
    void stop_everything() throws Exception {
        site.close();
    }

    @Test
    void one_edge_fails_then_both_and_then_the_providers_api_too() throws Exception {
        site = SteeredSite.started(folder);
        // Not an even number: then one of the two agents would get all failures, and one network proves nothing.
        site.edgeA.failEvery(11);
        site.expect("% of its requests for www.pdns.example; fewer fail at edge-b");
        site.edgeA.failEvery(Integer.MAX_VALUE);
        site.expect(AS_CONFIGURED);

        site.edgeA.respondWith(500);
        site.expect("No user of www.pdns.example gets errors: edge-a has failed");
        site.edgeB.respondWith(500);
        site.expect("and no other CDN works");
        site.edgeB.respondWith(200);
        site.edgeA.respondWith(200);
        site.expect(AS_CONFIGURED);

        // DNS still answers the failing edge, whatever the plan is.
        site.api.disconnect();
        site.edgeB.respondWith(500);
        site.expect("and the DNS provider still answers the old records");
        site.api.reconnect();
        site.expect("No user of www.pdns.example gets errors: edge-b has failed");
    }

    @Test
    void the_other_edge_fails_while_users_return() throws Exception {
        site = new SteeredSite(folder, 2);
        // Slow enough for a fault between two steps.
        site.fleet
                .configuration()
                .failback("holdDown: 3s, holdDownMax: 3s, firstStep: 25%, stepMax: 25%, stepEvery: 1m");
        site.start(AS_CONFIGURED);
        site.edgeA.respondWith(500);
        site.expect("No user of www.pdns.example gets errors: edge-a has failed");
        site.edgeA.respondWith(200);
        site.expect("DNS for www.pdns.example answers edge-a 25 %, edge-b 75 %");

        site.edgeB.respondWith(500);
        site.expect("No user of www.pdns.example gets errors: edge-b has failed");
        site.edgeA.respondWith(500);
        site.expect("and no other CDN works");
    }

    @Test
    void the_edge_that_works_is_too_small() throws Exception {
        site = new SteeredSite(folder, 2);
        site.fleet.configuration().maxShareOfB("60%");
        site.start(AS_CONFIGURED);
        site.edgeA.respondWith(500);
        site.expect("and the CDNs that work are full");
        site.help();
        site.expect("No user of www.pdns.example gets errors: edge-a has failed");
        assertThat(site.sentence()).contains("Users do not return before pin ");
    }
}
