package dev.trimtab.config;

import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.FailbackSpec;
import dev.trimtab.core.spec.LimitsSpec;
import dev.trimtab.core.spec.QuorumSpec;
import dev.trimtab.core.spec.ReturnWindow;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;

/** Reads the policy of a name: its own settings override {@code defaults}, which override the built-in values. */
public final class PolicyReader {
    /** All settings of a name that {@code defaults} can also contain. */
    public record Policy(
            DetectSpec detect,
            FailbackSpec failback,
            QuorumSpec quorum,
            LimitsSpec limits,
            Automation automation,
            Duration ttl) {}

    /** The default of {@code quorum.reporting}, unless more networks must agree. */
    static final int USUALLY_REPORTING = 2;

    /** With a longer TTL a failover ends before half of the users have got the new answer. */
    private static final Duration TTL_SLOW = Duration.ofMinutes(5);

    private final SectionWithDefaults layers;
    private final Cursor name;
    private final Problems problems;

    PolicyReader(SectionWithDefaults layers, Cursor name, Problems problems) {
        this.layers = layers;
        this.name = name;
        this.problems = problems;
    }

    /** The policy of a name in a file that sets nothing: the defaults of the schema. */
    public static Policy builtIn() {
        Cursor nothing = Cursor.empty(ConfigSchema.NAME);
        return new PolicyReader(new SectionWithDefaults(List.of(nothing)), nothing, new Problems()).read();
    }

    Policy read() {
        return layers.as(Policy.class)
                .with("detect", detect())
                .with("failback", failback())
                .with("quorum", quorum())
                .with("limits", limits())
                .with("ttl", ttl())
                .read();
    }

    private DetectSpec detect() {
        SectionWithDefaults detect = layers.in("detect");
        return detect.as(DetectSpec.class)
                .with("replicas", detect.given("replicas").orElse(DetectSpec.ALL))
                .read();
    }

    private FailbackSpec failback() {
        SectionWithDefaults failback = layers.in("failback");
        Duration holdDown = failback.duration("holdDown");
        Optional<Cursor> cap = failback.get("holdDownMax");
        Duration holdDownMax = failback.duration("holdDownMax");
        if (holdDownMax.compareTo(holdDown) < 0) {
            if (cap.isPresent()) {
                problems.error(
                        cap.get().path(),
                        cap.get().line(),
                        "is " + AmountParser.shown(holdDownMax) + ", less than holdDown " + AmountParser.shown(holdDown)
                                + "; set it to at least that");
            }
            holdDownMax = holdDown;
        }
        String mode = failback.word("mode");
        failback.get("window")
                .filter(window -> failback.get("mode").isEmpty())
                .ifPresent(window ->
                        problems.error(window.path(), window.line(), "has no effect without failback.mode: window"));
        Optional<ReturnWindow> window = mode.equals("window") ? window(failback) : Optional.empty();
        FailbackSpec.Mode read = switch (mode) {
            case "auto" -> FailbackSpec.Mode.AUTO;
            // An invalid window is reported as an error. Without a valid window, returns need approval.
            case "window" -> window.isPresent() ? FailbackSpec.Mode.WINDOW : FailbackSpec.Mode.MANUAL;
            default -> FailbackSpec.Mode.MANUAL;
        };
        return failback.as(FailbackSpec.class)
                .with("mode", read)
                .with("holdDownMax", holdDownMax)
                .with("doubleOnRelapse", failback.word("relapse").equals("double"))
                .with("window", window)
                .read();
    }

    private Optional<ReturnWindow> window(SectionWithDefaults failback) {
        Optional<Cursor> at = failback.get("window");
        if (at.isEmpty()) {
            Cursor mode = failback.get("mode").orElse(name);
            problems.error(
                    mode.path(),
                    mode.line(),
                    "is window, but failback.window is missing; add it, such as { from: \"22:00\", to: \"04:00\" }");
            return Optional.empty();
        }
        Optional<LocalTime> from = at.get().text("from").flatMap(PolicyReader::time);
        Optional<LocalTime> to = at.get().text("to").flatMap(PolicyReader::time);
        Optional<ZoneId> zone = zone(at.get());
        if (from.isEmpty() || to.isEmpty() || zone.isEmpty()) {
            return Optional.empty();
        }
        List<DayOfWeek> days = at.get().texts("days").stream()
                .flatMap(text -> Arrays.stream(DayOfWeek.values())
                        .filter(day -> day.name().startsWith(text.toUpperCase(Locale.ROOT))))
                .toList();
        return Optional.of(at.get()
                .as(ReturnWindow.class)
                .with("days", new TreeSet<>(days.isEmpty() ? List.of(DayOfWeek.values()) : days))
                .with("from", from.get())
                .with("to", to.get())
                .with("zone", zone.get())
                .read());
    }

    /** The schema check reports invalid times. */
    private static Optional<LocalTime> time(String text) {
        return TextFormats.TIME_OF_DAY.matches(text) ? Optional.of(LocalTime.parse(text)) : Optional.empty();
    }

    private Optional<ZoneId> zone(Cursor window) {
        String text = window.word("zone");
        if (ZoneId.getAvailableZoneIds().contains(text)) {
            return Optional.of(ZoneId.of(text));
        }
        Cursor at = window.get("zone").orElse(window);
        problems.error(
                at.path(),
                at.line(),
                "unknown time zone " + ProblemText.quoted(text) + "; expected a name such as Europe/Berlin");
        return Optional.empty();
    }

    private QuorumSpec quorum() {
        SectionWithDefaults quorum = layers.in("quorum");
        int networks = quorum.number("networks");
        int reporting = quorum.given("reporting").orElse(Math.max(USUALLY_REPORTING, networks));
        if (reporting < networks) {
            Cursor at = quorum.get("reporting").orElse(name);
            problems.error(
                    at.path(),
                    at.line(),
                    "is " + reporting + ", less than networks " + networks
                            + "; the number of agreeing networks cannot exceed the number of reporting ones");
            reporting = networks;
        }
        return quorum.as(QuorumSpec.class).with("reporting", reporting).read();
    }

    private LimitsSpec limits() {
        SectionWithDefaults limits = layers.in("limits");
        int perHour = limits.number("changesPerHour");
        int reserved = limits.number("reservedForFailovers");
        if (limits.get("reservedForFailovers").isEmpty()) {
            reserved = Math.min(reserved, perHour);
        }
        Cursor at = limits.get("reservedForFailovers")
                .or(() -> limits.get("changesPerHour"))
                .orElse(name);
        if (reserved > perHour) {
            problems.error(
                    at.path(), at.line(), "is " + reserved + ", more than changesPerHour " + perHour + "; lower it");
            reserved = perHour;
        } else if (reserved == perHour) {
            problems.warning(
                    at.path(),
                    at.line(),
                    "reserves all " + perHour
                            + " changes an hour for failovers, so users never return automatically; reserve fewer");
        }
        return limits.as(LimitsSpec.class)
                .with("reservedForFailovers", reserved)
                .read();
    }

    private Duration ttl() {
        Duration ttl = layers.duration("ttl");
        Cursor at = layers.get("ttl").orElse(name);
        if (ttl.toMillisPart() != 0) {
            problems.error(at.path(), at.line(), "is " + at.node().what() + "; expected whole seconds");
        } else if (ttl.compareTo(TTL_SLOW) > 0) {
            problems.warning(
                    at.path(),
                    at.line(),
                    "is " + AmountParser.shown(ttl)
                            + ": after a failure, users keep the old answer for that long; 30s is usual");
        }
        return ttl;
    }
}
