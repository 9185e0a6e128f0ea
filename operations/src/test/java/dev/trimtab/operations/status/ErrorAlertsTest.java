package dev.trimtab.operations.status;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.trimtab.builder.NameViews;
import dev.trimtab.builder.Specs;
import dev.trimtab.core.control.World;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.health.ProbeCounts;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.observe.LoadSignals;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.alert.Alert;
import dev.trimtab.operations.alert.AlertState;
import dev.trimtab.operations.alert.AlertState.ObservedAlerts;
import dev.trimtab.operations.alert.Notification;
import dev.trimtab.operations.status.SituationsTest.Stage;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Alerts about users who get errors although no failover is blocked. */
class ErrorAlertsTest {
    private static final InetSocketAddress ANSWERS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 5301);
    private static final InetSocketAddress EMPTY = new InetSocketAddress(InetAddress.getLoopbackAddress(), 5303);

    private final Stage stage = new Stage();
    private final List<Notification> notifications = new ArrayList<>();
    private AlertState state = AlertState.EMPTY;
    private Instant now = World.START;

    private static ObservedAlerts seen(RoundView round) {
        return ActiveAlerts.of(round, List.of(), List.of(), World.START);
    }

    private List<String> received(RoundView round, Duration time) {
        ObservedAlerts seen = seen(round);
        for (Instant end = now.plus(time); now.isBefore(end); now = now.plusSeconds(1)) {
            AlertState.Step step = state.next(seen, now);
            state = step.state();
            notifications.addAll(step.notifications());
        }
        return notifications.stream()
                .map(notice -> notice.alert().key() + " " + notice.phase().word())
                .toList();
    }

    /** The last round, in which so many of 900 requests fail at both CDNs. */
    private RoundView failing(int requests) {
        stage.failing = new ProbeCounts(900, requests);
        TreeMap<CdnId, Verdict> verdicts = new TreeMap<>();
        for (CdnId cdn : List.of(A, B)) {
            stage.failingAt = cdn;
            verdicts.put(
                    cdn,
                    stage.round()
                            .names()
                            .get(WWW)
                            .verdicts()
                            .get(RegionId.DEFAULT)
                            .get(cdn));
        }
        NameView view = stage.world.view();
        return stage.round()
                .with(new TreeMap<>(Map.of(
                        WWW, NameViews.with(view, new TreeMap<>(Map.of(RegionId.DEFAULT, verdicts))))));
    }

    @Test
    void requests_that_fail_at_every_cdn_are_reported_after_ten_minutes() {
        stage.run(60);
        RoundView healthy = stage.round();

        assertThat(received(failing(180), Duration.ofMinutes(9))).isEmpty();
        assertThat(received(failing(180), Duration.ofMinutes(2))).containsExactly("errors/many requests begun");
        assertThat(notifications.getFirst().alert().headline())
                .isEqualTo("edge-a fails about 20 % of its requests for " + WWW.withoutDot()
                        + " (status), and no other CDN does better");
        assertThat(received(healthy, Duration.ofMinutes(1)))
                .containsExactly("errors/many requests begun", "errors/many requests ended");
        assertThat(notifications.getLast().alert().sentence())
                .startsWith("many requests of users no longer fail after");
    }

    @Test
    void more_errors_for_the_same_name_are_reported_again() {
        stage.run(60);
        received(failing(60), Duration.ofMinutes(30));

        assertThat(received(failing(300), Duration.ofMinutes(30)))
                .containsExactly("errors/some requests begun", "errors/many requests begun");
    }

    @Test
    void users_who_stay_on_a_partly_failing_cdn_after_a_failover_are_reported() {
        stage.run(60);
        stage.leaveInPart();
        stage.failing = new ProbeCounts(900, 270);

        assertThat(seen(stage.round()).lasting()).containsOnlyKeys("failover/edge-a", "errors/some requests");
    }

    @Test
    void a_few_errors_are_not_reported() {
        stage.run(60);

        assertThat(RoundProblems.of(failing(27), List.of(), stage.world.now)).isNotEmpty();
        assertThat(received(failing(27), Duration.ofHours(1))).isEmpty();
    }

    @Test
    void CDNs_with_more_users_than_they_can_serve_are_an_alarm_until_they_can() {
        stage.run(60);
        stage.world.with(Specs.edge(A).maxShareBp(3_000)).with(Specs.edge(B).maxShareBp(3_000));
        stage.run(120);

        assertThat(received(stage.round(), Duration.ofMinutes(4)))
                .containsExactly("overloaded/edge-a begun", "overloaded/edge-b begun");
        assertThat(notifications.getFirst().alert()).satisfies(alert -> {
            assertThat(alert.severity()).isEqualTo(Event.Severity.ALARM);
            assertThat(alert.headline())
                    .startsWith("edge-a is overloaded for www")
                    .endsWith("above the capacity of edge-a (30.0 %)");
            assertThat(alert.help()).startsWith("raise the capacity of edge-a");
        });

        stage.world.with(Specs.edge(A)).with(Specs.edge(B));
        stage.run(120);
        assertThat(seen(stage.round()).lasting()).isEmpty();
    }

    @Test
    void a_CDN_to_which_only_the_plan_sends_users_is_not_overloaded() {
        stage.run(60);
        stage.fail(A);
        stage.run(20);
        stage.restore(SituationsTest.allTo(A));
        stage.world.repair(A);
        stage.world.with(Specs.edge(B).maxShareBp(6_000));
        stage.run(100);
        assertThat(seen(stage.round()).lasting()).doesNotContainKey("overloaded/edge-b");

        stage.world.with(Specs.edge(A).maxShareBp(6_000));
        stage.run(1);
        assertThat(seen(stage.round()).lasting()).containsKey("overloaded/edge-a");
    }

    @Test
    void a_CDN_is_overloaded_only_above_its_limit_when_the_demand_is_measured() {
        stage.run(60);
        stage.world.with(Specs.edge(B).maxShareBp(6_000));
        stage.run(1);

        assertThat(seen(withDemand(1.18)).lasting()).doesNotContainKey("overloaded/edge-b");
        assertThat(seen(withDemand(1.22)).lasting()).containsKey("overloaded/edge-b");
    }

    private RoundView withDemand(double demand) {
        RoundView round = stage.round();
        return new RoundView(
                round.at(),
                round.spec(),
                round.lease(),
                round.vantages(),
                round.names(),
                round.testWrites(),
                List.of(),
                new LoadSignals(demand, new TreeMap<>()),
                round.leader(),
                round.convergences());
    }

    @Test
    void a_released_name_that_no_resolver_finds_is_an_alarm() {
        stage.run(60);
        stage.restore(SituationsTest.allTo(A));
        stage.run(5);
        stage.nobodyFinds();

        assertThat(seen(stage.round()).lasting().get("no-address/dns").severity())
                .isEqualTo(Event.Severity.ALARM);
    }

    @Test
    void an_observed_name_that_no_resolver_finds_is_a_warning_if_it_has_records() {
        stage.world.configure(Automation.OBSERVE);
        stage.nobodyFinds();
        stage.run(60);
        assertThat(RoundProblems.of(stage.round(), List.of(), stage.world.now))
                .as("a new installation")
                .isEmpty();
        assertThat(seen(stage.round()).lasting()).isEmpty();

        stage.world.provider.putForeign(WWW, "www CNAME edge-a", SituationsTest.allTo(A));
        stage.run(65);
        assertThat(received(stage.round(), Duration.ofMinutes(1))).containsExactly("no-address/observe dns begun");
        assertThat(notifications.getFirst().alert().severity()).isEqualTo(Event.Severity.WARNING);

        stage.world.findingNothing.clear();
        stage.run(1);
        assertThat(received(stage.round(), Duration.ofSeconds(1))).endsWith("no-address/observe dns ended");
        assertThat(notifications.getLast().alert().sentence()).startsWith("dns answers all names again");
    }

    @Test
    void a_write_does_not_give_users_their_address_back() {
        stage.world.ttl(Duration.ofMinutes(1));
        stage.run(130);
        stage.nobodyFinds();
        stage.fail(A);
        for (int second = 0; second < 130; second++) {
            stage.run(1);
            assertThat(seen(stage.round()).lasting()).as("after %d s", second).containsKey("no-address/dns");
        }
    }

    @Test
    void resolvers_that_do_not_find_what_name_servers_lack_are_no_second_problem() {
        stage.run(60);
        stage.world.provider.servers(List.of(EMPTY));
        stage.fail(A);
        stage.nobodyFinds();
        stage.run(150);

        assertThat(RoundProblems.of(stage.round(), List.of(), stage.world.now))
                .filteredOn(problem -> problem.severity() == Event.Severity.ALARM)
                .singleElement()
                .satisfies(problem -> assertThat(problem.what()).contains("lack the records"));
    }

    @Test
    void an_operator_who_pins_users_to_a_CDN_gets_no_alarm_about_its_capacity() {
        stage.run(60);
        stage.world.with(Specs.edge(A).maxShareBp(3_000)).with(Specs.edge(B).maxShareBp(3_000));
        stage.run(120);
        assertThat(seen(stage.round()).lasting()).containsKey("overloaded/edge-a");

        stage.world
                .interventions()
                .put(new Intervention.Pin(
                        "p1",
                        WWW,
                        Optional.empty(),
                        new Shares(new TreeMap<>(Map.of(A, Shares.WHOLE))),
                        new Intervention.Claim(
                                "ada",
                                "incident",
                                stage.world.now,
                                stage.world.now.plus(Duration.ofHours(1)),
                                new TreeSet<>())));
        stage.run(10);
        assertThat(seen(stage.round()).lasting()).doesNotContainKey("overloaded/edge-a");
    }

    @Test
    void the_alert_about_a_full_CDN_counts_every_name_whatever_its_load() {
        stage.run(60);
        NameView before = stage.world.view();
        stage.world.with(Specs.edge(A).maxShareBp(3_000)).with(Specs.edge(B).maxShareBp(3_000));
        stage.run(120);
        NameView after = stage.world.view();
        assertThat(after.publication()
                        .orElseThrow()
                        .plan()
                        .sameSharesAs(before.publication().orElseThrow().plan()))
                .isFalse();
        NameSpec other = Specs.name("shop")
                .target(A, 50)
                .target(B, 50)
                .target(World.ORIGIN, 0)
                .providers(List.of(World.DNS))
                .build();

        RoundView both =
                stage.round().with(new TreeMap<>(Map.of(WWW, after, other.name(), NameViews.with(before, other))));

        assertThat(seen(both).lasting().get("overloaded/edge-a").names()).isEqualTo(2);
    }

    @Test
    void name_servers_without_the_records_are_an_alarm_until_all_have_them() {
        stage.run(60);
        stage.world.provider.servers(List.of(ANSWERS, EMPTY));
        stage.fail(A);
        stage.run(100);

        assertThat(seen(stage.round()).lasting().get("no-address/dns")).satisfies(alert -> {
            assertThat(alert.severity()).isEqualTo(Event.Severity.ALARM);
            assertThat(alert.headline()).startsWith("Users of " + WWW.withoutDot() + " may get no address");
        });

        stage.world.provider.servers(List.of(ANSWERS));
        stage.run(300);
        assertThat(seen(stage.round()).lasting()).doesNotContainKey("no-address/dns");
        assertThat(seen(stage.round()).unclear()).doesNotContain("no-address/dns");
    }

    @Test
    void an_alert_counts_the_users_of_the_regions_that_have_errors() {
        RegionId eu = new RegionId("eu");
        stage.run(60);
        RoundView everywhere = failing(180);
        SortedMap<CdnId, Verdict> fail = everywhere.names().get(WWW).verdicts().get(RegionId.DEFAULT);
        SortedMap<CdnId, Verdict> work = stage.world.view().verdicts().get(RegionId.DEFAULT);
        NameView onlyEu = NameViews.with(stage.world.view(), new TreeMap<>(Map.of(RegionId.DEFAULT, work, eu, fail)));
        Spec spec = Specs.from(everywhere.spec())
                .region(eu, 2_000)
                .region(RegionId.DEFAULT, 8_000)
                .build();
        RoundView round = new RoundView(
                everywhere.at(),
                spec,
                everywhere.lease(),
                everywhere.vantages(),
                new TreeMap<>(Map.of(WWW, onlyEu)),
                everywhere.testWrites(),
                List.of(),
                everywhere.signals(),
                everywhere.leader(),
                everywhere.convergences());

        assertThat(seen(round).lasting().values())
                .extracting(Alert::names, Alert::usersBp)
                .containsExactly(tuple(1, Optional.of(2_000)));
        assertThat(seen(everywhere).lasting().values())
                .extracting(Alert::names, Alert::usersBp)
                .containsExactly(tuple(1, Optional.empty()));
    }
}
