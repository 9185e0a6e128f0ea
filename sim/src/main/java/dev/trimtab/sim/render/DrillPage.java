package dev.trimtab.sim.render;

import static dev.trimtab.operations.drill.DrillResults.text;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.operations.audit.AuditLink;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillAudit;
import dev.trimtab.operations.drill.DrillFinding;
import dev.trimtab.operations.drill.DrillFindings;
import dev.trimtab.operations.drill.DrillMeasurements;
import dev.trimtab.operations.drill.DrillResults;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.drill.Exposure;
import dev.trimtab.operations.drill.FailoverCourse;
import dev.trimtab.text.Counts;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The report of a run as a self-contained HTML page: first the result and what is left to do, then the evidence. */
public final class DrillPage {
    /**
     * What {@link #withAudit} replaces; earlier versions have a paragraph there. No text of a user can match, because texts
     * are escaped.
     */
    private static final Pattern AUDIT = Pattern.compile("(?s)<(section|p) id=\"audit\">.*?</\\1>");

    /** More names would hide the rest of the page. */
    private static final int NAMES_MAX = 100;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private DrillPage() {}

    /** @param inForce the interventions of a real failover that have not ended */
    public static String of(DrillRun run, List<Intervention> inForce, DrillAudit audit, Instant now) {
        return HtmlPage.of((run.real() ? "Failover " : "Drill run ") + run.id(), out -> {
            out.element("h1", title(run.drill()));
            summary(out, run);
            if (run.drill() instanceof Drill.RealFailover failover) {
                exposure(out, failover, inForce);
                FailoverCourse.configurationChanges(run)
                        .forEach(change -> out.element(
                                "p",
                                "At " + TIME.format(change.at()) + " UTC, " + change.sentence()
                                        + ". Check whether that change is still needed.",
                                "class",
                                "lead"));
            }
            findings(out, run);
            objectives(out, run);
            DrillPlots.draw(out, run, now);
            shares(out, run);
            approvals(out, run);
            timeline(out, run);
            out.element("h2", "Audit entries");
            audit(
                    out,
                    audit,
                    "Each entry matches its hash. trimtab drill report --audit also checks that none is missing.");
            out.element("p", "Run " + run.id() + ", as of " + TIME.format(now) + ". Times are UTC.");
        });
    }

    /** A page of {@link #of} with entries from a check of the whole audit log. */
    public static String withAudit(String page, DrillAudit audit) {
        Markup out = new Markup();
        audit(out, audit, "The hash chains of the audit log are intact.");
        Matcher place = AUDIT.matcher(page);
        return place.find()
                ? page.substring(0, place.start()) + out + page.substring(place.end())
                : page.replace("</body>", out + "</body>");
    }

    /** @param checked what to say when there is no flaw */
    private static void audit(Markup out, DrillAudit audit, String checked) {
        out.open("section", "id", "audit");
        audit.incomplete().ifPresent(why -> out.element("p", "Incomplete: " + why + ".", "class", "lead"));
        if (!audit.flaws().isEmpty()) {
            out.element("p", "The audit log was changed: " + String.join("; ", audit.flaws()) + ".", "class", "lead");
        } else if (audit.incomplete().isEmpty()) {
            out.element("p", audit.links().isEmpty() ? "None." : checked);
        }
        if (!audit.links().isEmpty()) {
            entries(out, audit.links());
        }
        out.close();
    }

    private static void entries(Markup out, List<AuditLink> links) {
        HtmlPage.head(out, "time", "actor", "action", "what", "entry", "hash begins with");
        for (AuditLink link : links) {
            HtmlPage.row(
                    out,
                    "",
                    TIME.format(link.entry().at()),
                    link.entry().actor(),
                    link.entry().action(),
                    link.entry().sentence(),
                    link.controller() + " " + link.sequence(),
                    link.hash().substring(0, Math.min(16, link.hash().length())));
        }
        HtmlPage.foot(out);
    }

    private static void summary(Markup out, DrillRun run) {
        out.open("p", "class", "lead").element("strong", verdict(run)).close();
        List<DrillMeasurements.Objective> objectives = run.objectives();
        long met = objectives.stream()
                .filter(one -> one.result() == DrillMeasurements.Result.MET)
                .count();
        long open = DrillFindings.of(run).stream()
                .filter(finding -> finding.closed().isEmpty())
                .count();
        out.element(
                "p",
                (objectives.isEmpty() ? "" : "Objectives met: " + met + " of " + objectives.size() + ". ")
                        + "Open findings: " + open + ".",
                "class",
                "lead");
        out.element(
                "p",
                (run.real() ? "Detected" : "Requested by " + run.actor()) + " at " + TIME.format(run.requestedAt())
                        + " UTC" + (run.ended() ? ", ended at " + TIME.format(run.since()) : "") + ": "
                        + run.reason());
    }

    private static void exposure(Markup out, Drill.RealFailover failover, List<Intervention> inForce) {
        out.element("h2", "What was exposed");
        if (failover.exposures().isEmpty()) {
            out.element("p", "No CDN with knownGaps in the configuration got more users than before.");
        } else {
            HtmlPage.head(out, "at", "missing", "users before", "users at most", "from", "to");
            for (Exposure one : failover.exposures()) {
                HtmlPage.row(
                        out,
                        "",
                        one.cdn().value(),
                        String.join("; ", one.gaps()),
                        Shares.percent(one.beforeBp()),
                        Shares.percent(one.peakBp()),
                        TIME.format(one.from()),
                        one.until().map(TIME::format).orElse("not ended"));
            }
            HtmlPage.foot(out);
            out.element("p", "Shares in DNS, on average over the names and regions that the failure hit.");
        }
        out.element(
                "p",
                failover.approvedBy().isEmpty()
                        ? "No approval by a person was recorded. Configuration: " + failover.configuration() + "."
                        : "Approved by " + String.join(", ", failover.approvedBy()) + ". Configuration: "
                                + failover.configuration() + ".",
                "class",
                "lead");
        out.element("h2", "Emergency changes still in force");
        if (inForce.isEmpty()) {
            out.element("p", "No drain, pin or freeze from this failover is in force.");
        }
        inForce.forEach(one -> out.element("p", one.id() + ": " + one.sentence(), "class", "lead"));
    }

