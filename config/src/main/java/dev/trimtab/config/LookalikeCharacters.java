package dev.trimtab.config;

import dev.trimtab.text.Counts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Handles characters that look like others or are invisible: no-break spaces from web pages, typographic quotes from
 * word processors, tabs. YAML treats them as content, so a file that looks correct would be refused.
 */
final class LookalikeCharacters {
    /** A corrected text, and a warning for each replaced character. */
    record Corrected(String text, List<Problem> changes) {}

    private static final String QUOTES = "\"'“”„«»‘’‚‹›";

    /** A value may begin after these characters. */
    private static final String BEFORE_VALUE = ":-,[{?";

    /** What follows a character that belongs to the structure of a line and not to a value. */
    private static final Pattern STRUCTURE_FOLLOWS =
            Pattern.compile("[\\s\\p{Z}\\p{Cf}]*(?:$|[#,:\\]}]|[^,\\[\\]{}#\"']*:(?:[\\s\\p{Z}]|$))");

    private static final Pattern BLOCK_TEXT = Pattern.compile(".*(?:^|[:\\-]\\s)\\s*[|>][-+0-9]*\\s*(?:#.*)?");

    private static final String IGNORED = "ignored";

    private final StringBuilder text = new StringBuilder();
    private final Map<Character, Change> changes = new LinkedHashMap<>();
    private final String tab;
    private int line;
    private char quote;

    private LookalikeCharacters(String tab) {
        this.tab = tab;
    }

    /** Removes invisible characters, surrounding spaces and typographic quotes. */
    static String visible(String typed) {
        StringBuilder seen = new StringBuilder();
        typed.codePoints()
                .filter(point -> !invisible(point))
                .map(point -> Character.isSpaceChar(point) ? ' ' : narrow(point))
                .forEach(seen::appendCodePoint);
        String stripped = seen.toString().strip();
        boolean quoted = stripped.length() > 1
                && QUOTES.indexOf(stripped.charAt(0)) >= 0
                && QUOTES.indexOf(stripped.charAt(stripped.length() - 1)) >= 0;
        return quoted ? stripped.substring(1, stripped.length() - 1).strip() : stripped;
    }

    /** Converts a full-width character, as typed with Chinese and Japanese keyboards, to ASCII. */
    private static int narrow(int point) {
        return point > 0xFF00 && point < 0xFF5F ? point - 0xFEE0 : point;
    }

    /** Formats a character as {@code no-break space (U+00A0)}. */
    static String named(int point) {
        String name = Character.getName(point);
        String code = String.format(Locale.ROOT, "U+%04X", point);
        return name == null ? "character " + code : name.toLowerCase(Locale.ROOT) + " (" + code + ")";
    }

    /**
     * Replaces unusual spaces and quotes outside of values. Values, comments and text blocks are not changed.
     * Empty when there is nothing to replace.
     */
    static Optional<Corrected> corrected(String yaml) {
        if (yaml.chars().noneMatch(character -> character == '\t' || character > 127)) {
            return Optional.empty();
        }
        List<String> lines = yaml.lines().toList();
        boolean spaces = lines.stream().anyMatch(line -> line.startsWith(" ") && !line.isBlank());
        // Lines indented with spaces and lines indented with tabs have no defined nesting.
        LookalikeCharacters reading = new LookalikeCharacters(spaces ? "\t" : "  ");
        int blockIndent = Integer.MAX_VALUE;
        for (String line : lines) {
            reading.line++;
            int indent = line.length() - line.stripLeading().length();
            if (indent > blockIndent || (blockIndent < Integer.MAX_VALUE && line.isBlank())) {
                reading.text.append(line).append('\n');
                continue;
            }
            reading.line(line);
            boolean block = reading.quote == 0 && BLOCK_TEXT.matcher(line).matches();
            blockIndent = block ? indent : Integer.MAX_VALUE;
        }
        return reading.changes.isEmpty()
                ? Optional.empty()
                : Optional.of(new Corrected(
                        reading.text.toString(),
                        reading.changes.values().stream().map(Change::warning).toList()));
    }

