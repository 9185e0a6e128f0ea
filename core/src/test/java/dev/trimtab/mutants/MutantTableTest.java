package dev.trimtab.mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.core.safety.SafetyReview;
import dev.trimtab.core.safety.SafetyRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks every row without running its test, and that a run finds a missing test. */
class MutantTableTest {
    private static final Path MODULE = Files.isDirectory(Path.of("src")) ? Path.of("") : Path.of("core");
    private static final String TEST = "health/AttributionTest#";
    private static final String REPUTATION = TEST + "a_challenge_page_for_one_network_alone_is_the_probers_reputation";

    @Test
    void every_row_names_a_decision_and_a_test() throws IOException {
        List<Mutant> mutants = MutantTable.read(MODULE);
        TestRun run = new TestRun(MODULE, mutants);

        assertThat(mutants).isNotEmpty().extracting(Mutant::id).doesNotHaveDuplicates();
        assertThat(mutants).allSatisfy(run::find);
    }

    @Test
    void every_built_in_safety_rule_has_a_row() throws IOException {
        assertThat(MutantTable.read(MODULE))
                .extracting(Mutant::id)
                .containsAll(
                        SafetyReview.builtIn().stream().map(SafetyRule::name).toList());
    }

    @Test
    void the_principle_of_every_row_is_explained() throws IOException {
        String page = Files.readString(MODULE.resolve("src/test/principles.md"));
        assertThat(MutantTable.read(MODULE))
                .flatExtracting(mutant -> List.of(mutant.rule().split(" ", -1)))
                .allSatisfy(rule -> assertThat(rule.equals("design") || page.contains("| `" + rule + "` |"))
                        .as(rule)
                        .isTrue());
    }

    @Test
    void a_test_must_fail_without_its_decision() throws IOException {
        Mutant needed = mutant("TargetEvaluation.challengedByMinority -> false", REPUTATION);
        Mutant harmless = mutant("TargetEvaluation.challengedByMinority -> true", REPUTATION);
        Mutant unrelated = mutant("AgentState.muted -> argument", REPUTATION);
        TestRun run = new TestRun(MODULE, List.of(needed, harmless, unrelated));

        assertThat(run.of(needed).verdict()).isEqualTo(TestRun.Verdict.RED);
        assertThat(run.of(harmless))
                .isEqualTo(new TestRun.Outcome(TestRun.Verdict.GREEN, "the test also passes with this result"));
        assertThat(run.of(unrelated))
                .isEqualTo(new TestRun.Outcome(TestRun.Verdict.GREEN, "the test never calls muted"));
    }

    @Test
    void a_row_that_matches_nothing_is_refused() {
        assertRefused("Nobody.decides -> false", "core has 0 classes with the name Nobody");
        assertRefused("Quorum.nothing -> false", "Quorum has no method nothing");
        assertRefused("ClockSkewGuard.over -> maybe", "ClockSkewGuard.over returns boolean, which cannot be: maybe");
        assertRefused("CdnSpec.warmBp -> warmBp", "CdnSpec.warmBp -> warmBp changes nothing");
        assertRefused("Baseline.next -> argument", "Baseline has 2 methods next: give the decision its own name");
        assertRefused("EventSink.accept -> nothing", "EventSink.accept is abstract: name a class that implements it");
        assertThatThrownBy(() -> find(mutant("Quorum.cause -> empty", TEST + "nobody_wrote_this")))
                .hasMessage("[one] there is no test " + TEST + "nobody_wrote_this");
    }

    @Test
    void an_incomplete_row_is_refused() {
        assertThatThrownBy(() -> MutantTable.parse("[a]\nrule R1\nwhat it\n")).hasMessageContaining("[a] has ");
        assertThatThrownBy(() -> MutantTable.parse("[a]\nrule R1\nrule R2\n"))
                .hasMessageContaining("unknown, empty or twice: rule R2");
        assertThatThrownBy(() -> MutantTable.parse("[a]\nrule R1\nwhat it\nchange A.b -> 0\ntest b\n"))
                .hasMessage("[a]: a test is package/Class#method, not: b");
        assertThatThrownBy(() -> MutantTable.parse("rule R1\n")).hasMessageContaining("a row begins with [its-id]");
        assertThatThrownBy(() -> Change.parse("Quorum -> false"))
                .hasMessage("a change is Class.method -> result, not: Quorum -> false");
    }

    private static void assertRefused(String change, String message) {
        assertThatThrownBy(() -> find(mutant(change, REPUTATION))).hasMessage("[one] " + message);
    }

    private static void find(Mutant mutant) throws IOException {
        new TestRun(MODULE, List.of(mutant)).find(mutant);
    }

    private static Mutant mutant(String change, String test) {
        return new Mutant("one", "design", "it", Change.parse(change), test);
    }
}
