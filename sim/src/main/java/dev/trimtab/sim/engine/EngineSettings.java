package dev.trimtab.sim.engine;

import dev.trimtab.config.PolicyReader;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.FailbackSpec;
import dev.trimtab.core.spec.LimitsSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.PublishSpec;
import dev.trimtab.core.spec.QuorumSpec;
import dev.trimtab.core.spec.SafetyRuleSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.sim.replay.Script;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The policy settings that a replay takes from a configuration.
 *
 * @param asked detection settings; a replay sets the interval to the step of the script
 * @param safetyRules the operator's own rules
 */
public record EngineSettings(
        DetectSpec asked,
        FailbackSpec failback,
        QuorumSpec quorum,
        LimitsSpec limits,
        List<SafetyRuleSpec> safetyRules,
        PublishSpec publish) {
    /** The product's defaults. */
    public static final EngineSettings DEFAULT = of(PolicyReader.builtIn());

    public EngineSettings {
        safetyRules = List.copyOf(safetyRules);
    }

    public static EngineSettings of(Spec spec, NameSpec name) {
        return new EngineSettings(
                name.detect(), name.failback(), name.quorum(), name.limits(), spec.safetyRules(), spec.publish());
    }

    private static EngineSettings of(PolicyReader.Policy policy) {
        return new EngineSettings(
                policy.detect(), policy.failback(), policy.quorum(), policy.limits(), List.of(), PublishSpec.DEFAULT);
    }

    /** Replaces CDNs in the safety rules with the roles that they play. */
    EngineSettings withRoles(RoleMapping mapping) {
        List<SafetyRuleSpec> rules = safetyRules.stream()
                .map(rule -> new SafetyRuleSpec(
                        rule.id(),
                        rule.fact(),
                        rule.cdn()
                                .map(cdn -> mapping.role(cdn)
                                        .map(ScriptConfiguration::cdn)
                                        .orElse(cdn)),
                        rule.bound(),
                        rule.limit(),
                        rule.lasting()))
                .toList();
        return new EngineSettings(asked, failback, quorum, limits, rules, publish);
    }

    /** The rules that a replay can evaluate, because it has their facts and CDNs. */
    List<SafetyRuleSpec> supportedRules(Collection<CdnId> cdns) {
        return safetyRules.stream()
                .filter(rule -> !rule.fact().needsSignal())
                .filter(rule -> rule.cdn().map(cdns::contains).orElse(true))
                .toList();
    }

    /** One sentence for each rule that a script cannot evaluate. */
    public List<String> unsupportedRules(Script script) {
        List<CdnId> cdns = script.targets().stream()
                .map(target -> ScriptConfiguration.cdn(target.id()))
                .toList();
        List<String> sentences = new ArrayList<>();
        for (SafetyRuleSpec rule : safetyRules) {
            if (rule.fact().needsSignal()) {
                sentences.add("safety rule " + rule.id() + " is not evaluated: it needs a signal for "
                        + rule.fact().word() + ", which scripts do not have");
            } else if (rule.cdn().filter(cdn -> !cdns.contains(cdn)).isPresent()) {
                sentences.add("safety rule " + rule.id() + " is not evaluated in " + script.id() + ": "
                        + rule.cdn().get() + " has no role there; assign one with --cast");
            }
        }
        return sentences;
    }

    DetectSpec detect(Duration step) {
        return new DetectSpec(step, asked.timeout(), asked.fall(), asked.rise(), asked.window());
    }
}
