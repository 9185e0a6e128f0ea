package dev.trimtab.sim.replay;

import dev.trimtab.config.Cursor;
import dev.trimtab.config.ProblemText;
import dev.trimtab.sim.world.Curve;
import dev.trimtab.sim.world.DnsFollowers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Reads {@code cast} and {@code world}: targets, agents, regions, demand and DNS delays. */
final class WorldReader {
    /** Tolerance for shares that are written with two or three digits. */
    private static final double SUM_ERROR = 0.001;

    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9](?:[a-zA-Z0-9._-]{0,50}[a-zA-Z0-9])?");

    private final Cursor root;
    private final ScriptReader.Reading reading;
    private final TreeMap<String, Double> regions = new TreeMap<>();
    private final List<Script.Target> targets = new ArrayList<>();
    private final List<Script.Group> groups = new ArrayList<>();
    private final Optional<Double> originCap;

    WorldReader(Cursor root, ScriptReader.Reading reading) {
        this.root = root;
        this.reading = reading;
        originCap = root.get("world").flatMap(at -> at.get("origin_cap")).flatMap(reading::amount);
        root.get("cast").ifPresent(this::cast);
        root.get("world").ifPresent(at -> reading.keys(at, List.of("demand", "follow", "origin_cap"), List.of()));
    }

    SortedMap<String, Double> regions() {
        return regions;
    }

    List<Script.Target> targets() {
        return targets;
    }

    List<Script.Group> groups() {
        return groups;
    }

    private void cast(Cursor cast) {
        reading.keys(cast, List.of("regions", "targets", "dns", "agents"), List.of("regions", "targets"));
        for (String key : List.of("regions", "targets", "dns", "agents")) {
            reading.map(cast, key);
        }
        double users = 0;
        for (Map.Entry<String, Cursor> entry : cast.entries("regions").entrySet()) {
            if (Vocabulary.YAML_TRAPS.contains(entry.getKey().toLowerCase(Locale.ROOT))) {
                reading.error(
                        entry.getValue(),
                        "the region " + ProblemText.quoted(entry.getKey()) + " is a boolean in YAML 1.1");
            }
            double part = reading.share(entry.getValue()).orElse(0.0);
            named(entry.getValue(), entry.getKey(), regions.keySet(), "region");
            regions.put(entry.getKey(), part);
            users += part;
        }
        sum(cast, "regions", users, 1, "users");
        double weights = 0;
        for (Map.Entry<String, Cursor> entry : cast.entries("targets").entrySet()) {
            named(entry.getValue(), entry.getKey(), names(), "target");
            Script.Target target = target(entry.getKey(), entry.getValue());
            targets.add(target);
            weights += target.weight();
        }
        sum(cast, "targets", weights, 100, "weights");
        double agents = 0;
        for (Map.Entry<String, Cursor> entry : cast.entries("agents").entrySet()) {
            double share = reading.share(entry.getValue()).orElse(0.0);
            groups.add(new Script.Group(entry.getKey(), share));
            agents += share;
        }
        if (agents > 1 + SUM_ERROR) {
            reading.error(
                    cast.get("agents").orElse(cast), "groups of agents add up to " + agents + "; expected at most 1");
        }
        cast.get("dns").ifPresent(at -> reading.keys(at, List.of("provider", "ttl", "independent_of"), List.of()));
        cast.get("dns").flatMap(at -> at.get("ttl")).ifPresent(reading::duration);
        cast.get("dns").flatMap(at -> at.get("independent_of")).ifPresent(at -> reading.words(at, names(), "target"));
    }

    /**
     * The engine uses the name in lower case, so it must be a valid name and differ from the others in more than upper
     * and lower case.
     */
    private void named(Cursor at, String id, Collection<String> others, String what) {
        if (!NAME.matcher(id).matches()) {
            reading.error(
                    at,
                    ProblemText.quoted(id) + " is not a valid name of a " + what
                            + " (letters, digits, '.', '_' and '-')");
        }
        if (others.stream().anyMatch(id::equalsIgnoreCase)) {
            reading.error(
                    at, ProblemText.quoted(id) + " differs from another " + what + " only in upper and lower case");
        }
    }

    private void sum(Cursor cast, String key, double sum, double whole, String what) {
        if (Math.abs(sum - whole) > SUM_ERROR * whole) {
            reading.error(
                    cast.get(key).orElse(cast),
                    String.format(Locale.ROOT, "%s add up to %.3f instead of %.0f", what, sum, whole));
        }
    }

    List<String> names() {
        return targets.stream().map(Script.Target::id).toList();
    }

    private Script.Target target(String id, Cursor at) {
        reading.keys(
                at,
                List.of("vendor", "role", "weight", "cap", "hit", "cold", "rtt", "cap_region"),
                at.text("role").equals(Optional.of("origin")) && originCap.isPresent()
                        ? List.of("role", "weight")
                        : List.of("role", "weight", "cap"));
        Script.Part part = switch (at.text("role").orElse("")) {
            case "cdn" -> Script.Part.CDN;
            case "origin" -> Script.Part.ORIGIN;
            case "static" -> Script.Part.STATIC;
            default -> {
                at.get("role").ifPresent(role -> reading.bad(role, "is not a role; expected cdn, origin or static"));
                yield Script.Part.CDN;
            }
        };
        double asked = at.get("cap").flatMap(reading::amount).orElse(originCap.orElse(1.0));
        double cap = part == Script.Part.ORIGIN ? Math.min(asked, originCap.orElse(asked)) : asked;
        // A static page has no cache misses. A CDN without a hit ratio caches nothing.
        double hit = at.get("hit").flatMap(reading::share).orElse(part == Script.Part.STATIC ? 1.0 : 0.0);
        return new Script.Target(
                id,
                at.text("vendor").orElse(id),
                part,
                at.get("weight").flatMap(reading::amount).orElse(0.0),
                cap,
                hit,
                at.get("cold").flatMap(reading::share).orElse(hit),
                byRegion(at, "rtt", reading::factor),
                byRegion(at, "cap_region", reading::amount));
    }

    private SortedMap<String, Double> byRegion(Cursor at, String key, Function<Cursor, Optional<Double>> number) {
        TreeMap<String, Double> values = new TreeMap<>();
        at.entries(key).forEach((region, value) -> {
            if (!regions.containsKey(region)) {
                reading.error(
                        value,
                        "unknown region " + ProblemText.quoted(region)
                                + ProblemText.didYouMean(region, regions.keySet()));
            }
            number.apply(value).ifPresent(read -> values.put(region, read));
        });
        return values;
    }

    Curve demand() {
        return curve("demand", new Curve(List.of(new Curve.Point(Duration.ZERO, 1.0))), reading::amount);
    }

    /** The ratio of users who have followed a DNS change after a time. It must not decrease. */
    Curve follow() {
        Curve follow = curve("follow", DnsFollowers.usual(Duration.ofMinutes(1)), reading::share);
        List<Curve.Point> points = follow.points();
        for (int i = 1; i < points.size(); i++) {
            if (points.get(i).value() < points.get(i - 1).value()) {
                root.get("world")
                        .flatMap(world -> world.get("follow"))
                        .ifPresent(at ->
                                reading.error(at, "the ratio of users who have followed a change must not decrease"));
                break;
            }
        }
        return follow;
    }

    /** Reads a curve of {@code world}. */
    private Curve curve(String key, Curve otherwise, Function<Cursor, Optional<Double>> number) {
        List<Curve.Point> points = new ArrayList<>();
        Optional<Cursor> curve = root.get("world").flatMap(world -> world.get(key));
        curve.filter(at -> at.items().isEmpty())
                .ifPresent(at -> reading.error(at, key + " is not a list of pairs of a time and a number"));
        for (Cursor point : curve.map(Cursor::items).orElse(List.of())) {
            List<Cursor> pair = point.items();
            if (pair.size() != 2) {
                reading.error(point, "is not a pair of a time and a number");
                continue;
            }
            Optional<Duration> when = reading.duration(pair.get(0));
            Optional<Double> value = number.apply(pair.get(1));
            if (when.isPresent() && value.isPresent()) {
                if (!points.isEmpty() && points.get(points.size() - 1).at().compareTo(when.get()) > 0) {
                    reading.error(point, "is earlier than the point before");
                }
                points.add(new Curve.Point(when.get(), value.get()));
            }
        }
        return points.isEmpty() ? otherwise : new Curve(points);
    }
}
