package dev.trimtab.store;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillMeasurements;
import dev.trimtab.operations.drill.DrillOutcome;
import dev.trimtab.operations.drill.DrillRun;
import java.time.LocalDate;

/** A drill run as JSON. */
final class DrillJson {
    private static final StoredJson JSON = new StoredJson()
            // The runs in memory can repeat thousands of names.
            .text(SteeredName.class, text -> SteeredName.of(text.intern()))
            .text(LocalDate.class, LocalDate::parse)
            .annotate(DrillMeasurements.class, WithoutEmpty.class)
            .annotate(Drill.class, Kinds.class)
            // Users return: that is how every drill ends.
            .constant(DrillRun.Stage.class, DrillRun.Stage.RESTORING)
            .constant(DrillOutcome.By.class, DrillOutcome.By.ABORTED)
            .constant(FailureClass.class, FailureClass.STATUS);

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Drill.LiveDrain.class, name = "live-drain"),
        @JsonSubTypes.Type(value = Drill.Shadow.class, name = "shadow"),
        @JsonSubTypes.Type(value = Drill.FullFailover.class, name = "full-failover"),
        @JsonSubTypes.Type(value = Drill.StandbyWarm.class, name = "standby-warm"),
        @JsonSubTypes.Type(value = Drill.OriginOnly.class, name = "origin-only"),
        @JsonSubTypes.Type(value = Drill.Tabletop.class, name = "tabletop"),
        @JsonSubTypes.Type(value = Drill.CanaryRecord.class, name = "canary-record"),
        @JsonSubTypes.Type(value = Drill.RealFailover.class, name = "real-failover"),
        @JsonSubTypes.Type(value = Drill.Access.class, name = "access")
    })
    private interface Kinds {}

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    private interface WithoutEmpty {}

    /** Earlier versions would run a live drain without its guardrails, pause or approval. They leave out this kind. */
    private static final String GUARDED = "guarded-live-drain";

    private DrillJson() {}

    static ObjectNode json(DrillRun run) {
        ObjectNode node = JSON.write(run);
        node.set("drill", StoredJson.first(node.path("drill"), "name", "cdn", "regions"));
        if (run.findings().isEmpty()) {
            node.remove("findings");
        }
        boolean guarded = run.limits().guardrails().isPresent()
                || run.pause().isPresent()
                || run.approval().isPresent();
        if (guarded && run.drill() instanceof Drill.LiveDrain) {
            node.withObjectProperty("drill").put("kind", GUARDED);
        }
        return node;
    }

    /**
     * @throws IllegalArgumentException when the node is not a drill run, or a drill of an unknown kind. Without its run, a
     *     drill keeps no users away
     */
    static DrillRun read(JsonNode node) {
        JsonNode plain = node.deepCopy();
        if (plain.path("drill") instanceof ObjectNode drill
                && drill.path("kind").asText().equals(GUARDED)) {
            drill.put("kind", Drill.Kind.LIVE_DRAIN.word());
        }
        return JSON.read(plain, DrillRun.class);
    }
}
