package dev.trimtab.agent.probe;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.trimtab.agent.probe.DnsServers.Reply;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.Assertion;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.dns.MachineResolvers;
import dev.trimtab.link.message.Check;
import dev.trimtab.link.message.ProbeEvidence;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/**
 * Probes a target's DNS: through recursive resolvers, or directly at the authoritative servers of its zone and of every
 * zone in its CNAME chain. NXDOMAIN, NODATA, a timeout and an unusable response are different outcomes.
 *
 * <p>An HTTPS record alone is no address. A server that does not understand EDNS is asked again without it.
 */
final class DnsProber implements Prober {
    static final int PORT = 53;

    /** Concurrent DNS probes: as many as an agent ever runs, for the case that no server answers. */
    private static final int PROBES_MAX = 512;

    /** A longer CNAME chain is treated as a loop. */
    private static final int HOPS_MAX = 8;

    private final AllowedRanges allowed;
    private final InstantSource clock;
    private final AssertionJudge judge = new AssertionJudge();
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("dns-", 0).factory());
    private final Semaphore room = new Semaphore(PROBES_MAX);
    private final Delegations delegations;
    private final Supplier<List<InetSocketAddress>> machines;

    DnsProber(AllowedRanges allowed, InstantSource clock) {
        this(allowed, clock, PORT, MachineResolvers.CURRENT);
    }

    /**
     * @param port port of authoritative servers that delegations name
     * @param machines the machine's own resolvers; their addresses need not be public, because the operator chose them
     */
    DnsProber(AllowedRanges allowed, InstantSource clock, int port, Supplier<List<InetSocketAddress>> machines) {
        this.allowed = allowed;
        this.clock = clock;
        this.machines = machines;
        this.delegations = new Delegations(allowed, port, Ticker.systemTicker());
    }

    @Override
    public CompletableFuture<ProbeResultWithEvidence> probe(Check check, ProbeResult.Turn turn) {
        CompletableFuture<ProbeResultWithEvidence> result = new CompletableFuture<>();
        Duration timeout = check.detect().timeout();
        if (!room.tryAcquire()) {
            result.complete(withEvidence(
                    check,
                    turn,
                    new DnsResult(
                            new Outcome.Blind(), "more than " + PROBES_MAX + " DNS probes are running", List.of()),
                    0));
            return result;
        }
        result.whenComplete((ended, bug) -> room.release());
        long began = System.nanoTime();
        try {
            threads.execute(() -> {
                DnsResult found;
                try {
                    found = probe(check, began);
                } catch (IOException | RuntimeException wrong) {
                    found = new DnsResult(new Outcome.Blind(), "cannot probe: " + wrong.getMessage(), List.of());
                }
                long micros = (found.took().isZero()
                                ? System.nanoTime() - began
                                : found.took().toNanos())
                        / 1_000;
                result.complete(withEvidence(check, turn, withTiming(check, found, micros), micros));
            });
        } catch (RejectedExecutionException closing) {
            result.complete(withEvidence(
                    check, turn, new DnsResult(new Outcome.Blind(), "the agent is shutting down", List.of()), 0));
        }
        // The queries time out well before this. Exceeding it means that this machine is overloaded, which is not the
        // servers' fault.
        return result.completeOnTimeout(
                withEvidence(
                        check,
                        turn,
                        new DnsResult(
                                new Outcome.Blind(),
                                "this machine is overloaded: it did not finish the probe in time",
                                List.of()),
                        0),
                timeout.plusMillis(timeout.toMillis() / 4).toMillis(),
                TimeUnit.MILLISECONDS);
    }

    private DnsResult probe(Check check, long began) throws IOException {
        if (!(check.answer() instanceof Answer.Cname cname)) {
            return new DnsResult(
                    new Outcome.Blind(),
                    "the target is configured with addresses, so there is no DNS name to probe",
                    List.of());
        }
        Name name;
        try {
            name = Name.fromString(cname.host().value() + ".");
        } catch (TextParseException noName) {
            return new DnsResult(new Outcome.Blind(), cname.host() + " is not a DNS name", List.of());
        }
        int type = check.id().family() == AddressFamily.V4 ? Type.A : Type.AAAA;
        List<InetSocketAddress> given = new ArrayList<>();
        for (String server : check.request().servers()) {
            InetSocketAddress address = DnsServers.parse(server, PORT);
            if (!allowed.permits(address.getAddress())) {
                return new DnsResult(new Outcome.Blind(), AllowedRanges.refusal(address.getAddress()), List.of());
            }
            given.add(address);
        }
        return check.kind() == ProbeKind.DNS_RECURSIVE
                ? recursive(
                        given.isEmpty() ? machines.get() : given,
                        name,
                        type,
                        left(check.detect().timeout(), began))
                : authoritative(given, name, type, check.detect().timeout(), began);
    }

    /** The remaining time, less a reserve for reporting the result. */
    private static Duration left(Duration timeout, long began) {
        long limit = timeout.toNanos() * 9 / 10;
        return Duration.ofNanos(Math.max(1_000_000, limit - (System.nanoTime() - began)));
    }

    private DnsResult recursive(List<InetSocketAddress> resolvers, Name name, int type, Duration limit) {
        DnsAnswerMerger merger = new DnsAnswerMerger(false);
        DnsServers.query(resolvers, name, type, true, limit).forEach(reply -> merger.add(reply, name, type));
        return merger.result();
    }

    /** What the zone's own servers say about a name. Blocks. */
    DnsResult authoritative(Name name, int type, Duration timeout) {
        return authoritative(List.of(), name, type, timeout, System.nanoTime());
    }

    private DnsResult authoritative(List<InetSocketAddress> given, Name name, int type, Duration timeout, long began) {
        List<InetSocketAddress> resolvers = machines.get();
        List<String> notes = new ArrayList<>();
        Name at = name;
        boolean referred = false;
        Duration took = Duration.ZERO;
        // A probe may query several zones in turn, so that no single step may use the whole timeout.
        Duration each = timeout.dividedBy(3);
        List<InetSocketAddress> servers = given.isEmpty() ? delegations.of(at, resolvers, each) : given;
        for (int hop = 0; hop < HOPS_MAX; hop++) {
            if (servers.isEmpty()) {
                return new DnsResult(
                        new Outcome.Blind(),
                        "the machine's resolvers name no servers of " + at + " with an allowed address",
                        notes);
            }
            Duration left = left(timeout, began);
            DnsAnswerMerger merger = new DnsAnswerMerger(true);
            Duration most = each.multipliedBy(2);
            List<Reply> replies = DnsServers.query(servers, at, type, false, left.compareTo(most) < 0 ? left : most);
            for (Reply reply : replies) {
                merger.add(reply, at, type);
            }
            notes.addAll(merger.notes());
            Optional<DnsAnswer> best = merger.best();
            Optional<Message> referral = merger.referral();
            if (best.isEmpty() && referral.isPresent()) {
                servers = delegations.referred(referral.get(), resolvers, each);
                referred = true;
                continue;
            }
            boolean ends = best.isEmpty()
                    || best.get().what() == DnsAnswer.What.ADDRESSES
                    || best.get().onwards().isEmpty()
                    || !given.isEmpty();
            DnsResult found = merger.result();
            took = took.plus(found.took());
            if (ends || found.outcome() instanceof Outcome.Fail) {
                return new DnsResult(found.outcome(), found.detail(), notes, took);
            }
            at = best.get().onwards().get();
            referred = false;
            servers = delegations.of(at, resolvers, each);
        }
        return new DnsResult(
                new Outcome.Fail(referred ? FailureClass.SERVFAIL : FailureClass.NODATA),
                "more than " + HOPS_MAX + " CNAMEs or referrals, stopped at " + at,
                notes);
    }

    /** Applies timing assertions. */
    private DnsResult withTiming(Check check, DnsResult found, long micros) {
        if (!(found.outcome() instanceof Outcome.Pass)) {
            return found;
        }
        List<Assertion> timing = check.assertions().stream()
                .filter(Assertion.Timing.class::isInstance)
                .toList();
        AssertionJudge.Evaluation evaluation = judge.evaluate(
                Response.none(PeerCertificates.NONE, phases(micros)),
                timing,
                check.id().host().value(),
                clock.instant());
        return evaluation.outcome() instanceof Outcome.Pass
                ? found
                : new DnsResult(
                        evaluation.outcome(), evaluation.detail() + "; " + found.detail(), found.notes(), found.took());
    }

    private static PhaseDurations phases(long micros) {
        int dns = (int) Math.min(Integer.MAX_VALUE, micros);
        return new PhaseDurations(dns, 0, 0, 0, dns);
    }

    private ProbeResultWithEvidence withEvidence(Check check, ProbeResult.Turn turn, DnsResult found, long micros) {
        String words = Redaction.visible(found.detail());
        ProbeResult result = new ProbeResult(
                check.id(),
                turn,
                found.outcome(),
                phases(micros),
                words.length() <= 200 ? words : words.substring(0, 200));
        return new ProbeResultWithEvidence(
                result,
                () -> new ProbeEvidence(
                        result,
                        clock.instant(),
                        "",
                        "DNS",
                        new TreeMap<>(),
                        List.of(),
                        found.notes().stream().map(Redaction::visible).toList(),
                        "",
                        Optional.empty()));
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    /**
     * The result of a DNS probe.
     *
     * @param detail explanation for people
     * @param notes the response of each server, one per line
     * @param took duration of the queries that were answered; without the time that passed until lost ones were repeated
     */
    record DnsResult(Outcome outcome, String detail, List<String> notes, Duration took) {
        DnsResult {
            notes = List.copyOf(notes);
        }

        /** A result without an answer. */
        DnsResult(Outcome outcome, String detail, List<String> notes) {
            this(outcome, detail, notes, Duration.ZERO);
        }
    }
}
