package dev.trimtab.core.sync;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.port.LoopPorts;
import dev.trimtab.core.port.Resolver;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.verify.ServerAnswer;
import dev.trimtab.core.verify.Verification;
import dev.trimtab.core.verify.VerificationSchedule;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks whether authoritative name servers answer what a provider holds: after each read of the provider, and again
 * until they do. Runs beside the writes, which never wait for it. Safe for use by all lanes.
 */
public final class AnswerVerifier {
    /** Time limit for all queries to one server. */
    static final Duration LOOK_TIMEOUT = Duration.ofSeconds(2);

    /** Pause before the next check while servers do not agree; it grows from this value to {@link #LATER}. */
    static final Duration SOON = Duration.ofSeconds(1);

    static final Duration LATER = Duration.ofSeconds(30);

    /** A change that no server answers after this time is treated as lost. */
    static final Duration STRAYED_AFTER = Duration.ofMinutes(10);

    private final LoopPorts ports;
    private final SampledNames samples = new SampledNames();

    AnswerVerifier(LoopPorts ports) {
        this.ports = ports;
    }

    /** When the control loop must process the name again for this. */
    Instant nextCheckAt(LaneState state, Instant now) {
        return state.verifyAt.orElse(now.plus(SOON));
    }

    /** Starts the next check if it is due. */
    void keep(LaneState state, DesiredRecords desired, DnsProvider provider, Instant now) {
        if (state.verifyAt.filter(at -> !now.isBefore(at)).isPresent()) {
            begin(state, desired, provider);
        }
    }

    /** Called after a provider was read: a check of its servers is due immediately. */
    void expect(LaneState state, Instant now) {
        state.verifyAt = Optional.of(now);
    }

    /** Starts a check, or schedules it if there is no capacity. */
    void begin(LaneState state, DesiredRecords desired, DnsProvider provider) {
        state.verifyAt = Optional.empty();
        boolean started = ports.lanes()
                .verify(
                        provider.id(),
                        desired.name().name(),
                        () -> state.verifyAt = Optional.of(checked(state, desired, provider)));
        if (!started) {
            // Without capacity, names that were correct at the last check wait longer, so that new plans are checked
            // first.
            Duration pause = state.status().converged() ? LATER : SOON;
            state.verifyAt = Optional.of(ports.now().plus(pause));
        }
    }

    /** An exception in an adapter is reported as an event and does not end the lane. */
    private Instant checked(LaneState state, DesiredRecords desired, DnsProvider provider) {
        try {
            return check(state, desired, provider);
        } catch (RuntimeException bug) {
            ports.report(Event.Type.ROUND_FAILED, desired.name().name(), provider.id(), bug.toString());
            return ports.now().plus(LATER);
        }
    }

    /** Returns when the servers are queried again, unless something else triggers it. */
    private Instant check(LaneState state, DesiredRecords desired, DnsProvider provider) {
        NameSpec name = desired.name();
        SyncStatus held = state.status();
        if (!held.inSync() || held.held().isEmpty()) {
            return Instant.MAX;
        }
        List<InetSocketAddress> servers = servers(ports.resolver(), name, provider);
        Instant next = servers.isEmpty()
                ? Instant.MAX
                : check(state, desired, provider, held, held.held().get(), servers);
        // After the answers, which must not wait for the provider.
        state.looked(state.holds.recent(name.name(), provider, state.hold(), ports.now()))
                .ifPresent(unreadable ->
                        ports.report(Event.Type.PROVIDER_DEGRADED, name.name(), provider.id(), unreadable));
        return next;
    }

    private Instant check(
            LaneState state,
            DesiredRecords desired,
            DnsProvider provider,
            SyncStatus held,
            RecordSet written,
            List<InetSocketAddress> servers) {
        NameSpec name = desired.name();
        VerificationSchedule whole = held.converged()
                ? VerificationSchedule.ONCE
                : VerificationSchedule.of(written, held.replaced(), provider.capabilities());
        Instant now = ports.now();
        boolean sampled = whole.questions() == 1 || (desired.mayWrite() && samples.take(provider.id(), now));
        VerificationSchedule schedule = sampled ? whole : VerificationSchedule.ONCE;
        List<ServerAnswer> answers =
                ports.resolver().ask(servers, name.name(), name.type(), schedule.questions(), LOOK_TIMEOUT);
        Instant then = ports.now();
        Verification result = Verification.of(written, schedule, answers, held.acceptedAt(), then);
        if (!state.verified(held, result, then)) {
            // The provider holds a newer plan by now, so this result is outdated.
            return then;
        }
        raise(name, provider, held, result);
        boolean strayed = then.isAfter(held.acceptedAt().plus(STRAYED_AFTER));
        if (result instanceof Verification.Diverged && strayed && desired.mayWrite()) {
            provider.strayed(name.name(), held.generation());
        }
        return result instanceof Verification.Converged ? Instant.MAX : then.plus(pause(held, then));
    }

    private static Duration pause(SyncStatus held, Instant now) {
        Duration quarter = Duration.between(held.acceptedAt(), now).dividedBy(4);
        return quarter.compareTo(SOON) < 0 ? SOON : quarter.compareTo(LATER) > 0 ? LATER : quarter;
    }

    private void raise(NameSpec name, DnsProvider provider, SyncStatus held, Verification seen) {
        boolean news = !held.verification()
                .map(old -> old.getClass() == seen.getClass())
                .orElse(false);
        if (news && seen instanceof Verification.Converged converged) {
            String what = "all servers answer plan " + held.generation() + ": " + converged.sentence();
            ports.report(Event.Type.WEIGHTS_CONVERGED, name.name(), provider.id(), what);
        } else if (news && seen instanceof Verification.Diverged diverged) {
            ports.report(Event.Type.WEIGHTS_DIVERGED, name.name(), provider.id(), diverged.what());
        }
    }

    /**
     * The servers to query: the configured ones, or those that the provider reports, or those in the NS records of the
     * zone. NS records are not used when several providers serve the zone, because they do not show which server
     * belongs to which provider.
     */
    public static List<InetSocketAddress> servers(Resolver resolver, NameSpec name, DnsProvider provider) {
        return Stream.<Supplier<List<InetSocketAddress>>>of(
                        provider::authoritativeServers,
                        () -> name.providers().size() == 1 ? resolver.serversOf(name.name()) : List.of(),
                        provider::primaries)
                .map(Supplier::get)
                .filter(servers -> !servers.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /**
     * Selects names for a detailed check of their answers. When many names change together, the others get a simple check:
     * thousands of detailed checks would overload the name servers. Safe for use by all lanes.
     */
    static final class SampledNames {
        /** Maximum for each provider. */
        static final int PER_MINUTE = 30;

        private final Map<ProviderId, Minute> minutes = new ConcurrentHashMap<>();

        private record Minute(Instant began, int taken) {}

        /** Whether one more name may be selected; counts it. */
        boolean take(ProviderId provider, Instant now) {
            Minute after = minutes.merge(
                    provider,
                    new Minute(now, 1),
                    (minute, first) ->
                            Duration.between(minute.began(), now).abs().compareTo(Duration.ofMinutes(1)) >= 0
                                    ? first
                                    : new Minute(minute.began(), minute.taken() + 1));
            return after.taken() <= PER_MINUTE;
        }
    }
}
