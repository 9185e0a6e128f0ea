package dev.trimtab.core.health;

import static dev.trimtab.core.health.Scene.A;
import static dev.trimtab.core.health.Scene.B;
import static dev.trimtab.core.health.Scene.ORIGIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.health.Scene.Fault;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.spec.Spec;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Attribution of faults to edge, origin, path, DNS, challenge pages or the agents. */
class AttributionTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration OFTEN = Duration.ofSeconds(10);
    private static final ProbeKind[] ALL = {
        ProbeKind.APPLICATION,
        ProbeKind.CACHED_OBJECT,
        ProbeKind.FORCED_MISS,
        ProbeKind.PINNED,
        ProbeKind.TCP,
        ProbeKind.TLS,
        ProbeKind.DNS_RECURSIVE,
        ProbeKind.DNS_AUTHORITATIVE,
        ProbeKind.ORIGIN_BEHIND
    };

    private final Scene scene = new Scene(new SplittableRandom(1), MINUTE, Scene.networks(6), ALL);

    private static boolean cached(ProbeKind kind) {
        return kind == ProbeKind.CACHED_OBJECT;
    }

    private static boolean through(ProbeKind kind) {
        return kind == ProbeKind.APPLICATION || kind == ProbeKind.FORCED_MISS;
    }

    private static boolean dns(ProbeKind kind) {
        return kind == ProbeKind.DNS_RECURSIVE || kind == ProbeKind.DNS_AUTHORITATIVE;
    }

    private Scene after(Scene.Faults faults, int minutes) {
        scene.run(Duration.ofMinutes(40));
        assertThat(scene.states()).containsOnly(Verdict.State.HEALTHY);
        scene.faults = faults;
        return scene.run(MINUTE.multipliedBy(minutes));
    }

    private void is(CdnId cdn, Verdict.State state, Attribution attribution) {
        Verdict verdict = scene.of(cdn);
        assertThat(verdict.state()).as(verdict.reason()).isEqualTo(state);
        assertThat(verdict.attribution()).as(verdict.reason()).isEqualTo(attribution);
    }

    @Test
    void an_edge_that_fails_alone_is_an_edge_fault() {
        after((v, cdn, kind) -> cdn.equals(A) && kind.userPath() ? Fault.of(1, FailureClass.STATUS) : Fault.NONE, 2);
        is(A, Verdict.State.UNHEALTHY, Attribution.EDGE);
        is(B, Verdict.State.HEALTHY, Attribution.NONE);
    }

    @Test
    void a_partial_fault_of_the_origin_does_not_explain_a_dead_edge_and_leaves_the_other_usable() {
        Scene pages = new Scene(
                new SplittableRandom(1), OFTEN, Scene.networks(6), ProbeKind.APPLICATION, ProbeKind.ORIGIN_BEHIND);
        pages.run(MINUTE.multipliedBy(5));
        pages.faults = (v, cdn, kind) -> Fault.of(0.25, FailureClass.STATUS);
        pages.run(MINUTE.multipliedBy(10));
        assertThat(pages.of(B).state()).isEqualTo(Verdict.State.ORIGIN_FAULT);

        pages.faults = (v, cdn, kind) -> Fault.of(cdn.equals(A) ? 1 : 0.25, FailureClass.STATUS);
        pages.run(MINUTE);

        assertThat(pages.of(A).state()).isEqualTo(Verdict.State.UNHEALTHY);
        assertThat(pages.of(B).state()).isEqualTo(Verdict.State.DEGRADED);
        assertThat(pages.of(B).attribution()).isEqualTo(Attribution.ORIGIN);
    }

    @Test
    void a_failing_origin_behind_two_edges_is_an_origin_fault_at_the_first_probe() {
        after((v, cdn, kind) -> cached(kind) || dns(kind) ? Fault.NONE : Fault.of(0.75, FailureClass.STATUS), 4);
        is(A, Verdict.State.ORIGIN_FAULT, Attribution.ORIGIN);
        is(B, Verdict.State.ORIGIN_FAULT, Attribution.ORIGIN);
        is(ORIGIN, Verdict.State.UNHEALTHY, Attribution.ORIGIN);
        assertThat(scene.of(A).reason()).contains("2 of 2 edges fail at once", "the origin fails");
    }

    @Test
    void an_intermittent_origin_fault_never_makes_an_edge_unhealthy() {
        scene.run(Duration.ofMinutes(40));
        for (int i = 0; i < 240; i++) {
            boolean bad = i % 5 != 1 && i % 5 != 4;
            scene.faults = (v, cdn, kind) ->
                    bad && (cdn.equals(ORIGIN) || through(kind)) ? Fault.of(0.35, FailureClass.TIMEOUT) : Fault.NONE;
            scene.tick();
            assertThat(scene.state(A))
                    .as("minute %s: %s", i, scene.of(A).reason())
                    .isNotEqualTo(Verdict.State.UNHEALTHY);
            assertThat(scene.state(B))
                    .as("minute %s: %s", i, scene.of(B).reason())
                    .isNotEqualTo(Verdict.State.UNHEALTHY);
        }
    }

    private static Scene probedOften() {
        Scene quick = new Scene(
                new SplittableRandom(3), OFTEN, Scene.networks(3), ProbeKind.APPLICATION, ProbeKind.ORIGIN_BEHIND);
        quick.run(Duration.ofMinutes(40));
        return quick;
    }

    @Test
    void an_origin_that_recovered_does_not_explain_an_edge_that_fails_later() {
        Scene quick = probedOften();
        quick.faults = (v, cdn, kind) -> cdn.equals(B) ? Fault.NONE : Fault.of(1, FailureClass.STATUS);
        quick.run(Duration.ofMinutes(4));
        assertThat(quick.state(ORIGIN)).isEqualTo(Verdict.State.UNHEALTHY);

        quick.faults = (v, cdn, kind) -> cdn.equals(B) ? Fault.of(1, FailureClass.STATUS) : Fault.NONE;
        quick.run(OFTEN.multipliedBy(2));
        assertThat(quick.state(B))
                .as("the origin has just recovered and may still be the cause")
                .isEqualTo(Verdict.State.ORIGIN_FAULT);
        quick.run(OFTEN.multipliedBy(8));

        assertThat(quick.state(A).usable())
                .as("recovered: " + quick.of(A).reason())
                .isTrue();
        assertThat(quick.state(B)).as(quick.of(B).reason()).isEqualTo(Verdict.State.UNHEALTHY);
        assertThat(quick.of(B).attribution()).isEqualTo(Attribution.EDGE);
    }

    @Test
    void an_origin_that_recovered_does_not_explain_edges_that_go_on_failing() {
        Scene quick = probedOften();
        quick.faults = (v, cdn, kind) -> Fault.of(1, FailureClass.STATUS);
        quick.run(Duration.ofMinutes(4));
        quick.faults = (v, cdn, kind) -> cdn.equals(ORIGIN) ? Fault.NONE : Fault.of(1, FailureClass.STATUS);
        quick.run(OFTEN.multipliedBy(10));

        assertThat(quick.state(A)).as(quick.of(A).reason()).isEqualTo(Verdict.State.UNHEALTHY);
    }

    @Test
    void requests_to_the_origin_that_fail_on_all_edges_are_an_origin_fault_even_if_its_own_probes_pass() {
        after(
                (v, cdn, kind) -> !cdn.equals(ORIGIN) && through(kind) ? Fault.of(1, FailureClass.STATUS) : Fault.NONE,
                3);
        is(A, Verdict.State.ORIGIN_FAULT, Attribution.ORIGIN);
        is(B, Verdict.State.ORIGIN_FAULT, Attribution.ORIGIN);
        is(ORIGIN, Verdict.State.HEALTHY, Attribution.NONE);
    }

    @Test
    void an_edge_whose_cached_objects_fail_too_is_at_fault_itself_while_the_origin_fails() {
        after(
                (v, cdn, kind) -> (cdn.equals(A) && kind.userPath()) || (!cached(kind) && kind.userPath())
                        ? Fault.of(1, FailureClass.STATUS)
                        : Fault.NONE,
                3);
        is(A, Verdict.State.UNHEALTHY, Attribution.EDGE);
        is(B, Verdict.State.ORIGIN_FAULT, Attribution.ORIGIN);
    }

    @Test
    void a_failing_origin_leaves_healthy_edges_healthy() {
        after((v, cdn, kind) -> cdn.equals(ORIGIN) ? Fault.of(1, FailureClass.CONNECT) : Fault.NONE, 3);
        is(A, Verdict.State.HEALTHY, Attribution.NONE);
        is(ORIGIN, Verdict.State.UNHEALTHY, Attribution.ORIGIN);
    }

    @Test
    void a_few_errors_of_the_origin_do_not_explain_an_edge_that_is_down() {
        Scene plain = new Scene(
                new SplittableRandom(2), MINUTE, Scene.networks(6), ProbeKind.APPLICATION, ProbeKind.ORIGIN_BEHIND);
        plain.run(Duration.ofMinutes(40));
        plain.faults = (v, cdn, kind) -> Fault.of(cdn.equals(A) ? 1 : 0.08, FailureClass.STATUS);
        plain.run(Duration.ofMinutes(15));
        assertThat(plain.of(A).state()).isEqualTo(Verdict.State.UNHEALTHY);
        assertThat(plain.of(A).attribution()).isEqualTo(Attribution.EDGE);
    }

    @Test
    void one_edge_that_does_not_reach_the_origin_is_a_fault_of_the_path() {
        after((v, cdn, kind) -> cdn.equals(A) && through(kind) ? Fault.of(0.2, FailureClass.TIMEOUT) : Fault.NONE, 15);
        assertThat(scene.of(A).attribution()).isEqualTo(Attribution.PATH);
        assertThat(scene.state(A)).isIn(Verdict.State.DEGRADED, Verdict.State.UNHEALTHY);
        is(B, Verdict.State.HEALTHY, Attribution.NONE);
        is(ORIGIN, Verdict.State.HEALTHY, Attribution.NONE);
    }

    @Test
    void a_host_name_that_is_gone_for_a_quorum_is_unhealthy_though_edges_still_answer() {
        after((v, cdn, kind) -> cdn.equals(A) && dns(kind) ? Fault.of(1, FailureClass.NXDOMAIN) : Fault.NONE, 2);
        is(A, Verdict.State.UNHEALTHY, Attribution.TARGET_DNS);
        assertThat(scene.of(A).reason()).contains("does not resolve for a quorum");
    }

    @Test
    void silent_dns_servers_alone_change_no_verdict() {
        after((v, cdn, kind) -> cdn.equals(A) && dns(kind) ? Fault.of(1, FailureClass.DNS_TIMEOUT) : Fault.NONE, 5);
        is(A, Verdict.State.HEALTHY, Attribution.NONE);
    }

    @Test
    void a_host_name_that_is_gone_for_one_network_changes_no_verdict() {
        after(
                (v, cdn, kind) ->
                        v == 0 && cdn.equals(A) && dns(kind) ? Fault.of(1, FailureClass.NXDOMAIN) : Fault.NONE,
                5);
        is(A, Verdict.State.HEALTHY, Attribution.NONE);
    }

    @Test
    void pages_that_do_not_resolve_while_the_pinned_edge_answers_are_the_targets_dns() {
        after(
                (v, cdn, kind) -> {
                    if (!cdn.equals(A)) {
                        return Fault.NONE;
                    }
                    return kind.userPath()
                            ? Fault.of(1, FailureClass.TIMEOUT)
                            : dns(kind) ? Fault.of(1, FailureClass.DNS_TIMEOUT) : Fault.NONE;
                },
                3);
        is(A, Verdict.State.UNHEALTHY, Attribution.TARGET_DNS);
    }

    @Test
    void handshakes_and_pinned_edges_never_change_a_verdict() {
        after(
                (v, cdn, kind) ->
                        cdn.equals(A) && (kind == ProbeKind.TCP || kind == ProbeKind.TLS || kind == ProbeKind.PINNED)
                                ? Fault.of(1, FailureClass.CONNECT)
                                : Fault.NONE,
                5);
        is(A, Verdict.State.HEALTHY, Attribution.NONE);

        Scene hands = new Scene(
                new SplittableRandom(3), MINUTE, Scene.networks(6), ProbeKind.TCP, ProbeKind.TLS, ProbeKind.PINNED);
        hands.run(Duration.ofMinutes(30));
        assertThat(hands.state(A)).isEqualTo(Verdict.State.UNKNOWN);
        assertThat(hands.of(A).evidence().window()).isEqualTo(ProbeCounts.NONE);
    }

    @Test
    void a_challenge_for_a_quorum_is_a_failure_of_its_own_class() {
        after((v, cdn, kind) -> cdn.equals(A) && kind.userPath() ? Fault.of(1, FailureClass.CHALLENGE) : Fault.NONE, 2);
        is(A, Verdict.State.UNHEALTHY, Attribution.CHALLENGE);
        assertThat(scene.of(A).cause()).contains(FailureClass.CHALLENGE);
    }

    @Test
    void a_challenge_page_for_one_network_alone_is_the_probers_reputation() {
        after(
                (v, cdn, kind) ->
                        v == 3 && cdn.equals(A) && kind.userPath() ? Fault.of(1, FailureClass.CHALLENGE) : Fault.NONE,
                5);
        is(A, Verdict.State.HEALTHY, Attribution.PROBE_REPUTATION);
        assertThat(scene.of(A).votes())
                .filteredOn(vote -> vote.vantage().equals(Scene.vantage(3)))
                .singleElement()
                .satisfies(vote -> assertThat(vote.state()).isEqualTo(HealthState.UNKNOWN));
        assertThat(scene.of(A).evidence().window().failed()).isZero();
    }

    @Test
    void a_challenged_network_does_not_help_to_prove_an_outage() {
        Scene four = new Scene(
                new SplittableRandom(1), MINUTE, Scene.networks(4), ProbeKind.APPLICATION, ProbeKind.CACHED_OBJECT);
        four.run(Duration.ofMinutes(40));
        four.faults = (v, cdn, kind) -> {
            if (!cdn.equals(A) || v == 3) {
                return Fault.NONE;
            }
            FailureClass how = v == 0 ? FailureClass.CHALLENGE : FailureClass.STATUS;
            return (v == 2) == (kind == ProbeKind.CACHED_OBJECT) ? Fault.of(1, how) : Fault.NONE;
        };
        for (int probes = 1; probes <= 10; probes++) {
            four.tick();
            assertThat(four.of(A).state())
                    .as("after %d probes: %s", probes, four.of(A).reason())
                    .isNotEqualTo(Verdict.State.UNHEALTHY);
        }
        assertThat(four.of(A).state()).isEqualTo(Verdict.State.DEGRADED);
    }

    @Test
    void a_challenge_over_ipv4_does_not_hide_an_outage_over_ipv6() {
        Scene two = new Scene(new SplittableRandom(1), MINUTE, Scene.networks(2), ProbeKind.APPLICATION);
        two.families = List.of(AddressFamily.V4, AddressFamily.V6);
        two.run(Duration.ofMinutes(40));
        two.faults = (v, cdn, kind) -> {
            if (!cdn.equals(A)) {
                return Fault.NONE;
            }
            boolean challenged = v == 0 && two.family == AddressFamily.V4;
            return Fault.of(1, challenged ? FailureClass.CHALLENGE : FailureClass.STATUS);
        };
        two.run(MINUTE.multipliedBy(3));

        assertThat(two.of(A).state()).as(two.of(A).reason()).isEqualTo(Verdict.State.UNHEALTHY);
    }

    @Test
    void a_sorry_page_does_not_hide_a_fault_of_the_vantages() {
        after((v, cdn, kind) -> dns(kind) ? Fault.NONE : Fault.of(1, FailureClass.TLS), 3);
        CdnId sorry = new CdnId("sorry");
        NameSpec name = Specs.from(scene.name).target(sorry, 0).build();
        Spec spec = Specs.from(scene.spec)
                .cdn(Specs.cdn(sorry, CdnKind.STATIC))
                .names(List.of(name))
                .build();

        Verdict verdict = Objects.requireNonNull(NameHealth.NONE
                .next(spec, name, List.of(Scene.EU), scene.snapshot, (region, any) -> true, scene.now)
                .verdicts()
                .get(Scene.EU)
                .get(A));

        assertThat(verdict.attribution()).as(verdict.reason()).isEqualTo(Attribution.OURSELVES);
    }

    @Test
    void an_expired_root_certificate_is_a_fault_of_the_vantages() {
        after((v, cdn, kind) -> dns(kind) ? Fault.NONE : Fault.of(1, FailureClass.TLS), 3);
        assertThat(scene.of(A).attribution()).isEqualTo(Attribution.OURSELVES);
        assertThat(scene.of(ORIGIN).attribution()).isEqualTo(Attribution.OURSELVES);
        assertThat(scene.of(A).reason()).contains("all 3 targets fail at once in the same way: ");
    }

    @Test
    void targets_that_fail_at_once_with_different_causes_do_not_fail_in_the_same_way() {
        after(
                (v, cdn, kind) -> {
                    if (dns(kind) || (cdn.equals(ORIGIN) && kind == ProbeKind.ORIGIN_BEHIND)) {
                        return Fault.NONE;
                    }
                    return Fault.of(1, cdn.equals(A) ? FailureClass.TLS : FailureClass.STATUS);
                },
                3);
        assertThat(scene.of(A).reason()).contains("all 3 targets fail at once: ");
    }

    @Test
    void a_fault_of_one_network_at_the_other_edge_does_not_blame_the_origin() {
        after(
                (vantage, cdn, kind) -> Scene.Fault.of(
                        through(kind) && (cdn.equals(Scene.A) || (cdn.equals(Scene.B) && vantage == 0)) ? 1 : 0,
                        FailureClass.STATUS),
                5);

        assertThat(scene.state(Scene.A)).isEqualTo(Verdict.State.UNHEALTHY);
    }

    @Test
    void errors_of_one_network_do_not_count_against_a_return() {
        after(
                (vantage, cdn, kind) ->
                        Scene.Fault.of(cdn.equals(Scene.A) && vantage == 0 ? 0.2 : 0, FailureClass.STATUS),
                10);

        assertThat(scene.of(Scene.A).evidence().fresh().failed()).isPositive();
        assertThat(scene.of(Scene.A).evidence().freshTrimmed().failed()).isZero();
    }
}
