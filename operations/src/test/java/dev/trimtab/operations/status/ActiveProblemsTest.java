package dev.trimtab.operations.status;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.NameViews;
import dev.trimtab.core.control.World;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.verify.Verification;
import dev.trimtab.fake.FakeDnsProvider.Condition;
import dev.trimtab.operations.fake.ManyNames;
import dev.trimtab.operations.round.OperatedWorld;
import dev.trimtab.operations.status.ActiveProblem.Type;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The problems that operators see after a round of the control loop. */
class ActiveProblemsTest {
    private final World world = OperatedWorld.of(new World());

    private List<ActiveProblem> problems() {
        return problems(round());
    }

    private List<ActiveProblem> problems(RoundView round) {
        return RoundProblems.of(round, List.of(), world.now);
    }

    private RoundView round() {
        return world.loop().view().orElseThrow();
    }

    private Intervention.Claim claim() {
        return new Intervention.Claim(
                "anna", "maintenance", world.now, world.now.plus(Duration.ofHours(1)), new TreeSet<>());
    }

    @Test
    void a_healthy_installation_has_no_problem() {
        world.run(Duration.ofMinutes(1));

        assertThat(problems()).isEmpty();
    }

    @Test
    void a_cdn_that_fails_for_a_thousand_names_is_one_problem() {
        world.run(Duration.ofMinutes(1));
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));

        assertThat(problems(ActiveAlertsTest.many(round(), 1_000)))
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.id()).isEqualTo("failover/edge-a");
                    assertThat(problem.affected().names()).hasSize(1_000);
                    assertThat(problem.affected().cdns()).containsExactly(A);
                    assertThat(problem.affected().shareBp()).hasValue(Shares.WHOLE / 2);
                    assertThat(problem.since()).isPresent();
                    assertThat(problem.action()).isEqualTo("They get edge-b 100 %");
                    assertThat(problem.waitsFor()).startsWith("Users return after ");
                });
    }

    @Test
    void each_name_has_its_own_problem_at_a_provider_and_the_worst_is_the_first() {
        world.run(Duration.ofMinutes(1));
        RoundView round = ManyNames.like(round(), 3);
        TreeMap<SteeredName, NameView> names = new TreeMap<>(round.names());
        SteeredName other = names.firstKey();
        SteeredName without = names.lastKey();
        names.computeIfPresent(other, (name, view) -> diverged(view, 5_000, 0));
        names.computeIfPresent(without, (name, view) -> diverged(view, 0, 5_000));

        assertThat(problems(round.with(names)))
                .satisfiesExactly(
                        none -> {
                            assertThat(none.severity()).isEqualTo(Event.Severity.ALARM);
                            assertThat(none.what())
                                    .startsWith("Users of " + without.withoutDot() + " may get no address");
                        },
                        wrong -> {
                            assertThat(wrong.severity()).isEqualTo(Event.Severity.WARNING);
                            assertThat(wrong.what()).contains("do not answer as planned for " + other.withoutDot());
                        });
    }

    private NameView diverged(NameView view, int otherBp, int noneBp) {
        return NameViews.with(
                view, status -> status.seen(new Verification.Diverged("1 of 2 servers", otherBp, noneBp), world.now));
    }

    @Test
    void a_provider_that_refuses_a_failover_is_listed_as_a_provider_problem() {
        world.run(Duration.ofMinutes(1));
        world.provider.condition(Condition.READ_ONLY);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(40));

        assertThat(ActiveProblems.ofAgentsAndProviders(round()))
                .extracting(ActiveProblem::type)
                .containsExactly(ActiveProblem.Type.PROVIDER_BEHIND);
    }

    @Test
    void status_and_alerts_use_the_same_words() {
        world.run(Duration.ofMinutes(1));
        world.provider.condition(Condition.READ_ONLY);
        world.run(Duration.ofMinutes(6));

        assertThat(ActiveAlerts.of(round(), List.of(), List.of(), World.START)
                        .lasting()
                        .get("lever-lost/dns")
                        .sentence())
                .isEqualTo(problems().getFirst().sentence());
    }

    @Test
    void a_freeze_that_blocks_a_failover_is_listed_only_once() {
        world.run(Duration.ofMinutes(1));
        world.interventions()
                .put(new Intervention.Freeze("f1", Optional.empty(), Intervention.Freeze.Scope.EVERYTHING, claim()));
        world.run(Duration.ofSeconds(2));
        assertThat(problems()).singleElement().satisfies(problem -> {
            assertThat(problem.type()).isEqualTo(Type.INTERVENTION);
            assertThat(problem.severity()).isEqualTo(Event.Severity.NOTICE);
            assertThat(problem.remedy().command()).isEqualTo("trimtab unfreeze f1");
        });

        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(10));
        assertThat(problems()).singleElement().satisfies(problem -> {
            assertThat(problem.type()).isEqualTo(Type.FAILOVER_BLOCKED);
            assertThat(problem.severity()).isEqualTo(Event.Severity.ALARM);
            assertThat(problem.remedy().command()).isEqualTo("trimtab unfreeze f1");
        });
    }

    @Test
    void a_drain_is_not_also_listed_as_a_deviation_from_the_configured_shares() {
        world.run(Duration.ofMinutes(1));
        world.interventions().put(new Intervention.Drain("d1", A, new TreeSet<>(), new TreeSet<>(), claim()));
        world.run(Duration.ofSeconds(10));

        assertThat(problems()).extracting(ActiveProblem::id).containsExactly("intervention/d1");
        assertThat(problems().getFirst().affected().names()).containsExactly(WWW);
    }

    @Test
    void the_edits_of_a_person_to_a_released_name_are_no_problem() {
        world.run(Duration.ofSeconds(20));
        world.interventions()
                .put(new Intervention.Freeze("release", Optional.of(WWW), Intervention.Freeze.Scope.WRITES, claim()));
        world.provider.putForeign(WWW, "www CNAME by-hand.example.net");
        world.run(Duration.ofMinutes(5));

        assertThat(RoundProblems.of(round(), world.events, world.now))
                .extracting(ActiveProblem::type)
                .containsExactly(Type.INTERVENTION);
    }

    @Test
    void a_hold_record_is_a_notice_and_no_fault_of_the_provider() {
        world.run(Duration.ofSeconds(20));
        world.provider.hold(WWW);
        world.run(Duration.ofSeconds(65));

        assertThat(problems()).singleElement().satisfies(problem -> {
            assertThat(problem.what())
                    .startsWith("Provider dns, www.steer.example.com: Held by a person: the TXT record _trimtab-hold.")
                    .contains("hold: by hand");
            assertThat(problem.severity()).isEqualTo(Event.Severity.NOTICE);
        });
    }

    @Test
    void a_hold_record_that_keeps_users_on_a_failing_target_is_the_first_problem() {
        world.run(Duration.ofSeconds(20));
        world.provider.hold(WWW);
        world.fail(A, FailureClass.STATUS);
        world.run(Duration.ofSeconds(15));

        assertThat(problems().getFirst()).satisfies(problem -> {
            assertThat(problem.type()).isEqualTo(Type.FAILOVER_BLOCKED);
            assertThat(problem.severity()).isEqualTo(Event.Severity.ALARM);
            assertThat(problem.sentence())
                    .contains("get errors: edge-a has failed", "Held by a person: the TXT record _trimtab-hold.www")
                    .endsWith("delete the TXT record _trimtab-hold.www.steer.example.com");
        });
        assertThat(problems()).extracting(ActiveProblem::type).doesNotContain(Type.PROVIDER_BEHIND, Type.INTERVENTION);
    }

    @Test
    void unreadable_hold_records_are_an_alarm() {
        world.run(Duration.ofSeconds(20));
        world.provider.textsUnreadable(true);
        world.run(Duration.ofMinutes(6));

        assertThat(problems()).singleElement().satisfies(problem -> {
            assertThat(problem.severity()).isEqualTo(Event.Severity.ALARM);
            assertThat(problem.sentence()).contains("_trimtab-hold", "Failovers are written", "other changes wait");
        });
        assertThat(ActiveAlerts.of(round(), List.of(), List.of(), world.now).lasting())
                .containsKey("lever-lost/dns");
    }

    @Test
    void silent_agents_are_one_problem_for_any_number_of_targets() {
        world.run(Duration.ofMinutes(1));
        world.silent.addAll(List.of("ams", "fra", "iad"));
        world.run(Duration.ofMinutes(1));

        assertThat(problems()).extracting(ActiveProblem::type).containsExactly(Type.BLIND);
    }

    @Test
    void a_stopped_control_loop_is_listed_first() {
        world.run(Duration.ofMinutes(1));
        RoundView last = round();

        assertThat(RoundProblems.of(last, List.of(), last.at().plusSeconds(16))
                        .getFirst()
                        .type())
                .isEqualTo(Type.CONTROL_LOOP_STOPPED);
        assertThat(RoundProblems.of(last, List.of(), last.at().plusSeconds(15))).isEmpty();
    }
}
