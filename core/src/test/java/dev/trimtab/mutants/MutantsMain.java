package dev.trimtab.mutants;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * Prints for each decision whether its test fails without it. Exit code 1 if one does not. See {@code make mutants}.
 *
 * <p>Byte Buddy adds the switches, because the class-file API of the JDK needs JDK 24. Flags or system properties would put
 * hundreds of conditions into production code. Rows that quote source text would break with every edit. A red test shows
 * that a change is noticed, not that the rule is right: replays and the simulator test that.
 */
public final class MutantsMain {
    private static final String LINE = "%-26s %-18s %-6s %-88s %s%n";

    private MutantsMain() {}

    /**
     * @param ids the rows to run; all if empty
     */
    public static void main(String... ids) throws IOException, InterruptedException, ExecutionException {
        Path module = Path.of("core");
        Set<String> wanted = Set.of(ids);
        List<Mutant> mutants = MutantTable.read(module).stream()
                .filter(mutant -> wanted.isEmpty() || wanted.contains(mutant.id()))
                .toList();
        Set<String> unknown = new TreeSet<>(wanted);
        mutants.forEach(mutant -> unknown.remove(mutant.id()));
        if (!unknown.isEmpty()) {
            throw new IllegalArgumentException("there are no rows " + unknown + " in core/src/test/mutants");
        }
        int missed = 0;
        System.out.printf(LINE, "ID", "RULE", "", "WHAT IS DISABLED", "ITS TEST");
        int processors = Runtime.getRuntime().availableProcessors();
        BlockingQueue<TestRun> idle = new LinkedBlockingQueue<>();
        for (int i = 0; i < processors; i++) {
            idle.add(new TestRun(module, mutants));
        }
        try (ExecutorService workers = Executors.newFixedThreadPool(processors)) {
            List<Future<TestRun.Outcome>> outcomes = mutants.stream()
                    .map(mutant -> workers.submit(() -> {
                        TestRun run = idle.take();
                        try {
                            return run.of(mutant);
                        } finally {
                            idle.add(run);
                        }
                    }))
                    .toList();
            for (int i = 0; i < mutants.size(); i++) {
                Mutant mutant = mutants.get(i);
                TestRun.Outcome outcome = outcomes.get(i).get();
                boolean red = outcome.verdict() == TestRun.Verdict.RED;
                missed += red ? 0 : 1;
                System.out.printf(
                        LINE,
                        mutant.id(),
                        mutant.rule(),
                        red ? "red" : outcome.verdict(),
                        mutant.what(),
                        mutant.test());
                if (!red || !wanted.isEmpty()) {
                    System.out.println("    " + outcome.why());
                }
            }
        }
        System.out.printf("%d decisions, %d of them missed by their test or stale%n", mutants.size(), missed);
        System.exit(missed == 0 ? 0 : 1);
    }
}
