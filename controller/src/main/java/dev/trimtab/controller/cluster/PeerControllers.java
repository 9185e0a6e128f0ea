package dev.trimtab.controller.cluster;

import com.hazelcast.core.HazelcastException;
import dev.trimtab.clock.OtherClocks;
import dev.trimtab.core.name.VantageId;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges the state of the controllers in the cluster: the addresses of their DNS servers and APIs, which one leads, their
 * clocks, and the addresses of the vantages at their gateways. Each controller writes its own entry, authenticated with the MAC, under
 * its member's address. Only entries of current members are read.
 */
public final class PeerControllers implements AutoCloseable {
    static final Duration EVERY = Duration.ofSeconds(2);

    /** Limit of DNS addresses per controller; more would only slow down verification. */
    private static final int ADDRESSES_MAX = 8;

    private static final String LEADING = "leading";
    private static final String FOLLOWING = "following";
    private static final String VANTAGE = "vantage";

    /** Begins a line of three words, because earlier versions take two for an address. */
    private static final String CLOCK = "clock at";

    /** Begins a line of five words. */
    private static final String API = "api at";

    /** Begins a line of four words, which earlier versions ignore. */
    private static final String SIGN_INS = "sign-ins so far";

    /** A person waits for such an exchange. */
    private static final Duration EXCHANGE_AWAITED = Duration.ofSeconds(2);

    private static final String PLAIN_HTTP = "-";

    /** A line until the first round. Earlier versions do not write it, and count as ready. */
    private static final String STARTING = "starting";

    private static final Logger LOG = LoggerFactory.getLogger(PeerControllers.class);

