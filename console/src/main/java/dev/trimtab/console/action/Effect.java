package dev.trimtab.console.action;

import dev.trimtab.console.api.Answers;
import dev.trimtab.console.api.Answers.Change;
import dev.trimtab.console.api.Answers.DrillRun;
import dev.trimtab.console.api.Answers.Intervention;
import dev.trimtab.console.api.Api;
import dev.trimtab.console.api.Input;
import dev.trimtab.console.api.Request;
import dev.trimtab.console.api.Words;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What an action would change, from the API's dry run.
 *
 * @param question asked once
 * @param facts sentences about it
 * @param objections why it would be refused; empty when it is allowed
 * @param digest of the plan, with which the API refuses another one; may be empty
 */
public record Effect(
        String question,
        List<String> facts,
        List<Move> moves,
        List<String> warnings,
        List<String> objections,
        String digest) {
    /** Entries of one list that a page shows. */
    private static final int LISTED_MAX = 20;

    /** Among more names, some plan changes while a person reads, and the drain could never be confirmed. */
    private static final int EXACT_NAMES_MAX = 100;

    /**
     * The same change of the shares of some names in one region.
     *
     * @param note why it would not be written; may be empty
     */
    public record Move(
            List<String> names, String region, Map<String, Integer> from, Map<String, Integer> to, String note) {
        public List<String> cdns() {
            return Stream.concat(from.keySet().stream(), to.keySet().stream())
                    .distinct()
                    .sorted()
                    .toList();
        }

        Move of(List<String> others) {
            return new Move(others, region, from, to, note);
        }
    }

    public static Effect of(Action action, Input in, Api api, Instant now) {
        String answer = api.call(action.request(in).with("dryRun", true)).get();
        return switch (action) {
            case DRAIN, PIN, FREEZE, END, EXTEND -> intervention(action, Api.parse(answer, Answers.Preview.class), now);
            case APPROVE -> approval(api, in);
            case WEIGHTS -> {
                Answers.WeightsChange weights = Api.parse(answer, Answers.WeightsChange.class);
                yield new Effect(
                        "Change the weights of " + Words.name(weights.change().name()) + " for good?",
                        List.of("Users may move to the new weights in steps. This is the first one."),
                        moves(List.of(weights.change())),
                        weights.warnings(),
                        List.of(),
                        "");
            }
            case PROBE ->
                told(
                        "Probe " + Words.name(in.text("name")) + " now?",
                        "Every agent requests the page through "
                                + String.join(
                                        ", ",
                                        Api.parse(answer, Answers.Asked.class).asked())
                                + " and shows what it gets. DNS does not change.");
            case DRILL -> drill(answer, in);
            case ABORT_DRILL, PAUSE_DRILL, RESUME_DRILL, APPROVE_DRILL, CHECK_IN, ADD_FINDING, CLOSE_FINDING ->
                ofRun(action, Api.parse(answer, DrillRun.class), in);
        };
    }

    private static Effect told(String question, String fact) {
        return new Effect(question, List.of(fact), List.of(), List.of(), List.of(), "");
    }

    private static Effect intervention(Action action, Answers.Preview plan, Instant now) {
        Intervention it = plan.intervention().orElseThrow();
        List<String> facts = new ArrayList<>();
        boolean starts = action != Action.END && action != Action.EXTEND;
        facts.add((starts ? "Reason: " : "Started by " + it.actor() + ", reason: ") + it.reason());
        if (action != Action.END) {
            facts.add("It ends by itself at " + Words.time(it.until(), now) + ".");
        }
        List<Move> moves = moves(plan.names());
        List<String> warnings = new ArrayList<>();
        if (!it.overrideRules().isEmpty() && action != Action.END) {
            warnings.add("It overrides these safety rules: " + String.join(", ", it.overrideRules()) + ".");
        }
        if (it.kind().equals("freeze") && action != Action.END) {
            moves = List.of();
            if (it.scope().equals("everything")) {
                warnings.add("While it lasts, users stay on a CDN that fails.");
            }
            moves(plan.heldBack())
                    .forEach(held -> warnings.add("Right now it prevents this: " + Words.names(held.names()) + " from "
                            + Words.shares(held.from()) + " to " + Words.shares(held.to()) + "."));
        }
        if (moves.isEmpty()) {
            facts.add("No share changes now.");
        }
        plan.edits()
                .forEach(edit -> warnings.add(Words.name(edit.name()) + " has " + edit.records() + " at "
                        + edit.provider() + ": " + edit.then()));
        plan.warnings()
                .forEach(warning -> warnings.add(
                        (warning.name().equals("*") ? "" : Words.name(warning.name()) + ": ") + warning.text()));
        List<String> objections = plan.allowed()
                ? List.of()
                : plan.names().stream()
                        .filter(change -> change.ruling().holds())
                        .map(change -> Words.name(change.name()) + " is held by "
                                + change.ruling().holder())
                        .toList();
        return new Effect(
                (starts ? "" : action.verb() + ": ") + Words.intervention(it) + "?",
                facts,
                moves,
                listed(warnings),
                listed(objections),
                starts && action != Action.FREEZE && plan.names().size() <= EXACT_NAMES_MAX ? plan.planDigest() : "");
    }

    /** The dry run has shown that this plan still waits. */
    private static Effect approval(Api api, Input in) {
        Answers.Name name = api.read(Request.get("names", in.text("name")), Answers.Name.class)
                .get();
        List<Move> moves = new ArrayList<>();
        for (Answers.Region region : name.regions()) {
            Map<String, Integer> from = new LinkedHashMap<>();
            Map<String, Integer> to = new LinkedHashMap<>();
            region.targets().forEach(target -> {
                from.put(target.cdn(), target.publishedBp().orElse(0));
                to.put(target.cdn(), target.wantedBp().orElse(0));
            });
            moves.add(new Move(List.of(name.name()), region.region(), from, to, ""));
        }
        boolean same = name.decision()
                .plan()
                .filter(plan -> plan.digest().equals(in.text("digest")))
                .isPresent();
        return new Effect(
                "Approve the plan for " + Words.name(name.name()) + "?",
                List.of(name.decision().because()),
                moves,
                List.of(),
                same ? List.of() : List.of("The plan has just changed. Open the name for the new one."),
                "");
    }

    private static Effect drill(String answer, Input in) {
        String question = "Start the drill " + in.text("kind") + " with " + in.text("cdn") + " for "
                + (in.has("name") ? Words.name(in.text("name")) : "all names") + "?";
        DrillRun simulated = Api.parse(answer, DrillRun.class);
        if (simulated.verdict().isPresent()) {
            return told(
                    question,
                    "It runs on a copy, and no user is moved. Its result would be: "
                            + simulated.verdict().get() + ". Start it to keep its report.");
        }
        Answers.DrillPreflight preflight = Api.parse(answer, Answers.DrillPreflight.class);
        List<Move> moves = moves(in.has("name") ? in.text("name") : "*", preflight.before(), preflight.during());
        return new Effect(
                question,
                List.of(
                        moves.isEmpty()
                                ? "No user is moved."
                                : "Real users move, and return in steps. You can abort at any time."),
                moves,
                List.of(),
                preflight.objections(),
                "");
    }

    private static Effect ofRun(Action action, DrillRun run, Input in) {
        String question = action.verb() + ": " + Words.drill(run.drill()) + "?";
        String name = run.drill().names().size() > 1 ? "*" : run.drill().name();
        if (action == Action.ADD_FINDING || action == Action.CLOSE_FINDING) {
            Answers.Finding finding = run.findings().stream()
                    .filter(one -> one.id().equals(in.text("finding")))
                    .findFirst()
                    .orElseGet(() -> run.findings().getLast());
            return told(question, Words.finding(finding));
        }
        List<Move> moves = action == Action.APPROVE_DRILL
                ? moves(name, run.before(), run.during())
                : action == Action.ABORT_DRILL && !run.ended() ? moves(name, run.during(), run.before()) : List.of();
        List<String> facts = new ArrayList<>();
        facts.add("Started by " + run.actor() + ", reason: " + run.reason());
        facts.add("Its timeline would say: " + run.timeline().getLast().sentence());
        return new Effect(question, facts, moves, List.of(), List.of(), "");
    }

    private static List<Move> moves(
            String name, Map<String, Map<String, Integer>> from, Map<String, Map<String, Integer>> to) {
        return from.entrySet().stream()
                .map(region -> new Move(
                        List.of(name),
                        region.getKey(),
                        region.getValue(),
                        to.getOrDefault(region.getKey(), region.getValue()),
                        ""))
                .filter(move -> !move.from().equals(move.to()))
                .toList();
    }

    /** Thousands of names usually change in a few ways. Those that would not be written come first, then the most common. */
    private static List<Move> moves(List<Change> changes) {
        Map<Move, List<String>> same = new LinkedHashMap<>();
        changes.forEach(change -> change.regions().stream()
                .filter(region -> !region.to().isEmpty() && !region.from().equals(region.to()))
                .forEach(region -> same.computeIfAbsent(
                                new Move(List.of(), region.region(), region.from(), region.to(), note(change)),
                                any -> new ArrayList<>())
                        .add(change.name())));
        return same.entrySet().stream()
                .map(group -> group.getKey().of(group.getValue()))
                .sorted(Comparator.comparing((Move move) -> move.note().isEmpty())
                        .thenComparingInt(move -> -move.names().size()))
                .toList();
    }

    public List<Move> listedMoves() {
        return moves.stream().limit(LISTED_MAX).toList();
    }

    private static String note(Change change) {
        if (change.ruling().holds()) {
            return "Not written: held by " + change.ruling().holder();
        }
        return switch (change.disposition()) {
            case "record-only" -> "Not written in mode observe";
            case "stand-by" -> "Not written now: a freeze holds it, or this controller does not lead";
            case "await-approval" -> "Written after an approval";
            default -> "";
        };
    }

    private static List<String> listed(List<String> all) {
        return all.size() <= LISTED_MAX
                ? all
                : Stream.concat(all.stream().limit(LISTED_MAX), Stream.of("And " + (all.size() - LISTED_MAX) + " more"))
                        .toList();
    }
}
