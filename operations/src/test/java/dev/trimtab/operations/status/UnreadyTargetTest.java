package dev.trimtab.operations.status;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.ORIGIN;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.CdnSpecBuilder;
import dev.trimtab.builder.Specs;
import dev.trimtab.core.control.World;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.link.message.TargetSample;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Problems of targets that are reported before users are moved there. */
class UnreadyTargetTest {
    private static final HostName HOST = new HostName("www.example.com");

    private static final CdnSpecBuilder SORRY_PAGE = Specs.cdn(ORIGIN, CdnKind.STATIC);

    private final World world = new World();

    private TargetSample sample(CdnId cdn, Duration certificateLeft, String title) {
        return new TargetSample(
                new VantageId("ams"),
                new TargetId(WWW, cdn),
                HOST,
                world.now,
                Optional.empty(),
                Optional.of(world.now.plus(certificateLeft)),
                "text/html",
                title);
    }

    private List<String> sentences(TargetSample... samples) {
        Map<TargetId, List<TargetSample>> byTarget = new TreeMap<>();
        for (TargetSample sample : samples) {
            byTarget.put(sample.target(), List.of(sample));
        }
        RoundView round = world.loop().view().orElseThrow();
        return UnreadyTarget.of(round, round.names().values(), byTarget).stream()
                .map(UnreadyTarget::sentence)
                .toList();
    }

    @Test
    void healthy_targets_are_not_listed() {
        world.run(Duration.ofMinutes(1));

        assertThat(sentences(sample(A, Duration.ofDays(60), "Shop"), sample(B, Duration.ofDays(60), "Shop")))
                .isEmpty();
    }

    @Test
    void a_failing_target_without_users_is_listed() {
        world.run(Duration.ofMinutes(1));
        world.fail(ORIGIN, FailureClass.STATUS);
        world.run(Duration.ofSeconds(20));

        assertThat(sentences())
                .containsExactly(
                        "origin fails for www.steer.example.com (status). DNS sends no user there, even in a failover");
    }

    @Test
    void before_the_first_plan_targets_with_a_weight_count_as_used() {
        world.configure(Automation.OBSERVE);
        world.run(Duration.ofMinutes(1));
        world.fail(B, FailureClass.STATUS);
        world.fail(ORIGIN, FailureClass.STATUS);
        world.run(Duration.ofSeconds(20));

        assertThat(world.view().publication()).isEmpty();
        assertThat(sentences())
                .containsExactly(
                        "origin fails for www.steer.example.com (status). DNS sends no user there, even in a failover");
    }

    @Test
    void a_degraded_target_with_a_bad_certificate_is_listed() {
        world.run(Duration.ofMinutes(1));
        world.degrade(B, FailureClass.TLS);
        world.run(Duration.ofSeconds(30));

        assertThat(sentences())
                .containsExactly("edge-b answers, but users of www.steer.example.com may not get the page (tls)");
    }

    @Test
    void a_certificate_that_expires_within_three_weeks_is_listed_and_moves_no_users() {
        world.run(Duration.ofMinutes(1));
        int writes = world.writes();

        assertThat(sentences(sample(B, Duration.ofDays(21), "Shop"))).isEmpty();
        assertThat(sentences(sample(B, Duration.ofDays(12), "Shop")))
                .containsExactly("edge-b's certificate for www.example.com ends in 12 days, on 2026-12-06");
        world.run(Duration.ofMinutes(1));
        assertThat(world.writes()).isEqualTo(writes);
    }

    @Test
    void a_page_that_differs_from_the_most_used_cdns_page_is_listed() {
        world.run(Duration.ofMinutes(1));
        TargetSample right = sample(A, Duration.ofDays(60), "Shop");
        TargetSample wrong = sample(ORIGIN, Duration.ofDays(60), "Welcome to nginx!");

        assertThat(sentences(right, wrong))
                .containsExactly("origin serves a page titled \"Welcome to nginx!\" for www.example.com, edge-a serves"
                        + " a page titled \"Shop\"");
    }

    @Test
    void pages_are_compared_only_between_samples_of_both_targets() {
        world.run(Duration.ofMinutes(1));
        TargetSample a = sample(A, Duration.ofDays(60), "Shop");
        TargetSample origin = sample(ORIGIN, Duration.ofDays(60), "Shop");
        NameView name = world.loop().view().orElseThrow().names().get(WWW);

        assertThat(UnreadyTarget.samePage(name, ORIGIN, Map.of(origin.target(), List.of(origin))))
                .isEmpty();
        assertThat(UnreadyTarget.samePage(
                        name, ORIGIN, Map.of(origin.target(), List.of(origin), a.target(), List.of(a))))
                .contains(true);
    }

    @Test
    void pages_of_different_times_are_not_compared() {
        world.run(Duration.ofMinutes(1));
        TargetSample morning = sample(A, Duration.ofDays(60), "Good morning");
        world.run(Duration.ofMinutes(11));

        assertThat(sentences(morning, sample(ORIGIN, Duration.ofDays(60), "Good day")))
                .isEmpty();
    }

    @Test
    void a_sorry_page_is_listed_if_it_is_unreachable_or_its_certificate_expires_soon() {
        world.with(SORRY_PAGE).run(Duration.ofMinutes(1));
        TargetSample shop = sample(A, Duration.ofDays(60), "Shop");
        TargetSample dead = new TargetSample(
                new VantageId("ams"),
                new TargetId(WWW, ORIGIN),
                HOST,
                world.now,
                Optional.of(FailureClass.NXDOMAIN),
                Optional.empty(),
                "",
                "");

        assertThat(sentences(shop, sample(ORIGIN, Duration.ofDays(60), "We will be back")))
                .isEmpty();
        assertThat(sentences(shop, sample(ORIGIN, Duration.ofDays(12), "We will be back")))
                .containsExactly("origin's certificate for www.example.com ends in 12 days, on 2026-12-06");
        assertThat(sentences(shop, dead))
                .containsExactly("ams cannot reach origin's sorry page for www.example.com (nxdomain)");
    }

    @Test
    void probes_of_a_sorry_page_do_not_affect_decisions() {
        world.with(SORRY_PAGE).run(Duration.ofMinutes(1));
        assertThat(world.view().verdicts().get(RegionId.DEFAULT).get(ORIGIN).state())
                .isEqualTo(Verdict.State.UNKNOWN);
        int writes = world.writes();

        world.fail(ORIGIN, FailureClass.TLS);
        world.run(Duration.ofMinutes(1));

        assertThat(world.view().verdicts().get(RegionId.DEFAULT).get(ORIGIN).state())
                .isEqualTo(Verdict.State.UNKNOWN);
        assertThat(world.writes()).isEqualTo(writes);
    }
}
