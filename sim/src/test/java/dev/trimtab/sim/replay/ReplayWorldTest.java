package dev.trimtab.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.trimtab.sim.replay.Policy.ScriptStep;
import dev.trimtab.sim.world.DnsFollowers;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ReplayWorldTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Test
    void the_random_number_of_a_probe_follows_the_format() {
        ReplayWorld world = world("- {t: [10m, 20m], where: {target: A, probe: http_app}, fail: .5,"
                + " as: {http_500: .4, timeout: .6}, ev: invented}");
        int failed = 0;
        for (int agent = 0; agent < Agents.PER_REGION; agent++) {
            for (int further = 0; further < 3; further++) {
                double u = fraction("7|0|A|eu|http_app|12|" + agent + (further == 0 ? "" : "|" + further));
                Optional<String> expected =
                        u >= .5 ? Optional.empty() : Optional.of(u / .5 < .4 ? "http_500" : "timeout");
                failed += expected.isPresent() ? 1 : 0;

                assertThat(probe(world, 12, "eu", agent, "A", "http_app", further))
                        .isEqualTo(expected);
            }
        }
        assertThat(failed).isBetween(1, 17);
    }

    @Test
    void the_baseline_is_event_minus_one() {
        Script script = Scripts.read(Scripts.SMALL.replace("fail: 0, rtt", "fail: .5, rtt"));
        ReplayWorld world = new ReplayWorld(script, Set.of());

        for (int agent = 0; agent < Agents.PER_REGION; agent++) {
            assertThat(probe(world, 3, "af", agent, "B", "tcp", 0).isPresent())
                    .isEqualTo(fraction("7|-1|B|af|tcp|3|" + agent) < .5);
        }
    }

    @Test
    void points_of_presence_are_fixed_and_a_larger_share_only_adds_some() {
        ReplayWorld world = world("- {t: [0m, 20m], where: {target: A}, fail: 0, ramp: 1, unit: pop, ev: invented}");
        for (int agent = 0; agent < Agents.PER_REGION; agent++) {
            int pop = (int) (20 * fraction("7|A|eu|" + agent));
            List<Integer> order = new ArrayList<>();
            for (int number = 0; number < 20; number++) {
                order.add(number);
            }
            order.sort(Comparator.comparingDouble(number -> fraction("7|A|eu|pop|" + number)));
            for (int minute = 0; minute < 20; minute++) {
                assertThat(probe(world, minute, "eu", agent, "A", "http_app", 0).isPresent())
                        .as("agent %s in PoP %s at minute %s", agent, pop, minute)
                        .isEqualTo(order.indexOf(pop) < minute);
            }
        }
        assertThat(world.userFail("A", "eu", MINUTE.multipliedBy(10))).isEqualTo(.5);
    }

    @Test
    void a_later_event_overrides_only_its_own_keys() {
        ReplayWorld world = world("""
                - {t: [0m, 60m], where: {target: A, probe: [rum, http_app]}, fail: .8, rtt: 3, ev: invented}
                - {t: [10m, 20m], where: {target: A, region: eu, probe: rum}, fail: .1, ev: invented}
                - {t: [12m, 13m], where: {target: A}, rtt: 5, ev: invented}
                """);

        assertThat(world.userFail("A", "eu", MINUTE.multipliedBy(9))).isEqualTo(.8);
        assertThat(world.userFail("A", "eu", MINUTE.multipliedBy(10))).isEqualTo(.1);
        assertThat(world.userFail("A", "af", MINUTE.multipliedBy(10))).isEqualTo(.8);
        assertThat(world.userFail("A", "eu", MINUTE.multipliedBy(20))).isEqualTo(.8);
        assertThat(world.userFail("A", "eu", MINUTE.multipliedBy(60))).isZero();
        assertThat(world.highestRtt("A", MINUTE.multipliedBy(11))).isEqualTo(3);
        assertThat(world.highestRtt("A", MINUTE.multipliedBy(12))).isEqualTo(5);
    }

    @Test
    void a_wave_is_at_baseline_in_its_good_periods() {
        ReplayWorld world = world("- {t: [10m, 60m], where: {target: A, probe: rum}, fail: .6,"
                + " wave: {period: 5m, seq: BgB}, ev: invented}");

        assertThat(world.userFail("A", "eu", MINUTE.multipliedBy(14))).isEqualTo(.6);
        assertThat(world.userFail("A", "eu", MINUTE.multipliedBy(15))).isZero();
        assertThat(world.userFail("A", "eu", MINUTE.multipliedBy(20))).isEqualTo(.6);
        assertThat(world.userFail("A", "eu", MINUTE.multipliedBy(25))).isEqualTo(.6);
        assertThat(world.userFail("A", "eu", MINUTE.multipliedBy(30))).isZero();
    }

    @Test
    void a_slow_group_of_agents_does_not_affect_others() {
        ReplayWorld world = world("- {t: [0m, 60m], where: {target: A}, agents: g, rtt: 4, ev: invented}");

        assertThat(seen(world, 5, 1).orElseThrow().rtt()).isEqualTo(4);
        assertThat(seen(world, 5, 2).orElseThrow().rtt()).isEqualTo(1);
        assertThat(world.highestRtt("A", MINUTE)).isEqualTo(1);
    }

    @Test
    void silence_has_a_probability_and_a_wave() {
        ReplayWorld world = world("""
                - {t: [0m, 20m], where: {target: A, probe: http_app}, state: nodata, fail: .5, ev: invented}
                - {t: [20m, 40m], where: {target: A, probe: http_app}, state: nodata, wave: {period: 5m, seq: Bg}, ev: invented}
                """);

        for (int agent = 0; agent < Agents.PER_REGION; agent++) {
            assertThat(seen(world, 3, agent).isEmpty()).isEqualTo(fraction("7|0|A|eu|http_app|3|" + agent) < .5);
            assertThat(seen(world, 21, agent)).isEmpty();
            assertThat(seen(world, 26, agent)).isPresent();
        }
    }

    @Test
    void a_probe_without_a_target_is_affected_by_an_event_for_that_probe() {
        ReplayWorld world = world("- {t: [0m, 5m], where: {target: A, probe: dns_api}, state: error, ev: invented}");

        assertThat(world.tick(1).stating().word("dns_api")).contains("error");
        assertThat(world.tick(6).stating().word("dns_api")).isEmpty();
    }

    @Test
    void a_fault_injected_between_two_rounds_applies_to_the_second() {
        ReplayWorld world = world("- {t: [90s, 90s], inject: {operator: drain, target: A, ttl: 1h}, ev: invented}");

        assertThat(world.tick(1).injects()).isEmpty();
        assertThat(world.tick(2).injects()).hasSize(1);
        assertThat(world.tick(3).injects()).isEmpty();
    }

    @Test
    void the_origin_capacity_is_limited_and_a_static_page_does_not_use_it() {
        Script script = Scripts.read(Scripts.SMALL
                .replace("origin_cap: .20", "origin_cap: .10")
                .replace("weight: 0, cap: .20}", "weight: 0}\n    S: {role: static, weight: 0, cap: 1}"));
        ReplayWorld world = new ReplayWorld(script, Set.of());

        assertThat(world.cap("O", MINUTE)).isEqualTo(.10);
        assertThat(world.hit("S")).isEqualTo(1);
    }

    @Test
    void a_ramp_is_linear() {
        ReplayWorld world =
                world("- {t: [10m, 30m], where: {target: A, probe: rum}, fail: .2, ramp: .6, ev: invented}");

        assertThat(world.userFail("A", "eu", MINUTE.multipliedBy(15))).isCloseTo(.3, within(1e-9));
    }

    @Test
    void a_fault_of_an_agent_group_affects_neither_other_agents_nor_users() {
        ReplayWorld world = world("""
                - {t: [0m, 60m], where: {target: A, probe: [http_app, rum]}, fail: 1, ev: invented}
                - {t: [0m, 60m], where: {target: B, probe: [http_app, rum]}, fail: 1, agents: g, ev: invented}
                """);

        assertThat(probe(world, 5, "eu", 1, "B", "http_app", 0)).isPresent();
        assertThat(probe(world, 5, "eu", 2, "B", "http_app", 0)).isEmpty();
        assertThat(probe(world, 5, "eu", 2, "A", "http_app", 0)).isPresent();
        assertThat(world.userFail("B", "eu", MINUTE)).isZero();
        assertThat(world.userFail("A", "eu", MINUTE)).isEqualTo(1);
    }

    @Test
    void an_event_for_one_group_does_not_change_other_groups() {
        ReplayWorld world = world("""
                - {t: [0m, 60m], where: {target: A, probe: [http_app, rum]}, fail: 1, ev: invented}
                - {t: [0m, 60m], where: {target: A, probe: [http_app, rum]}, fail: 0, agents: g, ev: invented}
                """);

        assertThat(probe(world, 5, "eu", 0, "A", "http_app", 0)).isEmpty();
        assertThat(probe(world, 5, "eu", 5, "A", "http_app", 0)).isPresent();
        assertThat(world.userFail("A", "eu", MINUTE)).isEqualTo(1);
    }

    @Test
    void users_of_an_origin_fail_like_its_direct_probe_unless_an_event_sets_their_failures() {
        ReplayWorld world = world("""
                - {t: [0m, 60m], where: {target: O, probe: origin_direct}, fail: .7, ev: invented}
                - {t: [30m, 60m], where: {target: O, probe: rum}, fail: .2, ev: invented}
                """);

        assertThat(world.userFail("O", "eu", MINUTE)).isEqualTo(.7);
        assertThat(world.userFail("O", "eu", MINUTE.multipliedBy(31))).isEqualTo(.2);
    }

    @Test
    void a_policy_without_probes_gets_no_results() {
        ReplayWorld world = new ReplayWorld(Scripts.small("- {t: [0m, 60m], fail: 1, ev: invented}"), Set.of("tcp"));
        Agents.Agent agent = world.agents().get(0);

        assertThat(world.tick(3).prober().probe(agent, "A", "tcp", 0)).isEmpty();
        assertThat(world.tick(3).prober().probe(agent, "A", "tls", 0)).isPresent();
    }

    @Test
    void a_cache_is_cold_after_half_an_hour_and_warms_up_in_steps() {
        ReplayWorld world = world("- {t: [0m, 0m], note: calm}");
        SortedMap<String, Double> without = new TreeMap<>();
        without.put("A", 0.5);
        without.put("B", 99.5);
        for (int minute = 0; minute < 29; minute++) {
            world.live(without, MINUTE.multipliedBy(minute));
        }
        assertThat(world.hit("A")).isEqualTo(.90);
        world.live(without, MINUTE.multipliedBy(29));
        assertThat(world.hit("A")).isEqualTo(.50);

        SortedMap<String, Double> with = new TreeMap<>();
        with.put("A", 1.0);
        for (int minute = 30; minute < 40; minute++) {
            world.live(with, MINUTE.multipliedBy(minute));
        }
        assertThat(world.hit("A")).isCloseTo(.90 - .40 * Math.exp(-1), within(1e-9));
    }

    @Test
    void an_unused_target_starts_cold() {
        Script script =
                Scripts.read(Scripts.SMALL.replace("weight: 80", "weight: 100").replace("weight: 20", "weight: 0"));

        assertThat(new ReplayWorld(script, Set.of()).hit("B")).isEqualTo(.40);
        assertThat(new ReplayWorld(script, Set.of()).hit("A")).isEqualTo(.90);
    }

    @Test
    void users_follow_a_change_with_a_delay_and_load_follows_users() {
        Script script = Scripts.small("- {t: [0m, 0m], note: calm}");
        List<SortedMap<String, SortedMap<String, Double>>> published = new ArrayList<>();
        published.add(split(80, 20, 0));
        published.add(split(0, 100, 0));
        double[] partOfB = {.2, .2 + .5 * .8, 1.0};
        for (int later = 0; later < 3; later++) {
            ReplayWorld world = new ReplayWorld(script, Set.of());
            Users users = new Users(script, world, following(script, published), MINUTE.multipliedBy(1 + later));

            assertThat(users.loads().get("B")).as("minute %s", later).isCloseTo(partOfB[later], within(1e-9));
            double misses = (1 - partOfB[later]) * .1 + partOfB[later] * .2;
            assertThat(users.loads().get("O")).isCloseTo(misses, within(1e-9));
            published.add(split(0, 100, 0));
        }
    }

    @Test
    void requests_above_the_cap_fail() {
        Script script = Scripts.small("- {t: [0m, 0m], note: calm}");
        List<SortedMap<String, SortedMap<String, Double>>> published = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            published.add(split(0, 100, 0));
        }
        Users users = new Users(
                script, new ReplayWorld(script, Set.of()), following(script, published), MINUTE.multipliedBy(8));
        assertThat(users.error()).as("B carries 0.6 of 1, O its misses").isCloseTo(.4, within(1e-9));

        published.clear();
        for (int i = 0; i < 9; i++) {
            published.add(split(50, 0, 50));
        }
        Users origin = new Users(
                script, new ReplayWorld(script, Set.of()), following(script, published), MINUTE.multipliedBy(8));
        double excess = 1 - .20 / .55;
        assertThat(origin.error()).isCloseTo(.5 * excess + .5 * excess * .1, within(1e-9));
    }

    private static double[][] following(Script script, List<SortedMap<String, SortedMap<String, Double>>> published) {
        DnsFollowers following = Users.following(script);
        return published.stream()
                .map(shares -> following.publish(Users.ratios(script, shares)))
                .toList()
                .getLast();
    }

    private static SortedMap<String, SortedMap<String, Double>> split(double a, double b, double o) {
        TreeMap<String, SortedMap<String, Double>> split = new TreeMap<>();
        for (String region : List.of("eu", "af")) {
            TreeMap<String, Double> shares = new TreeMap<>();
            shares.put("A", a);
            shares.put("B", b);
            shares.put("O", o);
            split.put(region, shares);
        }
        return split;
    }

    private static ReplayWorld world(String events) {
        return new ReplayWorld(Scripts.small(events), Set.of());
    }

    private static Optional<String> probe(
            ReplayWorld world, int tick, String region, int agent, String target, String probe, int further) {
        return world.tick(tick)
                .prober()
                .probe(agent(world, region, agent), target, probe, further)
                .orElseThrow()
                .failure();
    }

    private static Optional<ScriptStep.Seen> seen(ReplayWorld world, int tick, int agent) {
        return world.tick(tick).prober().probe(agent(world, "eu", agent), "A", "http_app", 0);
    }

    private static Agents.Agent agent(ReplayWorld world, String region, int number) {
        return world.agents().stream()
                .filter(one -> one.region().equals(region) && one.number() == number)
                .findFirst()
                .orElseThrow();
    }

    /** Calculated independently of the tested code: an unsigned integer of eight bytes divided by 2^64. */
    private static double fraction(String text) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            BigInteger number = new BigInteger(1, Arrays.copyOf(hash, 8));
            return new BigDecimal(number)
                    .divide(new BigDecimal(BigInteger.TWO.pow(64)), MathContext.DECIMAL128)
                    .doubleValue();
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
