package dev.trimtab.decisions.cases;

import dev.trimtab.decisions.cases.Case.Change;
import dev.trimtab.decisions.cases.Configuration.Provider;
import dev.trimtab.decisions.cases.Configuration.Region;
import dev.trimtab.decisions.run.CaseEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Cases as text, a fact a line. A line that begins with a time is an event. {@code *} means everywhere. Example:
 *
 * <pre>{@code
 * # a fails for a minute. Users must not return before the hold-down ends.
 * settings default
 * region default 100%
 * edge a weight=50
 * edge b weight=50 capacity=60%
 * 1m fail a 100% *
 * 2m fail a 0% *
 * end 30m
 * }</pre>
 *
 * <p>{@code settings default networks=5 probes=2} changes {@link Settings}. {@code only=page2} at the end of a fault limits it to
 * one probe, and {@code only=network} to the first network of a region. {@code atMost=80%} at a CDN adds a custom safety rule for
 * its share. {@code signal a 10%} and {@code signal a unknown} set the errors that users report, and {@code ending a} ends a contract.
 * From {@code blind a} until {@code seen a}, the first network of each region cannot probe a CDN. {@code restart empty} loses the store.
 */
public final class CaseText {
    private static final Pattern TIME = Pattern.compile("(?:(\\d+)h)?(?:(\\d+)m)?(?:(\\d+)s)?");
    private static final String EVERYWHERE = "*";
    private static final String EMPTY = "empty";
    private static final String UNKNOWN = "unknown";

    private Settings settings = Settings.DEFAULT;
    private final List<Region> regions = new ArrayList<>();
    private final List<Cdn> cdns = new ArrayList<>();
    private final List<Provider> providers = new ArrayList<>();
    private List<String> names = List.of(Configuration.CHECKED);
    private final List<Change> changes = new ArrayList<>();
    private final List<CaseEvent> events = new ArrayList<>();
    private long end = 3_600;
    private long seed = 1;

    private CaseText() {}

    // ---- reading

    /** @throws IllegalArgumentException with the line that is wrong */
    public static Case read(String text) {
        CaseText reader = new CaseText();
        for (String line : text.lines().toList()) {
            String fact = line.replaceFirst("#.*", "").strip();
            if (!fact.isEmpty()) {
                try {
                    reader.fact(fact.split("\\s+"));
                } catch (RuntimeException wrong) {
                    throw new IllegalArgumentException("cannot read this line of a case: " + line, wrong);
                }
            }
        }
        if (reader.providers.isEmpty()) {
            reader.providers.add(new Provider("dns1", Provider.WEIGHTED));
        }
        Configuration configuration =
                new Configuration(reader.settings, reader.regions, reader.cdns, reader.providers, reader.names);
        return new Case(configuration, reader.changes, reader.events, reader.end, reader.seed);
    }

    private void fact(String... words) {
        switch (words[0]) {
            case "settings" -> settings = settings(words);
            case "region" -> regions.add(new Region(words[1], percent(words[2])));
            case "edge", "origin", "static" -> cdns.add(cdn(words));
            case "provider" -> providers.add(new Provider(words[1], words[2]));
            case "names" -> names = List.of(words).subList(1, words.length);
            case "seed" -> seed = Long.parseLong(words[1]);
            case "end" -> end = seconds(words[1]);
            default -> event(seconds(words[0]), List.of(words).subList(1, words.length));
        }
    }

    private static Settings settings(String... words) {
        Settings settings = words[1].equals("fast") ? Settings.FAST : Settings.DEFAULT;
        for (String word : List.of(words).subList(2, words.length)) {
            String[] pair = word.split("=", 2);
            settings = settings.with(pair[0], pair[1]);
        }
        return settings;
    }

    private static Cdn cdn(String... words) {
        Cdn cdn = Cdn.of(words[1], Cdn.Kind.valueOf(words[0].toUpperCase(Locale.ROOT)), 0);
        for (String word : List.of(words).subList(2, words.length)) {
            String[] pair = word.split("=", 2);
            cdn = switch (pair[0]) {
                case "weight" ->
                    pair[1].contains(":")
                            ? cdn.withWeights(numbers(pair[1], ":", Integer::parseInt))
                            : cdn.withWeight(Integer.parseInt(pair[1]));
                case "capacity" -> cdn.withCapacity(percent(pair[1]));
                case "warm" -> cdn.withCache(percent(pair[1]), cdn.cold());
                case "cold" -> cdn.withCache(cdn.warm(), percent(pair[1]));
                case "standby" -> cdn.withStandby(percent(pair[1]));
                case "atMost" -> cdn.withRule(percent(pair[1]));
                case "gate" -> cdn.withGate(true);
                default -> throw new IllegalArgumentException("unknown word " + word);
            };
        }
        return cdn;
    }

