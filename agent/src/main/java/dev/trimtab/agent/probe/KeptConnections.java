package dev.trimtab.agent.probe;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslContext;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Idle HTTP/1.1 connections of one event loop, kept for the next probe (RFC 9112 §9.3). A connection is dropped when
 * the server closes it or sends unrequested data. Used only on that loop.
 *
 * <p>Idle connections end sooner than load balancers close them. A kept connection that ends before an answer says
 * nothing about the target, so the probe continues on a new one. HTTP/2 connections are not kept, because many probes
 * on one connection would fail together.
 *
 * <p>Phases that did not happen take no time, so {@code timing} for {@code connect} and {@code tls} is checked only on new
 * connections. If a NAT gateway silently drops a connection, the probe times out, and its confirmation on a new connection
 * corrects that. A probe does not alternate between kept and new connections, because its failure ratio would mix two kinds
 * of probes.
 */
final class KeptConnections {
    /** More connections would exceed the usual limit of open files. */
    static final int IDLE_MAX = 1_000;

    /** Load balancers and NAT gateways drop idle connections after a minute, some of them silently. */
    static final long IDLE_SECONDS_MAX = 50;

    private static final String IDLE = "idle";

    /** Identifies the connections that a probe may reuse. */
    private record Peer(InetSocketAddress address, Optional<SslContext> tls, String sni) {}

    /** An idle connection and the certificates that its server presented. */
    record Kept(Channel channel, PeerCertificates certificates) {}

    private final Map<Peer, Deque<Kept>> idle = new HashMap<>();
    private int count;

    private static Peer peer(RunningProbe probe, ProbeConnection hop) {
        return new Peer(
                hop.address(),
                hop.tls().map(TrustProfiles.Trust.Ready::context),
                probe.url().host());
    }

    /** The most recently used connection, prepared for the handlers of another probe. */
    Optional<Kept> take(RunningProbe probe, ProbeConnection hop) {
        Deque<Kept> ours = idle.get(peer(probe, hop));
        Kept kept = ours == null ? null : ours.peekLast();
        if (kept == null) {
            return Optional.empty();
        }
        // Removing the handler also removes the connection from the list.
        kept.channel().pipeline().remove(IDLE);
        return Optional.of(kept);
    }

    /** Keeps a connection after a probe. The probe's own handlers have been removed; TLS and the HTTP codec remain. */
    void keepOpen(RunningProbe probe, ProbeConnection hop, Channel channel) {
        if (count >= IDLE_MAX) {
            channel.close();
            return;
        }
        channel.pipeline().addLast(IDLE, new IdleHandler(peer(probe, hop), new Kept(channel, probe.certificates())));
    }

    private final class IdleHandler extends ChannelInboundHandlerAdapter {
        private final Peer peer;
        private final Kept kept;
        private final ScheduledFuture<?> alarm;

        IdleHandler(Peer peer, Kept kept) {
            this.peer = peer;
            this.kept = kept;
            this.alarm = kept.channel()
                    .eventLoop()
                    .schedule(() -> kept.channel().close(), IDLE_SECONDS_MAX, TimeUnit.SECONDS);
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            idle.computeIfAbsent(peer, any -> new ArrayDeque<>()).addLast(kept);
            count++;
        }

        @Override
        public void handlerRemoved(ChannelHandlerContext context) {
            alarm.cancel(false);
            count--;
            Deque<Kept> ours = idle.get(peer);
            if (ours != null && ours.removeLastOccurrence(kept) && ours.isEmpty()) {
                idle.remove(peer);
            }
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object data) {
            ReferenceCountUtil.release(data);
            context.close();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable broken) {
            context.close();
        }
    }
}
