package dev.trimtab.controller.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With G1, which large installations use. */
final class HeapMonitorIT {
    private static final int HEAP_MB = 128;

    @Test
    @Tag("slow")
    void garbage_does_not_count_as_a_full_heap_but_live_objects_do() throws Exception {
        Process process = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:+UseG1GC",
                        "-Xmx" + HEAP_MB + "m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        HeapMonitorIT.class.getName())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .containsSubsequence("full with garbage: false", "full with live objects: true");
    }

    public static void main(String[] arguments) {
        HeapMonitor monitor = new HeapMonitor();
        List<byte[]> live = new ArrayList<>();
        fill(live, 0.7);
        Random random = new Random(1);
        boolean full = false;
        for (int i = 1; i < 1_000_000; i++) {
            live.set(random.nextInt(live.size()), new byte[1_024]);
            full |= i % 500 == 0 && monitor.full();
        }
        System.out.println("full with garbage: " + full);
        fill(live, 0.88);
        System.gc();
        System.out.println("full with live objects: " + monitor.full() + ", " + live.size() + " of them");
    }

    private static void fill(List<byte[]> live, double share) {
        while (live.size() < share * HEAP_MB * 1_024) {
            live.add(new byte[1_024]);
        }
    }
}
