package dev.trimtab.agent.probe;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Ticker;
import dev.trimtab.agent.probe.DnsProber.DnsResult;
import dev.trimtab.agent.probe.DnsServers.Reply;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.dns.AbsoluteNames;
import dev.trimtab.dns.HostsFile;
import dev.trimtab.link.message.Check;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Section;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/**
 * Resolves the host names of probes, like users' machines do. Each probe queries the resolvers itself and within its own
 * time, so one lost datagram never affects a failure and its confirmation.
 *
 * <p>When the resolvers do not answer, the probe continues at the last known address, and the name is judged separately:
 * by the resolvers' late answer, or by the name servers of its zone.
 *
 * <p>The C library is not used for this: it repeats a lost query only after seconds, and the confirmation would wait
 * for the same lookup. With 5 % packet loss, nine of ten failed probes were such lookups, and users left healthy CDNs.
 * The hosts file comes first. Names without a dot, and names of {@code probeAt} that do not exist as typed, are left to
 * the C library because of search domains. If the name servers cannot be found either, a working page counts for 15 s,
 * because a resolver restarts within seconds.
 *
 * <p>Shorter limits for the C library ({@code RES_OPTIONS}) do not help, because their minimum is a second. A lookup without
 * any answer must count as a failure, or a CDN whose name servers are dead would keep its users.
 */
final class AddressLookup implements AutoCloseable {
    /** Regular probes of one host share an answer for this long. CDNs change their addresses within 30 seconds. */
    static final Duration SHARED = Duration.ofSeconds(5);

    /**
     * How long a working page, or the zone's name servers, can speak for a name that the resolvers do not answer.
     * Resolvers remember a failed lookup for a few seconds, and restart within seconds. After that, users cannot resolve
     * the name either.
     */
    static final Duration EXCUSED = Duration.ofSeconds(15);

    private static final DnsResult NO_DIRECT_ANSWER =
            new DnsResult(new Outcome.Blind(), "no answer in time", List.of());

    private static final int HOSTS_MAX = 20_000;

    /** Lookups of the C library, which may block for longer than any probe. */
    private static final int OF_PLATFORM_MAX = 32;

