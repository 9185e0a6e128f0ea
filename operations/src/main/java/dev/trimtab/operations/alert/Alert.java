package dev.trimtab.operations.alert;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.Shares;
import dev.trimtab.operations.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A problem or activity that lasts, and that Trimtab reports to notification receivers. Problems with the same cause are
 * one alert, however many names they affect.
 *
 * @param subject the CDN, provider, drill run or cause that the alert is about
 * @param names number of affected names
 * @param sentence text for the receiver
 * @param usersBp the users in the affected regions, in basis points of the users of a name, summed over the names; empty when the
 *     configuration does not say how many users each region has
 */
public record Alert(
        @JsonProperty("kind") Kind kind,
        @JsonProperty("subject") String subject,
        @JsonProperty("since") Instant since,
        @JsonProperty("names") int names,
        @JsonProperty("sentence") String sentence,
        @JsonProperty("users") Optional<Integer> usersBp) {
    /** The sentence can quote answers of foreign servers, so its length is limited. */
    static final int SENTENCE_CHARS_MAX = 600;

    /** The first word of the subject when the names are in mode {@code observe}. */
    public static final String OBSERVED = "observe";

    /** The kinds of alerts. */
    public enum Kind {
        /**
         * Users were moved away from a CDN. The delay combines names that leave it within a few seconds into one alert.
         */
        FAILOVER("failover", Event.Severity.WARNING, Duration.ofSeconds(5), Sentence.FULL_SHARE_AGAIN),
        /** Users cannot leave a failing target. The delay hides a state that lasts only from one round to the next. */
        FAILOVER_BLOCKED("failover-blocked", Event.Severity.ALARM, Duration.ofSeconds(2), Sentence.OUTAGE_ENDED),
        /** No agent reports, or some names have no quorum. After a restart the reports need some time to arrive. */
        BLIND("blind", Event.Severity.ALARM, Duration.ofSeconds(30), Sentence.REPORT_AGAIN),
        /**
         * A provider accepts no writes, so a failover would not reach it; or it does not say whether a person holds the
         * records, so returns wait. It keeps this older name, because that is stored.
         */
        LEVER_LOST("lever-lost", Event.Severity.ALARM, Duration.ZERO, Sentence.ACCEPTS_AGAIN),
        /** Some name servers of a provider do not have the records, so users may get no address. */
        NO_ADDRESS("no-address", Event.Severity.ALARM, Duration.ofSeconds(30), Sentence.ANSWERS_AGAIN),
        /** A CDN has more users than it can serve. The delay leaves out the time in which Trimtab moves them to others. */
        OVERLOADED("overloaded", Event.Severity.ALARM, Duration.ofMinutes(3), Sentence.HAS_ROOM_AGAIN),
        /**
         * Requests of users fail for a longer time, and no failover helps. The delay leaves out short disturbances, and faults that
         * a failover ends.
         */
        ERRORS("errors", Event.Severity.WARNING, Duration.ofMinutes(10), Sentence.FAIL_NO_LONGER),
        /** Another writer changes our records. */
        EXTERNAL_CHANGE("external-change", Event.Severity.WARNING, Duration.ZERO, Sentence.OURS_AGAIN),
        /** A person has signed in with an emergency account. The subject is the session. */
        EMERGENCY_SIGN_IN("emergency-sign-in", Event.Severity.ALARM, Duration.ZERO, Sentence.ENDED),
        DRILL("drill", Event.Severity.NOTICE, Duration.ZERO, Sentence.ENDED),
        /**
         * Shown in lists of active alerts only: the notification about the end of the drill reports the failure
         * already.
         */
        DRILL_FAILED("drill-failed", Event.Severity.WARNING, Duration.ZERO, Sentence.ENDED),
        /** An operator tries the notifications. It is as severe as the worst alert, so that it wakes the same people. */
        TEST("test", Event.Severity.ALARM, Duration.ZERO, Sentence.ENDED);

        private final String word;
        private final Event.Severity severity;
        private final Duration settles;
        private final Sentence ended;

        Kind(String word, Event.Severity severity, Duration settles, Sentence ended) {
            this.word = word;
            this.severity = severity;
            this.settles = settles;
            this.ended = ended;
        }

        public String word() {
            return word;
        }

        public Event.Severity severity() {
            return severity;
        }

        /** The name at Alertmanager and in runbooks: {@code lever-lost} becomes {@code TrimtabLeverLost}. */
        public String alertName() {
            return Arrays.stream(word.split("-"))
                    .map(part -> Character.toUpperCase(part.charAt(0)) + part.substring(1))
                    .collect(Collectors.joining("", "Trimtab", ""));
        }

        /** The page of {@code docs/runbooks} that says what to do. */
        public String runbook() {
            return switch (this) {
                case FAILOVER, FAILOVER_BLOCKED, LEVER_LOST, OVERLOADED, ERRORS, EMERGENCY_SIGN_IN -> word;
                case BLIND -> "quorum-lost";
                case NO_ADDRESS -> "not-published";
                case EXTERNAL_CHANGE -> "foreign-change";
                case DRILL, DRILL_FAILED -> "drill";
                case TEST -> "index";
            };
        }

        /** The alert is sent when it has lasted this long. */
        public Duration settles() {
            return settles;
        }

        /** The alert ends when it has been gone for this long, so that a target that fails again and again pages once. */
        Duration lingers() {
            return this == FAILOVER_BLOCKED ? Duration.ofMinutes(1) : Duration.ZERO;
        }

        /** The message when the alert has ended. */
        Sentence ended() {
            return ended;
        }

        /** Whether notifications are sent when it begins and ends. */
        boolean announced() {
            return this != DRILL_FAILED;
        }
    }

    public Alert {
        if (sentence.length() > SENTENCE_CHARS_MAX) {
            // What helps is needed most.
            int at = sentence.indexOf(HELP);
            String help = at < 0 || sentence.length() - at > SENTENCE_CHARS_MAX / 2 ? "" : sentence.substring(at);
            sentence = sentence.substring(0, SENTENCE_CHARS_MAX - 1 - help.length()) + "…" + help;
        }
    }

    /** An alert whose users are not counted. */
    public Alert(Kind kind, String subject, Instant since, int names, String sentence) {
        this(kind, subject, since, names, sentence, Optional.empty());
    }

    /** What counts when alerts are compared: users as far as known, otherwise names. */
    int size() {
        return usersBp.orElse(Math.max(1, names) * Shares.WHOLE);
    }

    /** Precedes the command or the advice at the end of a sentence. */
    private static final String HELP = ". What helps: ";

    /** A sentence can begin with a name in lower case. A dot after a host name is its own, unless a capital follows. */
    private static final Pattern SENTENCE_END = Pattern.compile("(?<!\\.[\\w-]{1,63})\\.\\s+|\\.\\s+(?=\\p{Lu})");

    /** The first sentence, for people who read on a telephone. */
    public String headline() {
        return SENTENCE_END.split(sentence.substring(0, helpAt()), 2)[0];
    }

    /** The command or the advice that helps; empty when there is none. */
    public String help() {
        return sentence.substring(Math.min(sentence.length(), helpAt() + HELP.length()));
    }

    private int helpAt() {
        int at = sentence.indexOf(HELP);
        return at < 0 ? sentence.length() : at;
    }

    /** Names that are only observed may be on trial. Their alerts are no alarms, although users get errors. */
    public Event.Severity severity() {
        boolean observed = (kind == Kind.FAILOVER_BLOCKED && subject.split(" ", 2)[0].equals(OBSERVED))
                || (kind == Kind.NO_ADDRESS && subject.startsWith(OBSERVED + " "));
        return observed ? Event.Severity.WARNING : kind.severity();
    }

    /** Identifies the alert while it lasts, such as {@code failover/edge-a}. */
    public String key() {
        return key(kind, subject);
    }

    public static String key(Kind kind, String subject) {
        return kind.word() + "/" + subject;
    }

    /** A copy with another start time. */
    Alert startedAt(Instant start) {
        return start.equals(since) ? this : new Alert(kind, subject, start, names, sentence, usersBp);
    }
}