    private static void findings(Markup out, DrillRun run) {
        out.element("h2", "Findings");
        List<DrillFinding> findings = DrillFindings.of(run);
        if (findings.isEmpty()) {
            out.element("p", "None.");
            return;
        }
        HtmlPage.head(out, "id", "finding", "owner", "state", "due");
        for (DrillFinding one : findings) {
            HtmlPage.row(
                    out,
                    one.closed().isPresent() ? "pass" : "fail",
                    one.id(),
                    one.text(),
                    one.task().map(DrillFinding.Task::owner).orElse(""),
                    one.closed()
                            .map(done ->
                                    "closed by " + done.actor() + " at " + TIME.format(done.at()) + ": " + done.note())
                            .orElse(one.task().isPresent() ? "open" : "needs an owner"),
                    one.task().map(task -> task.due().toString()).orElse(""));
        }
        HtmlPage.foot(out);
    }

    private static void approvals(Markup out, DrillRun run) {
        run.approval().ifPresent(approval -> {
            out.element("h2", "Approvals");
            out.element(
                    "p", "Plan " + run.plan() + ": " + approval.given().size() + " of " + approval.required() + ".");
            approval.given().forEach(given -> out.element("p", given.actor() + " at " + TIME.format(given.at())));
        });
    }

    private static String title(Drill drill) {
        String where = drill.regions().isEmpty() ? "everywhere" : "in " + drill.regions();
        return switch (drill) {
            case Drill.Live live ->
                (live.leavesCdn()
                                ? "Live drain of " + live.subject()
                                : Shares.percent(live.shareBp()) + " of the users to " + live.subject())
                        + ", " + where + ": ramp " + text(live.ramp()) + ", hold " + text(live.hold());
            case Drill.Tabletop tabletop ->
                "Tabletop drill: " + tabletop.subject() + " fails as in " + tabletop.incident()
                        + "; DNS was not changed";
            case Drill.RealFailover failover -> "Real failover away from " + failover.subject() + ", " + where;
            case Drill.CanaryRecord canary -> "Failover of a test record away from " + canary.subject();
            case Drill.Access access -> "Access drill: a dry run of a drain of " + access.subject();
            case Drill.Shadow shadow ->
                "Shadow drill: " + shadow.cdn() + " of " + shadow.name() + " fails ("
                        + shadow.fault().word() + ") " + where + " for " + text(shadow.lasts())
                        + "; DNS was not changed";
        };
    }

    private static String verdict(DrillRun run) {
        String how = run.outcome().map(ending -> ": " + ending.because()).orElse("");
        return run.verdict()
                .map(verdict -> verdict.name().toLowerCase(Locale.ROOT) + how)
                .orElse("running (" + run.stage().name().toLowerCase(Locale.ROOT) + ")" + how);
    }

    private static void objectives(Markup out, DrillRun run) {
        out.element("h2", "Objectives");
        HtmlPage.head(out, "what", "measured", "limit", "result");
        for (DrillMeasurements.Objective one : run.objectives()) {
            HtmlPage.row(
                    out,
                    switch (one.result()) {
                        case MET -> "pass";
                        case MISSED -> "fail";
                        case OPEN, UNKNOWN -> "";
                    },
                    one.what(),
                    one.measured()
                            .map(DrillResults::text)
                            .orElse(one.result() == DrillMeasurements.Result.UNKNOWN ? "not measured" : "not reached"),
                    text(one.limit()),
                    one.result().name().toLowerCase(Locale.ROOT));
        }
        DrillResults.figures(run).forEach(figure -> HtmlPage.row(out, "", figure.what(), figure.value(), "", ""));
        HtmlPage.foot(out);
    }

    private static void shares(Markup out, DrillRun run) {
        if (run.before().isEmpty()) {
            return;
        }
        out.element("h2", "Shares");
        List<SteeredName> names = run.drill().names();
        if (names.size() > 1) {
            out.element(
                    "p",
                    "Of " + run.drill().name() + " as the first of "
                            + names.subList(0, Math.min(names.size(), NAMES_MAX))
                            + Counts.andMore(names.size() - NAMES_MAX));
        }
        HtmlPage.head(out, "region", "before", "during");
        run.before()
                .forEach((region, before) ->
                        HtmlPage.row(out, "", region.value(), before.toString(), during(run, region)));
        HtmlPage.foot(out);
    }

    private static String during(DrillRun run, RegionId region) {
        return Optional.ofNullable(run.during().get(region))
                .map(Shares::toString)
                .orElse("as before");
    }

    private static void timeline(Markup out, DrillRun run) {
        out.element("h2", "Timeline");
        HtmlPage.head(out, "time", "after", "what happened");
        for (DrillRun.Entry entry : run.timeline()) {
            Instant at = entry.at();
            HtmlPage.row(out, "", TIME.format(at), text(Duration.between(run.requestedAt(), at)), entry.sentence());
        }
        HtmlPage.foot(out);
    }
}
