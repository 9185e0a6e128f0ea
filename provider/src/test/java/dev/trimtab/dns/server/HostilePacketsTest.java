package dev.trimtab.dns.server;

import static dev.trimtab.dns.server.RunningZone.query;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Malformed packets: each gets an answer or none, and nothing stays in memory. */
class HostilePacketsTest {
    private static final String WWW = "www.eu.steer.example.com.";

    @TempDir
    Path directory;

    private RunningZone zone;

    @BeforeEach
    void start() throws IOException {
        zone = new RunningZone(directory.resolve("zone.json"));
    }

    @AfterEach
    void stop() {
        zone.close();
    }

    @Test
    void the_server_still_answers_after_malformed_packets() throws IOException {
        zone.cnames(WWW, 10_000, 0);
        Random random = new Random(20_261_124);
        byte[] good = query(WWW, Type.A).toWire();
        Responder responder = new Responder(List.of(zone.served));
        try (DatagramSocket socket = new DatagramSocket()) {
            for (int i = 0; i < 5_000; i++) {
                byte[] packet = hostile(good, random);
                assertThat(responder.respond(packet, v4(1), v4(2), Responder.Transport.UDP))
                        .isNotNull();
                socket.send(new DatagramPacket(packet, packet.length, InetAddress.getLoopbackAddress(), zone.port()));
                if (i % 100 == 0) {
                    assertThat(target(zone.ask(WWW, Type.A))).isEqualTo("one.example.net.");
                }
            }
        }
        assertThat(target(zone.ask(WWW, Type.A))).isEqualTo("one.example.net.");
    }

    @Test
    @Tag("slow")
    void half_a_million_malformed_packets_leave_no_memory_in_use() throws IOException {
        zone.cnames(WWW, 10_000, 0);
        Responder responder = new Responder(List.of(zone.served));
        byte[] good = query(WWW, Type.A).toWire();
        feed(responder, good, 1);
        long before = liveHeap();

        for (int seed = 2; seed <= 10; seed++) {
            feed(responder, good, seed);
        }

        // Even two octets per packet would exceed this.
        assertThat(liveHeap() - before).isLessThan(900_000);
    }

    private static void feed(Responder responder, byte[] good, int seed) {
        Random random = new Random(seed);
        for (int i = 0; i < 50_000; i++) {
            byte[] packet = hostile(good, random);
            responder
                    .respond(packet, v4(i & 0xff), v4(2), Responder.Transport.UDP)
                    .ifPresent(answer ->
                            assertThat(answer.length).isLessThanOrEqualTo(packet.length * Responder.AMPLIFICATION_MAX));
        }
    }

    private static long liveHeap() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed();
    }

    @Test
    void a_malformed_query_gets_formerr_and_an_answer_gets_no_answer() throws IOException {
        byte[] cut = java.util.Arrays.copyOf(query(WWW, Type.A).toWire(), 20);
        assertThat(zone.udp(cut).getRcode()).isEqualTo(Rcode.FORMERR);
        Message answer = query(WWW, Type.A);
        answer.getHeader().setFlag(Flags.QR);
        assertThat(new Responder(List.of()).respond(answer.toWire(), v4(1), v4(2), Responder.Transport.UDP))
                .isEmpty();
    }

    private static byte[] hostile(byte[] good, Random random) {
        if (random.nextBoolean()) {
            byte[] noise = new byte[random.nextInt(600)];
            random.nextBytes(noise);
            return noise;
        }
        byte[] mutated = java.util.Arrays.copyOf(good, random.nextInt(good.length + 20));
        for (int i = random.nextInt(5); i > 0 && mutated.length > 0; i--) {
            mutated[random.nextInt(mutated.length)] = (byte) random.nextInt();
        }
        return mutated;
    }

    private static String target(Message answer) {
        assertThat(answer.getSection(Section.ANSWER)).hasSize(1);
        return ((CNAMERecord) answer.getSection(Section.ANSWER).get(0))
                .getTarget()
                .toString();
    }

    private static InetAddress v4(int last) {
        try {
            return InetAddress.getByAddress(new byte[] {(byte) 192, 0, 2, (byte) last});
        } catch (java.net.UnknownHostException impossible) {
            throw new IllegalArgumentException(impossible);
        }
    }
}
