package dev.trimtab.core.sync;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.port.LoopPorts;
import dev.trimtab.core.port.WriteLanes;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.TestRecord;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sends test writes to each provider at regular intervals, so that a provider that accepts no writes is found before a
 * failover needs it. Test writes run in their own lanes and delay nothing. Safe for use by all lanes.
 *
 * <p>Only the leader sends test writes, and only to providers with at least one name that it may write.
 */
public final class TestWrites {
    /**
     * Test writes may be throttled for this long before it is reported. Longer than most failovers of many names, which
     * have priority.
     */
    private static final Duration THROTTLED_MAX = Duration.ofMinutes(10);

    /** Pause after a success at a lost provider while a plan waits. If it always applied, short recoveries would end the alert. */
    private static final Duration CONFIRM_AFTER = Duration.ofSeconds(5);

    private final LoopPorts ports;
    private final Duration timeout;
    private final Map<ProviderId, TestWriteHistory> histories = new ConcurrentHashMap<>();

    /** When throttled test writes may be sent again. */
    private final Map<ProviderId, Instant> postponed = new ConcurrentHashMap<>();

    /** When to report that all test writes were throttled; {@link Instant#MAX} after the report. */
    private final Map<ProviderId, Instant> reportThrottledAt = new ConcurrentHashMap<>();

    /** Providers of names whose failover, drain or pin was held since the last round. */
    private final Set<ProviderId> awaited = ConcurrentHashMap.newKeySet();

    /** The names that may be written, by provider. */
    private volatile SortedMap<ProviderId, List<NameSpec>> written = new TreeMap<>();

    /** The configuration for which {@link #written} was calculated. */
    private volatile Optional<Spec> configured = Optional.empty();

    public TestWrites(LoopPorts ports, Duration timeout) {
        this.ports = ports;
        this.timeout = timeout;
    }

    TestWriteHistory of(ProviderId provider) {
        return histories.getOrDefault(provider, TestWriteHistory.UNTRIED);
    }

    public SortedMap<ProviderId, TestWriteHistory> all() {
        return new TreeMap<>(histories);
    }

    /** Providers that accept no writes. No plan is made or written for them. */
    public static SortedSet<ProviderId> lost(SortedMap<ProviderId, TestWriteHistory> probes) {
        TreeSet<ProviderId> lost = new TreeSet<>();
        probes.forEach((provider, probe) -> {
            if (probe.state() == TestWriteHistory.State.LOST) {
                lost.add(provider);
            }
        });
        return lost;
    }

    /**
     * Starts the test writes that are due. Without the lease nothing is written, and old results are dropped. A provider
     * gets none while all its names are released.
     */
    @SuppressWarnings("ReferenceEquality") // an equal but different object only costs a repeated calculation
    public void keep(Spec spec, Interventions interventions, Optional<Leadership.Lease> lease, Instant now) {
        if (lease.isEmpty()) {
            histories.clear();
            reportThrottledAt.clear();
            return;
        }
        if (configured.filter(known -> known == spec).isEmpty()) {
            written = written(spec);
            configured = Optional.of(spec);
        }
        SortedMap<ProviderId, DnsProvider> providers = ports.providers().get();
        histories.keySet().retainAll(providers.keySet());
        histories.keySet().retainAll(written.keySet());
        written.forEach((id, names) -> {
            DnsProvider provider = providers.get(id);
            boolean due = of(id).due(pause(id, spec), now)
                    && ClockSkewGuard.over(
                            postponed.getOrDefault(id, Instant.EPOCH), TestWriteHistory.TROUBLED_EVERY, now);
            if (provider != null
                    && due
                    && !names.stream()
                            .allMatch(
                                    name -> interventions.releaseOf(name.name()).isPresent())) {
                SteeredName lane = TestRecord.owner(
                        Objects.requireNonNull(spec.providers().get(id)).zone());
                ports.lanes().start(id, lane, WriteLanes.Urgency.ROUTINE, () -> sendTestWrite(provider));
            }
        });
        awaited.clear();
    }

    /** Notes that a failover, drain or pin is held. In the next round, these providers confirm a recovery sooner. */
    public void await(Collection<ProviderId> providers) {
        awaited.addAll(providers);
    }

