package dev.trimtab.console.action;

import static dev.trimtab.console.action.Field.Need.OPTIONAL;
import static dev.trimtab.console.action.Field.Need.RARE;
import static dev.trimtab.console.action.Field.Need.REQUIRED;
import static dev.trimtab.console.action.Field.Type.CHECKBOX;
import static dev.trimtab.console.action.Field.Type.DATE;
import static dev.trimtab.console.action.Field.Type.NUMBER;
import static dev.trimtab.console.action.Field.Type.SENTENCE;
import static dev.trimtab.console.action.Field.Type.WORD;

import dev.trimtab.console.api.Answers;
import dev.trimtab.console.api.Api;
import dev.trimtab.console.api.Input;
import dev.trimtab.console.api.Refusal;
import dev.trimtab.console.api.Request;
import dev.trimtab.core.spec.DrillTemplate;
import dev.trimtab.operations.drill.Drill;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a person enters for each action. The API checks the values. */
public final class Forms {
    private static final String DURATION = "Such as 30m, 2h or 1d";
    private static final Field TTL =
            Field.of("ttl", "For how long", WORD, REQUIRED).hint(DURATION).usually("1h");
    private static final Field REASON =
            Field.of("reason", "Reason", SENTENCE, REQUIRED).hint("For your colleagues and the audit log");
    private static final Field REGION = Field.of("region", "Only this region", WORD, RARE);
    private static final Field REGIONS = Field.of("regions", "Only these regions", WORD, RARE);
    private static final Field OVERRIDE = Field.of("overrideRules", "Override these safety rules", WORD, RARE)
            .hint("The dry run names the rule that is in the way");

    private Forms() {}

    /** @param fields empty when the action needs no form */
    public record Form(String title, String explanation, List<Field> fields) {}

    /** @param cdns all that are configured */
    public static Form of(Action action, Input in, Api api, List<String> cdns) {
        return switch (action) {
            case DRAIN -> drain(cdns);
            case PIN ->
                new Form(
                        "Pin " + in.text("name"),
                        "Users get these shares, even when a CDN fails. The shares must add up to 100 %.",
                        join(shares(api, in), List.of(TTL, REASON, REGION, OVERRIDE)));
            case FREEZE -> freeze();
            case EXTEND ->
                new Form(
                        "Extend the " + in.text("kind"),
                        "It then ends this long from now.",
                        List.of(TTL.usually("8h")));
            case WEIGHTS ->
                new Form(
                        "Change the weights of " + in.text("name"),
                        "This changes the configuration for good. An empty field keeps its weight.",
                        join(weights(api, in), List.of(REASON, REGION)));
            case DRILL -> drill(in, cdns);
            case PAUSE_DRILL ->
                new Form(
                        "Pause the drill",
                        "Users stay where they are. The drill ends if you do not resume it in time.",
                        List.of(TTL.usually(DrillTemplate.Times.PAUSE_MINUTES + "m")));
            case ADD_FINDING ->
                new Form(
                        in.has("finding") ? "Assign the finding" : "Add a finding",
                        "The report lists it with its owner and date.",
                        join(
                                in.has("finding")
                                        ? List.of()
                                        : List.of(Field.of("text", "Finding", SENTENCE, REQUIRED)),
                                List.of(
                                        Field.of("owner", "Owner", SENTENCE, REQUIRED),
                                        Field.of("due", "Due on", DATE, REQUIRED))));
            case CLOSE_FINDING ->
                new Form(
                        "Close the finding",
                        "The report shows your note.",
                        List.of(Field.of("note", "What was done", SENTENCE, REQUIRED)));
            case END, APPROVE, PROBE, ABORT_DRILL, RESUME_DRILL, APPROVE_DRILL, CHECK_IN ->
                new Form(action.verb(), "", List.of());
        };
    }

    /** What a drill of this kind does, in one sentence. */
    public static String purpose(Drill.Kind kind) {
        return switch (kind) {
            case TABLETOP -> "Replays a real incident against a copy of your configuration. No user is moved.";
            case ACCESS -> "The person on call gets in without single sign-on, against the clock. No user is moved.";
            case SHADOW -> "Lets a CDN fail in a copy of the present state. No user is moved.";
            case CANARY_RECORD -> "Fails over a test record at every DNS provider. No user is moved.";
            case STANDBY_WARM ->
                "Sends " + DrillTemplate.MoveUsers.STANDBY_PERCENTS + " % of the real users to a standby CDN.";
            case LIVE_DRAIN -> "Moves the real users of one name off a CDN, and back.";
            case FULL_FAILOVER -> "Moves the real users of all names off a CDN in steps, and back.";
            case ORIGIN_ONLY -> "Sends real users straight to the origin, never more than it can carry.";
            case REAL_FAILOVER -> "The record of a failover that really happened.";
        };
    }