    private final ClusterMember member;
    private final ClusterMac mac;
    private final Supplier<List<InetSocketAddress>> own;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("colleagues").factory());
    private final BooleanSupplier leading;
    private final AgentAddresses vantages;
    private final OtherClocks clocks;
    private volatile List<PeerState> peers = List.of();
    private volatile boolean exchanged;
    private volatile Supplier<Optional<Api>> ownApi = Optional::empty;
    private volatile Optional<Shared> signIns = Optional.empty();

    /** State that each controller publishes whole, and adds to its own. */
    public interface Shared {
        byte[] own();

        void fromPeer(byte[] theirs);
    }

    /**
     * The API of a controller that has finished its first round.
     *
     * @param pin of its public key; empty without HTTPS
     */
    public record Api(InetSocketAddress address, Optional<String> pin) {}

    /** The state that a controller publishes. */
    private record PeerState(
            boolean leading,
            boolean ready,
            Optional<Api> api,
            List<InetSocketAddress> servers,
            Map<VantageId, String> vantages,
            Optional<Instant> time) {
        static final PeerState NOTHING =
                new PeerState(false, false, Optional.empty(), List.of(), Map.of(), Optional.empty());
    }

    /**
     * @param own the addresses of this controller's DNS server
     * @param leading whether this controller is the leader; must not block
     * @param vantages the agents at this controller's gateway; receives those of the others
     * @param clocks receives the other controllers' clocks
     */
    public PeerControllers(
            ClusterMember member,
            ClusterMac mac,
            Supplier<List<InetSocketAddress>> own,
            BooleanSupplier leading,
            AgentAddresses vantages,
            OtherClocks clocks) {
        this.member = member;
        this.mac = mac;
        this.own = own;
        this.leading = leading;
        this.vantages = vantages;
        this.clocks = clocks;
    }

    public void start() {
        thread.scheduleWithFixedDelay(
                new RepeatedTask("the exchange with the other controllers", this::exchange),
                0,
                EVERY.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    /** The DNS servers of the other controllers; empty for a single controller. */
    public List<InetSocketAddress> servers() {
        return peers.stream().flatMap(peer -> peer.servers().stream()).toList();
    }

    /** @param api of this controller; empty until its first round */
    public void announce(Supplier<Optional<Api>> api) {
        ownApi = api;
    }

    /** Exchanges used links, sign-outs and uses of emergency accounts from now on. */
    public void shareSignIns(Shared shared) {
        signIns = Optional.of(shared);
    }

    /** Publishes this controller's state, then reads those of the others. Gives up after a short time. */
    public void exchangeNow() {
        Future<?> exchange = thread.submit(this::exchange);
        try {
            exchange.get(EXCHANGE_AWAITED.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException notNow) {
            exchange.cancel(false);
            LOG.warn("The other controllers learn of a sign-in or sign-out later: {}", notNow.toString());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** The leader's API, if another controller leads and this one can reach it. */
    public Optional<Api> leader() {
        return peers.stream()
                .filter(PeerState::leading)
                .flatMap(peer -> peer.api().stream())
                .findFirst();
    }

    /** Whether this controller has looked for others, and found none that has finished its first round. */
    public boolean noneReady() {
        return exchanged && peers.stream().noneMatch(PeerState::ready);
    }

    /**
     * Whether this controller publishes the assignments for its cluster. The leader does, or the oldest member if the
     * cluster has no leader. Otherwise controllers whose configuration files differ, as during a rollout, would
     * overwrite each other's assignments; and the leader must be able to interpret the vantages' reports.
     */
    public boolean isPublisher() {
        return leading.getAsBoolean() || (peers.stream().noneMatch(PeerState::leading) && member.oldest());
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    void exchange() {
        try {
            InetSocketAddress me = member.localAddress();
            byte[] signed = mac.seal(place(me), text(me).getBytes(StandardCharsets.UTF_8));
            member.controllers().set(key(me), signed);
            List<PeerState> found = new ArrayList<>();
            Map<VantageId, String> elsewhere = new TreeMap<>();
            Set<String> current = new HashSet<>(Set.of(key(me)));
            for (InetSocketAddress other : member.others()) {
                current.add(key(other));
                PeerState state = read(other);
                found.add(state);
                elsewhere.putAll(state.vantages());
                state.time().ifPresent(time -> clocks.seen(OtherClocks.Role.CONTROLLER, key(other), time));
            }
            peers = List.copyOf(found);
            vantages.updateFromPeers(elsewhere);
            // A replaced controller has a new address, and must not count as two clocks.
            clocks.keepOnly(OtherClocks.Role.CONTROLLER, current);
            member.keepOnly(ClusterMember.CONTROLLERS, current);
        } catch (HazelcastException | IllegalStateException notNow) {
            LOG.debug("cannot exchange state with the other controllers: {}", notNow.toString());
            peers = List.of();
        }
        exchanged = true;
    }

    private String text(InetSocketAddress me) {
        List<String> addresses = own.get().stream()
                .limit(ADDRESSES_MAX)
                .map(address -> reachedAt(address, me))
                .toList();
        List<String> lines = new ArrayList<>(List.of(leading.getAsBoolean() ? LEADING : FOLLOWING));
        lines.add(CLOCK + " " + clocks.here().toEpochMilli());
        lines.addAll(addresses);
        vantages.here().forEach((vantage, address) -> lines.add(VANTAGE + " " + vantage + " " + address));
        signIns.ifPresent(
                shared -> lines.add(SIGN_INS + " " + Base64.getEncoder().encodeToString(shared.own())));
        Optional<Api> api = ownApi.get();
        if (api.isEmpty()) {
            lines.add(STARTING);
        } else if (me.getAddress().isLoopbackAddress()
                || !api.get().address().getAddress().isLoopbackAddress()) {
            // On another machine, a loopback address would lead to another server.
            lines.add(API + " " + reachedAt(api.get().address(), me) + " "
                    + api.get().pin().orElse(PLAIN_HTTP));
        }
        return String.join("\n", lines);
    }

    /** A server that listens on all addresses is published with its member's address. */
    private static String reachedAt(InetSocketAddress server, InetSocketAddress me) {
        InetAddress address = server.getAddress().isAnyLocalAddress() ? me.getAddress() : server.getAddress();
        return address.getHostAddress() + " " + server.getPort();
    }

    private PeerState read(InetSocketAddress other) {
        try {
            Object current = member.controllers().get(key(other));
            Optional<byte[]> opened =
                    current instanceof byte[] bytes ? mac.open(place(other), bytes) : Optional.empty();
            return opened.map(text -> parse(new String(text, StandardCharsets.UTF_8)))
                    .orElse(PeerState.NOTHING);
        } catch (HazelcastException | ClassCastException unreadable) {
            return PeerState.NOTHING;
        }
    }

    private PeerState parse(String text) {
        List<InetSocketAddress> servers = new ArrayList<>();
        Map<VantageId, String> vantages = new TreeMap<>();
        Optional<Instant> time = Optional.empty();
        Optional<Api> api = Optional.empty();
        List<String> lines = text.lines().toList();
        for (String line : lines) {
            String[] parts = line.split(" ");
            if (parts.length == 3 && parts[0].equals(VANTAGE)) {
                vantages.put(new VantageId(parts[1]), parts[2]);
            } else if (parts.length == 3 && line.startsWith(CLOCK)) {
                time = Optional.of(Instant.ofEpochMilli(Long.parseLong(parts[2])));
            } else if (parts.length == 4 && line.startsWith(SIGN_INS)) {
                signIns.ifPresent(shared -> shared.fromPeer(Base64.getDecoder().decode(parts[3])));
            } else if (parts.length == 5 && line.startsWith(API)) {
                api = Optional.of(new Api(
                        new InetSocketAddress(literal(parts[2]), Integer.parseInt(parts[3])),
                        Optional.of(parts[4]).filter(pin -> !pin.equals(PLAIN_HTTP))));
            } else if (parts.length == 2 && servers.size() < ADDRESSES_MAX) {
                servers.add(new InetSocketAddress(literal(parts[0]), Integer.parseInt(parts[1])));
            }
        }
        return new PeerState(
                lines.contains(LEADING), !lines.contains(STARTING), api, List.copyOf(servers), vantages, time);
    }

    private static InetAddress literal(String address) {
        try {
            return InetAddress.getByName(address);
        } catch (UnknownHostException noLiteral) {
            throw new IllegalArgumentException("not an address: " + address, noLiteral);
        }
    }

    private static String key(InetSocketAddress member) {
        return member.getAddress().getHostAddress() + " " + member.getPort();
    }

    private static String place(InetSocketAddress member) {
        return "controllers\0" + key(member);
    }
}
