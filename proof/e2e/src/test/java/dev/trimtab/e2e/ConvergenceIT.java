package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.provider.server.RecursiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/** After a failover, the controller reports when recursive resolvers follow the new plan. */
@Tag("steering")
class ConvergenceIT {
    @TempDir
    Path folder;

    private final List<AutoCloseable> open = new ArrayList<>();

    @AfterEach
    void stop_everything() throws Exception {
        for (AutoCloseable resource : open.reversed()) {
            resource.close();
        }
    }

    @Test
    void a_plan_has_converged_when_no_resolver_answers_with_the_failed_edge() throws Exception {
        SmallFleet fleet = new SmallFleet(folder, 1, 1, 2, "-Xmx160m");
        open.add(fleet);
        Edge edgeA = new Edge();
        open.add(edgeA);
        Edge edgeB = new Edge();
        open.add(edgeB);
        fleet.configuration().edges(edgeA.port(), edgeB.port());
        fleet.configure();
        fleet.start(0);
        fleet.await("the controller to answer", () -> !fleet.get(0, "/readyz").isEmpty());
        RecursiveServer unbound = RecursiveServer.unbound("here.example.", fleet.dns(0));
        open.add(unbound);
        fleet.resolver(unbound.address());
        fleet.startAgent(0);
        fleet.startAgent(1);
        fleet.await("both edges to be served", () -> fleet.serves(0, SmallFleet.EDGE_A, SmallFleet.EDGE_B));
        fleet.await("both vantages to report the resolver's answers", () -> latest(curve(fleet), "following") == 2);
        String first = curve(fleet).path("generation").asText();

        String answered = answered(unbound);
        (answered.equals(SmallFleet.EDGE_A) ? edgeA : edgeB).respondWith(500);
        fleet.await("all resolvers to leave " + answered, () -> {
            JsonNode curve = curve(fleet);
            return !curve.path("generation").asText().equals(first)
                    && latest(curve, "asked") == 2
                    && latest(curve, "following") == 2;
        });

        assertThat(answered(unbound)).isNotEqualTo(answered);
        Set<Integer> following = new HashSet<>();
        curve(fleet)
                .path("points")
                .forEach(point -> following.add(point.path("following").asInt()));
        assertThat(following)
                .as("the resolver keeps the old answer until its TTL expires")
                .contains(0, 2);
        assertThat(fleet.get(0, "/v1/names/" + SteeredName.of(SmallFleet.NAME).withoutDot() + "/explain"))
                .contains("Users: the resolvers of all 2 agents answer plan");
        fleet.await(
                "the convergence metric",
                () -> fleet.get(0, "/metrics").matches("(?s).*trimtab_converge_seconds_count [12].*"));
    }

    private static JsonNode curve(SmallFleet fleet) {
        return fleet.json(0, "/v1/names/" + SmallFleet.NAME + "/explain").path("convergence");
    }

    private static int latest(JsonNode curve, String what) {
        JsonNode points = curve.path("points");
        return points.path(points.size() - 1).path(what).asInt();
    }

    private static String answered(RecursiveServer resolver) throws IOException {
        Message answer = new SimpleResolver(resolver.address())
                .send(Message.newQuery(
                        Record.newRecord(Name.fromConstantString(SmallFleet.NAME), Type.CNAME, DClass.IN)));
        return answer.getSection(Section.ANSWER).getFirst().rdataToString().replaceAll("\\.$", "");
    }
}