    private void event(long t, List<String> words) {
        Function<Integer, String> word = words::get;
        switch (words.getFirst()) {
            case "weight" -> changes.add(new Change.Weight(t, word.apply(1), Integer.parseInt(word.apply(2))));
            case "capacity" -> changes.add(new Change.Capacity(t, word.apply(1), percent(word.apply(2))));
            case "remove" -> changes.add(new Change.Remove(t, word.apply(1)));
            case "ending" -> changes.add(new Change.Ending(t, word.apply(1)));
            case "automation" -> changes.add(new Change.Automation(t, word.apply(1)));
            case "fail" ->
                events.add(new CaseEvent.Fail(
                        t,
                        word.apply(1),
                        percent(word.apply(2)) / 100.0,
                        places(word.apply(3)),
                        words.size() > 4 ? only(word.apply(4)) : null));
            case "slow" ->
                events.add(new CaseEvent.Slow(t, word.apply(1), percent(word.apply(2)) / 100.0, places(word.apply(3))));
            case "silent" -> events.add(new CaseEvent.Silence(t, vantages(word.apply(1)), true));
            case "heard" -> events.add(new CaseEvent.Silence(t, vantages(word.apply(1)), false));
            case "blind" -> events.add(new CaseEvent.Blind(t, word.apply(1), true));
            case "seen" -> events.add(new CaseEvent.Blind(t, word.apply(1), false));
            case "demand" -> events.add(new CaseEvent.Demand(t, percent(word.apply(1)) / 100.0));
            case "signal" ->
                events.add(new CaseEvent.Signal(
                        t, word.apply(1), word.apply(2).equals(UNKNOWN) ? null : percent(word.apply(2)) / 100.0));
            case "api" ->
                events.add(
                        new CaseEvent.Provider(t, word.apply(1), word.apply(2).equals("fails")));
            case "gates" -> events.add(new CaseEvent.Gate(t, word.apply(1).equals("refuse")));
            case "drain" ->
                events.add(new CaseEvent.Drain(
                        t, word.apply(1), word.apply(2), places(word.apply(3)), seconds(word.apply(5))));
            case "pin" -> {
                SortedMap<String, Integer> shares = numbers(word.apply(3), "=", share -> 100 * percent(share));
                Optional<String> region = places(word.apply(2)).stream().findFirst();
                events.add(new CaseEvent.Pin(t, word.apply(1), region.orElse(null), shares, seconds(word.apply(5))));
            }
            case "freeze" -> events.add(new CaseEvent.Freeze(t, word.apply(1), word.apply(2), seconds(word.apply(4))));
            case "end" -> events.add(new CaseEvent.End(t, word.apply(1)));
            case "approve" -> events.add(new CaseEvent.Approve(t));
            case "restart" -> events.add(new CaseEvent.Restart(t, words.contains(EMPTY)));
            default -> throw new IllegalArgumentException("unknown event " + words);
        }
    }

    private String only(String word) {
        String requests = word.replaceFirst("^only=", "");
        if (!requests.equals(CaseEvent.Fail.ONE_NETWORK)
                && !settings.probeNames().contains(requests)) {
            throw new IllegalArgumentException("unknown probe " + requests);
        }
        return requests;
    }

    private static int percent(String text) {
        return Integer.parseInt(text.replace("%", ""));
    }

    private static List<String> vantages(String text) {
        if (text.equals(EVERYWHERE)) {
            throw new IllegalArgumentException("name the vantages, such as default-0,default-1");
        }
        return places(text);
    }

    private static List<String> places(String text) {
        return text.equals(EVERYWHERE) ? List.of() : List.of(text.split(","));
    }

    private static SortedMap<String, Integer> numbers(String text, String sign, Function<String, Integer> number) {
        TreeMap<String, Integer> all = new TreeMap<>();
        for (String pair : text.split(",")) {
            all.put(pair.split(sign)[0], number.apply(pair.split(sign)[1]));
        }
        return all;
    }

    public static long seconds(String text) {
        Matcher time = TIME.matcher(text);
        if (text.isEmpty() || !time.matches()) {
            throw new IllegalArgumentException("not a time such as 1h10m: " + text);
        }
        return 3_600 * number(time.group(1)) + 60 * number(time.group(2)) + number(time.group(3));
    }

    private static long number(String digits) {
        return digits == null ? 0 : Long.parseLong(digits);
    }

    // ---- writing

    public static String write(Case one) {
        Configuration configuration = one.configuration();
        List<String> lines = new ArrayList<>();
        lines.add(line(configuration.settings()));
        configuration.regions().forEach(region -> lines.add("region " + region.name() + " " + region.users() + "%"));
        configuration.cdns().forEach(cdn -> lines.add(line(cdn)));
        configuration.providers().forEach(provider -> lines.add("provider " + provider.name() + " " + provider.type()));
        if (configuration.names().size() > 1) {
            lines.add("names " + String.join(" ", configuration.names()));
        }
        TreeMap<Long, List<String>> byTime = new TreeMap<>();
        one.changes()
                .forEach(change -> byTime.computeIfAbsent(change.t(), t -> new ArrayList<>())
                        .add(sentence(change)));
        one.events()
                .forEach(event -> byTime.computeIfAbsent(event.t(), t -> new ArrayList<>())
                        .add(sentence(event)));
        byTime.forEach((t, all) -> all.forEach(event -> lines.add(time(t) + " " + event)));
        lines.add("seed " + one.seed());
        lines.add("end " + time(one.end()));
        return String.join("\n", lines) + "\n";
    }

