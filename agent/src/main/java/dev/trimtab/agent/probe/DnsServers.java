package dev.trimtab.agent.probe;

import dev.trimtab.core.name.HostAndPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;

/**
 * Queries DNS servers. Datagrams get lost, so a query is repeated after {@link #AGAIN_AFTER}, then at growing intervals,
 * at the next server where there are several. Earlier queries stay open, because a server may only be slow.
 */
final class DnsServers {
    /** Resolvers answer from their cache within this time, also over most long distances. */
    static final Duration AGAIN_AFTER = Duration.ofMillis(200);

    /** Each interval between two queries is longer than the previous one by this factor. */
    private static final double BACKOFF = 1.5;

    private static final Executor THREADS = Thread::startVirtualThread;

    private DnsServers() {}

    /** The result of querying one server, or one of several. */
    sealed interface Reply {
        InetSocketAddress server();

        /** @param took time from this query to its answer, without earlier queries that were lost */
        record Answered(InetSocketAddress server, Message message, Duration took) implements Reply {
            /** Whether the server says whether the name exists, and does not only report a problem. */
            boolean conclusive() {
                return message.getRcode() == Rcode.NOERROR || message.getRcode() == Rcode.NXDOMAIN;
            }
        }

        /** No response within the time limit. */
        record Silent(InetSocketAddress server) implements Reply {}

        /** This machine has no route to the server, or its port is closed. */
        record Unreachable(InetSocketAddress server, String why) implements Reply {}
    }

    /**
     * The reply of each server. Blocks until all of them have responded or the time limit is reached.
     *
     * @param recursive whether the servers should resolve the name recursively
     * @param limit time limit for all attempts
     */
    static List<Reply> query(List<InetSocketAddress> servers, Name name, int type, boolean recursive, Duration limit) {
        List<CompletableFuture<Reply>> queries = servers.stream()
                .map(server -> first(List.of(server), name, type, recursive, limit))
                .toList();
        return queries.stream().map(CompletableFuture::join).toList();
    }

    /**
     * The first conclusive answer of any of these servers. Without one, what a server reported instead.
     *
     * @param servers at least one
     * @param limit time limit for all attempts; the future completes by then
     */
    static CompletableFuture<Reply> first(
            List<InetSocketAddress> servers, Name name, int type, boolean recursive, Duration limit) {
        Search search = new Search(servers, Record.newRecord(name, type, DClass.IN), recursive, limit);
        search.askAndRepeat(AGAIN_AFTER);
        after(limit, search::end);
        return search.result;
    }

    private static void after(Duration time, Runnable task) {
        CompletableFuture.delayedExecutor(time.toNanos(), TimeUnit.NANOSECONDS, THREADS)
                .execute(task);
    }

    private static final class Search {
        private final CompletableFuture<Reply> result = new CompletableFuture<>();
        private final InetSocketAddress firstServer;
        private final List<InetSocketAddress> left;
        private final Record question;
        private final boolean recursive;
        private final long endNanos;
        private Optional<Reply> problem = Optional.empty();
        private int asked;

        Search(List<InetSocketAddress> servers, Record question, boolean recursive, Duration limit) {
            this.firstServer = servers.getFirst();
            this.left = new ArrayList<>(servers);
            this.question = question;
            this.recursive = recursive;
            this.endNanos = System.nanoTime() + limit.toNanos();
        }

        void askAndRepeat(Duration next) {
            if (!result.isDone()) {
                ask();
                after(next, () -> askAndRepeat(Duration.ofNanos((long) (next.toNanos() * BACKOFF))));
            }
        }

        private void ask() {
            InetSocketAddress server;
            synchronized (this) {
                if (left.isEmpty()) {
                    return;
                }
                server = left.get(asked++ % left.size());
            }
            // As the C library asks: some old forwarders do not understand EDNS.
            ask(server, !recursive);
        }

        private void ask(InetSocketAddress server, boolean edns) {
            Message query = Message.newQuery(question);
            if (!recursive) {
                query.getHeader().unsetFlag(Flags.RD);
            }
            long began = System.nanoTime();
            SimpleResolver resolver = new SimpleResolver(server);
            resolver.setTimeout(Duration.ofNanos(Math.max(1_000_000, endNanos - began)));
            if (!edns) {
                resolver.setEDNS(null);
            }
            resolver.sendAsync(query, THREADS).whenComplete((message, failure) -> {
                Reply reply = failure == null
                        ? new Reply.Answered(server, message, Duration.ofNanos(System.nanoTime() - began))
                        : failed(server, failure);
                if (edns && mayNotUnderstandEdns(reply)) {
                    ask(server, false);
                } else {
                    heard(server, reply);
                }
            });
        }

        /** Resolvers then ask again without EDNS (RFC 6891, section 6.2.2). */
        private static boolean mayNotUnderstandEdns(Reply reply) {
            return switch (reply) {
                case Reply.Answered answered ->
                    answered.message().getRcode() == Rcode.FORMERR
                            || answered.message().getRcode() == Rcode.NOTIMP;
                // Some servers answer with only a header, which dnsjava reports as a failure.
                case Reply.Unreachable unreachable -> true;
                case Reply.Silent silent -> false;
            };
        }

        private static Reply failed(InetSocketAddress server, Throwable failure) {
            Throwable cause =
                    failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
            if (cause instanceof PortUnreachableException) {
                return new Reply.Unreachable(server, "the port is closed");
            }
            String words = String.valueOf(cause.getMessage());
            return words.toLowerCase(Locale.ROOT).contains("timed out")
                    ? new Reply.Silent(server)
                    : new Reply.Unreachable(server, words);
        }

        private void heard(InetSocketAddress server, Reply reply) {
            if (reply instanceof Reply.Answered answered && answered.conclusive()) {
                result.complete(reply);
            } else if (!(reply instanceof Reply.Silent)) {
                boolean others;
                synchronized (this) {
                    // A server's own report says more than that another one cannot be reached.
                    problem = problem.filter(before -> before instanceof Reply.Answered)
                            .or(() -> Optional.of(reply));
                    left.remove(server);
                    others = !left.isEmpty();
                }
                if (others) {
                    ask();
                } else {
                    end();
                }
            }
        }

        private void end() {
            Reply found;
            synchronized (this) {
                found = problem.filter(reply -> reply instanceof Reply.Answered || left.isEmpty())
                        .orElseGet(() -> new Reply.Silent(left.isEmpty() ? firstServer : left.getFirst()));
            }
            result.complete(found);
        }
    }

    /** Parses {@code address}, {@code address:port} or {@code [address]:port} without a DNS lookup. */
    static InetSocketAddress parse(String text, int port) throws IOException {
        int colon = text.lastIndexOf(':');
        boolean hasPort = colon >= 0 && (text.indexOf(':') == colon || text.startsWith("["));
        String host = hasPort ? text.substring(0, colon) : text;
        String bare = HostAndPort.bare(host);
        if (!bare.matches("[0-9.]+|[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*")) {
            throw new IOException(text + " is not an IP address");
        }
        return new InetSocketAddress(
                InetAddress.getByName(bare), hasPort ? Integer.parseInt(text.substring(colon + 1)) : port);
    }
}
