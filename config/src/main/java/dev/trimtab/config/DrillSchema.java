package dev.trimtab.config;

import static dev.trimtab.config.SchemaNode.KeyShape.optional;
import static dev.trimtab.config.SchemaNode.KeyShape.required;

import dev.trimtab.config.SchemaNode.Amount;
import dev.trimtab.config.SchemaNode.ByKind;
import dev.trimtab.config.SchemaNode.Either;
import dev.trimtab.config.SchemaNode.Flag;
import dev.trimtab.config.SchemaNode.KeyShape;
import dev.trimtab.config.SchemaNode.ListOf;
import dev.trimtab.config.SchemaNode.Range;
import dev.trimtab.config.SchemaNode.Section;
import dev.trimtab.config.SchemaNode.Whole;
import dev.trimtab.core.spec.DrillTemplate;
import dev.trimtab.core.spec.DrillTemplate.MoveUsers;
import dev.trimtab.core.spec.DrillTemplate.Objectives;
import dev.trimtab.core.spec.DrillTemplate.Times;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The keys of {@code drills}. Some types are wider than their meaning, because files with such values have always loaded;
 * {@link DrillReader} checks those.
 */
final class DrillSchema {
    private static final ListOf WORDS = new ListOf(TextFormats.ANY, 0, ConfigSchema.LIST_MAX);
    private static final Either LIMIT = new Either(
            List.of(new Whole(0, Long.MAX_VALUE), TextFormats.ANY), "a whole number, a percentage or a duration");
    static final Either RAMP = new Either(
            List.of(TextFormats.DURATION, new ListOf(new Whole(1, 100), 1, 20)), TextFormats.DURATION.expects());

    static final Range JITTER = TextFormats.duration("0s", "1d");

    /** Later, the conditions of a request no longer hold. */
    static final Range EXPIRE_AFTER = TextFormats.duration("1s", "7d");

    static final Section SCHEDULE = Section.of(
            optional("enabled", new Flag(), "false", "the drill starts by itself only with `true`"),
            required(
                    "cron",
                    TextFormats.ANY,
                    "minute, hour, day, month and weekday as in a crontab, such as `0 10 * * tue`. A time that daylight saving time skips moves one hour later; of a repeated hour, the first counts"),
            optional("timezone", TextFormats.ANY, "UTC", "of cron, windows and dates, such as `Europe/Berlin`"),
            optional(
                    "allowed",
                    WORDS,
                    "always",
                    "windows such as `Mon-Thu 09:00-16:00`; a live drill must fit in until its `max`"),
            optional("blockedDates", WORDS, "", "dates without the drill: `2026-11-27`, or `2026-12-20..2027-01-03`"),
            optional(
                    "jitter",
                    TextFormats.DURATION,
                    "0s",
                    "the longest delay after a time of cron; at most " + JITTER.max()),
            optional(
                    "minGap",
                    TextFormats.duration("0s", "366d"),
                    "0s",
                    "the least time since a drill of this name and kind started, also by hand"));

    static final Section OBJECTIVES = Section.of(
            optional("detect", TextFormats.DURATION, "", "from a simulated fault to the verdict"),
            optional("decide", TextFormats.DURATION, "", "from the verdict, or from the last step, to the plan"),
            optional(
                    "apply",
                    TextFormats.DURATION,
                    AmountParser.shown(Objectives.USUAL_APPLY),
                    "from the fault or the last step to the accepted write"),
            optional(
                    "propagated95",
                    TextFormats.DURATION,
                    AmountParser.shown(Objectives.USUAL_PROPAGATE),
                    "from the decision of a drain until 95 % of the agents' resolvers answer it"),
            optional(
                    "restore",
                    TextFormats.DURATION,
                    AmountParser.shown(Objectives.USUAL_RESTORE),
                    "from the end of the hold to the original shares"));

    static final Section APPROVALS = Section.of(
            required(
                    "required",
                    new Whole(0, 10),
                    "how many people must approve, also a drill that starts by hand, even without a schedule"),
            optional("excludeRequester", new Flag(), "true", "the requester's own approval never counts"),
            optional(
                    "expireAfter",
                    TextFormats.DURATION,
                    AmountParser.shown(DrillTemplate.Approvals.USUALLY_WITHIN),
                    "how long a run waits for approvals; " + EXPIRE_AFTER.expects()));

    private static final Section GUARDRAILS = Section.of(
            optional("errorRatio", TextFormats.SHARE, "`maxErrorRatio` of its signals", "of a target that has users"),
            optional(
                    "latency",
                    TextFormats.duration("1ms", "10m"),
                    "",
                    "of the fastest probes of a target that takes users"),
            optional(
                    "originRps",
                    new Whole(1, 1_000_000_000),
                    "its capacity less the headroom",
                    "requests a second at an origin"));

