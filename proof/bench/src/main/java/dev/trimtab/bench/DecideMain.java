package dev.trimtab.bench;

import com.sun.management.ThreadMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.IntConsumer;
import java.util.function.ToDoubleFunction;

/**
 * Measures rounds of the control loop, from received reports to the decisions for all names, and the heap that stays in
 * use. Reports are created outside of the measured time. Arguments: names, agents, and optionally the kinds of rounds.
 */
public final class DecideMain {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final double NANOS_PER_MILLI = 1e6;
    private static final double BYTES_PER_MIB = 1 << 20;

    /** Each kind of round is repeated for this long. The first half of the rounds warms up the JIT compiler. */
    private static final Duration REPEATED_FOR = Duration.ofSeconds(Long.getLong("seconds", 3));

    private static final int ROUNDS_MIN = 6;
    /** Short rounds let a millisecond pass. With many more, the reports of the other agents would become too old. */
    private static final int ROUNDS_MAX = 2_000;

    private static final Duration MOMENT = Duration.ofMillis(1);
    /** Failures of single checks are this many lines apart, so that they concern different names. */
    private static final int LINES_APART = 7;

    private final Fleet fleet;
    private final List<String> chosen;

    private DecideMain(Fleet fleet, List<String> chosen) {
        this.fleet = fleet;
        this.chosen = chosen;
    }

    public static void main(String[] arguments) {
        int names = Integer.parseInt(arguments[0]);
        int agents = Integer.parseInt(arguments[1]);
        System.out.printf(Locale.ROOT, "%n%d names, %d targets each, %d agents%n", names, Fleet.TARGETS, agents);
        System.out.println("round               median ms  slowest ms      CPU ms  mean GC ms  allocated MiB");
        new DecideMain(new Fleet(names, agents), List.of(arguments).subList(2, arguments.length)).run();
    }

    private void run() {
        fleet.publishAll();
        // All agents have probed all targets again, with the same results.
        measure("allProbesNew", round -> fleet.probeAll());
        // A full round: the same, and a change affects all names, so that each is planned again.
        measure("allNamesPlanned", round -> {
            fleet.probeAll();
            fleet.makeAllDue();
        });
        printHeap("all healthy");
        measure("nothingNew", round -> fleet.pass(MOMENT));
        // One agent has one new result. Its report repeats all others.
        measure("oneProbeNew", round -> {
            fleet.pass(MOMENT);
            fleet.passOne(round);
        });
        // One change: that result is a failure, so that its name is evaluated and planned again.
        measure("oneFailureNew", round -> {
            fleet.pass(MOMENT);
            fleet.failOne((round + 1) * LINES_APART, round * LINES_APART);
        });
        // All results are new, and every name had failures at one agent, so that each is evaluated again.
        measure("allNamesEvaluated", fleet::failTenth);
        if (chosen.isEmpty() || chosen.stream().anyMatch(kind -> kind.startsWith("outage"))) {
            outage();
        }
    }

    /** One CDN fails for all names. */
    private void outage() {
        Cost all = new Cost(0, 0, 0, 0);
        for (int probe = 0; !fleet.allLeft(); probe++) {
            if (probe == ROUNDS_MIN) {
                throw new IllegalStateException("some names never left the failing CDN");
            }
            fleet.failCdn();
            all = all.plus(round());
            fleet.pass(MOMENT);
            all = all.plus(round());
        }
        // All rounds together, from the first failed probe until every name is written.
        print("outageFailover", List.of(all));
        measure("outageProbesNew", round -> fleet.failCdn());
        measure("outageNothingNew", round -> fleet.pass(MOMENT));
        printHeap("one CDN down");
    }

    /** @param before what happens before the round with this number */
    private void measure(String kind, IntConsumer before) {
        if (!chosen.isEmpty() && !chosen.contains(kind)) {
            return;
        }
        List<Cost> costs = new ArrayList<>();
        long end = System.nanoTime() + REPEATED_FOR.toNanos();
        while (costs.size() < ROUNDS_MIN || (costs.size() < ROUNDS_MAX && System.nanoTime() - end < 0)) {
            before.accept(costs.size());
            costs.add(round());
        }
        print(kind, costs.subList(costs.size() / 2, costs.size()));
    }

    /**
     * @param elapsedNanos with the pauses of the garbage collector
     * @param cpuNanos of all Java threads, without the garbage collector; changes little on a busy machine
     */
    private record Cost(long elapsedNanos, long cpuNanos, long collectorMillis, long bytes) {
        Cost plus(Cost more) {
            return new Cost(
                    elapsedNanos + more.elapsedNanos,
                    cpuNanos + more.cpuNanos,
                    collectorMillis + more.collectorMillis,
                    bytes + more.bytes);
        }
    }

    private Cost round() {
        long[] threads = THREADS.getAllThreadIds();
        long bytes = sum(THREADS.getThreadAllocatedBytes(threads));
        long collector = collectorMillis();
        long cpu = sum(THREADS.getThreadCpuTime(threads));
        long start = System.nanoTime();
        fleet.round();
        return new Cost(
                System.nanoTime() - start,
                sum(THREADS.getThreadCpuTime(threads)) - cpu,
                collectorMillis() - collector,
                sum(THREADS.getThreadAllocatedBytes(threads)) - bytes);
    }

    /** A thread that has ended has the value -1. */
    private static long sum(long[] ofThreads) {
        return Arrays.stream(ofThreads).filter(value -> value > 0).sum();
    }

    private static long collectorMillis() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
    }

    private static void print(String kind, List<Cost> costs) {
        System.out.printf(
                Locale.ROOT,
                "%-18s %10.2f  %10.2f  %10.2f  %10.2f  %13.2f%n",
                kind,
                median(costs, Cost::elapsedNanos) / NANOS_PER_MILLI,
                costs.stream().mapToLong(Cost::elapsedNanos).max().orElseThrow() / NANOS_PER_MILLI,
                median(costs, Cost::cpuNanos) / NANOS_PER_MILLI,
                costs.stream().mapToLong(Cost::collectorMillis).average().orElseThrow(),
                median(costs, Cost::bytes) / BYTES_PER_MIB);
    }

    private static double median(List<Cost> costs, ToDoubleFunction<Cost> value) {
        return costs.stream().mapToDouble(value).sorted().toArray()[costs.size() / 2];
    }

    private static void printHeap(String when) {
        ManagementFactory.getMemoryMXBean().gc();
        long bytes = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
        System.out.printf(Locale.ROOT, "live heap, %s: %.0f MiB%n", when, bytes / BYTES_PER_MIB);
    }
}
