package dev.trimtab.console.action;

import dev.trimtab.console.api.Answers;
import dev.trimtab.console.api.Api;
import dev.trimtab.console.api.Input;
import dev.trimtab.console.api.Link;
import dev.trimtab.console.api.Refusal;
import dev.trimtab.console.api.Request;
import dev.trimtab.core.name.Shares;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A change that a person can make. Each takes the same way: a form from {@link Forms} if it needs one, a dry run that
 * {@link Effect} describes, one question, and then the same request without {@code dryRun}.
 */
public enum Action {
    DRAIN("Drain", "The drain was accepted."),
    PIN("Pin", "The pin was accepted."),
    FREEZE("Freeze", "The freeze was accepted."),
    END("End", "It has ended."),
    EXTEND("Extend", "It was extended."),
    APPROVE("Approve", "The plan is approved."),
    WEIGHTS("Change weights", "The weights were changed."),
    PROBE("Probe now", "The agents probe now."),
    DRILL("Start drill", "The drill was accepted."),
    ABORT_DRILL("Abort", "The drill was aborted."),
    PAUSE_DRILL("Pause", "The drill is paused."),
    RESUME_DRILL("Resume", "The drill goes on."),
    APPROVE_DRILL("Approve", "You have approved the drill."),
    CHECK_IN("Check in", "You have checked in."),
    ADD_FINDING("Save finding", "The finding was saved."),
    CLOSE_FINDING("Close finding", "The finding was closed.");

    /** The fields that the question adds to those of the form. */
    private static final String[] CONFIRMATION = {"formKey", "once", "reviewed"};

    private static final Map<String, String> INTERVENTIONS =
            Map.of("drain", "drains", "pin", "pins", "freeze", "freezes");

    private final String verb;
    private final String done;

    Action(String verb, String done) {
        this.verb = verb;
        this.done = done;
    }

    /** @throws Refusal when the input names no action */
    public static Action of(Input input) {
        return Arrays.stream(values())
                .filter(one -> one.word().equals(input.text("action")))
                .findFirst()
                .orElseThrow(() -> new Refusal(404, "This action does not exist."));
    }