    private static final Section CONDITION = Section.of(
            required("fact", TextFormats.LABEL, "one of the facts for safety rules"),
            optional("atLeast", LIMIT, "", "lower limit"),
            optional("atMost", LIMIT, "", "upper limit"),
            optional("of", TextFormats.LABEL, "", "reference value of a percentage"),
            optional("for", TextFormats.DURATION, "", "how long the condition must last"));

    private static final Section TARGET = Section.of(
            required("cdn", TextFormats.LABEL, "which CDN"),
            optional("regions", new ListOf(TextFormats.LABEL, 1, ConfigSchema.LIST_MAX), "all", "in which regions"));

    private static final Section DRAIN = TARGET.with(
            optional(
                    "ramp",
                    RAMP,
                    Times.RAMP_SECONDS + "s; " + Times.SLOW_RAMP_MINUTES + "m for `full-failover` and `origin-only`",
                    "from the first of five equal steps to the last; with a list of percentages, the drill does not"
                            + " run"),
            optional(
                    "hold",
                    TextFormats.DURATION,
                    Times.HOLD_MINUTES + "m; " + Times.STANDBY_HOLD_MINUTES + "m for `standby-warm`",
                    "how long the users stay"),
            optional(
                    "max",
                    TextFormats.DURATION,
                    "ramp + hold + " + Times.MARGIN_MINUTES + "m",
                    "time after which users return in any case; at most " + Times.LONGEST.toDays() + "d"));

    static final ListOf DRILLS = new ListOf(new ByKind("kind", kinds()), 0, ConfigSchema.LIST_MAX);

    private DrillSchema() {}

    private static Map<String, Section> kinds() {
        Section any = Section.of(
                required("name", TextFormats.LABEL, "its name, which the ids of its runs contain"),
                required("kind", TextFormats.LABEL, "kind of drill"),
                optional("schedule", SCHEDULE, "", "when it starts by itself"));
        KeyShape of = required("of", TextFormats.DNS_NAME, "the steered name");
        KeyShape objectives = optional("objectives", OBJECTIVES, "", "time limits to meet");
        Section live = any.with(
                objectives,
                optional("approvals", APPROVALS, "", "approvals by other people"),
                optional("guardrails", GUARDRAILS, "", "values above which the drill stops"));
        KeyShape drain = required("drain", DRAIN, "the CDN that users leave");
        Section replay =
                TARGET.with(required("incident", TextFormats.LABEL, "an incident of [the library](incidents.md)"));
        Section checkIn = TARGET.with(
                optional("person", TextFormats.ANY, "anybody", "the name of the token of the person on call"),
                optional(
                        "within",
                        TextFormats.duration("1s", "1d"),
                        DrillTemplate.AwaitCheckIn.WITHIN_MINUTES + "m",
                        "the time limit"));
        Section inject = TARGET.with(
                required("fault", TextFormats.LABEL, "failure class to simulate, such as `timeout`"),
                optional(
                        "lasts",
                        TextFormats.duration("1s", DrillTemplate.InjectFault.LASTS_MAX_HOURS + "h"),
                        DrillTemplate.InjectFault.LASTS_MINUTES + "m",
                        "in simulated time"));
        Range few = new Range(Amount.PERCENT, MoveUsers.STANDBY_MIN_PERCENT + "%", MoveUsers.STANDBY_MAX_PERCENT + "%");
        Section warm = DRAIN.with(optional("share", few, few.min(), "of the users"));
        Section bypass = DRAIN.with(optional("share", TextFormats.PART, "the most that it can take", "of the users"));

        Map<String, Section> kinds = new LinkedHashMap<>();
        kinds.put("tabletop", any.with(of, objectives, required("replay", replay, "the CDN that fails, and how")));
        kinds.put("access", any.with(of, required("checkIn", checkIn, "the drain that the person on call tries")));
        kinds.put("shadow", any.with(of, objectives, required("inject", inject, "the simulated fault")));
        kinds.put("canary-record", any.with(of, objectives, required("leave", TARGET, "the CDN that it leaves")));
        kinds.put("standby-warm", live.with(of, required("warm", warm, "the CDN that gets users")));
        kinds.put(
                "live-drain",
                live.with(
                        of,
                        drain,
                        optional(
                                "stopWhen",
                                new ListOf(CONDITION, 0, 32),
                                "",
                                "not supported: with it, the drill does not run. Use `guardrails`")));
        kinds.put("full-failover", live.with(drain));
        kinds.put("origin-only", live.with(of, required("bypass", bypass, "the origin that gets users")));
        return kinds;
    }
}