    private final Supplier<List<InetSocketAddress>> resolvers;
    private final DnsProber nameServers;
    private final Ticker ticker;
    private final Cache<Key, Known> known =
            Caffeine.newBuilder().maximumSize(HOSTS_MAX).executor(Runnable::run).build();
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("resolve-", 0).factory());
    private final ExecutorService platform;

    /** The result of a lookup. */
    sealed interface Result {
        /**
         * @param took time of the answered query, without earlier ones that were lost
         * @param fault completes within the time of the probe: why the name does not resolve for users, or empty
         */
        record Found(List<InetAddress> addresses, Duration took, CompletableFuture<Optional<String>> fault)
                implements Result {
            private static final CompletableFuture<Optional<String>> NO_FAULT =
                    CompletableFuture.completedFuture(Optional.empty());

            Found(List<InetAddress> addresses, Duration took) {
                this(addresses, took, NO_FAULT);
            }
        }

        /** The name does not resolve. This is a failure of the target. */
        record Missing(String why) implements Result {}

        /** The resolvers do not answer, but the name is not at fault. */
        record Unknown(String why) implements Result {}
    }

    private record Key(String host, AddressFamily family) {
        int type() {
            return family == AddressFamily.V4 ? Type.A : Type.AAAA;
        }

        /** For names that are complete. Others may have a search domain. */
        boolean absolute() {
            return host.endsWith(".");
        }

        String name() {
            return absolute() ? host.substring(0, host.length() - 1) : host;
        }
    }

    /**
     * What is known of a host. Times are those of the ticker.
     *
     * @param addresses of the last answer
     * @param unansweredAt when the first lookup since then remained without an answer
     */
    private record Known(List<InetAddress> addresses, long answeredAt, Optional<Long> unansweredAt) {}

    /** @param nameServers queries the name servers of a zone */
    AddressLookup(Supplier<List<InetSocketAddress>> resolvers, DnsProber nameServers, Ticker ticker) {
        this.resolvers = resolvers;
        this.ticker = ticker;
        this.nameServers = nameServers;
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                OF_PLATFORM_MAX,
                OF_PLATFORM_MAX,
                30,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name("platform-resolve-", 0).factory());
        pool.allowCoreThreadTimeOut(true);
        this.platform = pool;
    }

    /** Resolves a host for a probe. {@code then} receives the result on any thread. */
    void resolve(Check check, ProbeResult.Turn turn, String host, Consumer<Result> then) {
        Key key = new Key(host, check.id().family());
        Known last = known.getIfPresent(key);
        if (last != null
                && turn != ProbeResult.Turn.CONFIRMATION
                && last.unansweredAt().isEmpty()
                && ticker.read() - last.answeredAt() < SHARED.toNanos()) {
            then.accept(new Result.Found(last.addresses(), Duration.ZERO));
        } else {
            threads.execute(() -> then.accept(findOrExplain(key, check.detect().timeout())));
        }
    }

    private Result findOrExplain(Key key, Duration timeout) {
        try {
            return find(key, timeout);
        } catch (RuntimeException bug) {
            return new Result.Unknown("cannot look up " + key.name() + ": " + bug);
        }
    }

    private Result find(Key key, Duration timeout) {
        long end = System.nanoTime() + timeout.toNanos() * 9 / 10;
        CompletableFuture<Result> asked = ask(key, left(end));
        // The page needs the other half.
        Result first = within(asked, timeout.dividedBy(2));
        if (!(first instanceof Result.Unknown)) {
            return first;
        }
        Known last = unanswered(key);
        CompletableFuture<Optional<String>> fault = CompletableFuture.supplyAsync(() -> fault(key, asked, end), threads)
                .exceptionally(bug -> Optional.of("cannot look up " + key.name() + ": " + bug.getCause()));
        if (!last.addresses().isEmpty()) {
            return new Result.Found(last.addresses(), Duration.ZERO, fault);
        }
        return fault.join().<Result>map(Result.Missing::new).orElseGet(() -> within(asked, left(end)));
    }

    /** Why a name does not resolve for users, although it did earlier; empty if only the resolvers are at fault. */
    private Optional<String> fault(Key key, CompletableFuture<Result> asked, long end) {
        String theirs = "";
        boolean unheard = false;
        if (key.absolute()) {
            DnsResult direct = CompletableFuture.supplyAsync(
                            () -> nameServers.authoritative(name(key.host()), key.type(), left(end)), threads)
                    .completeOnTimeout(NO_DIRECT_ANSWER, left(end).toNanos(), TimeUnit.NANOSECONDS)
                    .join();
            boolean resolves = direct.outcome() instanceof Outcome.Pass || direct.outcome() instanceof Outcome.Degraded;
            if (resolves && excused(key)) {
                return Optional.empty();
            }
            // Without resolvers, the name servers cannot be found.
            unheard = direct.outcome() instanceof Outcome.Blind;
            theirs = "; its name servers: " + direct.detail();
        } else if (excused(key)) {
            return Optional.empty();
        }
        return switch (within(asked, left(end))) {
            case Result.Found late -> Optional.empty();
            case Result.Missing missing -> Optional.of(missing.why());
            case Result.Unknown unknown ->
                unheard && resolvedBefore(key) && excused(key) ? Optional.empty() : Optional.of(unknown.why() + theirs);
        };
    }

    private boolean resolvedBefore(Key key) {
        Known last = known.getIfPresent(key);
        return last != null && !last.addresses().isEmpty();
    }

    private boolean excused(Key key) {
        Known last = known.getIfPresent(key);
        return last == null
                || last.unansweredAt()
                        .filter(since -> ticker.read() - since >= EXCUSED.toNanos())
                        .isEmpty();
    }

    private Known unanswered(Key key) {
        long now = ticker.read();
        return known.asMap()
                .merge(
                        key,
                        new Known(List.of(), now, Optional.of(now)),
                        (last, none) -> new Known(
                                last.addresses(),
                                last.answeredAt(),
                                last.unansweredAt().or(none::unansweredAt)));
    }

    /** Starts a lookup. The future completes at the latest after {@code limit}. */
    private CompletableFuture<Result> ask(Key key, Duration limit) {
        CompletableFuture<Result> asked = key.name().indexOf('.') < 0 || HostsFile.CURRENT.contains(key.name())
                ? askPlatform(key)
                : DnsServers.first(resolvers.get(), name(key.name() + "."), key.type(), true, limit)
                        .thenCompose(reply -> {
                            Result found = read(reply, key);
                            return found instanceof Result.Missing && !key.absolute()
                                    ? askPlatform(key)
                                    : CompletableFuture.completedFuture(found);
                        });
        CompletableFuture<Result> limited = asked.completeOnTimeout(
                new Result.Unknown("no resolver answers for " + key.name()), limit.toNanos(), TimeUnit.NANOSECONDS);
        return limited.thenApply(result -> {
            if (result instanceof Result.Found found) {
                known.put(key, new Known(found.addresses(), ticker.read(), Optional.empty()));
            }
            return result;
        });
    }

    /** For names that may not be in DNS, and for those with a search domain. */
    private CompletableFuture<Result> askPlatform(Key key) {
        return CompletableFuture.supplyAsync(
                () -> {
                    long began = System.nanoTime();
                    try {
                        return new Result.Found(
                                Arrays.asList(InetAddress.getAllByName(key.name())),
                                Duration.ofNanos(System.nanoTime() - began));
                    } catch (UnknownHostException unknown) {
                        return AbsoluteNames.temporary(unknown)
                                ? new Result.Unknown(String.valueOf(unknown.getMessage()))
                                : new Result.Missing("does not resolve: " + unknown.getMessage());
                    }
                },
                platform);
    }

    private static Result read(Reply reply, Key key) {
        if (!(reply instanceof Reply.Answered answered)) {
            return new Result.Unknown("no resolver answers for " + key.name());
        }
        List<InetAddress> addresses = answered.message().getSection(Section.ANSWER).stream()
                .<InetAddress>mapMulti((record, into) -> {
                    switch (record) {
                        case ARecord v4 -> into.accept(v4.getAddress());
                        case AAAARecord v6 -> into.accept(v6.getAddress());
                        default -> {
                            // An alias or a signature.
                        }
                    }
                })
                .toList();
        DnsAnswer.What what = DnsAnswer.of(answered.message(), name(key.name() + "."), key.type())
                .what();
        return switch (what) {
            case ADDRESSES -> new Result.Found(addresses, answered.took());
            case NXDOMAIN -> new Result.Missing("does not resolve: " + key.name() + " does not exist");
            case NODATA, ALIAS -> new Result.Missing(key.name() + " has no address of family " + key.family());
            case SERVFAIL, REFUSED, REFERRAL ->
                new Result.Unknown("the resolvers answer " + what + " for " + key.name());
        };
    }

    private static Result within(CompletableFuture<Result> asked, Duration limit) {
        return asked.copy()
                .completeOnTimeout(new Result.Unknown("no resolver answers yet"), limit.toNanos(), TimeUnit.NANOSECONDS)
                .join();
    }

    private static Duration left(long end) {
        return Duration.ofNanos(Math.max(1_000_000, end - System.nanoTime()));
    }

    private static Name name(String host) {
        try {
            return Name.fromString(host);
        } catch (TextParseException noName) {
            throw new IllegalArgumentException(host + " is not a DNS name", noName);
        }
    }

    @Override
    public void close() {
        nameServers.close();
        threads.shutdownNow();
        platform.shutdownNow();
    }
}
