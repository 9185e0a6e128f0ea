package dev.trimtab.demo;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * The loopback ports of all servers.
 *
 * @param serving HTTPS port of each simulated edge
 * @param control control port of each simulated edge
 */
record Ports(
        SortedMap<String, Integer> serving,
        SortedMap<String, Integer> control,
        int api,
        int dns,
        int cluster,
        int gateway) {
    Ports {
        serving = Collections.unmodifiableSortedMap(new TreeMap<>(serving));
        control = Collections.unmodifiableSortedMap(new TreeMap<>(control));
    }

    static Ports choose(List<String> standIns, FreePorts free) throws IOException {
        SortedMap<String, Integer> serving = new TreeMap<>();
        SortedMap<String, Integer> control = new TreeMap<>();
        for (String standIn : standIns) {
            serving.put(standIn, free.next());
            control.put(standIn, free.next());
        }
        return new Ports(serving, control, free.next(), free.next(), free.next(), free.next());
    }

    int servingOf(String standIn) {
        return port(serving, standIn);
    }

    int controlOf(String standIn) {
        return port(control, standIn);
    }

    private static int port(SortedMap<String, Integer> ports, String standIn) {
        Integer port = ports.get(standIn);
        if (port == null) {
            throw new IllegalArgumentException("unknown edge " + standIn + " among " + ports.keySet());
        }
        return port;
    }

    /**
     * Finds unused ports on loopback, below the range that the kernel uses for outgoing connections. This prevents a client
     * socket from taking the port before the child process binds it.
     */
    static final class FreePorts {
        private static final int FIRST = 20_000;
        private static final int COUNT = 10_000;

        /** After so many used ports in a row there must be another problem. */
        private static final int ATTEMPTS_MAX = 200;

        private final RandomGenerator random;
        private final Set<Integer> chosen = new TreeSet<>();

        FreePorts(RandomGenerator random) {
            this.random = random;
        }

        /** A port that is free for TCP and UDP and has not been returned before. */
        int next() throws IOException {
            for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
                int port = FIRST + random.nextInt(COUNT);
                if (!chosen.contains(port) && free(port)) {
                    chosen.add(port);
                    return port;
                }
            }
            throw new IOException("no free port on 127.0.0.1: " + ATTEMPTS_MAX + " attempts between " + FIRST + " and "
                    + (FIRST + COUNT));
        }

        private static boolean free(int port) {
            InetAddress loopback = InetAddress.getLoopbackAddress();
            try (ServerSocket tcp = new ServerSocket(port, 1, loopback);
                    DatagramSocket udp = new DatagramSocket(new InetSocketAddress(loopback, port))) {
                return tcp.isBound() && udp.isBound();
            } catch (IOException taken) {
                return false;
            }
        }
    }
}