    private static Form drain(List<String> cdns) {
        return new Form(
                "Drain a CDN",
                "All its users move to the other CDNs. When the drain ends, they return in steps.",
                List.of(
                        cdn("CDN", cdns),
                        Field.of("names", "Only these names", WORD, OPTIONAL).hint("Empty for all names"),
                        TTL,
                        REASON,
                        REGIONS,
                        OVERRIDE,
                        Field.of("lastResort", "Use it again if all other CDNs fail", CHECKBOX, RARE),
                        Field.of("emergency", "Also while the store is unavailable", CHECKBOX, RARE)
                                .hint("This controller then keeps the drain on its own disk")));
    }

    private static Form freeze() {
        return new Form(
                "Freeze automatic changes",
                "Your own drains and pins still work.",
                List.of(
                        Field.choice(
                                        "scope",
                                        "What stops",
                                        List.of(
                                                new Field.Option("everything", "Everything, even failovers"),
                                                new Field.Option("returns", "Returns, new weights and overload relief"),
                                                new Field.Option("drills", "Only drills")))
                                .usually("everything"),
                        Field.of("name", "Only this name", WORD, OPTIONAL).hint("Empty for all names"),
                        TTL,
                        REASON));
    }

    private static Form drill(Input in, List<String> cdns) {
        Drill.Kind kind = Drill.Kind.named(in.text("kind"))
                .orElseThrow(() -> new Refusal(404, "This kind of drill does not exist."));
        List<Field> live = List.of(
                Field.of("hold", "How long users stay there", WORD, OPTIONAL)
                        .hint(DURATION + "; empty for the default"),
                Field.of("ramp", "Move users in steps over", WORD, RARE).hint(DURATION),
                Field.of("approvals", "Other people who must approve", NUMBER, RARE));
        Field share = Field.of("share", "Share of the users in %", NUMBER, OPTIONAL);
        List<Field> own = switch (kind) {
            case TABLETOP ->
                List.of(Field.of("incident", "Incident", WORD, REQUIRED)
                        .hint("From the incident library")
                        .usually("cloudflare-2025-11-18"));
            case ACCESS ->
                List.of(
                        Field.of("person", "Token of the person on call", WORD, OPTIONAL)
                                .hint("Its name; empty for anybody"),
                        Field.of("within", "Time limit", WORD, OPTIONAL)
                                .usually(DrillTemplate.AwaitCheckIn.WITHIN_MINUTES + "m"));
            case SHADOW ->
                List.of(
                        Field.of("fault", "Failure", WORD, RARE).hint("Such as status, timeout or challenge"),
                        Field.of("lasts", "It lasts", WORD, RARE).hint(DURATION));
            case STANDBY_WARM ->
                join(List.of(share.usually(String.valueOf(DrillTemplate.MoveUsers.STANDBY_MIN_PERCENT))), live);
            case ORIGIN_ONLY -> join(List.of(share.hint("Empty for the most that it can carry")), live);
            case LIVE_DRAIN, FULL_FAILOVER -> live;
            case CANARY_RECORD, REAL_FAILOVER -> List.of();
        };
        List<Field> fields = new ArrayList<>();
        if (kind != Drill.Kind.FULL_FAILOVER) {
            fields.add(Field.of("name", "Name", WORD, REQUIRED));
        }
        boolean receives = kind == Drill.Kind.STANDBY_WARM || kind == Drill.Kind.ORIGIN_ONLY;
        fields.add(cdn(receives ? "Target that gets the users" : "CDN that users leave", cdns));
        fields.addAll(own);
        fields.addAll(List.of(REASON, REGIONS));
        return new Form("Drill: " + kind.word(), purpose(kind), fields);
    }

    private static Field cdn(String label, List<String> cdns) {
        return cdns.isEmpty()
                ? Field.of("cdn", label, WORD, REQUIRED)
                : Field.choice(
                        "cdn",
                        label,
                        cdns.stream().map(cdn -> new Field.Option(cdn, cdn)).toList());
    }

    private static List<Field> shares(Api api, Input in) {
        return configured(api, in).keySet().stream()
                .map(cdn -> Field.of("share." + cdn, cdn + " in %", NUMBER, OPTIONAL))
                .toList();
    }

    private static List<Field> weights(Api api, Input in) {
        return configured(api, in).entrySet().stream()
                .map(cdn -> Field.of("weight." + cdn.getKey(), "Weight of " + cdn.getKey(), NUMBER, OPTIONAL)
                        .hint("Now " + String.join(", ", cdn.getValue())))
                .toList();
    }

    /** The CDNs of a name, each with its weight in every region. */
    private static Map<String, List<String>> configured(Api api, Input in) {
        List<Answers.RegionWeights> regions = api.read(
                        Request.get("names", in.text("name"), "weights"), Answers.Weights.class)
                .get()
                .regions();
        Map<String, List<String>> weights = new TreeMap<>();
        regions.forEach(region -> region.weights()
                .forEach((cdn, weight) -> weights.computeIfAbsent(cdn, any -> new ArrayList<>())
                        .add(weight + (regions.size() > 1 ? " in " + region.region() : ""))));
        return weights;
    }

    private static List<Field> join(List<Field> first, List<Field> then) {
        return Stream.concat(first.stream(), then.stream()).toList();
    }
}
