package dev.trimtab.console.page;

import dev.trimtab.console.api.Answer;
import dev.trimtab.console.api.Answers;
import dev.trimtab.console.api.Answers.Evidence;
import dev.trimtab.console.api.Answers.Target;
import dev.trimtab.console.api.Api;
import dev.trimtab.console.api.Request;
import dev.trimtab.console.api.Words;
import dev.trimtab.core.intervention.Intervention;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One name: its shares and health over time, what happens next, and what the agents saw. */
public record NamePage(
        Answers.Name name,
        String span,
        Answer<Answers.History> history,
        Answer<Answers.Explanation> explanation,
        Answer<Answers.EvidenceList> evidence)
        implements Page {
    /** How far the plots can look back. */
    public static final List<String> SPANS = List.of("15m", "1h", "6h", "24h");

    private static final int EVIDENCE_READ = 200;
    private static final int PROBES_MAX = 20;

    /** @param at the earliest time */
    public record Step(String sentence, Optional<Instant> at) {}

    public static NamePage read(Visit visit) {
        Api api = visit.api();
        String name = visit.input().text("name");
        String span = SPANS.contains(visit.input().text("span")) ? visit.input().text("span") : "6h";
        var history = api.read(Request.get("names", name, "history").with("since", span), Answers.History.class);
        var explanation = api.read(Request.get("names", name, "explain"), Answers.Explanation.class);
        var evidence = api.read(
                Request.get("names", name, "evidence").with("limit", EVIDENCE_READ), Answers.EvidenceList.class);
        return new NamePage(
                api.read(Request.get("names", name), Answers.Name.class).get(), span, history, explanation, evidence);
    }

    /** What users get, without the advice to look at what this page shows. */
    public String sentence() {
        return name.sentence().replaceFirst(" What helps: trimtab explain \\S+$", "");
    }

    /** The digest of the plan that waits for approval. */
    public Optional<String> waitingPlan() {
        return name.decision()
                .plan()
                .filter(any -> name.decision().disposition().equals("await-approval"))
                .map(Answers.Plan::digest);
    }

    /** What happens next without an operator: first what has no time yet, then the soonest. */
    public List<Step> steps() {
        List<Step> steps = new ArrayList<>();
        if (!name.decision().disposition().equals("keep")) {
            steps.add(new Step(pendingPlan(), Optional.empty()));
        }
        for (Answers.Region region : name.regions()) {
            String where = name.regions().size() > 1 ? " in " + region.region() : "";
            region.targets().forEach(target -> step(target, where).ifPresent(steps::add));
        }
        name.deliveries().stream()
                .filter(delivery -> delivery.retryAt().isPresent())
                .forEach(delivery -> steps.add(new Step("Next attempt at " + delivery.provider(), delivery.retryAt())));
        name.interventions().stream()
                .filter(it -> !Words.released(it) && !it.id().equals(Intervention.Freeze.STORE_UNREAD))
                .forEach(it -> steps.add(new Step("End of: " + Words.intervention(it), Optional.of(it.until()))));
        steps.sort(Comparator.comparing(step -> step.at().orElse(Instant.MIN)));
        return steps;
    }

    private String pendingPlan() {
        Answers.Decision decision = name.decision();
        if (decision.ruling().holds()) {
            return "Held by " + decision.ruling().holder();
        }
        return waitingPlan().isPresent() ? "A plan waits for approval" : decision.because();
    }

    private static Optional<Step> step(Target target, String where) {
        String cdn = target.cdn() + where;
        boolean lacksUsers =
                target.publishedBp().orElse(0) < target.configuredBp().orElse(0);
        if (!lacksUsers || List.of("in", "drained").contains(target.standing().state())) {
            return Optional.empty();
        }
        if (target.nextStepAt().isPresent()) {
            return Optional.of(new Step(
                    (target.standing().state().equals("returning") ? "More users" : "The first users")
                            + " may return to " + cdn + ", if it stays healthy",
                    target.nextStepAt()));
        }
        return Optional.of(new Step(
                "Users return to " + cdn + " once it is healthy"
                        + target.standing()
                                .holdDownMs()
                                .map(ms -> " for " + Words.seconds(ms / 1000.0))
                                .orElse(""),
                Optional.empty()));
    }

    public Optional<Plot> plot(String region, String cdn) {
        return history.value()
                .flatMap(known -> known.regions().stream()
                        .filter(one -> one.region().equals(region))
                        .findFirst()
                        .map(one -> Plot.of(begin(known), known.until(), one, cdn)));
    }

    /** A history that is shorter than the time asked for gets the whole width. */
    private static Instant begin(Answers.History history) {
        return history.regions().stream()
                .flatMap(region -> Stream.concat(
                        region.shares().stream().map(Answers.SharesAt::at),
                        region.health().stream().map(Answers.HealthAt::at)))
                .min(Comparator.naturalOrder())
                .filter(history.from()::isBefore)
                .orElse(history.from());
    }

    public SortedMap<String, List<Evidence>> failedProbes() {
        return newest(one -> !one.outcome().equals("pass"));
    }

    public SortedMap<String, List<Evidence>> passedProbes() {
        return newest(one -> one.outcome().equals("pass"));
    }

    /** One probe for each CDN, by agent. */
    private SortedMap<String, List<Evidence>> newest(Predicate<Evidence> which) {
        Map<String, Evidence> newest = new TreeMap<>();
        evidence.get().items().stream().filter(which).forEach(one -> {
            if (newest.size() < PROBES_MAX) {
                newest.putIfAbsent(one.vantage() + " " + one.cdn(), one);
            }
        });
        SortedMap<String, List<Evidence>> byVantage = new TreeMap<>();
        newest.values()
                .forEach(one -> byVantage
                        .computeIfAbsent(one.vantage(), any -> new ArrayList<>())
                        .add(one));
        return byVantage;
    }
}