    private static String line(Settings settings) {
        boolean fast = settings.holdDown() == Settings.FAST.holdDown();
        Map<String, Object> usual = (fast ? Settings.FAST : Settings.DEFAULT).values();
        Map<String, Object> others = settings.values();
        others.entrySet().removeAll(usual.entrySet());
        return ("settings " + (fast ? "fast " : "default ") + join(others, "=").replace(',', ' ')).strip();
    }

    private static String line(Cdn cdn) {
        StringBuilder line = new StringBuilder(cdn.kind().word() + " " + cdn.name());
        if (cdn.weights().size() > 1) {
            line.append(" weight=").append(join(cdn.weights(), ":"));
        } else if (cdn.weight(Cdn.DEFAULT) > 0) {
            line.append(" weight=").append(cdn.weight(Cdn.DEFAULT));
        }
        if (cdn.limited()) {
            line.append(" capacity=").append(cdn.capacity()).append('%');
        }
        if (cdn.cached()) {
            line.append(" warm=")
                    .append(cdn.warm())
                    .append("% cold=")
                    .append(cdn.cold())
                    .append('%');
        }
        if (cdn.standby() > 0) {
            line.append(" standby=").append(cdn.standby()).append('%');
        }
        if (cdn.atMost() < 100) {
            line.append(" atMost=").append(cdn.atMost()).append('%');
        }
        return line.append(cdn.gated() ? " gate" : "").toString();
    }

    private static String join(Map<String, ?> values, String sign) {
        return values.entrySet().stream()
                .map(entry -> entry.getKey() + sign + entry.getValue())
                .collect(Collectors.joining(","));
    }

    public static String sentence(Change change) {
        return switch (change) {
            case Change.Weight weight -> "weight " + weight.cdn() + " " + weight.weight();
            case Change.Capacity capacity -> "capacity " + capacity.cdn() + " " + capacity.percent() + "%";
            case Change.Remove remove -> "remove " + remove.cdn();
            case Change.Ending ending -> "ending " + ending.cdn();
            case Change.Automation automation -> "automation " + automation.mode();
        };
    }

    public static String sentence(CaseEvent event) {
        return switch (event) {
            case CaseEvent.Fail fail ->
                "fail " + fail.target() + " " + percent(fail.ratio()) + " " + places(fail.regions())
                        + (fail.only() == null ? "" : " only=" + fail.only());
            case CaseEvent.Slow slow ->
                "slow " + slow.target() + " " + percent(slow.times()) + " " + places(slow.regions());
            case CaseEvent.Silence silence -> (silence.on() ? "silent " : "heard ") + places(silence.vantages());
            case CaseEvent.Blind blind -> (blind.on() ? "blind " : "seen ") + blind.target();
            case CaseEvent.Demand demand -> "demand " + percent(demand.times());
            case CaseEvent.Signal signal ->
                "signal " + signal.target() + " " + (signal.errors() == null ? UNKNOWN : percent(signal.errors()));
            case CaseEvent.Provider api -> "api " + api.target() + (api.fails() ? " fails" : " works");
            case CaseEvent.Gate gate -> "gates " + (gate.refuses() ? "refuse" : "accept");
            case CaseEvent.Configure change -> "configure " + change.number();
            case CaseEvent.Drain drain ->
                "drain " + drain.id() + " " + drain.target() + " " + places(drain.regions()) + " until "
                        + time(drain.until());
            case CaseEvent.Pin pin -> {
                TreeMap<String, String> shares = new TreeMap<>();
                pin.shares().forEach((cdn, bp) -> shares.put(cdn, percent(bp / 10_000.0)));
                yield "pin " + pin.id() + " " + places(pin.where().stream().toList()) + " " + join(shares, "=")
                        + " until " + time(pin.until());
            }
            case CaseEvent.Freeze freeze ->
                "freeze " + freeze.id() + " " + freeze.scope() + " until " + time(freeze.until());
            case CaseEvent.End end -> "end " + end.id();
            case CaseEvent.Approve approve -> "approve";
            case CaseEvent.Restart restart -> restart.withoutStore() ? "restart " + EMPTY : "restart";
        };
    }

    private static String percent(double ratio) {
        return Math.round(100 * ratio) + "%";
    }

    private static String places(List<String> places) {
        return places.isEmpty() ? EVERYWHERE : String.join(",", places);
    }

    /** For example {@code 1h10m}; seconds below 0 are before the first event. */
    public static String time(long t) {
        long left = Math.abs(t);
        String text = (left >= 3_600 ? left / 3_600 + "h" : "")
                + (left % 3_600 >= 60 ? left % 3_600 / 60 + "m" : "")
                + (left % 60 > 0 ? left % 60 + "s" : "");
        return (t < 0 ? "-" : "") + (text.isEmpty() ? "0s" : text);
    }
}
