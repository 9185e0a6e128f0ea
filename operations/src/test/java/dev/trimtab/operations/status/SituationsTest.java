package dev.trimtab.operations.status;

import static dev.trimtab.core.control.World.A;
import static dev.trimtab.core.control.World.B;
import static dev.trimtab.core.control.World.ORIGIN;
import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.trimtab.builder.NameViews;
import dev.trimtab.builder.Specs;
import dev.trimtab.core.control.World;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.health.Evidence;
import dev.trimtab.core.health.ProbeCounts;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.RecordSets;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.verify.ServerAnswer;
import dev.trimtab.fake.FakeDnsProvider;
import dev.trimtab.fake.FakeDnsProvider.Condition;
import dev.trimtab.operations.fake.ManyNames;
import dev.trimtab.operations.round.OperatedWorld;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What an operator reads first in each situation, and what helps. The share of users with errors is compared with the
 * resolvers of many users.
 */
@Tag("slow")
class SituationsTest {
    /** Estimated and real shares differ by chance and by the second. */
    private static final double ABOUT = 0.15;

    /**
     * @param course what happens
     * @param first the first sentence of {@code trimtab status}
     * @param help what helps
     */
    record Situation(String name, Consumer<Stage> course, String first, String help) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static final InetSocketAddress FOLLOWS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 5301);
    private static final InetSocketAddress STOPPED = new InetSocketAddress(InetAddress.getLoopbackAddress(), 5302);

    private static final InetSocketAddress EMPTY = new InetSocketAddress(InetAddress.getLoopbackAddress(), 5303);

    /** A world with users, in which the name was published a minute ago. */
    static final class Stage {
        final World world =
                OperatedWorld.of(new World(FakeDnsProvider.EXACT, (server, name, type, timeout) -> answer(server)));
        final UserResolvers users = new UserResolvers(world);
        ProbeCounts failing = ProbeCounts.NONE;
        CdnId failingAt = A;

        void run(int seconds) {
            users.run(Duration.ofSeconds(seconds));
        }

        void fail(CdnId... cdns) {
            List.of(cdns).forEach(cdn -> world.fail(cdn, FailureClass.STATUS));
        }

        Intervention.Claim claim(String reason) {
            return new Intervention.Claim(
                    "anna", reason, world.now, world.now.plus(Duration.ofHours(8)), new TreeSet<>());
        }

        void freeze() {
            world.interventions()
                    .put(new Intervention.Freeze(
                            "f1", Optional.empty(), Intervention.Freeze.Scope.EVERYTHING, claim("release")));
        }

        void drain(String id, CdnId cdn) {
            world.interventions()
                    .put(new Intervention.Drain(id, cdn, new TreeSet<>(), new TreeSet<>(), claim("maintenance")));
        }

        void pin(CdnId cdn) {
            Shares all = new Shares(new TreeMap<>(Map.of(cdn, Shares.WHOLE)));
            world.interventions().put(new Intervention.Pin("p1", WWW, Optional.empty(), all, claim("trial")));
        }

        /** Runs the command that the first problem names, and waits until users have followed. */
        void follow() {
            switch (first(this).remedy()) {
                case Remedy.End end ->
                    world.interventions().end(end.intervention().id(), world.now);
                case Remedy.Drain drain -> drain("advised", drain.cdn());
                case Remedy.Pin pin -> pin(pin.cdn());
                case Remedy.Approve approve -> world.loop().approve(approve.name(), approve.digest());
                case Remedy other -> throw new AssertionError("nothing to run: " + other.text());
            }
            run(30);
        }

        void removeA() {
            world.configure(new TreeMap<>(Map.of(
                    WWW,
                    Specs.from(world.view().spec())
                            .targets(List.of(Specs.target(B, 100, List.of(RegionId.DEFAULT))))
                            .build())));
        }

        /** Resolvers keep each answer for a minute. */
        void longCaches() {
            world.ttl(Duration.ofMinutes(1));
            run(10);
            users.spread(Duration.ofMinutes(1));
            run(60);
        }

        /** All users leave edge-a, and resolvers keep each answer for a minute. */
        void leaveSlowly() {
            longCaches();
            fail(A);
            run(80);
        }

        /** As many users as edge-b can take have left edge-a, which counts as healthy again. */
        void leaveInPart() {
            world.with(Specs.edge(B).maxShareBp(6_000));
            fail(A);
            run(20);
            world.repair(A);
            run(8);
        }

        void nobodyFinds() {
            world.findingNothing.addAll(List.of("ams", "fra", "iad"));
            run(1);
        }

        /** One of two name servers keeps the records of now, whatever the provider holds. */
        void oneServerStops() {
            users.old = Optional.of(world.provider.look(WWW));
            world.provider.servers(List.of(FOLLOWS, STOPPED));
        }

        private ServerAnswer answer(InetSocketAddress server) {
            Snapshot held = users.old.filter(any -> server.equals(STOPPED)).orElseGet(() -> world.provider.look(WWW));
            if (server.equals(EMPTY)) {
                return new ServerAnswer.Nothing(server, "NXDOMAIN");
            }
            // A server gives each client a fixed answer.
            return new ServerAnswer.Seen(server, held.answers().getFirst().answer(), Duration.ofSeconds(5));
        }

        /** An operator releases the name and puts back the records from before Trimtab. */
        void restore(Snapshot.HeldAnswer... answers) {
            world.interventions()
                    .put(new Intervention.Freeze(
                            "r1", Optional.of(WWW), Intervention.Freeze.Scope.WRITES, claim("migration")));
            world.provider.putForeign(WWW, "www CNAME edge-a.example.net", answers);
            world.loop().recordsChanged(WWW);
        }

        /** Somebody sends all users to one CDN, under our own mark. */
        void edit(CdnId cdn, Duration ttl) {
            RecordSet ours = world.view().syncStatuses().get(World.DNS).held().orElseThrow();
            RecordSet theirs = RecordSets.withAnswers(
                    ours.withTtl(ttl), List.of(new WeightedAnswer(cdn, cname(cdn), Shares.WHOLE)));
            if (world.provider.plan(theirs, world.provider.look(WWW)) instanceof Proposal.Write(Change change)) {
                world.provider.apply(change, Duration.ofSeconds(1));
            }
        }

        /** The last round, with so many failed requests at one CDN. */
        RoundView round() {
            RoundView round = world.loop().view().orElseThrow();
            if (failing.failed() == 0) {
                return round;
            }
            NameView view = world.view();
            TreeMap<CdnId, Verdict> verdicts = new TreeMap<>(view.verdicts().get(RegionId.DEFAULT));
            verdicts.computeIfPresent(failingAt, (cdn, verdict) -> partly(verdict));
            return round.with(new TreeMap<>(Map.of(
                    WWW, NameViews.with(view, new TreeMap<>(Map.of(RegionId.DEFAULT, verdicts))))));
        }

        private Verdict partly(Verdict healthy) {
            return new Verdict(
                    healthy.target(),
                    healthy.region(),
                    healthy.state(),
                    healthy.since(),
                    Optional.of(FailureClass.STATUS),
                    3,
                    3,
                    healthy.votes(),
                    healthy.reason(),
                    healthy.attribution(),
                    // Its usual failure ratio is as high, so it counts as healthy.
                    new Evidence(failing, failing, failing, failing, failing, failing, failing.ratio(), 1, 20),
                    healthy.proof());
        }
    }

    private static Answer cname(CdnId cdn) {
        return new Answer.Cname(new HostName(cdn + ".example.net"));
    }

    static Snapshot.HeldAnswer allTo(CdnId cdn) {
        return new Snapshot.HeldAnswer(cname(cdn), Shares.WHOLE);
    }

    static Stream<Situation> situations() {
        return Stream.of(
                new Situation("everything works", stage -> {}, "1 name as configured; 3 of 3 agents report", ""),
                new Situation(
                        "one CDN has failed a moment ago",
                        stage -> {
                            stage.fail(A);
                            stage.run(2);
                        },
                        "About 30 % of the users of www still get errors, the last ones until 10:01:05 UTC: edge-a has failed since 10:01:00 UTC (status, seen by 3 of 3 networks)",
                        "trimtab explain www"),
                new Situation(
                        "DNS has changed, and caches keep the old answer",
                        stage -> {
                            stage.longCaches();
                            stage.fail(A);
                            stage.run(20);
                        },
                        "About 30 % of the users of www still get errors, the last ones until 10:03:10 UTC: edge-a has failed since 10:02:10 UTC (status, seen by 3 of 3 networks)",
                        "trimtab explain www"),
                new Situation(
                        "this controller started while caches keep the old answer",
                        stage -> {
                            stage.longCaches();
                            stage.fail(A);
                            stage.run(5);
                            stage.world.restart();
                            stage.run(15);
                        },
                        "About 30 % of the users of www still get errors, the last ones until 10:03:10 UTC: edge-a has failed since 10:02:10 UTC (status, seen by 3 of 3 networks)",
                        "trimtab explain www"),
                new Situation(
                        "all users have left the CDN",
                        stage -> {
                            stage.fail(A);
                            stage.run(15);
                        },
                        "No user of www gets errors: edge-a has failed since 10:01:00 UTC (status, seen by 3 of 3 networks); DNS sends no users there",
                        "trimtab explain www"),
                new Situation(
                        "the CDN works again",
                        stage -> {
                            stage.fail(A);
                            stage.run(15);
                            stage.world.repair(A);
                            stage.run(8);
                        },
                        "No user of www gets errors: edge-a works again since 10:01:20 UTC; DNS sends no users there",
                        "trimtab explain www"),
                new Situation(
                        "a part of the users has left the CDN a moment ago",
                        stage -> {
                            stage.world.with(Specs.edge(B).maxShareBp(6_000));
                            stage.fail(A);
                            stage.run(3);
                        },
                        "About 30 % of the users of www get errors: edge-a has failed since 10:01:00 UTC (status, seen by 3 of 3 networks), and DNS has moved only some users",
                        "trimtab explain www"),
                new Situation(
                        "a part of the users has left the CDN, and it works again",
                        Stage::leaveInPart,
                        "edge-a gets fewer users of www since 10:01:00 UTC, because requests failed there",
                        "trimtab explain www"),
                new Situation(
                        "one CDN serves a wrong page, and the others answer errors",
                        stage -> {
                            stage.world.fail(A, FailureClass.CONTENT);
                            stage.fail(B, ORIGIN);
                            stage.run(8);
                        },
                        "All users of www get errors: edge-a, edge-b have failed since 10:01:00 UTC (content, status), and no other CDN works",
                        "trimtab explain www"),
                new Situation(
                        "all CDNs fail",
                        stage -> {
                            stage.fail(A, B, ORIGIN);
                            stage.run(15);
                        },
                        "All users of www get errors: edge-a, edge-b have failed since 10:01:00 UTC (status), and no other CDN works",
                        "trimtab explain www"),
                new Situation(
                        "the page has changed, and the probe still expects the old one",
                        stage -> {
                            List.of(A, B, ORIGIN).forEach(cdn -> stage.world.fail(cdn, FailureClass.CONTENT));
                            stage.run(15);
                        },
                        "All users of www get a page that the probe rejects since 10:01:00 UTC, and no other CDN does better: check the page and the probe",
                        "trimtab explain www"),
                new Situation(
                        "a freeze",
                        stage -> {
                            stage.freeze();
                            stage.fail(A);
                            stage.run(15);
                        },
                        "50 % of the users of www get errors: edge-a has failed since 10:01:00 UTC (status), and an operator has stopped all changes",
                        "trimtab unfreeze f1"),
                new Situation(
                        "a hold record",
                        stage -> {
                            stage.world.provider.hold(WWW);
                            stage.fail(A);
                            stage.run(15);
                        },
                        "50 % of the users of www get errors: edge-a has failed since 10:01:00 UTC (status), and an operator has stopped all changes",
                        "delete the TXT record _trimtab-hold.www"),
                new Situation(
                        "the provider's API is down",
                        stage -> {
                            stage.world.provider.condition(Condition.UNREACHABLE);
                            stage.fail(A);
                            stage.run(15);
                        },
                        "50 % of the users of www get errors: edge-a has failed since 10:01:00 UTC (status), and the DNS provider still answers the old records",
                        "trimtab provider check dns"),
                new Situation(
                        "the provider's API is down, and nothing else",
                        stage -> {
                            stage.world.provider.condition(Condition.UNREACHABLE);
                            stage.run(90);
                        },
                        "The records of www at provider dns cannot be read: dns does not answer",
                        "trimtab provider check dns"),
                new Situation(
                        "the provider's API is down since before this controller started",
                        stage -> {
                            stage.world.provider.condition(Condition.UNREACHABLE);
                            stage.run(10);
                            stage.world.restart();
                            stage.fail(A);
                            stage.run(30);
                        },
                        "50 % of the users of www get errors: edge-a has failed since 10:01:10 UTC (status), and the DNS provider still answers the old records",
                        "trimtab provider check dns"),
                new Situation(
                        "one of two name servers does not follow the provider",
                        stage -> {
                            stage.oneServerStops();
                            stage.fail(A);
                            stage.run(60);
                        },
                        "About 30 % of the users of www still get errors, the last ones until",
                        "trimtab explain www"),
                new Situation(
                        "one of two name servers has not followed the provider for two minutes",
                        stage -> {
                            stage.oneServerStops();
                            stage.fail(A);
                            stage.run(120);
                        },
                        "25 % of the users of www get errors: edge-a has failed since 10:01:00 UTC (status), and the DNS provider still answers the old records",
                        "trimtab provider check dns"),
                new Situation(
                        "the resolver of one vantage is broken",
                        stage -> {
                            List.of(A, B, ORIGIN)
                                    .forEach(cdn -> stage.world.seenOnlyBy.put(
                                            "ams " + cdn, new Outcome.Fail(FailureClass.SERVFAIL)));
                            stage.run(60);
                        },
                        "Agent ams is ignored since 10:01:00 UTC: all 3 targets fail from it (servfail), while 2 other networks get answers from them: check its resolver",
                        ""),
                new Situation(
                        "no agent reports",
                        stage -> {
                            stage.world.silent.addAll(List.of("ams", "fra", "iad"));
                            stage.run(60);
                        },
                        "No agent's reports can be used: 0 of 3 networks have valid reports; agents left out: 3 silent (ams, fra, iad)",
                        "check the agents and their connection"),
                new Situation(
                        "a part of the requests fails at a CDN that counts as down",
                        stage -> {
                            stage.freeze();
                            stage.fail(A);
                            stage.run(180);
                            stage.failing = new ProbeCounts(30, 18);
                        },
                        "edge-a fails about 60 % of its requests for www since 10:01:00 UTC (status), and an operator has stopped all changes",
                        "trimtab unfreeze f1"),
                new Situation(
                        "the leader has stopped",
                        stage -> {
                            stage.world.leadership.lose();
                            stage.run(5);
                        },
                        "DNS keeps its last answers, and no failover happens: no controller leads (no leader is known yet)",
                        "see runbook no-leader"),
                new Situation(
                        "somebody has edited the records, and Trimtab restored them",
                        stage -> {
                            stage.edit(B, Duration.ofSeconds(5));
                            stage.run(90);
                        },
                        "Somebody changed the records of www at provider dns at 10:01:02 UTC, and Trimtab restored them",
                        "to keep such changes, first run `trimtab release www`"),
                new Situation(
                        "the CDN that works is too small",
                        stage -> {
                            stage.world.with(Specs.edge(B).maxShareBp(6_000));
                            stage.fail(A);
                            stage.run(15);
                        },
                        "22 % of the users of www get errors: edge-a has failed since 10:01:00 UTC (status), and the CDNs that work are full",
                        "trimtab pin www edge-b=100"),
                new Situation(
                        "mode recommend",
                        stage -> {
                            stage.world.configure(Automation.RECOMMEND);
                            stage.fail(A);
                            stage.run(15);
                        },
                        "50 % of the users of www get errors: edge-a has failed since 10:01:00 UTC (status), and the move waits for your approval",
                        "trimtab approve www "),
                new Situation(
                        "mode observe",
                        stage -> {
                            stage.world.configure(Automation.OBSERVE);
                            stage.fail(A);
                            stage.run(15);
                        },
                        "50 % of the users of www get errors: edge-a has failed since 10:01:00 UTC (status), and mode observe keeps them there",
                        "trimtab drain edge-a --ttl 1h --reason incident"),
                new Situation(
                        "mode observe, and all CDNs fail",
                        stage -> {
                            stage.world.configure(Automation.OBSERVE);
                            stage.fail(A, B, ORIGIN);
                            stage.run(15);
                        },
                        "All users of www get errors: edge-a, edge-b have failed since 10:01:00 UTC (status), and no other CDN works",
                        "trimtab explain www"),
                new Situation(
                        "a pin",
                        stage -> {
                            stage.pin(A);
                            stage.run(10);
                            stage.fail(A);
                            stage.run(15);
                        },
                        "All users of www get errors: edge-a has failed since 10:01:10 UTC (status), and a pin keeps them there",
                        "trimtab unpin p1"),
                new Situation(
                        "the old records are back after release --restore",
                        stage -> {
                            stage.restore(allTo(A));
                            stage.run(90);
                            stage.fail(A);
                            stage.run(15);
                        },
                        "All users of www get errors: edge-a has failed since 10:02:30 UTC (status), and an operator has stopped all changes",
                        "trimtab resume r1"),
                new Situation(
                        "a person has edited a released name, and the other CDN fails",
                        stage -> {
                            stage.world
                                    .interventions()
                                    .put(new Intervention.Freeze(
                                            "r1",
                                            Optional.of(WWW),
                                            Intervention.Freeze.Scope.WRITES,
                                            stage.claim("migration")));
                            stage.edit(B, Duration.ofSeconds(5));
                            stage.run(90);
                            stage.fail(B);
                            stage.run(15);
                        },
                        "All users of www get errors: edge-b has failed since 10:02:30 UTC (status), and an operator has stopped all changes",
                        "trimtab resume r1"),
                new Situation(
                        "release --restore sends users back to a CDN that fails",
                        stage -> {
                            stage.leaveSlowly();
                            stage.restore(allTo(A));
                            stage.run(20);
                        },
                        "33 % of the users of www get errors, and all from 10:04:30 UTC on: edge-a has failed since 10:02:10 UTC (status), and an operator has stopped all changes",
                        "trimtab resume r1"),
                new Situation(
                        "release --restore while some users have not left that CDN yet",
                        stage -> {
                            stage.longCaches();
                            stage.pin(A);
                            stage.run(90);
                            stage.fail(A);
                            stage.world.interventions().end("p1", stage.world.now);
                            stage.run(30);
                            stage.restore(allTo(A));
                            stage.run(2);
                        },
                        "49 % of the users of www get errors, and all from 10:05:10 UTC on",
                        "trimtab resume r1"),
                new Situation(
                        "the same with an edit of our records",
                        stage -> {
                            stage.longCaches();
                            stage.pin(A);
                            stage.run(90);
                            stage.fail(A);
                            stage.world.interventions().end("p1", stage.world.now);
                            stage.run(30);
                            stage.world
                                    .interventions()
                                    .put(new Intervention.Freeze(
                                            "r1",
                                            Optional.of(WWW),
                                            Intervention.Freeze.Scope.WRITES,
                                            stage.claim("migration")));
                            stage.edit(A, Duration.ofMinutes(1));
                            stage.world.loop().recordsChanged(WWW);
                            stage.run(10);
                        },
                        "45 % of the users of www get errors, and all from 10:05:10 UTC on",
                        "trimtab resume r1"),
                new Situation(
                        "the same with records that are not understood",
                        stage -> {
                            stage.leaveSlowly();
                            stage.restore();
                            stage.users.foreign = Optional.of(A);
                            stage.run(30);
                        },
                        "50 % of the users of www get errors, and all from 10:04:30 UTC on: edge-a has failed since 10:02:10 UTC (status), and an operator has stopped all changes",
                        "trimtab resume r1"),
                new Situation(
                        "a few requests fail at one CDN",
                        stage -> stage.failing = new ProbeCounts(900, 54),
                        "edge-a fails about 6 % of its requests for www (status); fewer fail at edge-b",
                        "trimtab drain edge-a --ttl 1h --reason incident, if edge-b can carry the users"),
                new Situation(
                        "a drain for maintenance",
                        stage -> {
                            stage.drain("d1", A);
                            stage.run(15);
                        },
                        "www: edge-a is drained by anna until 18:01:00 UTC: maintenance",
                        "trimtab undrain d1"),
                new Situation(
                        "caches send users to a drained CDN",
                        stage -> {
                            stage.longCaches();
                            stage.drain("d1", A);
                            stage.run(30);
                        },
                        "25 % of the users of www are still on edge-a, the last ones until 10:03:10 UTC, although edge-a is drained",
                        "wait before you work on edge-a"),
                new Situation(
                        "a CDN that has failed is removed from the configuration",
                        stage -> {
                            stage.longCaches();
                            stage.fail(A);
                            stage.run(5);
                            stage.removeA();
                            stage.run(10);
                        },
                        "38 % of the users of www still get errors, the last ones until 10:03:10 UTC: edge-a fails (no longer configured)",
                        "trimtab explain www"),
                new Situation(
                        "a CDN that kept its users answers again",
                        stage -> {
                            stage.world.configure(Automation.OBSERVE);
                            stage.fail(A);
                            stage.run(30);
                            stage.world.repair(A);
                            stage.run(2);
                        },
                        "edge-a has failed for www (status), but answers again and gets users",
                        "trimtab explain www"),
                new Situation(
                        "the other CDN fails while users return to the first one",
                        stage -> {
                            stage.fail(A);
                            stage.run(15);
                            stage.world.repair(A);
                            stage.run(30);
                            stage.fail(B);
                            stage.run(15);
                        },
                        "No user of www gets errors: edge-b has failed since 10:01:45 UTC (status, seen by 3 of 3 networks); DNS sends no users there",
                        "trimtab explain www"));
    }

    @ParameterizedTest
    @MethodSource("situations")
    void the_first_sentence_says_what_users_get(Situation situation) {
        Stage stage = new Stage();
        stage.run(60);
        situation.course().accept(stage);
        RoundView round = stage.round();

        List<ActiveProblem> problems = RoundProblems.of(round, stage.world.events, stage.world.now);

        Optional<ActiveProblem> first = problems.stream().findFirst();
        assertThat(shortened(first.map(ActiveProblem::what).orElseGet(() -> ActiveProblems.none(round))))
                .startsWith(situation.first());
        assertThat(shortened(first.map(problem -> problem.remedy().text()).orElse("")))
                .startsWith(situation.help());
        assertThat(problems).as("one incident is one problem").hasSizeLessThanOrEqualTo(1);
        if (stage.failing.failed() == 0) {
            assertThat(first.map(problem -> problem.affected().errorsBp()).orElse(0) / (double) Shares.WHOLE)
                    .as("users with errors")
                    .isCloseTo(stage.users.errors(), within(ABOUT));
        }
    }

    /** Situations in which users should leave edge-a; {@code first} is a part of the message. */
    static Stream<Situation> commands() {
        ProbeCounts fifth = new ProbeCounts(900, 180);
        return Stream.of(
                new Situation(
                        "mode observe",
                        stage -> {
                            stage.world.configure(Automation.OBSERVE);
                            stage.fail(A);
                        },
                        "mode observe keeps them there",
                        "trimtab drain edge-a"),
                new Situation(
                        "mode observe, and both CDNs are drained",
                        stage -> {
                            stage.world.configure(Automation.OBSERVE);
                            stage.drain("d1", B);
                            stage.run(15);
                            stage.fail(A);
                            stage.drain("d2", A);
                        },
                        "the CDN that works is drained",
                        "trimtab undrain d1"),
                new Situation(
                        "mode observe, and a drain has moved as many users as fit",
                        stage -> {
                            stage.world.configure(Automation.OBSERVE);
                            stage.world.with(Specs.edge(B).maxShareBp(6_000));
                            stage.drain("d1", A);
                            stage.fail(A);
                        },
                        "the CDNs that work are full",
                        "trimtab pin www edge-b=100"),
                new Situation(
                        "some requests fail",
                        stage -> stage.failing = fifth,
                        "fewer fail at edge-b",
                        "trimtab drain edge-a"),
                new Situation(
                        "some requests fail, and the better CDN is drained",
                        stage -> {
                            stage.drain("d1", B);
                            stage.failing = fifth;
                        },
                        "fewer fail at edge-b. edge-b is healthy, but drained",
                        "trimtab undrain d1"),
                new Situation(
                        "some requests fail, and the better CDN is full",
                        stage -> {
                            stage.world.with(Specs.edge(B).maxShareBp(5_000));
                            stage.failing = fifth;
                        },
                        "edge-b cannot take more users",
                        "trimtab pin www edge-b=100"),
                new Situation(
                        "a drained CDN keeps the users for whom no other has room",
                        stage -> {
                            stage.world.with(Specs.edge(B).maxShareBp(6_000));
                            stage.drain("d1", A);
                        },
                        "22 % of the users of www are still on edge-a, although edge-a is drained",
                        "trimtab pin www edge-b=100"),
                new Situation(
                        "a freeze keeps too many users on a CDN",
                        stage -> {
                            stage.freeze();
                            stage.world.with(Specs.edge(A).maxShareBp(2_000));
                        },
                        "edge-a is overloaded",
                        "trimtab unfreeze f1"),
                new Situation(
                        "too many users stay on a CDN until a plan is approved",
                        stage -> {
                            stage.world.configure(Automation.RECOMMEND);
                            stage.world.with(Specs.edge(A).maxShareBp(2_000));
                            stage.run(90);
                        },
                        "edge-a is overloaded",
                        "trimtab approve www"));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void the_advised_command_moves_users(Situation situation) {
        Stage stage = new Stage();
        stage.run(60);
        situation.course().accept(stage);
        stage.run(15);
        String help = first(stage).help();
        assertThat(shortened(first(stage).text())).contains(situation.first());
        assertThat(shortened(help)).startsWith(situation.help());
        double before = stage.users.on(A);

        stage.follow();

        assertThat(stage.users.on(A)).as("users on edge-a").isLessThan(before - 0.1);
        assertThat(RoundProblems.of(stage.round(), List.of(), stage.world.now))
                .extracting(ActiveProblem::help)
                .doesNotContain(help);
    }

    /** Situations in which a drain, or the end of an intervention, would change nothing. */
    static Stream<Situation> obstacles() {
        ProbeCounts fifth = new ProbeCounts(900, 180);
        return Stream.of(
                new Situation(
                        "mode observe and a hold record",
                        stage -> {
                            stage.world.configure(Automation.OBSERVE);
                            stage.world.provider.hold(WWW);
                            stage.fail(A);
                        },
                        "an operator has stopped all changes",
                        "delete the TXT record _trimtab-hold.www"),
                new Situation(
                        "mode observe, and a drain has filled the origin",
                        stage -> {
                            stage.world.configure(Automation.OBSERVE);
                            stage.fail(A, B);
                            stage.run(15);
                            stage.follow();
                        },
                        "the CDNs that work are full",
                        "raise the capacity of origin"),
                new Situation(
                        "some requests fail, and the provider's API is down",
                        stage -> {
                            stage.world.provider.condition(Condition.UNREACHABLE);
                            stage.failing = fifth;
                        },
                        "fewer fail at edge-b. Trimtab cannot move users at provider dns",
                        "trimtab provider check dns"),
                new Situation(
                        "some requests fail, and a person holds the records",
                        stage -> {
                            stage.world.provider.hold(WWW);
                            stage.failing = fifth;
                        },
                        "fewer fail at edge-b. Held by a person",
                        "delete the TXT record _trimtab-hold.www"),
                new Situation(
                        "some requests fail, and the records are not Trimtab's",
                        stage -> {
                            stage.world.configure(Automation.OBSERVE);
                            stage.world.provider.putForeign(WWW, "www CNAME edge-a", allTo(A));
                            stage.failing = fifth;
                        },
                        "fewer fail at edge-b. The records are not Trimtab's",
                        "trimtab adopt www"),
                new Situation(
                        "a pin, and all CDNs fail",
                        stage -> {
                            stage.pin(B);
                            stage.run(15);
                            stage.fail(A, B, ORIGIN);
                        },
                        "and no other CDN works. Check what they share",
                        "trimtab explain www"),
                new Situation(
                        "a release, and all CDNs fail",
                        stage -> {
                            stage.restore(allTo(A));
                            stage.run(15);
                            stage.fail(A, B, ORIGIN);
                        },
                        "and no other CDN works. Check what they share",
                        "trimtab explain www"));
    }

    @ParameterizedTest
    @MethodSource("obstacles")
    void no_command_is_advised_that_would_not_help(Situation situation) {
        Stage stage = new Stage();
        stage.run(60);
        situation.course().accept(stage);
        stage.run(90);

        assertThat(first(stage).text()).contains(situation.first()).doesNotContain("Trimtab may move users itself");
        assertThat(shortened(first(stage).help())).startsWith(situation.help());
    }

    @Test
    void users_who_stay_on_a_partly_failing_cdn_after_a_move_come_first() {
        Stage stage = new Stage();
        stage.run(60);
        stage.leaveInPart();
        stage.failing = new ProbeCounts(900, 180);

        assertThat(RoundProblems.of(stage.round(), List.of(), stage.world.now))
                .satisfiesExactly(
                        errors -> assertThat(errors.what()).startsWith("edge-a fails about 20 % of its requests"),
                        moved -> assertThat(moved.affected().errorsBp())
                                .as("counted once")
                                .isZero());
        stage.follow();
        assertThat(stage.users.on(A)).isZero();
    }

    @Test
    void the_status_warns_until_users_have_left_a_removed_cdn() {
        Stage stage = new Stage();
        stage.run(60);
        stage.freeze();
        stage.removeA();
        stage.run(15);

        assertThat(shortened(first(stage).sentence()))
                .isEqualTo(
                        "Provider dns, www: records stay unchanged: edge-a is no longer a target, and its users cannot leave yet."
                                + " What helps: trimtab explain www");

        stage.world.interventions().end("f1", stage.world.now);
        stage.run(30);
        assertThat(RoundProblems.of(stage.round(), List.of(), stage.world.now)).isEmpty();
    }

    @Test
    void a_new_address_that_fails_is_no_fault_of_the_provider() {
        Stage stage = new Stage();
        stage.run(60);
        stage.drain("d1", A);
        stage.run(15);
        NameSpec name = stage.world.view().spec();
        TargetSpec b = name.target(B).orElseThrow();
        TargetSpec mistyped = new TargetSpec(B, cname(new CdnId("egde-b")), b.weights(), b.probeAt(), b.pinned());
        stage.world.configure(new TreeMap<>(
                Map.of(WWW, name.with(List.of(name.target(A).orElseThrow(), mistyped)))));
        stage.world.fail(B, FailureClass.NXDOMAIN);
        stage.run(60);

        assertThat(RoundProblems.of(stage.round(), List.of(), stage.world.now))
                .extracting(ActiveProblem::sentence)
                .anyMatch(
                        sentence -> sentence.startsWith("Provider dns, ") && sentence.contains("is not known to work"))
                .noneMatch(sentence -> sentence.contains("cannot be read"));
    }

    @Test
    void in_mode_observe_users_move_to_a_drained_cdn_with_two_commands() {
        Stage stage = new Stage();
        stage.run(60);
        stage.world.configure(Automation.OBSERVE);
        stage.drain("d1", B);
        stage.run(15);
        stage.fail(A);
        stage.run(15);

        assertThat(first(stage).help()).isEqualTo("trimtab undrain d1, then drain edge-a");
        stage.follow();
        assertThat(first(stage).help()).startsWith("trimtab drain edge-a");
        stage.follow();
        assertThat(stage.users.errors()).isZero();
    }

    @Test
    void a_restart_keeps_the_beginning_of_a_fault_and_a_recovery_ends_it() {
        Stage stage = new Stage();
        stage.run(60);
        stage.freeze();
        stage.fail(A);
        stage.run(15);
        stage.world.interventions().end("f1", stage.world.now);
        stage.run(15);
        stage.world.restart();
        stage.run(30);
        assertThat(first(stage).sentence()).contains("edge-a has failed since 10:01:00 UTC");
        assertThat(ActiveAlerts.of(stage.round(), List.of(), List.of(), World.START)
                        .lasting()
                        .values())
                .singleElement()
                .satisfies(alert -> assertThat(alert.sentence()).contains("edge-a has failed since 10:01:00 UTC"));
        NameView view = stage.world.view();
        assertThat(Explanation.of(view.spec(), view.decision(), view.verdicts(), view.targetStates(), stage.world.now)
                        .evidence())
                .anyMatch(line -> line.contains("UNHEALTHY since 2026-11-24T10:01:00Z"));

        stage.world.repair(A);
        stage.run(10);
        stage.fail(A);
        stage.run(10);
        assertThat(first(stage).sentence()).contains("edge-a has failed since 10:02:10 UTC");
        stage.world.restart();
        stage.run(10);
        assertThat(first(stage).sentence()).contains("edge-a has failed since 10:02:10 UTC");

        stage.world.repair(A);
        stage.run(10);
        stage.world.restart();
        stage.fail(A);
        stage.run(10);
        assertThat(first(stage).sentence()).contains("edge-a has failed since 10:02:40 UTC");
    }

    @Test
    void names_with_different_shares_of_errors_have_up_to_the_largest() {
        Stage stage = new Stage();
        SteeredName other = SteeredName.of("x0.steer.example.com");
        NameSpec www = World.spec(Automation.AUTO).names().get(WWW);
        NameSpec slow = Specs.from(www).name(other).ttl(Duration.ofMinutes(1)).build();
        stage.world.configure(new TreeMap<>(Map.of(WWW, www, other, slow)));
        stage.run(120);
        stage.fail(A);
        stage.run(2);

        assertThat(first(stage).sentence()).startsWith("Up to 50 % of the users of ");
        assertThat(RoundProblems.of(ManyNames.like(stage.round(), 2), List.of(), stage.world.now)
                        .getFirst()
                        .sentence())
                .startsWith("About 30 % of the users of ");
    }

    @Test
    void several_names_are_adopted_with_one_command() {
        Stage stage = new Stage();
        stage.world.provider.putForeign(WWW, "www CNAME edge-a", allTo(A));
        stage.run(60);
        stage.world.configure(Automation.OBSERVE);
        stage.fail(A);
        stage.run(15);

        assertThat(adoption(stage, 2)).matches("trimtab adopt \\S+ \\S+");
        assertThat(adoption(stage, 20)).isEqualTo("trimtab adopt --all");
    }

    private static String adoption(Stage stage, int names) {
        return RoundProblems.of(ManyNames.like(stage.round(), names), List.of(), stage.world.now)
                .getFirst()
                .remedy()
                .command();
    }

    @Test
    void a_cdn_that_fails_in_one_of_three_networks_is_a_problem_and_no_alert() {
        Stage stage = new Stage();
        stage.run(60);
        stage.world.seenOnlyBy.put("ams edge-a", new Outcome.Fail(FailureClass.TIMEOUT));
        stage.run(1);
        assertThat(RoundProblems.of(stage.round(), List.of(), stage.world.now))
                .as("a short disturbance")
                .isEmpty();
        stage.run(150);

        assertThat(RoundProblems.of(stage.round(), List.of(), stage.world.now))
                .singleElement()
                .satisfies(problem -> {
                    assertThat(shortened(problem.sentence()))
                            .isEqualTo(
                                    "edge-a fails for about 30 % of its users of www, those of AS64500 (timeout). Other networks get answers, so DNS stays unchanged."
                                            + " What helps: trimtab drain edge-a --ttl 1h --reason incident, if edge-b can"
                                            + " carry the users");
                    assertThat(problem.affected().errorsBp()).isCloseTo(Shares.WHOLE / 6, within(10));
                    assertThat(problem.since()).contains(World.START.plusSeconds(60));
                });
        assertThat(ActiveAlerts.of(stage.round(), List.of(), List.of(), World.START)
                        .lasting())
                .isEmpty();
    }

    @Test
    void a_vantage_whose_own_network_fails_is_no_fault_of_a_cdn_at_any_time() {
        Stage stage = new Stage();
        stage.run(60);
        List.of(A, B, ORIGIN)
                .forEach(cdn -> stage.world.seenOnlyBy.put("ams " + cdn, new Outcome.Fail(FailureClass.TIMEOUT)));
        for (int second = 1; second <= 60; second++) {
            stage.run(1);
            assertThat(RoundProblems.of(stage.round(), List.of(), stage.world.now))
                    .as("after %d s", second)
                    .extracting(ActiveProblem::type)
                    .doesNotContain(ActiveProblem.Type.TARGET);
        }
        assertThat(RoundProblems.of(stage.round(), List.of(), stage.world.now))
                .extracting(ActiveProblem::type)
                .containsExactly(ActiveProblem.Type.VANTAGE_IGNORED);
    }

    @Test
    void resolvers_keep_the_records_of_another_writer_for_their_own_ttl() {
        Stage stage = new Stage();
        // The records have just been read, so the edit lasts for nearly a minute.
        stage.run(65);
        stage.edit(A, Duration.ofMinutes(10));
        stage.run(120);
        stage.fail(A);
        stage.run(15);

        List<ActiveProblem> problems = RoundProblems.of(stage.round(), stage.world.events, stage.world.now);
        assertThat(problems)
                .extracting(problem -> shortened(problem.text()))
                .satisfiesExactly(
                        failover -> assertThat(failover)
                                .startsWith(
                                        "About 90 % of the users of www still get errors, the last ones until 10:12"),
                        edited -> assertThat(edited)
                                .startsWith("Somebody changed the records of www at provider dns at ")
                                .contains("Resolvers may keep the changed answer until 10:12"));
        assertThat(stage.users.errors()).isCloseTo(0.9, within(ABOUT));
    }

    private static String shortened(String text) {
        return text.replace(WWW.withoutDot(), "www");
    }

    @Test
    void a_cdn_that_works_again_does_not_hide_errors_at_the_other_one() {
        Stage stage = new Stage();
        stage.fail(A);
        stage.run(15);
        stage.world.repair(A);
        stage.run(8);
        stage.failing = new ProbeCounts(900, 54);
        stage.failingAt = B;

        assertThat(RoundProblems.of(stage.round(), List.of(), stage.world.now))
                .extracting(problem -> shortened(problem.what()))
                .containsExactly(
                        "edge-b fails about 6 % of its requests for www (status); fewer fail at edge-a",
                        "edge-a works again since 10:00:20 UTC; DNS sends no user of www there");
    }

    @Test
    void a_name_server_without_the_records_is_a_problem() {
        Stage stage = new Stage();
        stage.run(60);
        stage.world.provider.servers(List.of(FOLLOWS, EMPTY));
        stage.fail(A);
        stage.run(100);

        List<ActiveProblem> problems = RoundProblems.of(stage.round(), List.of(), stage.world.now);
        assertThat(problems)
                .extracting(problem -> shortened(problem.what()))
                .containsExactly(
                        "Users of www may get no address: name servers of provider dns lack the records: 1 of 2"
                                + " servers: localhost:5303 answers NXDOMAIN",
                        "edge-a has failed since 10:01:00 UTC (status, seen by 3 of 3 networks); DNS sends no user of www there");
        assertThat(problems.getFirst().affected().errorsBp()).isEqualTo(5_000);
    }

    @Test
    void a_controller_that_stands_by_is_as_well_as_the_leader() {
        Stage stage = new Stage();
        stage.run(30);
        RoundView leader = stage.round();
        stage.world.leadership.lose();
        stage.world.leadership.show(
                new Leadership.Sight(Optional.of("controller-1"), 2, "controller-1 leads with fence 2"));
        stage.run(5);

        assertThat(RoundProblems.of(stage.round(), List.of(), stage.world.now)).isEmpty();
        assertThat(ActiveProblems.none(stage.round()))
                .isEqualTo(ActiveProblems.none(leader)
                        + ". Another controller moves users; this one stands by: controller-1 leads with fence 2");

        assertThat(RoundProblems.of(stage.round(), List.of(), stage.world.now.plusSeconds(20)))
                .first()
                .satisfies(stopped -> {
                    assertThat(stopped.severity()).isEqualTo(Event.Severity.WARNING);
                    assertThat(stopped.sentence())
                            .startsWith(
                                    "This controller's control loop stopped 20 s ago. Another controller moves users")
                            .contains(
                                    "Another controller moves users; this one stands by: controller-1 leads",
                                    "see runbook controller-down");
                });
    }

    @Test
    void observed_names_whose_users_get_errors_come_before_a_name_that_was_rescued() {
        Stage stage = new Stage();
        NameSpec www = World.spec(Automation.AUTO).names().get(WWW);
        TreeMap<SteeredName, NameSpec> names = new TreeMap<>(Map.of(WWW, www));
        for (int i = 0; i < 9; i++) {
            SteeredName name = SteeredName.of("x" + i + ".steer.example.com");
            names.put(
                    name,
                    Specs.from(www)
                            .name(name)
                            .targets(List.of(
                                    Specs.target(A, 100, List.of(RegionId.DEFAULT)),
                                    Specs.target(B, 0, List.of(RegionId.DEFAULT))))
                            .automation(Automation.OBSERVE)
                            .build());
        }
        stage.world.configure(names);
        stage.run(60);
        stage.fail(A);
        stage.run(15);

        assertThat(RoundProblems.of(stage.round(), stage.world.events, stage.world.now))
                .extracting(ActiveProblem::what)
                .satisfiesExactly(
                        observed -> assertThat(observed)
                                .startsWith("All users of 9 names (x0.steer.example.com, x1.steer.example.com,")
                                .endsWith("and mode observe keeps them there"),
                        rescued -> assertThat(rescued).startsWith("No user of www.steer.example.com gets errors"));
    }

    @Test
    void a_name_that_leaves_a_cdn_in_part_says_nothing_about_the_others() {
        Stage stage = new Stage();
        CdnId c = new CdnId("edge-c");
        stage.world.truth.put(c, new Outcome.Pass());
        stage.world.with(Specs.edge(B).maxShareBp(6_000)).with(Specs.edge(c));
        NameSpec www = World.spec(Automation.AUTO).names().get(WWW);
        TreeMap<SteeredName, NameSpec> names = new TreeMap<>(Map.of(WWW, www));
        for (int i = 0; i < 9; i++) {
            SteeredName name = SteeredName.of("x" + i + ".steer.example.com");
            names.put(
                    name,
                    Specs.from(www)
                            .name(name)
                            .targets(List.of(
                                    Specs.target(A, 50, List.of(RegionId.DEFAULT)),
                                    Specs.target(c, 50, List.of(RegionId.DEFAULT))))
                            .build());
        }
        stage.world.configure(names);
        stage.run(60);
        stage.fail(A);

        stage.run(3);
        assertThat(RoundProblems.of(stage.round(), stage.world.events, stage.world.now))
                .extracting(ActiveProblem::what)
                .satisfiesExactlyInAnyOrder(
                        part -> assertThat(part)
                                .startsWith("About 30 % of the users of www.steer.example.com get errors: edge-a")
                                .endsWith("and DNS has moved only some users"),
                        whole -> assertThat(whole)
                                .contains("users of x0.steer.example.com, x1.steer.example.com,", "and 6 more")
                                .doesNotContain("www.steer"));
        stage.run(15);
        assertThat(RoundProblems.of(stage.round(), stage.world.events, stage.world.now))
                .extracting(ActiveProblem::what)
                .satisfiesExactly(
                        blocked -> assertThat(blocked)
                                .contains("% of the users of www.steer.example.com get errors")
                                .endsWith("and the CDNs that work are full"),
                        whole -> assertThat(whole)
                                .startsWith("No user of x0.steer.example.com, x1.steer.example.com,")
                                .contains("and 6 more gets errors"));
        assertThat(ActiveAlerts.of(stage.round(), List.of(), List.of(), World.START)
                        .lasting()
                        .get("failover/edge-a")
                        .names())
                .isEqualTo(9);
    }

    @Test
    void what_the_last_agent_sees_is_said_although_it_proves_nothing() {
        Stage stage = new Stage();
        stage.run(60);
        stage.world.silent.addAll(List.of("ams", "fra"));
        stage.run(60);
        stage.fail(A);
        stage.run(15);

        assertThat(RoundProblems.of(stage.round(), List.of(), stage.world.now))
                .first()
                .satisfies(problem -> assertThat(problem.sentence())
                        .startsWith(
                                "Users of www.steer.example.com may get errors: edge-a seems to fail, but too few networks report: 1 of 3 networks has valid reports")
                        .endsWith("trimtab drain edge-a --ttl 1h --reason incident, if another CDN works; or start the"
                                + " agents"));
    }

    @Test
    void users_whom_a_pin_keeps_away_do_not_return_soon() {
        Stage stage = new Stage();
        stage.fail(A);
        stage.run(15);
        stage.world
                .interventions()
                .put(new Intervention.Pin(
                        "p1",
                        WWW,
                        Optional.empty(),
                        new Shares(new TreeMap<>(Map.of(B, Shares.WHOLE))),
                        stage.claim("incident")));
        stage.run(5);

        assertThat(RoundProblems.of(stage.round(), List.of(), stage.world.now)
                        .getFirst()
                        .sentence())
                .startsWith("No user of www.steer.example.com gets errors: edge-a has failed")
                .contains("Users do not return before pin p1 of anna ends");
    }

    @Test
    void a_provider_that_could_not_be_read_at_first_is_no_problem_later() {
        World world = OperatedWorld.of(new World());
        world.configure(Automation.OBSERVE);
        world.provider.condition(Condition.UNREACHABLE);
        world.run(Duration.ofSeconds(20));
        assertThat(RoundProblems.of(world.loop().view().orElseThrow(), List.of(), world.now))
                .first()
                .satisfies(problem -> assertThat(problem.what())
                        .startsWith("The records of www.steer.example.com at provider dns cannot be read"));

        world.provider.condition(Condition.WELL);
        world.run(Duration.ofMinutes(1));
        assertThat(RoundProblems.of(world.loop().view().orElseThrow(), List.of(), world.now))
                .isEmpty();
    }

    @Test
    void a_resolver_that_keeps_the_old_answer_is_named() {
        Stage stage = new Stage();
        stage.run(60);
        stage.fail(A);
        stage.run(15);
        stage.world.resolved.put("fra", A);
        stage.world.run(Duration.ofSeconds(1));

        assertThat(RoundProblems.of(stage.round(), List.of(), stage.world.now))
                .singleElement()
                .satisfies(problem -> assertThat(problem.what())
                        .startsWith("About 30 % of the users of www.steer.example.com may still get errors: edge-a has"
                                + " failed since 10:01:00 UTC")
                        .contains("and the resolvers of fra still answer it"));
    }

    @Test
    void without_a_problem_the_status_says_how_many_names_are_only_observed() {
        Stage stage = new Stage();
        stage.world.configure(Automation.OBSERVE);
        stage.run(60);

        assertThat(RoundProblems.of(stage.round(), List.of(), stage.world.now)).isEmpty();
        assertThat(ActiveProblems.none(stage.round()))
                .isEqualTo("1 name as configured, all of them only observed, so failover is off; 3 of 3"
                        + " agents report");
    }

    @Test
    void a_name_that_resolvers_do_not_find_is_not_ok() {
        Stage stage = new Stage();
        stage.run(60);
        List.of("ams", "fra").forEach(vantage -> stage.world.resolved.put(vantage, new CdnId("parking")));
        stage.run(1);

        assertThat(first(stage).sentence())
                .startsWith(
                        "Users of www.steer.example.com may get no address: the resolvers of ams, fra do not find the records. Provider dns holds them")
                .endsWith("trimtab provider check dns");
    }

    @Test
    void users_of_a_failed_cdn_count_after_its_removal_from_the_configuration() {
        Stage stage = new Stage();
        stage.run(60);
        stage.world.provider.condition(Condition.UNREACHABLE);
        stage.fail(A);
        stage.run(10);
        NameSpec www = World.spec(Automation.AUTO).names().get(WWW);
        stage.world.configure(new TreeMap<>(Map.of(
                WWW,
                Specs.from(www)
                        .targets(List.of(Specs.target(B, 100, List.of(RegionId.DEFAULT))))
                        .build())));
        stage.run(60);

        assertThat(first(stage).sentence())
                .startsWith(
                        "50 % of the users of www.steer.example.com get errors: edge-a has failed since 10:01:00 UTC"
                                + " (no longer configured), and the DNS provider still answers the old records");
    }

    @Test
    void a_drain_is_proposed_only_for_the_affected_name() {
        Stage stage = new Stage();
        SteeredName other = SteeredName.of("x0.steer.example.com");
        NameSpec www = World.spec(Automation.AUTO).names().get(WWW);
        stage.world.configure(new TreeMap<>(
                Map.of(WWW, www, other, Specs.from(www).name(other).build())));
        stage.run(60);
        stage.world.configure(new TreeMap<>(Map.of(
                WWW,
                www,
                other,
                Specs.from(www).name(other).automation(Automation.OBSERVE).build())));
        stage.run(5);
        stage.world.truthAt.put(new TargetId(other, A), new Outcome.Fail(FailureClass.STATUS));
        stage.run(10);

        String drain = "trimtab drain edge-a --name x0.steer.example.com --ttl 1h --reason incident";
        assertThat(first(stage).help()).startsWith(drain);
        assertThat(ActiveProblems.sentences(stage.round(), stage.round().names().get(other), stage.world.now))
                .first()
                .satisfies(explained -> assertThat(explained).contains(drain));
    }

    @Test
    void after_an_adoption_users_get_the_old_answer_until_their_caches_expire() {
        Stage stage = new Stage();
        stage.world.provider.putForeign(WWW, "www CNAME edge-a", allTo(A));
        stage.run(60);
        RoundView foreign = stage.round();
        RecordSet ours = stage.world
                .view()
                .publication()
                .orElseThrow()
                .recordSet(stage.world.view().spec(), "0123456789abcdef");
        NameView adopted = NameViews.with(stage.world.view(), status -> status.holds(ours, foreign.at()));

        assertThat(shortened(
                        ActiveProblems.sentences(foreign, adopted, foreign.at()).getFirst()))
                .isEqualTo("No user of www is known to get errors. Users get edge-a 100 %. DNS has changed, but their"
                        + " resolvers cache the old answer, the last ones until 10:01:04 UTC. DNS now answers"
                        + " edge-a 50 %, edge-b 50 %.");
    }

    @Test
    void shares_are_not_called_those_of_users_while_caches_have_others() {
        Stage stage = new Stage();
        stage.run(60);
        stage.longCaches();
        stage.fail(A);
        stage.run(10);
        stage.world
                .interventions()
                .put(new Intervention.Freeze(
                        "f1", Optional.empty(), Intervention.Freeze.Scope.RETURNS, stage.claim("sale")));
        stage.world.repair(A);
        stage.run(30);

        assertThat(stage.users.on(A)).isPositive();
        assertThat(RoundProblems.of(stage.round(), List.of(), stage.world.now))
                .extracting(ActiveProblem::action)
                .contains("DNS now answers edge-b 100 %");
        stage.run(30);
        assertThat(RoundProblems.of(stage.round(), List.of(), stage.world.now))
                .extracting(ActiveProblem::action)
                .contains("They get edge-b 100 %");
    }

    @Test
    void restored_records_are_explained_by_the_release() {
        Stage stage = new Stage();
        stage.run(60);
        stage.restore(allTo(A));
        stage.run(90);

        assertThat(shortened(String.join(
                        " ",
                        ActiveProblems.sentences(
                                stage.round(), stage.world.view(), stage.round().at()))))
                .contains("DNS for www answers edge-a 100 %", "is configured: the name is released")
                .containsSubsequence("trimtab resume r1", "then trimtab adopt www")
                .containsOnlyOnce("trimtab adopt");
    }

    @Test
    void a_list_of_names_says_when_it_is_unknown_what_users_get() {
        Stage stage = new Stage();
        SteeredName other = SteeredName.of("x0.steer.example.com");
        NameSpec www = World.spec(Automation.AUTO).names().get(WWW);
        stage.world.configure(new TreeMap<>(
                Map.of(WWW, www, other, Specs.from(www).name(other).build())));
        stage.run(60);
        assertThat(summary(stage)).isEqualTo("No user of 2 names is known to get errors.");
        assertThat(summary(stage.round(), stage.world.now.plusSeconds(20)))
                .startsWith(
                        "It is unknown whether users of 2 of 2 names get errors. This controller's control loop stopped 20 s ago:"
                                + " DNS keeps its last answers, and no failover happens");

        stage.freeze();
        stage.world.truthAt.put(new TargetId(other, A), new Outcome.Fail(FailureClass.STATUS));
        stage.run(15);
        assertThat(summary(stage)).isEqualTo("Users of 1 of 2 names get errors now: x0.steer.example.com.");

        stage.world.silent.addAll(List.of("ams", "fra", "iad"));
        stage.run(60);
        assertThat(summary(stage))
                .startsWith("It is unknown whether users of 2 of 2 names get errors. No agent's reports can be used");
        assertThat(ActiveProblems.errorsBp(stage.round(), stage.world.now)).isEmpty();
    }

    @Test
    void users_without_an_address_count_in_a_list_of_names_and_on_the_status_page() {
        Stage stage = new Stage();
        stage.run(60);
        List.of("ams", "fra").forEach(vantage -> stage.world.resolved.put(vantage, new CdnId("parking")));
        stage.run(1);

        assertThat(summary(stage)).isEqualTo("Users of 1 of 1 name get errors now: www.steer.example.com.");
        assertThat(PublicStatus.of(stage.round(), host -> true, stage.world.now).state())
                .isEqualTo(PublicStatus.State.DISRUPTED);
    }

    @Test
    void a_few_failed_requests_in_one_of_three_networks_are_a_notice() {
        Stage stage = new Stage();
        stage.run(60);
        for (int i = 0; i < 8; i++) {
            stage.world.seenOnlyBy.put("ams edge-a", new Outcome.Fail(FailureClass.STATUS));
            stage.run(1);
            stage.world.seenOnlyBy.clear();
            stage.run(35);
        }

        assertThat(RoundProblems.of(stage.round(), List.of(), stage.world.now))
                .singleElement()
                .satisfies(problem -> {
                    assertThat(shortened(problem.sentence()))
                            .isEqualTo(
                                    "edge-a fails about 5 % of its requests for www from AS64500. Other networks get answers, so DNS stays unchanged. What helps: trimtab"
                                            + " explain www");
                    assertThat(problem.severity()).isEqualTo(Event.Severity.NOTICE);
                    assertThat(problem.affected().errorsBp()).isCloseTo(Shares.WHOLE * 5 / 100 / 6, within(20));
                    assertThat(problem.since()).isEmpty();
                });
        assertThat(ActiveAlerts.of(stage.round(), List.of(), List.of(), World.START)
                        .lasting())
                .isEmpty();
        stage.run(400);
        assertThat(RoundProblems.of(stage.round(), List.of(), stage.world.now)).isEmpty();
    }

    @Test
    void records_of_others_say_what_users_of_an_observed_name_get() {
        Stage stage = new Stage();
        stage.world.configure(Automation.OBSERVE);
        stage.world.provider.putForeign(WWW, "www CNAME edge-a", allTo(A));
        stage.run(60);
        stage.fail(A);
        stage.run(15);
        assertThat(shortened(first(stage).what()))
                .startsWith(
                        "All users of www get errors: edge-a has failed since 10:01:00 UTC (status), and mode observe"
                                + " keeps them there");

        stage.world.provider.putForeign(WWW, "www CNAME edge-b", allTo(B));
        stage.run(65);
        assertThat(shortened(first(stage).what()))
                .isEqualTo("edge-a fails for www (status). DNS sends no user there, even in a failover");
    }

    @Test
    void the_plan_says_nothing_about_users_who_get_the_records_of_another_writer() {
        Stage stage = new Stage();
        stage.run(10);
        stage.world.configure(Automation.OBSERVE);
        stage.run(53);
        stage.edit(B, Duration.ofSeconds(5));
        stage.fail(A);
        stage.run(75);

        assertThat(stage.users.errors()).isZero();
        assertThat(RoundProblems.of(stage.round(), List.of(), stage.world.now))
                .extracting(problem -> shortened(problem.what()))
                .containsExactly("edge-a fails for www (status). DNS sends no user there, even in a failover");
    }

    @Test
    void a_controller_that_has_just_started_knows_which_cdn_had_no_users_before_the_last_move() {
        Stage stage = new Stage();
        CdnId c = new CdnId("edge-c");
        stage.world.truth.put(c, new Outcome.Pass());
        stage.world.with(Specs.edge(c));
        stage.world.configure(new TreeMap<>(Map.of(
                WWW,
                Specs.from(World.spec(Automation.AUTO).names().get(WWW))
                        .ttl(Duration.ofMinutes(1))
                        .targets(Stream.of(A, B, c)
                                .map(cdn -> Specs.target(cdn, 1, List.of(RegionId.DEFAULT)))
                                .toList())
                        .build())));
        stage.run(10);
        stage.users.spread(Duration.ofMinutes(1));
        stage.run(60);
        stage.fail(A);
        stage.run(80);
        stage.fail(B);
        stage.run(5);
        stage.world.restart();
        stage.run(10);

        assertThat(first(stage).affected().errorsBp() / (double) Shares.WHOLE)
                .isCloseTo(stage.users.errors(), within(0.06));
    }

    @Test
    void each_observed_name_gets_the_command_that_helps_it() {
        Stage stage = new Stage();
        SteeredName other = SteeredName.of("x0.steer.example.com");
        NameSpec www = World.spec(Automation.AUTO).names().get(WWW);
        stage.world.configure(new TreeMap<>(
                Map.of(WWW, www, other, Specs.from(www).name(other).build())));
        stage.run(60);
        stage.world.configure(new TreeMap<>(Map.of(
                WWW,
                Specs.from(www).automation(Automation.OBSERVE).build(),
                other,
                Specs.from(www).name(other).automation(Automation.OBSERVE).build())));
        stage.run(5);
        stage.world.truthAt.put(new TargetId(WWW, A), new Outcome.Fail(FailureClass.STATUS));
        stage.world.truthAt.put(new TargetId(other, B), new Outcome.Fail(FailureClass.STATUS));
        stage.run(10);

        assertThat(RoundProblems.of(stage.round(), List.of(), stage.world.now))
                .extracting(problem -> problem.remedy().command())
                .containsExactlyInAnyOrder(
                        "trimtab drain edge-a --name www.steer.example.com --ttl 1h --reason incident",
                        "trimtab drain edge-b --name x0.steer.example.com --ttl 1h --reason incident");
        assertThat(ActiveAlerts.of(stage.round(), List.of(), List.of(), World.START)
                        .lasting())
                .hasEntrySatisfying(
                        "failover-blocked/observe",
                        alert -> assertThat(alert.names()).isEqualTo(2));
    }

    @Test
    void names_that_failed_hours_apart_are_two_incidents() {
        Stage stage = new Stage();
        SteeredName other = SteeredName.of("x0.steer.example.com");
        NameSpec www = World.spec(Automation.AUTO).names().get(WWW);
        stage.world.configure(new TreeMap<>(
                Map.of(WWW, www, other, Specs.from(www).name(other).build())));
        stage.run(60);
        List.of(A, B, ORIGIN)
                .forEach(cdn -> stage.world.truthAt.put(new TargetId(other, cdn), new Outcome.Fail(FailureClass.TLS)));
        stage.run(1_000);
        stage.fail(A, B, ORIGIN);
        stage.run(15);

        assertThat(RoundProblems.of(stage.round(), List.of(), stage.world.now))
                .extracting(ActiveProblem::sentence)
                .satisfiesExactlyInAnyOrder(
                        older -> assertThat(older)
                                .startsWith("All users of x0.steer.example.com get errors")
                                .contains("(tls)", "the certificates"),
                        newer -> assertThat(newer)
                                .startsWith("All users of www.steer.example.com get errors")
                                .contains("(status)", "the origin"));
    }

    @Test
    void users_whose_resolvers_find_nothing_count_although_the_provider_cannot_be_read() {
        Stage stage = new Stage();
        stage.run(60);
        stage.world.provider.condition(Condition.UNREACHABLE);
        stage.world.findingNothing.addAll(List.of("ams", "fra", "iad"));
        stage.run(90);

        assertThat(first(stage).sentence()).startsWith("Users of www.steer.example.com may get no address");
        assertThat(first(stage).affected().errorsBp()).isEqualTo(Shares.WHOLE);
        assertThat(summary(stage)).startsWith("Users of 1 of 1 name get errors now");
    }

    @Test
    void a_freeze_that_keeps_users_on_a_partly_failing_cdn_is_named() {
        Stage stage = new Stage();
        stage.run(60);
        stage.failing = new ProbeCounts(900, 180);
        assertThat(first(stage).sentence()).contains("Trimtab may move users itself");

        stage.freeze();
        stage.run(1);
        assertThat(first(stage).sentence())
                .contains("Held by freeze f1 of anna")
                .endsWith("What helps: trimtab unfreeze f1");
    }

    private static String summary(Stage stage) {
        return summary(stage.round(), stage.world.now);
    }

    private static String summary(RoundView round, Instant now) {
        return ActiveProblems.summary(round, ActiveProblems.errorsBp(round, now), now);
    }

    private static ActiveProblem first(Stage stage) {
        return RoundProblems.of(stage.round(), List.of(), stage.world.now).getFirst();
    }
}
