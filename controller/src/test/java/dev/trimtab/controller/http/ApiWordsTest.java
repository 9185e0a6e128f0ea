package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.health.AgentMute;
import dev.trimtab.core.health.Attribution;
import dev.trimtab.core.health.HealthState;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.plan.ShareDivision;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.safety.RuleResult;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.sync.TestWriteHistory;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillFinding;
import dev.trimtab.operations.drill.DrillMeasurements;
import dev.trimtab.operations.drill.DrillOutcome;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.port.InterventionStore;
import dev.trimtab.operations.status.PublicStatus;
import dev.trimtab.operations.status.UnreadyTarget;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The API derives these words from the names of constants, and clients compare them. Add the word of a new constant to the
 * contract. A renamed constant keeps its word through {@code JsonOutput.as} in {@link ApiJson}.
 */
class ApiWordsTest {
    private static final JsonObject CONTRACT = ApiContract.BUNDLED.json();

    static Stream<Arguments> the_constants_are_the_words_of_the_contract() {
        return Stream.of(
                arguments(AddressFamily.class, "Vote.family"),
                arguments(Attribution.class, "Verdict.attribution"),
                arguments(Automation.class, "Name.automation"),
                arguments(Caller.Permission.class, "Session.permissions[]"),
                arguments(Decision.Disposition.class, "Decision.disposition"),
                arguments(Drill.Kind.class, "DrillRun.drill.kind"),
                arguments(DrillFinding.State.class, "DrillRun.findings[].state"),
                arguments(DrillMeasurements.Result.class, "DrillRun.objectives[].result"),
                arguments(DrillOutcome.By.class, "DrillRun.ending.by"),
                arguments(DrillRun.Stage.class, "DrillRun.stage"),
                arguments(DrillRun.Verdict.class, "DrillRun.verdict"),
                arguments(Event.Severity.class, "Event.severity"),
                arguments(HealthState.class, "Vote.state"),
                arguments(Intervention.Freeze.Scope.class, "Intervention.scope"),
                arguments(InterventionRoutes.Kind.class, "Intervention.kind"),
                arguments(InterventionStore.Durability.class, "Intervention.durable"),
                arguments(Move.class, "Decision.move"),
                arguments(NameSpec.RecordType.class, "Name.type"),
                arguments(ProbeResult.Turn.class, "Evidence.turn"),
                arguments(PublicStatus.State.class, "PublicStatus.state"),
                arguments(RuleResult.Outcome.class, "RuleResult.outcome"),
                arguments(ShareDivision.class, "Name.division"),
                arguments(StatusSummary.Level.class, "Overview.level"),
                arguments(TestWriteHistory.State.class, "Overview.levers[].state"),
                arguments(TimelineItem.Kind.class, "Timeline.items[].kind"),
                arguments(UnreadyTarget.Kind.class, "Overview.notReady[].kind"),
                arguments(AgentMute.Why.class, "Overview.vantages[].muted.why"),
                arguments(Verdict.State.class, "Verdict.state"));
    }

    @Test
    void mixed_providers_keep_the_word_for_one_answer() {
        assertThat(ApiJson.list(List.of(ShareDivision.MIXED))).containsExactly("one-of");
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource
    void the_constants_are_the_words_of_the_contract(Class<? extends Enum<?>> type, String field) {
        String pointer =
                "/components/schemas/" + field.replace(".", "/properties/").replace("[]", "/items") + "/enum";
        JsonArray promised = (JsonArray) JsonPointer.from(pointer).queryJson(CONTRACT);

        assertThat(promised).as(pointer).isNotNull();
        List<?> withOwnWord = Stream.of(type.getEnumConstants())
                .filter(constant -> constant != ShareDivision.MIXED)
                .toList();
        assertThat(ApiJson.list(withOwnWord)).as(type.getName()).containsExactlyInAnyOrderElementsOf(promised);
    }
}
