package dev.trimtab.sim.replay;

import dev.trimtab.config.Cursor;
import dev.trimtab.sim.world.Curve;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * A validated incident script.
 *
 * @param t0 time of offset 0
 * @param step probe interval
 * @param seed seed of the random sampling
 * @param regions share of the users by region, with a sum of 1
 * @param agents share of the agents by group, in the order of the file
 * @param follow the ratio of users who have followed a DNS change after a time
 * @param events later events override earlier ones in the same cell
 * @param variants additional events by name, with their own expectations
 */
public record Script(
        String id,
        String title,
        String kind,
        Instant t0,
        Duration length,
        Duration step,
        long seed,
        SortedMap<String, Double> regions,
        List<Target> targets,
        List<Group> agents,
        Curve demand,
        Curve follow,
        double baselineFail,
        double baselineRtt,
        List<Line> events,
        SortedMap<String, Variant> variants,
        List<Expect> expect) {
    /** The kind of a target. */
    public enum Part {
        CDN,
        ORIGIN,
        STATIC
    }

    /**
     * A target and its properties.
     *
     * @param cap share of the total demand that it can handle
     * @param hit cache hit ratio in normal use; {@code cold} after a time without traffic
     * @param rtt latency factor by region
     * @param capRegion limit by region, as a share of the total demand
     */
    public record Target(
            String id,
            String vendor,
            Part part,
            double weight,
            double cap,
            double hit,
            double cold,
            SortedMap<String, Double> rtt,
            SortedMap<String, Double> capRegion) {
        public Target {
            rtt = Collections.unmodifiableSortedMap(new TreeMap<>(rtt));
            capRegion = Collections.unmodifiableSortedMap(new TreeMap<>(capRegion));
        }
    }

    /** A group of agents in the same network. */
    public record Group(String id, double share) {}

    /** Another customer of the same vendor. */
    public record Variant(List<Line> events, List<Expect> expect) {}

    /** What a partial failure selects: single requests, PoPs or agents. */
    public enum Unit {
        REQUEST,
        POP,
        AGENT
    }

    /** A periodic fault, with one letter per period: {@code B} for the fault, {@code g} for the baseline. */
    public record Wave(Duration period, String seq) {}

    /**
     * One line of {@code events}. Properties that it does not set remain unchanged.
     *
     * @param index position, including notes and injected faults
     * @param targets affected targets; like the other selectors, empty for all
     * @param ramp final value of {@code fail} or {@code set}
     * @param as outcomes with their shares, in the order of the file
     */
    public record Line(
            int index,
            int line,
            Duration from,
            Duration until,
            SortedSet<String> targets,
            SortedSet<String> regions,
            SortedSet<String> probes,
            Optional<Double> fail,
            Optional<Double> ramp,
            List<Manner> as,
            Unit unit,
            SortedSet<String> groups,
            Optional<Wave> wave,
            Optional<Double> rtt,
            SortedMap<String, Double> set,
            Optional<String> state,
            Optional<Inject> inject) {
        boolean covers(Duration at) {
            return at.compareTo(from) >= 0 && at.compareTo(until) < 0;
        }

        boolean cell(String target, String region, String probe) {
            return (targets.isEmpty() || targets.contains(target))
                    && (regions.isEmpty() || regions.contains(region))
                    && (probes.isEmpty() || probes.contains(probe));
        }

        /** Progress through the line's time span, from 0 to 1. */
        double part(Duration at) {
            long span = until.minus(from).toMillis();
            return span <= 0 ? 0 : (double) at.minus(from).toMillis() / span;
        }

        /** Whether the periodic fault is currently inactive. */
        boolean still(Duration at) {
            return wave.map(w -> w.seq().charAt((int) (at.minus(from).toMillis()
                                    / w.period().toMillis()
                                    % w.seq().length()))
                            == 'g')
                    .orElse(false);
        }
    }

    /** A kind of failure and its share. */
    public record Manner(String outcome, double share) {}

    /** A fault inside the controller, with the keys of the line as written. */
    public record Inject(SortedMap<String, String> words, SortedMap<String, SortedMap<String, String>> maps) {
        public Optional<String> word(String key) {
            return Optional.ofNullable(words.get(key));
        }

        /** A value of a nested map. */
        public Optional<String> word(String key, String inner) {
            return Optional.ofNullable(maps.get(key)).flatMap(map -> Optional.ofNullable(map.get(inner)));
        }

        public Optional<Duration> duration(String key) {
            return word(key).flatMap(ScriptReader.Reading::parsed);
        }

        public Optional<Duration> duration(String key, String inner) {
            return word(key, inner).flatMap(ScriptReader.Reading::parsed);
        }
    }

    /** A line of {@code expect} with its keys, evaluated by {@link Expectations}. */
    public record Expect(int line, String rule, Cursor at) {}

    public Script {
        targets = List.copyOf(targets);
        agents = List.copyOf(agents);
        events = List.copyOf(events);
        expect = List.copyOf(expect);
    }

    /**
     * Parses a time within the script: an offset ({@code 48m}), a UTC time of day ({@code 11:48}, the first after the
     * start) or a timestamp.
     *
     * @return the offset; empty if it is invalid or outside of the script
     */
    public Optional<Duration> offset(String moment) {
        Optional<Duration> meant = ScriptReader.Reading.parsed(moment);
        if (meant.isEmpty()) {
            try {
                meant = Optional.of(
                        moment.matches("\\d{1,2}:\\d\\d(:\\d\\d)?")
                                ? sinceBegin(LocalTime.parse(moment.length() % 3 == 1 ? "0" + moment : moment))
                                : Duration.between(t0, Instant.parse(moment)));
            } catch (DateTimeParseException nothing) {
                return Optional.empty();
            }
        }
        return meant.filter(offset -> !offset.isNegative() && offset.compareTo(length) < 0);
    }

    private Duration sinceBegin(LocalTime time) {
        LocalTime begin = t0.atZone(ZoneOffset.UTC).toLocalTime();
        Duration since = Duration.between(begin, time);
        return since.isNegative() ? since.plusDays(1) : since;
    }

    public int steps() {
        return (int) (length.toMillis() / step.toMillis());
    }

    public Optional<Target> target(String id) {
        return targets.stream().filter(target -> target.id().equals(id)).findFirst();
    }

    /** This script with the additional events and the expectations of a variant. */
    public Script with(String variant) {
        Variant other = Optional.ofNullable(variants.get(variant))
                .orElseThrow(() -> new IllegalArgumentException("unknown variant " + variant + " in " + id));
        List<Line> all = new ArrayList<>(events);
        all.addAll(other.events());
        return with(length, targets, all, other.expect());
    }

    /** The same incident with other targets in its roles. */
    public Script playedBy(List<Target> others) {
        return with(length, others, events, expect);
    }

    /**
     * The same incident with users who follow DNS changes by another curve.
     *
     * @param source where the curve comes from, for the title
     */
    public Script followedAs(Curve curve, String source) {
        return new Script(
                id,
                title + "; " + source,
                kind,
                t0,
                length,
                step,
                seed,
                regions,
                targets,
                agents,
                demand,
                curve,
                baselineFail,
                baselineRtt,
                events,
                variants,
                expect);
    }

    /** The beginning of the script, including the round at the offset. */
    public Script until(Duration offset) {
        long rounds = offset.toMillis() / step.toMillis() + 1;
        return with(step.multipliedBy(rounds), targets, events, expect);
    }

    private Script with(Duration lasting, List<Target> playing, List<Line> happening, List<Expect> expected) {
        return new Script(
                id,
                title,
                kind,
                t0,
                lasting,
                step,
                seed,
                regions,
                playing,
                agents,
                demand,
                follow,
                baselineFail,
                baselineRtt,
                happening,
                variants,
                expected);
    }
}
