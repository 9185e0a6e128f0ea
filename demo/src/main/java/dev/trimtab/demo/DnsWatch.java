package dev.trimtab.demo;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/**
 * Queries the authoritative server repeatedly from many source addresses. The server chooses the answer by a hash of
 * the source address, so the answers of all sources show the shares. Requires all of 127.0.0.0/8 to be local, as on
 * Linux.
 */
final class DnsWatch implements AutoCloseable {
    /** Two sources correspond to one percentage point. A sweep takes a few hundredths of a second. */
    static final int SOURCES = 200;

    /** Short enough to measure when traffic moves, and long enough to leave CPU time to the other processes. */
    private static final Duration PAUSE = Duration.ofMillis(100);

    private static final Duration ANSWER_MAX = Duration.ofSeconds(3);

    /** Queries that fit into the server's receive buffer at once. */
    private static final int AT_ONCE = 50;

    /** Enough for several minutes. */
    private static final int HISTORY_MAX = 4_000;

    private final InetSocketAddress server;
    private final Record question;
    private final Deque<Sweep> history = new ArrayDeque<>();
    private final Thread thread;
    private volatile boolean closed;

    DnsWatch(InetSocketAddress server, String name) {
        this.server = server;
        this.question = Record.newRecord(absolute(name), Type.A, DClass.IN);
        this.thread = Thread.ofPlatform().daemon().name("dns-watch").unstarted(this::watch);
    }

    void start() {
        thread.start();
    }

    Optional<Sweep> latest() {
        synchronized (history) {
            return Optional.ofNullable(history.peekLast());
        }
    }

    /** The earliest stored sweep that began at or after the instant and meets the condition. */
    Optional<Sweep> firstSince(Instant since, Predicate<Sweep> condition) {
        return since(since).stream().filter(condition).findFirst();
    }

    /** All stored sweeps that began at or after the instant, oldest first. */
    List<Sweep> since(Instant since) {
        synchronized (history) {
            return history.stream()
                    .filter(sweep -> !sweep.began().isBefore(since))
                    .toList();
        }
    }

    /** Whether this system can send from the source addresses. */
    static boolean possible() {
        try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress(address(0), 0))) {
            return socket.isBound();
        } catch (IOException noSuchAddress) {
            return false;
        }
    }

    /** Queries once from every source, many at a time, because sequential queries take seconds on a busy machine. */
    Sweep sweep() {
        Instant began = Instant.now();
        SortedMap<String, Integer> answers = new TreeMap<>();
        for (int first = 0; first < SOURCES; first += AT_ONCE) {
            List<CompletableFuture<Optional<String>>> asked =
                    IntStream.range(first, first + AT_ONCE).mapToObj(this::ask).toList();
            asked.forEach(answer -> answer.join().ifPresent(target -> answers.merge(target, 1, Integer::sum)));
        }
        int answered = answers.values().stream().mapToInt(Integer::intValue).sum();
        return new Sweep(began, Instant.now(), answers, SOURCES - answered);
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }

    /** Each source has its own subnet, because servers may choose the answer by subnet. */
    static String address(int source) {
        return "127." + (1 + source / 100) + "." + (1 + source % 100) + ".1";
    }

    private void watch() {
        try {
            while (!closed) {
                Sweep sweep = sweep();
                synchronized (history) {
                    history.addLast(sweep);
                    if (history.size() > HISTORY_MAX) {
                        history.removeFirst();
                    }
                }
                TimeUnit.NANOSECONDS.sleep(PAUSE.toNanos());
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private CompletableFuture<Optional<String>> ask(int source) {
        SimpleResolver resolver = new SimpleResolver(server);
        resolver.setLocalAddress(new InetSocketAddress(address(source), 0));
        resolver.setTimeout(ANSWER_MAX);
        return resolver.sendAsync(Message.newQuery(question))
                .toCompletableFuture()
                .handle((answer, silent) -> silent == null ? target(answer) : Optional.empty());
    }

    private Optional<String> target(Message answer) {
        List<String> targets = new ArrayList<>();
        for (Record record : answer.getSection(Section.ANSWER)) {
            if (record instanceof CNAMERecord alias && record.getName().equals(question.getName())) {
                targets.add(alias.getTarget().toString(true));
            }
        }
        return targets.stream().findFirst();
    }

    private static Name absolute(String name) {
        try {
            return Name.fromString(name, Name.root);
        } catch (TextParseException bug) {
            throw new IllegalArgumentException("not a DNS name: " + name, bug);
        }
    }

    /**
     * The result of one query from every source, which shows the shares that resolvers get.
     *
     * @param answers number of sources that got each target
     * @param silent number of sources without a usable answer
     */
    record Sweep(Instant began, Instant ended, SortedMap<String, Integer> answers, int silent) {
        Sweep {
            answers = Collections.unmodifiableSortedMap(new TreeMap<>(answers));
        }

        int answered() {
            return answers.values().stream().mapToInt(Integer::intValue).sum();
        }

        int count(String target) {
            return answers.getOrDefault(target, 0);
        }

        /** Percentage of the answered sources; 0 if there was no answer. */
        double percent(String target) {
            int all = answered();
            return all == 0 ? 0 : 100.0 * count(target) / all;
        }
    }
}
