package dev.trimtab.sim.trial;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.SteeredName;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What automation would have done with names in mode {@code observe}, and what users would have gained or lost.
 *
 * <p>Users are counted in minutes: one minute with all users of a name on a failing target is 1.
 *
 * @param moves in order of time, without those that were made during an intervention
 * @param intervened the moves during an operator's drain, pin or freeze, which say little about automation
 * @param pages notifications that receivers would have got, in order of time
 * @param course sums of the minutes on failing targets over all names
 * @param unknown what the report does not know, in sentences
 */
public record TrialReport(
        @JsonProperty("from") Instant from,
        @JsonProperty("to") Instant to,
        @JsonProperty("names") List<Name> names,
        @JsonProperty("moves") List<Move> moves,
        @JsonProperty("movesDuringInterventions") List<Move> intervened,
        @JsonProperty("pages") List<Page> pages,
        List<Sum> course,
        @JsonProperty("unknown") List<String> unknown) {
    /** Part of the time that may be missing without a remark: restarts and changes of the leader. */
    private static final double GAPS_MAX = 0.02;

    private static final Comparator<Entry> BY_TIME = Comparator.comparing(Entry::at);

    /** A stored decision about a name. */
    public record Entry(Instant at, String type, String sentence, Map<String, String> facts) {
        private boolean is(Event.Type wanted) {
            return type.equals(wanted.word());
        }

        private String fact(String key) {
            return facts.getOrDefault(key, "");
        }

        private double number(String key) {
            return Double.parseDouble(facts.getOrDefault(key, "0"));
        }
    }

    /**
     * A name and its sums.
     *
     * @param watched how long a leader observed it with a quorum
     * @param onFailing minutes of its users on failing targets, as DNS answered
     * @param onFailingPlanned the same with automation
     */
    public record Name(
            @JsonProperty("name") String name,
            @JsonProperty("watchedSeconds") Duration watched,
            @JsonProperty("failingMinutes") double onFailing,
            @JsonProperty("failingMinutesWithAutomation") double onFailingPlanned) {}

    /**
     * A change of shares that automation would have made, with the steps back that followed it.
     *
     * @param kind such as {@code escape}
     * @param why what the probes showed
     * @param answers how many resolvers answered each CDN at that time; empty when unknown
     * @param during the interventions that were in force; usually empty
     * @param back when users would have returned, at the last step so far
     * @param spared minutes on failing targets that users would have been spared until the next move
     * @param lost minutes on failing targets that the move would have cost, because it led to a target that failed then
     */
    public record Move(
            @JsonProperty("at") Instant at,
            @JsonProperty("name") String name,
            @JsonProperty("move") String kind,
            @JsonProperty("before") String before,
            @JsonProperty("after") String after,
            @JsonProperty("why") String why,
            @JsonProperty("answers") String answers,
            @JsonProperty("during") String during,
            @JsonProperty("back") Optional<Instant> back,
            @JsonProperty("sparedMinutes") double spared,
            @JsonProperty("lostMinutes") double lost) {
        private static Move of(String name, Entry entry) {
            return new Move(
                    entry.at,
                    name,
                    entry.fact("move"),
                    entry.fact("before"),
                    entry.fact("after"),
                    entry.fact("probes").isEmpty() ? entry.sentence : entry.fact("probes"),
                    entry.fact("answers"),
                    entry.fact("during"),
                    Optional.empty(),
                    0,
                    0);
        }

        private Move backAt(Instant last) {
            return new Move(at, name, kind, before, after, why, answers, during, Optional.of(last), spared, lost);
        }

        private Move counted(double gain) {
            return new Move(
                    at,
                    name,
                    kind,
                    before,
                    after,
                    why,
                    answers,
                    during,
                    back,
                    spared + Math.max(0, gain),
                    lost + Math.max(0, -gain));
        }
    }

    /**
     * A notification.
     *
     * @param alert such as {@code failover/edge-a}; names with the same one share a notification
     * @param ended empty while it lasts, or when its end was not recorded
     */
    public record Page(
            @JsonProperty("at") Instant at,
            @JsonProperty("ended") Optional<Instant> ended,
            @JsonProperty("alert") String alert,
            @JsonProperty("severity") String severity,
            @JsonProperty("names") SortedSet<String> names,
            @JsonProperty("sentence") String sentence) {}

    /** Minutes on failing targets up to a time. */
    public record Sum(Instant at, double onFailing, double onFailingPlanned) {}

    public TrialReport {
        names = List.copyOf(names);
        moves = List.copyOf(moves);
        intervened = List.copyOf(intervened);
        pages = List.copyOf(pages);
        course = List.copyOf(course);
        unknown = List.copyOf(unknown);
    }

    /** @param history the stored decisions by name, the oldest first */
    public static TrialReport of(SortedMap<String, List<Entry>> history, Instant from, Instant to) {
        List<Name> names = new ArrayList<>();
        List<Move> moves = new ArrayList<>();
        TreeMap<String, List<Entry>> kept = new TreeMap<>();
        history.forEach((name, all) -> {
            List<Entry> entries =
                    all.stream().filter(entry -> !entry.at.isBefore(from)).toList();
            names.add(summary(name, entries));
            moves.addAll(moves(name, entries));
            kept.put(name, entries);
        });
        moves.sort(Comparator.comparing(Move::at));
        List<String> unknown = unknown(names, kept, Duration.between(from, to));
        unknown.add("Minutes are an estimate. What users get is taken from the resolvers of the agents, and a target"
                + " counts as failing while a quorum of networks sees it fail: partial failures are not counted.");
        unknown.add("Whether the other CDNs would have carried the additional users is not known.");
        unknown.add("After a restart or a change of the leader, a trial starts again: a failure that lasts is then"
                + " listed twice.");
        return new TrialReport(
                from,
                to,
                names,
                moves.stream().filter(move -> move.during.isEmpty()).toList(),
                moves.stream().filter(move -> !move.during.isEmpty()).toList(),
                pages(history, from),
                course(history, from),
                unknown);
    }

    /** Minutes that automation would have spared users; moves during interventions are left out. */
    @JsonProperty("sparedMinutes")
    public double spared() {
        return moves.stream().mapToDouble(Move::spared).sum();
    }

    /** Minutes that automation would have cost users. */
    @JsonProperty("lostMinutes")
    public double lost() {
        return moves.stream().mapToDouble(Move::lost).sum();
    }

    private static Name summary(String name, List<Entry> entries) {
        List<Entry> counted = entries.stream()
                .filter(entry -> entry.is(Event.Type.TRIAL_COUNTED))
                .toList();
        return new Name(
                name,
                Duration.ofSeconds(counted.stream()
                        .mapToLong(entry -> (long) entry.number("watchedSeconds"))
                        .sum()),
                counted.stream()
                        .mapToDouble(entry -> entry.number("answeredMinutes"))
                        .sum(),
                counted.stream()
                        .mapToDouble(entry -> entry.number("plannedMinutes"))
                        .sum());
    }

    private static List<Move> moves(String name, List<Entry> entries) {
        ArrayDeque<Move> moves = new ArrayDeque<>();
        for (Entry entry : entries) {
            if (entry.is(Event.Type.TRIAL_MOVED)) {
                boolean returns = entry.fact("move").equals("return")
                        && !moves.isEmpty()
                        && moves.getLast().during.equals(entry.fact("during"));
                moves.add(returns ? moves.removeLast().backAt(entry.at) : Move.of(name, entry));
            } else if (entry.is(Event.Type.TRIAL_COUNTED) && !moves.isEmpty()) {
                moves.add(moves.removeLast().counted(entry.number("answeredMinutes") - entry.number("plannedMinutes")));
            }
        }
        return List.copyOf(moves);
    }

    /** A page that lasts, and the names for which it has not ended. */
    private static final class Open {
        private final Entry first;
        private final TreeSet<String> names = new TreeSet<>();
        private final TreeSet<String> lasting = new TreeSet<>();
        private Optional<Instant> ended = Optional.empty();

        Open(Entry first) {
            this.first = first;
        }

        Page page() {
            return new Page(first.at, ended, first.fact("alert"), first.fact("severity"), names, first.sentence);
        }
    }

    private record NamedEntry(String name, Entry entry) {}

    private static List<Page> pages(SortedMap<String, List<Entry>> history, Instant from) {
        List<NamedEntry> alerts = new ArrayList<>();
        history.forEach((name, entries) -> entries.stream()
                .filter(entry -> entry.is(Event.Type.TRIAL_ALERTED) && !entry.at.isBefore(from))
                .forEach(entry -> alerts.add(new NamedEntry(name, entry))));
        alerts.sort(Comparator.comparing(NamedEntry::entry, BY_TIME));
        List<Open> pages = new ArrayList<>();
        Map<String, Open> newest = new java.util.HashMap<>();
        for (NamedEntry one : alerts) {
            String alert = one.entry.fact("alert");
            Open page = newest.get(alert);
            if (one.entry.fact("phase").equals("begun")) {
                if (page == null || page.lasting.isEmpty() || page.lasting.contains(one.name)) {
                    page = new Open(one.entry);
                    newest.put(alert, page);
                    pages.add(page);
                }
                page.names.add(one.name);
                page.lasting.add(one.name);
            } else if (page != null && page.lasting.remove(one.name) && page.lasting.isEmpty()) {
                page.ended = Optional.of(one.entry.at);
            }
        }
        return pages.stream().map(Open::page).toList();
    }

    private static List<Sum> course(SortedMap<String, List<Entry>> history, Instant from) {
        List<Sum> course = new ArrayList<>();
        course.add(new Sum(from, 0, 0));
        history.values().stream()
                .flatMap(List::stream)
                .filter(entry -> entry.is(Event.Type.TRIAL_COUNTED) && !entry.at.isBefore(from))
                .sorted(BY_TIME)
                .forEach(entry -> course.add(new Sum(
                        entry.at,
                        course.getLast().onFailing + entry.number("answeredMinutes"),
                        course.getLast().onFailingPlanned + entry.number("plannedMinutes"))));
        return course;
    }

    /** What is not known about names. Names with the same gap share a sentence. */
    private static List<String> unknown(List<Name> names, SortedMap<String, List<Entry>> entries, Duration asked) {
        List<String> without = new ArrayList<>();
        List<String> assumed = new ArrayList<>();
        TreeMap<String, List<String>> watched = new TreeMap<>();
        for (Name name : names) {
            List<Entry> counted = entries.getOrDefault(name.name, List.of()).stream()
                    .filter(entry -> entry.is(Event.Type.TRIAL_COUNTED))
                    .toList();
            if (counted.isEmpty()) {
                without.add(name.name);
            } else if (name.watched.toSeconds() < asked.toSeconds() * (1 - GAPS_MAX)) {
                Instant since = Instant.parse(counted.getFirst().fact("since"));
                watched.computeIfAbsent(
                                "Watched for " + time(name.watched) + " of " + time(asked) + ", since "
                                        + at(since.truncatedTo(ChronoUnit.MINUTES)),
                                any -> new ArrayList<>())
                        .add(name.name);
            }
            if (counted.stream().anyMatch(entry -> entry.fact("answersAssumed").equals("true"))) {
                assumed.add(name.name);
            }
        }
        List<String> unknown = new ArrayList<>();
        if (!without.isEmpty()) {
            unknown.add("No history of a trial yet: " + joined(without)
                    + ". It begins in mode observe, when a controller leads and a quorum of networks reports. The first"
                    + " entry follows after a minute.");
        }
        watched.forEach((what, which) -> unknown.add(what + ": " + joined(which) + "."));
        if (!watched.isEmpty()) {
            unknown.add("The newest hours may follow later. Without a quorum nothing is known.");
        }
        if (!assumed.isEmpty()) {
            unknown.add("At some times no resolver of an agent answered, and the configured weights were assumed"
                    + " instead: " + joined(assumed) + ".");
        }
        return unknown;
    }

    private static String joined(List<String> names) {
        return names.stream().map(name -> SteeredName.of(name).withoutDot()).collect(Collectors.joining(", "));
    }

    /** Date and time to the second in UTC, without the year. */
    public static String at(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString().substring(5, 19).replace('T', ' ');
    }

    /** For example {@code 13 d 4 h}. */
    public static String time(Duration time) {
        if (time.toDays() > 0) {
            return time.toDays() + " d " + time.toHoursPart() + " h";
        }
        return time.toHours() > 0 ? time.toHours() + " h " + time.toMinutesPart() + " min" : time.toMinutes() + " min";
    }
}
