package dev.trimtab.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.decisions.cases.CaseText;
import dev.trimtab.decisions.rules.Judge;
import dev.trimtab.decisions.run.Trace;
import dev.trimtab.simulator.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Shares come to rest while an outage, a drain or a high demand lasts. The other random cases end with everything repaired, so they
 * cannot show that two kinds of moves undo each other for ever.
 */
class LastingFaultsTest {
    private static final int EVENTS_END = 600;
    /** By then, hold-downs have ended and caches are warm. */
    private static final int AT_REST_FROM = 2_100;

    private static final int END = 2_700;

    @Test
    @Tag("slow")
    void a_return_does_not_take_a_reserve_that_a_rebalancing_frees_again() {
        assertThat(swings("""
                settings fast
                region default 25%
                region us 75%
                edge a weight=100
                edge b weight=10 capacity=70%
                edge c weight=50
                1m demand 150%
                2m fail a 100% us
                4m capacity c 40%
                end 45m
                """)).isFalse();
    }

    @Test
    @Tag("slow")
    void a_return_takes_no_room_that_users_need_between_two_runs_of_errors() {
        assertThat(swings("""
                settings fast
                region default 10%
                region de 90%
                edge a weight=10 capacity=50%
                edge b weight=10 capacity=30%
                edge c weight=30 capacity=60%
                origin o capacity=10%
                2m8s fail c 40% de
                2m32s fail b 100% default
                end 45m
                """)).isFalse();
    }

    @Test
    @Tag("random")
    void shares_come_to_rest_in_two_hundred_cases() {
        assertThat(LongStream.rangeClosed(1, 200)
                        .parallel()
                        .mapToObj(LastingFaultsTest::generated)
                        .filter(LastingFaultsTest::swings)
                        .toList())
                .isEmpty();
    }

    /** Whether a share still changes its direction twice when it should be at rest. */
    private static boolean swings(String text) {
        List<Trace.Answer> late = Judge.run(CaseText.read(text)).shares().stream()
                .filter(answer -> answer.t() >= AT_REST_FROM)
                .toList();
        return late.stream()
                .anyMatch(one -> one.bp().keySet().stream()
                        .anyMatch(cdn -> turnsTwice(late.stream()
                                .filter(answer -> answer.region().equals(one.region()))
                                .map(answer -> answer.bp().getOrDefault(cdn, 0))
                                .toList())));
    }

    private static boolean turnsTwice(List<Integer> shares) {
        int turns = 0;
        int direction = 0;
        for (int i = 1; i < shares.size(); i++) {
            int next = Integer.compare(shares.get(i), shares.get(i - 1));
            turns += next * direction < 0 ? 1 : 0;
            direction = next == 0 ? direction : next;
        }
        return turns >= 2;
    }

    /** Regions that share small capacities. No probe fails by chance, so nothing is new after the last event. */
    private static String generated(long seed) {
        SeededRandom random = SeededRandom.of(seed, "lasting");
        int users = 5 * random.between(2, 16);
        List<String> lines = new ArrayList<>(List.of(
                "settings fast", "region default " + users + "%", "region us " + (90 - users) + "%", "region de 10%"));
        boolean origin = random.chance(0.5);
        boolean caches = origin && random.chance(0.3);
        List<String> edges = List.of("a", "b", "c");
        for (String edge : edges) {
            boolean standby = edge.equals("c") && random.chance(0.25);
            int capacity = random.chance(edge.equals("a") ? 0.3 : 0.8) ? 10 * random.between(4, 7) : 100;
            lines.add("edge " + edge + " capacity=" + capacity + "%"
                    + (standby
                            ? " standby=" + random.pick(List.of(0, 5)) + "%"
                            : " weight=" + random.pick(List.of(10, 30, 50, 100)))
                    + (caches ? " warm=" + random.pick(List.of(90, 95)) + "% cold=50%" : ""));
        }
        if (origin) {
            lines.add("origin o capacity=" + random.pick(List.of(20, 40)) + "%");
        }
        if (random.chance(0.7)) {
            lines.add(time(random) + " demand " + random.pick(List.of(80, 110, 120, 135, 150)) + "%");
        }
        for (int i = random.between(1, 4); i > 0; i--) {
            String edge = random.pick(edges);
            String where = random.pick(List.of("default", "default", "us", "us", "de", "*"));
            lines.add(time(random) + " "
                    + switch (random.between(1, 12)) {
                        case 1, 2, 3, 4 -> "fail " + edge + " 100% " + where;
                        case 5 -> "fail " + edge + " 100% " + where + "\n" + EVENTS_END + "s fail " + edge + " 0% *";
                        case 6, 7 -> "drain d" + i + " " + edge + " " + where + " until 2h";
                        case 8, 9 -> "capacity " + edge + " " + random.pick(List.of(10, 20, 40, 90)) + "%";
                        case 10 -> "slow " + edge + " 500% " + where;
                        case 11 -> "signal " + edge + " 10%";
                        default -> "ending " + edge;
                    });
        }
        return String.join("\n", lines) + "\nend " + END + "s\n";
    }

    private static String time(SeededRandom random) {
        return random.between(30, EVENTS_END - 1) + "s";
    }
}
