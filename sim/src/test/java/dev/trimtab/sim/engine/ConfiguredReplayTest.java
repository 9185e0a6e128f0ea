package dev.trimtab.sim.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.sim.replay.ReplayRun;
import dev.trimtab.sim.replay.Replays;
import dev.trimtab.sim.replay.Script;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The settings that a replay takes from a user's configuration. */
@Tag("slow")
class ConfiguredReplayTest {
    private static final Script OUTAGE = Small.script(
            "- {t: [10m, 60m], where: {target: A, probe: [http_app, http_static, http_miss, rum]}, fail: 1, ev: invented}");

    @Test
    void a_replay_without_a_configuration_has_the_defaults_of_the_schema() {
        assertThat(settings(Small.configuration(""))).isEqualTo(EngineSettings.DEFAULT);
    }

    @Test
    void a_configured_rule_blocks_a_write() {
        ReplayRun unrestricted = run(OUTAGE, settings(Small.configuration("")));
        ReplayRun restricted = run(
                OUTAGE, settings(Small.configuration("- { id: origin-stays-small, fact: origin.share, atMost: 5% }")));

        assertThat(highest(unrestricted, "O")).isGreaterThan(5);
        assertThat(highest(restricted, "O")).isLessThanOrEqualTo(5);
        assertThat(restricted.steps().stream()
                        .flatMap(step -> step.decided().because().stream())
                        .toList())
                .anySatisfy(sentence -> assertThat(sentence).contains("decision.held", "origin-stays-small"));
        assertThat(restricted.score().badUserMinutes())
                .isGreaterThan(unrestricted.score().badUserMinutes());
    }

    @Test
    void a_rule_about_a_cdn_applies_to_its_role() {
        Spec spec = Small.configuration("- { id: keep-alpha, fact: share.of, of: alpha, atLeast: 20% }");
        EngineSettings settings = settings(spec);
        RoleMapping mapping = mapping(List.of("A=alpha", "B=beta"), spec);

        assertThat(settings.unsupportedRules(OUTAGE))
                .singleElement()
                .asString()
                .contains("keep-alpha", "has no role there");
        assertThat(mapping.settings(settings).unsupportedRules(OUTAGE)).isEmpty();
        assertThat(lowest(run(OUTAGE, settings), "A")).isLessThan(20);
        // B takes users up to its capacity of 60 %. The move of the others to the origin would break the rule.
        assertThat(lowest(run(OUTAGE, mapping.settings(settings)), "A")).isEqualTo(40);
    }

    @Test
    void a_rule_that_needs_a_signal_is_reported_and_ignored() {
        EngineSettings settings = settings(Small.configuration("- { id: calm-origin, fact: origin.rps, atMost: 500 }"));

        assertThat(settings.unsupportedRules(OUTAGE))
                .singleElement()
                .asString()
                .contains("calm-origin", "needs a signal");
        assertThat(lowest(run(OUTAGE, settings), "A")).isLessThan(80);
    }

    @Test
    void assigned_cdns_set_weights_caps_and_hit_ratios() {
        Script mapped = mapping(List.of("A=alpha", "B=beta", "O=dc"), Small.configuration(""))
                .script(OUTAGE);
        Script.Target a = mapped.target("A").orElseThrow();
        Script.Target b = mapped.target("B").orElseThrow();

        assertThat(a.weight()).isEqualTo(50);
        assertThat(b.weight()).isEqualTo(50);
        assertThat(a.vendor()).isEqualTo("alpha");
        assertThat(a.hit()).isEqualTo(.8);
        assertThat(a.cold()).isEqualTo(.4);
        assertThat(a.capRegion()).containsExactly(java.util.Map.entry("af", .1));
        assertThat(b.hit()).as("the configuration contains no cache hit ratio").isEqualTo(.95);
        assertThat(mapped.target("O").orElseThrow().cap()).isEqualTo(.3);
    }

    @Test
    void roles_without_a_cdn_keep_their_settings_and_shares_add_up() {
        Script mapped = mapping(List.of("A=beta"), Small.configuration("")).script(OUTAGE);

        assertThat(mapped.target("A").orElseThrow().weight()).isEqualTo(80);
        assertThat(mapped.target("B").orElseThrow().weight()).isEqualTo(20);
    }

    @Test
    void all_problems_of_a_role_assignment_are_reported() {
        Spec spec = Small.configuration("");
        RoleMapping.Outcome outcome = RoleMapping.read(
                List.of("A=alpah", "X=beta", "O=alpha", "O=beta", "nonsense", "B="), spec, name(spec), List.of(OUTAGE));

        assertThat(((RoleMapping.Invalid) outcome).problems())
                .anySatisfy(problem -> assertThat(problem).contains("'alpah'", "did you mean 'alpha'?"))
                .anySatisfy(problem -> assertThat(problem).contains("'X' is not a role"))
                .anySatisfy(problem -> assertThat(problem).contains("the role O is assigned twice"))
                .anySatisfy(problem -> assertThat(problem).contains("beta is assigned to two roles"))
                .anySatisfy(problem -> assertThat(problem).contains("'nonsense' is not of the form role=cdn"))
                .anySatisfy(problem -> assertThat(problem).contains("'B=' is not of the form role=cdn"))
                .anySatisfy(problem -> assertThat(problem).contains("an origin's role", "alpha is of kind edge"))
                .hasSize(7);
    }

    @Test
    void a_cdn_without_a_weight_cannot_have_a_role_with_users() {
        Spec spec = Small.configuration("");

        assertThat(((RoleMapping.Invalid) RoleMapping.read(List.of("A=dc"), spec, name(spec), List.of(OUTAGE)))
                        .problems())
                .anySatisfy(problem -> assertThat(problem).contains("has a weight", "80 %"));
    }

    private static RoleMapping mapping(List<String> words, Spec spec) {
        return switch (RoleMapping.read(words, spec, name(spec), List.of(OUTAGE))) {
            case RoleMapping.Fits mapping -> mapping.mapping();
            case RoleMapping.Invalid invalid -> throw new AssertionError(invalid.problems());
        };
    }

    private static NameSpec name(Spec spec) {
        return spec.names().firstEntry().getValue();
    }

    private static EngineSettings settings(Spec spec) {
        return EngineSettings.of(spec, name(spec));
    }

    private static ReplayRun run(Script script, EngineSettings settings) {
        return Replays.run(script, Optional.empty(), EnginePolicy.under(settings))
                .run();
    }

    private static double highest(ReplayRun run, String target) {
        return run.steps().stream()
                .mapToDouble(step -> share(step, target))
                .max()
                .orElseThrow();
    }

    private static double lowest(ReplayRun run, String target) {
        return run.steps().stream()
                .mapToDouble(step -> share(step, target))
                .min()
                .orElseThrow();
    }

    private static double share(ReplayRun.Step step, String target) {
        return step.decided()
                .scopes()
                .get("")
                .shares()
                .getOrDefault("eu", new TreeMap<>())
                .getOrDefault(target, 0.0);
    }
}