    private Duration pause(ProviderId provider, Spec spec) {
        TestWriteHistory history = of(provider);
        boolean recovers = history.state() == TestWriteHistory.State.LOST
                && history.newestAttempt()
                        .filter(TestWriteHistory.Attempt::accepted)
                        .isPresent();
        Duration usual = spec.publish().testWriteEvery();
        return recovers && awaited.contains(provider) ? Collections.min(List.of(usual, CONFIRM_AFTER)) : usual;
    }

    /** Whether a name may be written at a provider, so that the provider needs test writes. */
    public static boolean writes(NameSpec name, ProviderId provider) {
        return name.steered()
                && name.automation() != Automation.OBSERVE
                && name.providers().contains(provider);
    }

    private static SortedMap<ProviderId, List<NameSpec>> written(Spec spec) {
        TreeMap<ProviderId, List<NameSpec>> names = new TreeMap<>();
        spec.providers().keySet().forEach(provider -> {
            List<NameSpec> there = spec.names().values().stream()
                    .filter(name -> writes(name, provider))
                    .toList();
            if (!there.isEmpty()) {
                names.put(provider, there);
            }
        });
        return names;
    }

    private void sendTestWrite(DnsProvider provider) {
        Instant start = ports.now();
        Optional<Leadership.Lease> lease = ports.leadership().lease();
        if (Leadership.objection(lease, 0, timeout).isEmpty()) {
            attempt(provider)
                    .ifPresentOrElse(attempt -> update(provider.id(), attempt), () -> postponed(provider.id(), start));
            if (of(provider.id())
                            .newestAttempt()
                            .filter(newest -> newest.accepted() && !newest.at().isBefore(start))
                            .isPresent()
                    && of(provider.id()).steeredDue(start)) {
                testSteered(provider);
            }
        }
    }

    /**
     * Tries the records of steered names at a test name. A refusal raises an alarm and delays no plan, because a key may
     * be limited to certain names.
     */
    private void testSteered(DnsProvider provider) {
        Optional<SteeredName> at = configured
                .flatMap(spec -> Optional.ofNullable(spec.providers().get(provider.id())))
                .map(spec -> TestRecord.steered(spec.zone()));
        if (provider.capabilities().steeredTest() != Capabilities.SteeredTest.FREE || at.isEmpty()) {
            return;
        }
        Optional<SteeredTest.Outcome> worst = Optional.empty();
        for (NameSpec name : SteeredTest.samples(written.getOrDefault(provider.id(), List.of()))) {
            if (Leadership.objection(ports.leadership().lease(), 0, timeout).isPresent()) {
                return;
            }
            SteeredTest.Outcome outcome = testSteered(provider, name, at.get());
            if (worst.isEmpty() || !(outcome instanceof SteeredTest.Outcome.Accepted)) {
                worst = Optional.of(outcome);
            }
            if (outcome instanceof SteeredTest.Outcome.Refused) {
                break;
            }
        }
        worst.ifPresent(outcome -> updateSteered(provider.id(), at.get(), outcome));
    }

    private SteeredTest.Outcome testSteered(DnsProvider provider, NameSpec name, SteeredName at) {
        SortedMap<ProviderId, DnsProvider> providers = ports.providers().get();
        List<Capabilities> capabilities = name.providers().stream()
                .flatMap(id -> Optional.ofNullable(providers.get(id)).stream())
                .map(DnsProvider::capabilities)
                .toList();
        try {
            return new SteeredTest(provider, at, timeout)
                    .run(
                            SteeredTest.records(name, Capabilities.commonRegions(name, capabilities), ports.now()),
                            created -> {});
        } catch (RuntimeException bug) {
            ports.events().accept(Event.of(Event.Type.ROUND_FAILED, ports.now(), provider.id() + ": " + bug));
            return new SteeredTest.Outcome.Unclear(bug.toString());
        }
    }

