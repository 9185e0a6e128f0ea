package dev.trimtab.decisions.cases;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Makes a case smaller while it keeps a property. Works on its text: leaves out lines and words, and makes times rounder.
 * A text that is no valid case is skipped.
 */
public final class CaseReducer {
    /** A word that a line can do without. */
    private static final Pattern OPTIONAL =
            Pattern.compile(" (?:capacity=\\S+|warm=\\S+ cold=\\S+|gate|[a-z]+[A-Z]?\\w*=\\w+%?)");

    private static final Pattern TIME = Pattern.compile("(?<=^|until |end )(?=\\d)((?:\\d+h)?(?:\\d+m)?(?:\\d+s)?)");

    private static final Pattern NEEDED = Pattern.compile("settings |region default |end ");

    private final Predicate<Case> property;
    private int left;

    private CaseReducer(Predicate<Case> property, int tries) {
        this.property = property;
        this.left = tries;
    }

    /** The smallest case found that has the property, after this many tries at most. */
    public static Case reduce(Case found, Predicate<Case> property, int tries) {
        CaseReducer reducer = new CaseReducer(property, tries);
        List<String> lines = CaseText.write(found).lines().toList();
        List<String> before;
        // A short case makes all other tries quick.
        lines = reducer.simplerLines(lines, line -> line.startsWith("end "));
        do {
            before = lines;
            for (int size = Math.max(1, lines.size() / 4); size >= 1; size /= 2) {
                lines = reducer.withoutLines(lines, size);
            }
            lines = reducer.simplerLines(lines, line -> true);
        } while (!lines.equals(before) && reducer.left > 0);
        return CaseText.read(String.join("\n", lines));
    }

    private List<String> withoutLines(List<String> lines, int size) {
        List<String> present = lines;
        for (int i = 0; i < present.size(); ) {
            List<String> shorter = new ArrayList<>(present.subList(0, i));
            List<String> removed = present.subList(i, Math.min(i + size, present.size()));
            shorter.addAll(present.subList(i + removed.size(), present.size()));
            // Without these lines, the case would have other settings, not fewer.
            boolean needed =
                    removed.stream().anyMatch(line -> NEEDED.matcher(line).lookingAt());
            if (!needed && keeps(shorter)) {
                present = shorter;
            } else {
                i += size;
            }
        }
        return present;
    }

    private List<String> simplerLines(List<String> lines, Predicate<String> which) {
        List<String> present = new ArrayList<>(lines);
        for (int i = 0; i < present.size(); i++) {
            String line = present.get(i);
            List<String> all = which.test(line)
                    ? Stream.concat(shorter(line), rounder(line)).toList()
                    : List.of();
            for (String simpler : all) {
                present.set(i, simpler);
                if (keeps(present)) {
                    i--;
                    break;
                }
                present.set(i, line);
            }
        }
        return present;
    }

    private static Stream<String> shorter(String line) {
        return OPTIONAL.matcher(line)
                .results()
                .map(word -> line.substring(0, word.start()) + line.substring(word.end()));
    }

    /** Times at full hours, tens of minutes, minutes or tens of seconds. */
    private static Stream<String> rounder(String line) {
        List<String> variants = new ArrayList<>();
        Matcher time = TIME.matcher(line);
        while (time.find()) {
            long t = CaseText.seconds(time.group(1));
            if (line.startsWith("end ") && t >= 600) {
                variants.add("end " + CaseText.time(t / 2 / 60 * 60));
                variants.add("end " + CaseText.time(t * 4 / 5 / 60 * 60));
            }
            for (long grid : List.of(3_600, 600, 60, 10)) {
                if (t % grid > 0) {
                    variants.add(
                            line.substring(0, time.start()) + CaseText.time(t - t % grid) + line.substring(time.end()));
                }
            }
        }
        return variants.stream();
    }

    private boolean keeps(List<String> lines) {
        if (left <= 0) {
            return false;
        }
        left--;
        try {
            return property.test(CaseText.read(String.join("\n", lines)));
        } catch (IllegalArgumentException invalid) {
            return false;
        }
    }
}