    private void line(String typed) {
        int start = text.length();
        char last = ':';
        for (int i = 0; i < typed.length(); i++) {
            char next = typed.charAt(i);
            boolean begins = BEFORE_VALUE.indexOf(last) >= 0;
            if (quote != 0) {
                text.append(next);
                if (next == '\\' && quote == '"' && i + 1 < typed.length()) {
                    text.append(typed.charAt(++i));
                } else if (next == quote) {
                    quote = 0;
                }
                last = next;
            } else if (next == '#' && (text.length() == start || text.charAt(text.length() - 1) == ' ')) {
                text.append(typed, i, typed.length());
                break;
            } else if (next == '\t') {
                boolean indents = text.substring(start).isBlank() && !typed.isBlank();
                text.append(indents ? tab : " ");
                if (!indents || !tab.equals("\t")) {
                    changed(next, i, "read as a space");
                }
            } else if (unusual(next)
                    && !begins
                    && !STRUCTURE_FOLLOWS.matcher(typed.substring(i + 1)).lookingAt()) {
                text.append(next);
            } else if (next > 127 && Character.isSpaceChar(next)) {
                text.append(' ');
                changed(next, i, "read as a space");
            } else if (invisible(next)) {
                // A byte-order mark at the start of a file is allowed.
                if (line > 1 || i > 0) {
                    changed(next, i, IGNORED);
                }
            } else if (next > 127 && begins && QUOTES.indexOf(next) >= 0) {
                i = rounded(typed, i);
                last = '"';
            } else {
                if (begins && (next == '"' || next == '\'')) {
                    quote = next;
                }
                text.append(next);
                last = next == ' ' ? last : next;
            }
        }
        text.append('\n');
    }

    /** Reads a value in typographic quotes as one in straight quotes. Returns the index of its end. */
    private int rounded(String typed, int from) {
        int to = from + 1;
        while (to < typed.length() && (typed.charAt(to) < 128 || QUOTES.indexOf(typed.charAt(to)) < 0)) {
            to++;
        }
        if (to == typed.length()) {
            text.append(typed.charAt(from));
            return from;
        }
        text.append('\'')
                .append(typed.substring(from + 1, to).replace("'", "''"))
                .append('\'');
        changed(typed.charAt(from), from, "read as a straight quote");
        return to;
    }

    private void changed(char what, int index, String how) {
        changes.merge(what, new Change(what, line, index + 1, how, 1), (first, further) -> first.again());
    }

    /** A character that was replaced or ignored: its first position and the number of its occurrences. */
    private record Change(char what, int line, int column, String how, int times) {
        Change again() {
            return new Change(what, line, column, how, times + 1);
        }

        Problem warning() {
            return new Problem(
                    Problem.Severity.WARNING,
                    "",
                    line,
                    "the " + (what == '\t' ? "tab" : named(what)) + " in column " + column + " is " + how
                            + (how.equals(IGNORED) ? "; delete it" : "; replace it")
                            + (times == 1 ? "" : " here and in " + Counts.of(times - 1, "more place")));
        }
    }

    /** Describes a character in a value that is invisible or easily mistaken; empty when there is none. */
    static Optional<String> suspiciousCharacter(String value) {
        if (value.isEmpty() || value.chars().allMatch(character -> character < 128)) {
            return Optional.empty();
        }
        char first = value.charAt(0);
        char last = value.charAt(value.length() - 1);
        if (value.length() > 1
                && first > 127
                && last > 127
                && QUOTES.indexOf(first) >= 0
                && QUOTES.indexOf(last) >= 0) {
            return Optional.of("the quotes " + first + " and " + last
                    + " are part of the value. If that is not intended, use straight quotes");
        }
        return value.chars()
                .filter(point -> invisible(point)
                        || (point > 127 && Character.isSpaceChar(point) && (point == first || point == last)))
                .boxed()
                .findFirst()
                .map(point -> "contains an invisible " + named(point) + " as character " + (value.indexOf(point) + 1)
                        + ". If that is not intended, delete it");
    }

    /** Describes the first unusual space or invisible character of a refused value; empty when there is none. */
    static String unusualCharacter(String value) {
        return value.codePoints()
                .filter(LookalikeCharacters::unusual)
                .mapToObj(point -> " (with a " + named(point) + " as character " + (value.indexOf(point) + 1) + ")")
                .findFirst()
                .orElse("");
    }

    private static boolean unusual(int point) {
        return invisible(point) || (point > 127 && Character.isSpaceChar(point));
    }

    private static boolean invisible(int point) {
        return Character.getType(point) == Character.FORMAT;
    }
}