    private void updateSteered(ProviderId provider, SteeredName at, SteeredTest.Outcome outcome) {
        Optional<TestWriteHistory.Attempt> attempt = switch (outcome) {
            case SteeredTest.Outcome.Accepted accepted ->
                Optional.of(new TestWriteHistory.Attempt(ports.now(), true, "accepted"));
            case SteeredTest.Outcome.Refused(String reason) ->
                Optional.of(new TestWriteHistory.Attempt(ports.now(), false, reason));
            case SteeredTest.Outcome.Unclear unclear -> Optional.empty();
        };
        if (attempt.isEmpty()) {
            return;
        }
        TestWriteHistory before = of(provider);
        TestWriteHistory after = before.nextSteered(attempt.get());
        histories.put(provider, after);
        if (after.refusesSteered() && !before.refusesSteered()) {
            String refused = " accepts a text record, but refuses the records that steer users, tried at "
                    + at.withoutDot() + ": " + attempt.get().answer()
                    + ". Plans are still sent. Check with `trimtab provider check " + provider + " --write`";
            ports.events()
                    .accept(event(Event.Type.TEST_WRITES_FAIL, attempt.get().at(), provider, refused)
                            .with("state", "STEERED_REFUSED")
                            .with("waiting", 0));
        } else if (before.refusesSteered() && !after.refusesSteered()) {
            String accepts = " accepts the records that steer users again";
            ports.events()
                    .accept(event(Event.Type.TEST_WRITES_SUCCEED, attempt.get().at(), provider, accepts));
        }
    }

    /**
     * Plans are still written while test writes are throttled. After some time this is reported, because it is unknown
     * whether writes would succeed.
     */
    private void postponed(ProviderId provider, Instant start) {
        Instant now = ports.now();
        postponed.put(provider, now.plus(TestWriteHistory.TROUBLED_EVERY));
        Instant reportAt = reportThrottledAt.computeIfAbsent(provider, any -> start.plus(THROTTLED_MAX));
        if (!now.isBefore(reportAt)) {
            reportThrottledAt.put(provider, Instant.MAX);
            String throttled = " throttled all test writes for " + THROTTLED_MAX.toMinutes()
                    + " min: it is unknown whether it accepts writes";
            ports.events().accept(event(Event.Type.PROVIDER_DEGRADED, now, provider, throttled));
        }
    }

    /**
     * Sends a test write. Empty when it was throttled: the provider may still accept calls for a failover, for which
     * the remaining calls are reserved.
     */
    private Optional<TestWriteHistory.Attempt> attempt(DnsProvider provider) {
        try {
            WriteResult result = provider.testWrite(timeout);
            return result instanceof WriteResult.Throttled
                    ? Optional.empty()
                    : Optional.of(new TestWriteHistory.Attempt(
                            ports.now(), result instanceof WriteResult.Accepted, result.sentence()));
        } catch (RuntimeException bug) {
            Instant now = ports.now();
            ports.events().accept(Event.of(Event.Type.ROUND_FAILED, now, provider.id() + ": " + bug));
            return Optional.of(new TestWriteHistory.Attempt(now, false, bug.toString()));
        }
    }

    private void update(ProviderId provider, TestWriteHistory.Attempt attempt) {
        reportThrottledAt.remove(provider);
        TestWriteHistory before = of(provider);
        TestWriteHistory after = before.next(attempt);
        histories.put(provider, after);
        if (after.state().troubled() && !before.state().troubled()) {
            ports.events().accept(lost(provider, after, attempt.at()));
        } else if (before.state().troubled() && !after.state().troubled()) {
            String accepts = " accepts writes again: the last " + TestWriteHistory.SUCCESSES
                    + " test writes were accepted. Waiting plans are written now";
            ports.events().accept(event(Event.Type.TEST_WRITES_SUCCEED, attempt.at(), provider, accepts));
        }
    }

    private Event lost(ProviderId provider, TestWriteHistory probe, Instant now) {
        List<NameSpec> there = written.getOrDefault(provider, List.of());
        long alone = there.stream()
                .filter(name -> name.providers().stream()
                        .allMatch(id -> id.equals(provider) || of(id).state().troubled()))
                .count();
        String follows = probe.state() == TestWriteHistory.State.LOST
                ? ". DNS of " + alone + " of " + there.size() + " names cannot be changed until "
                        + TestWriteHistory.SUCCESSES + " test writes in a row are accepted; " + (there.size() - alone)
                        + " names have another provider that accepts writes"
                : ". Plans of its " + there.size() + " names are tried at most every "
                        + TestWriteHistory.TROUBLED_EVERY.toSeconds()
                        + " s. Check whether its credentials may write TXT at _trimtab-canary";
        return event(Event.Type.TEST_WRITES_FAIL, now, provider, ": " + probe.sentence() + follows)
                .with("state", probe.state())
                .with("names", there.size())
                .with("waiting", probe.state() == TestWriteHistory.State.LOST ? alone : 0);
    }

    private static Event event(Event.Type type, Instant at, ProviderId provider, String what) {
        return Event.of(type, at, provider + what).with("provider", provider);
    }
}
