package dev.trimtab.controller.http;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.controller.cluster.EvidenceStore;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.plan.TargetState;
import dev.trimtab.core.safety.Decision;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.core.sync.SyncStatus;
import dev.trimtab.core.verify.Convergence;
import dev.trimtab.operations.port.ReplacedRecordStore.ReplacedRecords;
import dev.trimtab.operations.status.ActiveProblems;
import dev.trimtab.operations.status.CdnTraffic;
import dev.trimtab.operations.status.Explanation;
import dev.trimtab.operations.status.ProviderAcceptance;
import dev.trimtab.operations.text.Sentence;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Explains a name's DNS answers: first the decision, then its steps from votes to verification. */
record NameExplanation(
        @JsonProperty("name") SteeredName name,
        @JsonProperty("asOf") Instant asOf,
        @JsonProperty("text") List<String> text,
        @JsonProperty("health") List<HealthAnswer.Region> health,
        @JsonProperty("traffic") List<CdnTraffic> traffic,
        @JsonProperty("standings") List<StateOfTarget> targetStates,
        @JsonProperty("interventions") List<Intervention> interventions,
        @JsonProperty("decision") Decision decision,
        @JsonProperty("lastMove") Optional<Decision> lastMove,
        @JsonProperty("deliveries") Collection<SyncStatus> syncStatuses,
        @JsonProperty("convergence") Optional<Convergence> convergence,
        @JsonProperty("evidence") List<EvidenceStore.Shown> evidence) {
    /** Limit of failed probes that are described in sentences, the newest first. */
    private static final int EVIDENCE_SENTENCES_MAX = 5;

    record StateOfTarget(
            @JsonProperty("region") RegionId region,
            @JsonProperty("cdn") CdnId cdn,
            @JsonProperty("standing") TargetState state) {}

    /**
     * @param evidence the evidence about the name, the newest first
     * @param replaced the records of others that Trimtab has replaced
     */
    static JsonObject of(
            RoundView round,
            NameView view,
            List<EvidenceStore.Shown> evidence,
            Collection<ReplacedRecords> replaced,
            Instant now) {
        List<StateOfTarget> states = view.regions().stream()
                .flatMap(region -> view.spec().targets().stream()
                        .map(target -> new StateOfTarget(
                                region,
                                target.cdn(),
                                view.targetStates().of(region, target.cdn()).state())))
                .toList();
        List<String> text = sentences(round, view, evidence, now);
        replaced.forEach(one -> text.add(one.actor() + " replaced these records at provider " + one.provider() + " on "
                + one.at() + ": " + one.raw().replace("\n", ", ") + "."));
        return ApiJson.of(new NameExplanation(
                view.spec().name(),
                round.at(),
                text,
                HealthAnswer.Region.allOf(view),
                CdnTraffic.of(round, view),
                states,
                view.interventions(),
                view.decision(),
                view.lastMove(),
                view.syncStatuses().values(),
                convergence(round, view),
                evidence.stream().limit(EvidenceAnswers.EXPLAINED_MAX).toList()));
    }

    private static List<String> sentences(
            RoundView round, NameView view, List<EvidenceStore.Shown> evidence, Instant now) {
        Explanation why =
                Explanation.of(view.spec(), view.decision(), view.verdicts(), view.targetStates(), round.at());
        List<String> text = new ArrayList<>();
        text.addAll(ActiveProblems.sentencesOfExplanation(round, view, now));
        Optional<ProviderAcceptance> behind = view.publication()
                .filter(plan -> !view.syncStatuses().isEmpty())
                .map(plan -> ProviderAcceptance.of(view))
                .filter(acceptance -> !acceptance.behind().isEmpty());
        boolean kept =
                view.decision().keeps() && view.decision().failingWithUsers().isEmpty();
        // The records of a released name are expected to differ from the plan.
        boolean released = view.release().isPresent();
        if (kept && released) {
            text.add("Decision: keep. " + Sentence.NOTHING_WRITTEN.with("reason", Sentence.RELEASED.text()) + ".");
        } else if (kept && behind.isPresent()) {
            text.add("Decision: keep the plan. It is " + behind.get().sentence() + ".");
        } else {
            text.add(why.headline());
        }
        text.addAll(why.evidence());
        CdnTraffic.of(round, view)
                .forEach(traffic -> text.add("Traffic of " + traffic.cdn() + ": " + traffic.sentence() + "."));
        text.addAll(why.plan());
        text.addAll(why.rules());
        view.publication()
                .filter(plan -> !view.syncStatuses().isEmpty() && !released)
                .ifPresent(plan -> text.add("Plan " + plan.generation() + " is "
                        + ProviderAcceptance.of(view).sentence() + "."));
        view.syncStatuses()
                .values()
                .forEach(syncStatus -> text.add(syncStatus(syncStatus, released && view.foreign())));
        convergence(round, view).ifPresent(curve -> text.add("Users: " + curve.sentence() + "."));
        evidence.stream()
                .filter(one -> !(one.evidence().result().outcome() instanceof Outcome.Pass))
                .limit(EVIDENCE_SENTENCES_MAX)
                .forEach(one -> text.add(EvidenceAnswers.sentence(one)));
        return text;
    }

    /** Empty unless an agent's resolver has answered. */
    private static Optional<Convergence> convergence(RoundView round, NameView view) {
        return Optional.ofNullable(round.convergences().get(view.spec().name()))
                .filter(curve -> curve.points().stream().anyMatch(point -> point.asked() > 0));
    }

    /** @param handedBack whether the name is released and has no records of ours; its release then says what to do */
    private static String syncStatus(SyncStatus syncStatus, boolean handedBack) {
        String held = syncStatus
                .held()
                .map(set -> "holds " + set.shares())
                .orElse("no records of this installation were seen there");
        String trouble = handedBack || syncStatus.trouble().isEmpty() ? "" : "; " + syncStatus.trouble();
        String seen = syncStatus
                .verification()
                .map(verification ->
                        "; verification: " + ApiJson.of(verification).getString("detail"))
                .orElse("");
        return "Provider " + syncStatus.provider() + " (" + syncStatus.state().word() + "): " + held + ", generation "
                + syncStatus.generation() + seen + trouble + ".";
    }
}
