package dev.trimtab.config;

import dev.trimtab.core.safety.SafetyReview;
import dev.trimtab.core.safety.SafetyRule;
import dev.trimtab.core.spec.Fact;

/** Generates docs/reference/safety-rules.md from the engine's lists of rules and facts. */
final class SafetyRulesPage {
    private static final String OPENING = """
            # Safety rules

            Trimtab writes a plan only if it passes all safety rules. If a rule blocks the plan, DNS stays as it is. The result
            names the first such rule in the order below, the reason with numbers, and what would lift the block.
            `trimtab explain NAME` shows all results.

            `--override-rule NAME` overrides a rule for one drain or pin. Rules with *no* in the last column
            cannot be overridden. Automatic changes never override a rule.

            ## Built-in rules

            These rules are always active.

            | rule | blocks | lifted by | override |
            | --- | --- | --- | --- |
            """;

    private static final String BETWEEN = """

            **No rule is needed** for empty or incomplete shares, record types, TTLs, NS or DNSSEC. A
            plan consists of shares per region, with reasons, and cannot express these. Before Trimtab sends the records, it compares
            name, type, TTL and answers with the plan once more.

            **Immediately before a write**, Trimtab checks that:

            - the lease lasts longer than the write
            - the plan's fence is not above the lease's
            - the plan is not older than the one at the provider
            - it has just read the provider's records
            - test writes to the provider succeed
            - the reports behind the plan are not older than 3 × `detect.interval` + 2 × `detect.timeout`. This does not apply to an
              operator's plan

            ## Rules of your own

            ```yaml
            safetyRules:
              - { id: two-edges, fact: edges.live, atLeast: 2 }
              - { id: not-all-on-beta, fact: share.of, of: beta, atMost: 80% }
              - { id: see-well, fact: networks.reporting, atLeast: 3, for: 5m }
            ```

            A rule has one fact and one limit. With `for: 5m`, automation waits until the condition has been true for five
            minutes since the controller started. Your rules apply to every name, after the built-in ones. Override them by `id`.

            - While a fact is unknown, the rule stops automation and says why. An operator's own move may continue.
            - While the load of an origin is unknown (`origin.rps`, `origin.projectedRps`, `origin.projectedShare`), the rule stops
              returns. If the cause is a [signal](../regions-origin-standby.md#signals) without a value, all failovers continue. If the configuration
              lacks the signal or `cache`, the rule also stops failovers to an origin, and `trimtab validate` warns.
            - Each region that changes is judged alone. A rule refuses a whole move; its users go to the next target, if any. `atMost` on `share.of`, `origin.share` or `origin.projectedShare` shortens failovers, diverted drains, returns and overload relief.
            - A share or projected load may always stay or improve. `origin.rps` lets users leave the origin.

            | fact | unit | is |
            | --- | --- | --- |
            """;

    private static final String CLOSING = """

            There are no other facts. Trimtab refuses a configuration with an unknown fact, and suggests the most similar one.
            [Configuration](configuration.md) describes the keys.
            """;

    private SafetyRulesPage() {}

    static String text() {
        StringBuilder page = new StringBuilder(OPENING);
        for (SafetyRule rule : SafetyReview.builtIn()) {
            page.append("| `%s` | %s | %s | %s |\n"
                    .formatted(
                            rule.name(),
                            rule.meaning(),
                            rule.liftedBy(),
                            rule.overriding() == SafetyRule.Overriding.BY_NAME ? "by name" : "*no*"));
        }
        page.append(BETWEEN);
        for (Fact fact : Fact.values()) {
            page.append("| `%s` | %s%s | %s |\n"
                    .formatted(
                            fact.word(),
                            fact.unit().expects(),
                            fact.of() == Fact.Of.CDN ? ", `of` a CDN" : "",
                            fact.meaning()));
        }
        return page.append(CLOSING).toString();
    }
}
