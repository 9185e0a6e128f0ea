package dev.trimtab.demo;

import dev.trimtab.demo.ControllerApi.CdnView;
import dev.trimtab.demo.DnsWatch.Sweep;
import dev.trimtab.demo.Terminal.Tone;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state to display: the controller's view of each CDN, and the shares in the DNS answers.
 *
 * @param targets the DNS target of each CDN
 * @param views the controller's view of each CDN; missing until it is known
 */
record StatusTable(SortedMap<String, String> targets, SortedMap<String, CdnView> views, Sweep sweep) {
    private static final int BAR_CELLS_MAX = 60;
    private static final int NAME_COLUMNS_MIN = 7;
    private static final String FILLED = "█";
    private static final String FREE = "░";
    private static final String CONFIGURED = "┃";

    StatusTable {
        targets = Collections.unmodifiableSortedMap(new TreeMap<>(targets));
        views = Collections.unmodifiableSortedMap(new TreeMap<>(views));
    }

    /** A header and one row per CDN, none longer than the given number of columns. */
    List<String> rows(int columns, boolean colour) {
        List<String> rows = new ArrayList<>();
        String name =
                " %-" + targets.keySet().stream().mapToInt(String::length).reduce(NAME_COLUMNS_MIN, Math::max) + "s";
        String title =
                String.format(Locale.ROOT, name + " %-10s %10s %8s  ", "CDN", "health", "configured", "answered");
        int cells = Math.min(BAR_CELLS_MAX, columns - title.length());
        String legend = "share of DNS answers (" + CONFIGURED + " configured)";
        rows.add(cut(title + (cells < legend.length() ? "" : legend), columns));
        targets.forEach((cdn, target) -> {
            CdnView view = views.getOrDefault(cdn, CdnView.NOTHING);
            double percent = sweep.percent(target);
            String text = String.format(
                    Locale.ROOT,
                    name + " %-10s %8d %% %6.0f %%  ",
                    cdn,
                    view.word(),
                    view.configuredPercent(),
                    percent);
            String row = cut(text + bar(cells, percent, view.configuredPercent()), columns);
            rows.add(colour ? tone(view).paint(row) : row);
        });
        return rows;
    }

    private static Tone tone(CdnView view) {
        return view.failing() ? Tone.BAD : Tone.NEUTRAL;
    }

    private static String bar(int cells, double percent, int configuredPercent) {
        StringBuilder bar = new StringBuilder();
        long filled = Math.round(percent * cells / 100);
        long mark = Math.round(configuredPercent * cells / 100.0);
        for (int cell = 0; cell < cells; cell++) {
            bar.append(cell == mark ? CONFIGURED : cell < filled ? FILLED : FREE);
        }
        return bar.toString();
    }

    private static String cut(String line, int columns) {
        return line.substring(0, Math.max(0, Math.min(columns, line.length())));
    }

    /** The measured shares in one line. */
    String shares() {
        StringBuilder line = new StringBuilder("DNS answers:");
        targets.forEach(
                (cdn, target) -> line.append(String.format(Locale.ROOT, " %s %.1f %%", cdn, sweep.percent(target))));
        return sweep.silent() == 0 ? line.toString() : line + ", no answer " + sweep.silent();
    }
}
