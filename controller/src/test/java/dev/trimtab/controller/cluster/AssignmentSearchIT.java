package dev.trimtab.controller.cluster;

import static dev.trimtab.controller.cluster.LinkedCluster.FRA;
import static dev.trimtab.controller.cluster.LinkedCluster.NYC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.Assignments;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An agent reports on an assignment of another controller, which takes its neighbour for lost. */
@Tag("services")
class AssignmentSearchIT {
    @Test
    void it_is_recognised_at_once_among_few_checks_and_in_the_background_among_many() throws IOException {
        LinkedCluster link = new LinkedCluster();
        try (ClusterMember member = ClusterMember.start(MemberSettings.of(link.address, List.of(), "search"));
                AssignmentPublisher publisher = new AssignmentPublisher(
                        member,
                        link.controller.getPrivate(),
                        InstantSource.fixed(Instant.EPOCH),
                        () -> false,
                        target -> false)) {
            Assignment few = take(publisher, link.with(AssignmentPublisher.SEARCHED_AT_ONCE_MAX));
            assertThat(publisher.assignment(FRA, few.digest())).contains(few);

            Assignment many = take(publisher, link.with(AssignmentPublisher.SEARCHED_AT_ONCE_MAX + 1));
            assertThat(publisher.assignment(FRA, many.digest()))
                    .as("the caller calculates nothing")
                    .isEmpty();
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> publisher.assignment(FRA, many.digest()).isPresent());
            assertThat(publisher.assignment(FRA, many.digest())).contains(many);
            assertThat(publisher.assignment(NYC, many.digest())).isEmpty();
        }
    }

    /** Returns the other controller's assignment. */
    private static Assignment take(AssignmentPublisher publisher, Spec spec) {
        Duration second = Duration.ofSeconds(1);
        Spec shared = Specs.from(spec)
                .vantage(NYC, RegionId.DEFAULT, 64_500)
                .eachName(name -> name.detect(
                        new DetectSpec(second, second, 2, 6, Duration.ofMinutes(5), DetectSpec.BUDGET_DEFAULT, 1)))
                .build();
        publisher.take(shared);
        return new Assignments(shared)
                .of(FRA, Set.of(), Assignments.Level.TEAMS)
                .orElseThrow();
    }
}
