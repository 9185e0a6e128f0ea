package dev.trimtab.console.page;

import dev.trimtab.console.api.Answer;
import dev.trimtab.console.api.Answers;
import dev.trimtab.console.api.Answers.ActiveProblem;
import dev.trimtab.console.api.Request;
import dev.trimtab.console.api.Words;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The most urgent problem, the other ones, and all names.
 *
 * @param whatIf only while no users are affected
 */
public record NowPage(
        List<ActiveProblem> problems, Answer<Answers.Names> names, Optional<Answer<Answers.WhatIf>> whatIf)
        implements Page {
    public static final int PROBLEMS_MAX = 15;

    /** Of one name; its own page has all. */
    public static final int REGIONS_MAX = 3;

    private static final int NAMES_MAX = 20;

    public static NowPage read(Visit visit) {
        Answer<Answers.Names> names = visit.api()
                .read(
                        Request.get("names")
                                .with("limit", NAMES_MAX)
                                .with("order", "urgency")
                                .with("search", visit.input().text("search"))
                                .with("cursor", visit.input().text("cursor")),
                        Answers.Names.class);
        List<ActiveProblem> problems =
                visit.known().map(Answers.Overview::activeProblems).orElse(List.of());
        boolean asks = problems.stream().noneMatch(NowPage::outage)
                && !visit.input().has("search")
                && !visit.input().has("cursor");
        return new NowPage(
                problems,
                names,
                asks ? Optional.of(visit.api().read(Request.get("what-if"), Answers.WhatIf.class)) : Optional.empty());
    }

    /** Without the failures that a problem describes already. */
    public List<Answers.UnreadyTarget> notReady(Answers.Overview overview) {
        return overview.notReady().stream()
                .filter(target -> !List.of("fails", "unknown").contains(target.kind())
                        || problems.stream()
                                .noneMatch(problem -> problem.cdns().contains(target.cdn())
                                        && problem.names()
                                                .contains(target.names().getFirst())))
                .toList();
    }

    /** Whether this is the problem that the incident channel should hear of. */
    public boolean reported(ActiveProblem problem) {
        return problems.stream().filter(NowPage::outage).findFirst().equals(Optional.of(problem));
    }

    /** Regions with the same health and shares as one, and first those in which a CDN is not healthy. */
    public static List<Answers.Region> merged(List<Answers.Region> regions) {
        Map<List<List<Object>>, List<Answers.Region>> same = new LinkedHashMap<>();
        regions.forEach(region -> same.computeIfAbsent(
                        region.targets().stream()
                                .map(target -> List.<Object>of(
                                        target.state(),
                                        target.standing().state(),
                                        target.configuredBp(),
                                        target.wantedBp(),
                                        target.heldBp()))
                                .toList(),
                        any -> new ArrayList<>())
                .add(region));
        return same.values().stream()
                .map(group -> new Answers.Region(
                        Words.names(group.stream().map(Answers.Region::region).toList()),
                        group.getFirst().targets()))
                .sorted(Comparator.comparing(region -> region.targets().stream()
                        .allMatch(target -> target.state().equals("HEALTHY"))))
                .toList();
    }

    /** Whether users get errors, or were moved because they would. */
    private static boolean outage(ActiveProblem problem) {
        return problem.errorsBp().orElse(0) > 0 || problem.type().startsWith("failover");
    }

    /** Three sentences for people who do not know Trimtab: what users get, what was done, and what comes next. */
    public static String forChannel(ActiveProblem problem, Instant now) {
        List<String> sentences = new ArrayList<>();
        Stream.of(problem.what(), problem.action(), problem.waitsFor())
                .filter(part -> !part.isEmpty())
                .forEach(part -> sentences.add(part.split("(?<=[\\w)%])\\. (?=[A-Z])", 2)[0]));
        problem.since().ifPresent(since -> sentences.add("It began at " + Words.time(since, now)));
        sentences.add("This is the state at " + Words.time(now, now));
        sentences.add("It concerns " + Words.names(problem.names(), problem.namesInAll()));
        return String.join(
                " ",
                sentences.stream()
                        .limit(3)
                        .map(text -> Words.sentence(text, now))
                        .toList());
    }
}
