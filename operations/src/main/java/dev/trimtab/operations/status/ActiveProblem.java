package dev.trimtab.operations.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.status.RoundView;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What is the matter now, and what an operator can do about it. One cause is one problem, however many names it
 * affects. Status, API and notifications use the same text.
 *
 * @param subject the CDN, provider, intervention, rule or cause; may be empty
 * @param what what is wrong, without full stop
 * @param action what Trimtab did about it, or would do; may be empty
 * @param waitsFor what Trimtab waits for, or what stops it; may be empty
 */
@JsonPropertyOrder({"id"})
public record ActiveProblem(
        @JsonProperty("type") Type type,
        String subject,
        @JsonProperty("severity") Event.Severity severity,
        @JsonUnwrapped Affected affected,
        @JsonProperty("since") Optional<Instant> since,
        @JsonProperty("what") String what,
        @JsonProperty("action") String action,
        @JsonProperty("waitsFor") String waitsFor,
        @JsonProperty("request") Remedy remedy) {
    /** The API lists at most this many names, because there can be thousands. */
    static final int LISTED_NAMES_MAX = 100;

    /** With fewer errors, most users of a name notice nothing, and nobody is notified. */
    static final int FEW_BP = 400;

    /**
     * The most urgent first. Without a running control loop, nothing else is known. Otherwise users who get errors now come
     * first, whatever the mode of their names is; then by severity, kind and number of names. A small lasting fault does not hide
     * an alarm, nor does one that only a few networks see.
     */
    public static final Comparator<ActiveProblem> URGENCY = Comparator.comparing(
                    (ActiveProblem problem) -> problem.type() != Type.CONTROL_LOOP_STOPPED)
            .thenComparingInt(
                    problem -> problem.affected().errorsBp() < FEW_BP || problem.severity() == Event.Severity.NOTICE
                            ? 0
                            : -problem.affected().errorsBp())
            .thenComparing(ActiveProblem::severity, Comparator.reverseOrder())
            .thenComparingInt(problem -> -problem.affected().errorsBp())
            .thenComparing(ActiveProblem::type)
            .thenComparingInt(problem -> -problem.affected().names().size());

    /** All kinds of problems. Among those of one severity, the first are the most urgent. */
    public enum Type {
        CONTROL_LOOP_STOPPED("control-loop-stopped"),
        /** Users cannot leave a failing target. */
        FAILOVER_BLOCKED("failover-blocked"),
        /** No agent can probe some targets because a setting is wrong. */
        NOT_PROBED("not-probed"),
        /** Too few networks report. */
        BLIND("blind"),
        /** A CDN has more users than it can serve. */
        OVERLOADED("overloaded"),
        /** Test writes to a provider fail. */
        TEST_WRITES_FAIL("lever-lost"),
        STORE_UNAVAILABLE("store-unavailable"),
        /** Another writer changes our records. */
        EXTERNAL_CHANGE("external-change"),
        /** A provider does not hold the newest plan. */
        PROVIDER_BEHIND("provider-behind"),
        /** A person has signed in with an emergency account. */
        EMERGENCY_SIGN_IN("emergency-sign-in"),
        /** Users were moved away from a CDN. */
        FAILOVER("failover"),
        /** A target is not healthy, and no failover concerns it. */
        TARGET("target"),
        /** A safety rule blocks a plan. */
        RULE("rule"),
        APPROVAL("approval"),
        /** Users do not get the configured shares, such as during a return. */
        SHARES("shares"),
        VANTAGE_IGNORED("vantage-ignored"),
        /** Automation may write at a provider where no write is known to work. */
        NOT_REHEARSED("not-rehearsed"),
        /** This controller does not lead. */
        NOT_LEADING("not-leading"),
        /** Files, certificates or settings of this controller. */
        CONTROLLER("controller"),
        NOT_STEERED("not-steered"),
        /** A drain, pin, freeze or release is in force. */
        INTERVENTION("intervention");

        private final String word;

        Type(String word) {
            this.word = word;
        }

        /** The value in the API, such as {@code failover-blocked}. */
        public String word() {
            return word;
        }

        /** The page of {@code docs/runbooks} that says what to do. */
        public String runbook() {
            return switch (this) {
                case FAILOVER, FAILOVER_BLOCKED, TEST_WRITES_FAIL, OVERLOADED, EMERGENCY_SIGN_IN, CONTROLLER -> word;
                case CONTROL_LOOP_STOPPED -> "controller-down";
                case NOT_PROBED, BLIND, VANTAGE_IGNORED -> "quorum-lost";
                case STORE_UNAVAILABLE -> "store-away";
                case EXTERNAL_CHANGE -> "foreign-change";
                case PROVIDER_BEHIND -> "not-published";
                case TARGET -> "errors";
                case RULE, APPROVAL, SHARES, NOT_STEERED -> "shares";
                case NOT_REHEARSED -> "lever-lost";
                case NOT_LEADING -> "no-leader";
                case INTERVENTION -> "frozen";
            };
        }
    }

    /**
     * Who is affected. Empty sets where a problem concerns the whole installation.
     *
     * @param regions empty for all regions of these names
     * @param shareBp the largest affected share of the users of one name in one region; empty when no users are
     * @param errorsBp the users who get errors now, in basis points of the users of a name, summed over the names
     */
    public record Affected(
            SortedSet<SteeredName> names,
            @JsonProperty("cdns") SortedSet<CdnId> cdns,
            @JsonProperty("regions") SortedSet<RegionId> regions,
            @JsonProperty("shareBp") Optional<Integer> shareBp,
            @JsonProperty("errorsBp") int errorsBp) {
        public Affected {
            names = Collections.unmodifiableSortedSet(new TreeSet<>(names));
            cdns = Collections.unmodifiableSortedSet(new TreeSet<>(cdns));
            regions = Collections.unmodifiableSortedSet(new TreeSet<>(regions));
        }

        @JsonProperty("names")
        List<SteeredName> listedNames() {
            return names.stream().limit(LISTED_NAMES_MAX).toList();
        }

        @JsonProperty("namesInAll")
        int namesInAll() {
            return names.size();
        }
    }

    /** A problem of this controller, such as a file that it cannot read. */
    public static ActiveProblem ofController(Type type, Event.Severity severity, Optional<Instant> since, String what) {
        return ofInstallation(type, "", severity, since, what);
    }

    /** A problem that concerns no names, and that no command solves. */
    static ActiveProblem ofInstallation(
            Type type, String subject, Event.Severity severity, Optional<Instant> since, String what) {
        ProblemBuilder problem = new ProblemBuilder(type, subject, severity, what);
        since.ifPresent(problem::since);
        return problem.build();
    }

    /** The same with a command that concerns only the affected names and regions. */
    ActiveProblem narrowed(RoundView round) {
        return new ActiveProblem(
                type,
                subject,
                severity,
                affected,
                since,
                what,
                action,
                waitsFor,
                remedy.in(round, affected.names(), affected.regions()));
    }

    /** The page of {@code docs/runbooks} that says what to do. The id of a drill's drain or pin begins with that of its run. */
    public String runbook() {
        return type == Type.INTERVENTION && subject.startsWith("drill-") ? "drill" : type.runbook();
    }

    /** The same problem has the same id on every controller, as long as it lasts. */
    @JsonProperty("id")
    public String id() {
        return subject.isEmpty() ? type.word() : type.word() + "/" + subject;
    }

    /** The whole message in one paragraph, without full stop. */
    @JsonProperty("sentence")
    public String sentence() {
        String help = help();
        return text() + (help.isEmpty() ? "" : ". What helps: " + help);
    }

    /** What helps; for several names, whether each needs its own command. */
    @JsonProperty("help")
    public String help() {
        int others = affected.names().size() - 1;
        return remedy.text()
                + (remedy.ofOneName() && others > 0
                        ? ", and the same for " + (others == 1 ? "the other name" : "the other " + others + " names")
                        : "");
    }

    /** The message without the remedy. */
    public String text() {
        return Stream.of(what, action, waitsFor).filter(part -> !part.isEmpty()).collect(Collectors.joining(". "));
    }

    /** The remedy is sent twice: as this command, and as the request that the API derives from it. */
    @JsonProperty("command")
    String command() {
        return remedy.command();
    }

    @JsonProperty("runbook")
    String runbookPath() {
        return "/runbooks/" + runbook();
    }
}
