package dev.trimtab.contract;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds loopback ports for servers that are started later.
 *
 * <p>Several test processes run at once, and a port looks free to all of them until its server listens. So a process takes
 * ports only from blocks that it owns. It owns a block by keeping the block's first port bound until the process ends.
 */
public final class FreePort {
    /** The blocks end below the ports of the demo, and below those that the kernel uses for outgoing connections. */
    private static final int FIRST = 11_000;

    private static final int BLOCKS = 180;
    static final int BLOCK_SIZE = 50;
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    /** Referenced so that the garbage collector does not close them. */
    private static final List<DatagramSocket> OWNED = new ArrayList<>();

    /** Blocks begin at multiples of their size, so such a number means that the last block is used up. */
    private static int next;

    private FreePort() {}

    /** A port that is free for TCP and UDP, and that no running test process has been given. */
    public static synchronized int any() {
        while (true) {
            if (next % BLOCK_SIZE == 0) {
                next = ownAnotherBlock() + 1;
            }
            int port = next++;
            if (free(port)) {
                return port;
            }
        }
    }

    /** Starts at a random block, because servers of a process that has just ended may still use its ports. */
    private static int ownAnotherBlock() {
        int start = ThreadLocalRandom.current().nextInt(BLOCKS);
        for (int tried = 1; ; tried++) {
            int first = FIRST + (start + tried) % BLOCKS * BLOCK_SIZE;
            try {
                OWNED.add(new DatagramSocket(first, LOOPBACK));
                return first;
            } catch (IOException taken) {
                if (tried == BLOCKS) {
                    throw new IllegalStateException("no free block of ports; this process owns " + OWNED.size(), taken);
                }
            }
        }
    }

    private static boolean free(int port) {
        try (ServerSocket tcp = new ServerSocket(port, 1, LOOPBACK);
                DatagramSocket udp = new DatagramSocket(port, LOOPBACK)) {
            return tcp.isBound() && udp.isBound();
        } catch (IOException taken) {
            return false;
        }
    }
}
