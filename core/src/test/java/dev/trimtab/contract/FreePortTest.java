package dev.trimtab.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class FreePortTest {
    /** Two processes that pick so many of 10,000 ports by chance have 25 in common. */
    private static final int PORTS = 500;

    @Test
    void two_processes_get_different_ports_before_any_server_listens() throws Exception {
        List<Integer> own = ports();

        Process other = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xlog:disable",
                        "-cp",
                        System.getProperty("java.class.path"),
                        FreePortTest.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();

        try (BufferedReader output = other.inputReader()) {
            assertThat(output.lines().map(Integer::valueOf).toList())
                    .hasSize(PORTS)
                    .doesNotHaveDuplicates()
                    .doesNotContainAnyElementsOf(own);
        }
        assertThat(other.waitFor()).isZero();
    }

    @Test
    void the_block_of_a_port_cannot_be_taken_again() {
        int first = FreePort.any() / FreePort.BLOCK_SIZE * FreePort.BLOCK_SIZE;

        assertThatThrownBy(() -> new DatagramSocket(first, InetAddress.getLoopbackAddress()).close())
                .isInstanceOf(BindException.class);
    }

    /** The other process. */
    public static void main(String[] arguments) {
        ports().forEach(System.out::println);
    }

    private static List<Integer> ports() {
        return Stream.generate(FreePort::any).limit(PORTS).toList();
    }
}
