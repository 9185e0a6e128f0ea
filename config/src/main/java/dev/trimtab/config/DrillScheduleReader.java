package dev.trimtab.config;

import dev.trimtab.core.spec.Cron;
import dev.trimtab.core.spec.DrillSchedule;
import dev.trimtab.core.spec.ReturnWindow;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the schedule of a drill. */
final class DrillScheduleReader {
    private static final List<String> DAYS = List.of("mon", "tue", "wed", "thu", "fri", "sat", "sun");
    private static final String TIME = "(?:[01][0-9]|2[0-3]):[0-5][0-9]";
    private static final Pattern WINDOW = Pattern.compile("([a-z,-]*)(" + TIME + ")-(" + TIME + "|24:00)");

    private final Cursor at;
    private final BiConsumer<Cursor, String> problem;

    DrillScheduleReader(Cursor at, BiConsumer<Cursor, String> problem) {
        this.at = at;
        this.problem = problem;
    }

    /**
     * Leaves out what it has reported as a problem.
     *
     * @param lasts how long a window must stay open
     */
    Optional<DrillSchedule> schedule(Duration lasts) {
        ZoneId zone = zone();
        List<ReturnWindow> windows = new ArrayList<>();
        at.items("allowed").forEach(item -> window(item, zone).ifPresent(windows::add));
        List<DrillSchedule.Dates> blocked = new ArrayList<>();
        at.items("blockedDates").forEach(item -> dates(item).ifPresent(blocked::add));
        if (!DrillSchema.JITTER.contains(AmountParser.shown(at.duration("jitter")))) {
            refuse(at.section("jitter"), "expected at most " + DrillSchema.JITTER.max());
        }
        Optional<DrillSchedule> schedule = cron().map(cron -> at.as(DrillSchedule.class)
                .with("cron", cron)
                .with("zone", zone)
                .with("windows", windows)
                .with("blocked", blocked)
                .read());
        schedule.ifPresent(read -> {
            if (!read.everDue()) {
                refuse(at.section("cron"), "no year has such a day");
            } else if (windows.size() == at.items("allowed").size() && !read.everOpen(lasts)) {
                problem.accept(
                        at.section("allowed"),
                        "is never open at a time of cron"
                                + (lasts.isZero()
                                        ? ""
                                        : " and for the " + AmountParser.shown(lasts) + " that the drill may take"));
            }
        });
        return schedule;
    }

    private void refuse(Cursor value, String why) {
        problem.accept(value, "is " + ProblemText.quoted(value.text().orElse("")) + "; " + why);
    }

    private Optional<Cron> cron() {
        try {
            return at.text("cron").map(Cron::parse);
        } catch (IllegalArgumentException malformed) {
            refuse(at.section("cron"), String.valueOf(malformed.getMessage()));
            return Optional.empty();
        }
    }

    private ZoneId zone() {
        String name = at.word("timezone");
        if (ZoneId.getAvailableZoneIds().contains(name)) {
            return ZoneId.of(name);
        }
        refuse(at.section("timezone"), "expected a time zone such as Europe/Berlin");
        return ZoneId.of("UTC");
    }

    private Optional<ReturnWindow> window(Cursor item, ZoneId zone) {
        Matcher window = WINDOW.matcher(item.text()
                .orElse("")
                .toLowerCase(Locale.ROOT)
                .replace('–', '-')
                .replace(" ", ""));
        SortedSet<DayOfWeek> days = window.matches() ? days(window.group(1)) : new TreeSet<>();
        if (days.isEmpty()) {
            refuse(item, "expected a window such as \"Mon-Thu 09:00-16:00\" or \"Sat,Sun 22:00-02:00\"");
            return Optional.empty();
        }
        if (window.group(2).equals(window.group(3))) {
            refuse(item, "it never opens, because it ends when it begins; a whole day is 00:00-24:00");
            return Optional.empty();
        }
        LocalTime to = window.group(3).equals("24:00") ? LocalTime.MIDNIGHT : LocalTime.parse(window.group(3));
        return Optional.of(new ReturnWindow(days, LocalTime.parse(window.group(2)), to, zone));
    }

    /** Empty when the text is not valid. */
    private static SortedSet<DayOfWeek> days(String text) {
        SortedSet<DayOfWeek> days = new TreeSet<>();
        for (String range : (text.isEmpty() ? "mon-sun" : text).split(",", -1)) {
            String[] ends = range.split("-", 2);
            int first = DAYS.indexOf(ends[0]);
            int last = DAYS.indexOf(ends[ends.length - 1]);
            if (first < 0 || last < 0) {
                return new TreeSet<>();
            }
            for (int later = 0; later <= Math.floorMod(last - first, DAYS.size()); later++) {
                days.add(DayOfWeek.of(first + 1).plus(later));
            }
        }
        return days;
    }

    private Optional<DrillSchedule.Dates> dates(Cursor item) {
        String[] ends = item.text().orElse("").split("\\.\\.", 2);
        try {
            LocalDate first = LocalDate.parse(ends[0].strip());
            LocalDate last = LocalDate.parse(ends[ends.length - 1].strip());
            if (!last.isBefore(first)) {
                return Optional.of(new DrillSchedule.Dates(first, last));
            }
            refuse(item, "it ends before it begins");
        } catch (DateTimeParseException malformed) {
            refuse(item, "expected a date such as 2026-11-27, or 2026-12-20..2027-01-03");
        }
        return Optional.empty();
    }
}