    /** What the person has entered. */
    public static Input entered(Input input) {
        return input.without(CONFIRMATION);
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** On the button that makes the change. */
    public String verb() {
        return verb;
    }

    /** Shown after the change. */
    public String done() {
        return done;
    }

    public String permission() {
        return this == WEIGHTS ? "configure" : "operate";
    }

    public Link form() {
        return Link.to("form").with("action", word());
    }

    public Link review() {
        return Link.to("review").with("action", word());
    }

    /** The page that shows what this action concerns. */
    public Link page(Input input) {
        return switch (this) {
            case DRAIN, PIN, FREEZE, END, EXTEND -> Link.to("in-force");
            case APPROVE, WEIGHTS, PROBE -> Link.to("name").with("name", input.text("name"));
            case DRILL -> Link.to("drills");
            case ABORT_DRILL, PAUSE_DRILL, RESUME_DRILL, APPROVE_DRILL, CHECK_IN, ADD_FINDING, CLOSE_FINDING ->
                Link.to("drill").with("id", input.text("id"));
        };
    }

    /**
     * Makes the change.
     *
     * @return the page that shows its result
     */
    public Link make(Api api, Input input) {
        if (!input.text("once").matches("[\\w-]{1,64}")) {
            throw new Refusal(400, "review the change first");
        }
        String answer = api.call(request(input), input.text("once")).get();
        return this == DRILL
                ? Link.to("drill")
                        .with("id", Api.parse(answer, Answers.DrillRun.class).id())
                : page(input);
    }

    Request request(Input in) {
        return switch (this) {
            case DRAIN -> Request.post(drain(in), "drains");
            case PIN -> Request.post(intervention(in, "name", "region").put("shares", shares(in)), "pins");
            case FREEZE -> Request.post(freeze(in), "freezes");
            case END -> Request.of(HttpMethod.DELETE, interventions(in), in.text("id"));
            case EXTEND -> Request.post(texts(in, "ttl"), interventions(in), in.text("id"), "extend");
            case APPROVE -> Request.post(texts(in, "digest"), "names", in.text("name"), "approvals");
            case WEIGHTS ->
                Request.of(HttpMethod.PATCH, "names", in.text("name"), "weights")
                        .with(texts(in, "region", "reason").put("weights", byCdn(in, "weight.", Action::whole)));
            case PROBE -> Request.post(new JsonObject(), "names", in.text("name"), "look");
            case DRILL -> Request.post(drill(in), "drill-runs");
            case ABORT_DRILL -> ofRun(in, "abort");
            case PAUSE_DRILL -> ofRun(in, "pause", "ttl");
            case RESUME_DRILL -> ofRun(in, "resume");
            case APPROVE_DRILL -> ofRun(in, "approvals", "plan");
            case CHECK_IN -> ofRun(in, "check-in");
            case ADD_FINDING -> ofRun(in, "findings", "finding", "text", "owner", "due");
            case CLOSE_FINDING ->
                Request.post(texts(in, "finding", "note"), "drill-runs", in.text("id"), "findings", "close");
        };
    }

    private static Request ofRun(Input in, String command, String... fields) {
        return Request.post(texts(in, fields), "drill-runs", in.text("id"), command);
    }

    private static JsonObject drain(Input in) {
        return intervention(in, "cdn")
                .put("names", in.has("names") ? in.list("names") : List.of("*"))
                .put("regions", in.has("regions") ? in.list("regions") : List.of("*"))
                .put("lastResort", in.text("lastResort").equals(Field.CHECKED))
                .put("emergency", in.text("emergency").equals(Field.CHECKED));
    }

    /** The API refuses it when the plan is no longer the one that the person has reviewed. */
    private static JsonObject intervention(Input in, String... fields) {
        JsonObject body = texts(in, fields).mergeIn(texts(in, "ttl", "reason"));
        if (in.has("reviewed")) {
            body.put("expectPlanDigest", in.text("reviewed"));
        }
        return body.put("overrideRules", in.list("overrideRules"));
    }

    /** The other scopes release a name, which needs questions of its own. */
    private static JsonObject freeze(Input in) {
        if (!List.of("everything", "returns", "drills").contains(in.text("scope"))) {
            throw new Refusal(400, "scope must be everything, returns or drills");
        }
        return intervention(in, "name", "scope");
    }

    private static JsonObject drill(Input in) {
        JsonObject body = texts(
                in, "kind", "name", "cdn", "reason", "ramp", "hold", "fault", "lasts", "incident", "person", "within");
        if (in.has("regions")) {
            body.put("regions", in.list("regions"));
        }
        if (in.has("share")) {
            body.put("shareBp", basisPoints(in.text("share")));
        }
        if (in.has("approvals")) {
            body.put("approvals", whole(in.text("approvals")));
        }
        return body;
    }

    private static String interventions(Input in) {
        return Optional.ofNullable(INTERVENTIONS.get(in.text("kind")))
                .orElseThrow(() -> new Refusal(400, "the kind must be drain, pin or freeze"));
    }

    private static JsonObject texts(Input in, String... fields) {
        JsonObject body = new JsonObject();
        Arrays.stream(fields).filter(in::has).forEach(field -> body.put(field, in.text(field)));
        return body;
    }

    /** The API would name basis points, but people enter percentages. */
    private static JsonObject shares(Input in) {
        JsonObject shares = byCdn(in, "share.", Action::basisPoints);
        int sum = shares.fieldNames().stream().mapToInt(shares::getInteger).sum();
        if (sum != Shares.WHOLE) {
            throw new Refusal(400, "the shares must add up to 100 %, were " + Shares.percent(sum));
        }
        return shares;
    }

    private static JsonObject byCdn(Input in, String prefix, Function<String, Integer> number) {
        JsonObject numbers = new JsonObject();
        in.values().forEach((field, text) -> {
            if (field.startsWith(prefix)) {
                numbers.put(field.substring(prefix.length()), number.apply(text));
            }
        });
        return numbers;
    }

    /** Also with a percent sign, and with the decimal comma of many phones. */
    private static int basisPoints(String percent) {
        String number = percent.replaceFirst("\\h*%$", "").replace(',', '.');
        if (!number.matches("\\d{1,3}(\\.\\d{1,2})?")) {
            throw new Refusal(400, "a share must be a percentage such as 70 or 12.5, was " + percent);
        }
        return new BigDecimal(number).movePointRight(2).intValueExact();
    }

    private static int whole(String text) {
        if (!text.matches("\\d{1,9}")) {
            throw new Refusal(400, "a whole number is needed, was " + text);
        }
        return Integer.parseInt(text);
    }
}
