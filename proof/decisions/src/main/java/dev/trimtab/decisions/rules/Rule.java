package dev.trimtab.decisions.rules;

import java.util.Locale;

/** What users take for granted, one sentence each. */
public enum Rule {
    CRASH("The engine throws no exception."),

    // Answers
    FIRST_PLAN("Every region has answers soon after the start."),
    WHOLE("Answers add up to 100 % and name only configured CDNs."),
    ONE_ANSWER("A provider that holds one answer at a time gives all users to one CDN."),
    PROVIDERS("All providers of a name end with the same answers."),

    // Failover
    PROMPT("Users leave a dead CDN within a minute when another one works and has room, whatever happens elsewhere."),
    STUCK("Users leave a dead CDN as fast as the capacity of the others allows."),
    FEW_ERRORS("Users do not stay on a dead CDN because of a few errors elsewhere."),
    SORRY_PAGE("Users who cannot leave a dead CDN for another one get the sorry page, until a CDN works again."),
    GAINS("No dead or drained CDN gets more users."),
    GATE("Users are sent to an origin behind a gate only when the gate is open."),
    OVERLOAD("No change sends a CDN more users than it can serve."),
    RELIEVED("Users leave a CDN that has too many of them when another one works and has room."),
    REASON("When users have to stay on a dead CDN, an alarm names the cause."),

    // Partial faults
    WORSE("No users are sent to a CDN with many errors while one without errors has room."),
    MANY_ERRORS("Users leave a CDN with many errors in a few steps when one without errors has room."),

    // Operators
    DRAINED("A drained or removed CDN has no users when another one works and has room."),
    LAST_EDGE("A drain that leaves a region without a working edge is refused, unless origins serve everybody."),
    ENDING("Users leave a CDN whose contract ends when another one works and has room."),
    CUSTOM_RULE("No change gives a CDN a larger share than a custom rule allows."),
    FROZEN("A freeze holds everything that it names."),
    OBSERVED("Nothing is written automatically for a name in mode observe, or without approval in mode recommend."),
    QUORUM("Nothing is written automatically for a region without a quorum of networks."),
    UNTOUCHED("A region without faults and interventions keeps its shares, whatever happens elsewhere."),
    TOWARD("When a CDN fails in one region, users of other regions are not sent there."),

    // Returns
    RETURNS("After a calm time, the configured shares are back."),
    STEPS("Users return to a CDN in small steps."),
    HOLD_DOWN("Users return to a CDN only after it has worked for the hold-down."),
    SIGNAL("A CDN whose users report errors gets only users who must leave another one."),
    APPROVAL("With manual failback, no return begins without an approval."),
    WINDOW("With a window for returns, they happen only inside it, or to end a large overload."),
    SWINGS("Shares do not go back and forth after the last event."),
    WRITES("A fault and a return take few writes."),

    // Comparisons of two runs
    ORDER("The order of names, CDNs, regions and providers in the configuration changes nothing."),
    SKIPPING("The work that the controller skips for a name without news changes no answer."),
    ALONE("Faults and interventions in other regions do not keep users on dead CDNs."),
    DRAIN_DELAYS("A short drain does not delay returns for longer than itself and a hold-down.");

    private final String sentence;

    Rule(String sentence) {
        this.sentence = sentence;
    }

    public String sentence() {
        return sentence;
    }

    boolean comparesRuns() {
        return this == ORDER || this == SKIPPING || this == ALONE || this == DRAIN_DELAYS;
    }

    /** The rule with this {@link #word}. */
    public static Rule of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /** The name on the command line, such as {@code hold-down}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
