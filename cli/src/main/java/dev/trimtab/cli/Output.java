package dev.trimtab.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.trimtab.core.event.PrintableText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;

/** Prints responses: unchanged as JSON or YAML, or as lines and aligned tables. */
final class Output {
    private static final int COLUMNS = 80;

    /** The narrowest column in which sentences are readable. */
    private static final int SENTENCE_COLUMNS_MIN = 32;

    /** A time of the API, which may have nanoseconds. */
    private static final Pattern TIME = Pattern.compile("(\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d)\\.\\d+Z");

    /** A percentage as sentences of the API write it. */
    private static final Pattern PERCENT = Pattern.compile("(\\d) %");

    private final OutputOptions options;
    private final PrintWriter out;
    private final int columns;

    /** Prints each row of a table on one line, for files and other programs. */
    Output(OutputOptions options, PrintWriter out) {
        this(options, out, Integer.MAX_VALUE);
    }

    /** @param columns the width of the terminal; the last cell of a wider row continues on the next lines */
    Output(OutputOptions options, PrintWriter out, int columns) {
        this.options = options;
        this.out = out;
        this.columns = columns;
    }

    /** The output of a command, which at a terminal wraps tables to its width. */
    static Output of(OutputOptions options, CommandSpec command) {
        PrintWriter out = command.commandLine().getOut();
        return options.format == OutputOptions.Format.TABLE
                        && ((TrimtabCli) command.root().userObject()).terminal.isPresent()
                ? new Output(options, out, TerminalWidth.columns())
                : new Output(options, out);
    }

    /** Prints the response if the user selected JSON or YAML, and returns whether it did. */
    boolean printed(JsonNode answer) {
        try {
            switch (options.format) {
                case TABLE -> {
                    return false;
                }
                case JSON ->
                    out.println(
                            new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsString(answer));
                case YAML -> out.print(new ObjectMapper(new YAMLFactory()).writeValueAsString(answer));
            }
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException("a parsed JSON document can be serialized", impossible);
        }
        out.flush();
        return true;
    }

    /** Prints a line while a command is running, unless the user selected JSON or YAML. */
    void progress(String text) {
        if (options.format == OutputOptions.Format.TABLE) {
            line(text);
        }
    }

    void line(String text) {
        out.println(printable(text));
        out.flush();
    }

    /** Prints sentences in lines of at most 80 columns. Lines after the first begin below the text that follows the label. */
    void paragraph(String label, String text) {
        wrapped(label, text, COLUMNS);
    }

    /** Prints a sentence before a table. Empty from a controller of an older version. */
    void summary(String sentence) {
        if (!sentence.isEmpty()) {
            paragraph("", sentence);
            line("");
        }
    }

    private void wrapped(String label, String text, int width) {
        String indent = " ".repeat(label.length());
        StringBuilder line = new StringBuilder(label);
        for (String word : readable(text).split(" ")) {
            if (line.length() + word.length() > width && line.length() > label.length()) {
                out.println(line.toString().stripTrailing());
                line = new StringBuilder(indent);
            }
            line.append(word).append(' ');
        }
        out.println(line.toString().stripTrailing());
        out.flush();
    }

    /** Prints a command to copy. One that does not fit into the line continues on the next, as a shell reads it. */
    void command(String indent, String introduction, String command) {
        String line = indent + printable(introduction);
        if (line.length() + 1 + command.length() > COLUMNS) {
            paragraph(indent, introduction);
            line = indent + " ";
        }
        for (String word : printable(command).split(" ")) {
            if (line.length() + word.length() + " \\".length() >= COLUMNS && !line.isBlank()) {
                out.println(line + " \\");
                line = indent + "   ";
            }
            line += " " + word;
        }
        out.println(line);
        out.flush();
    }

    /** Text for people: times to the second, and percentages that no line break divides. */
    static String readable(String text) {
        return PERCENT.matcher(TIME.matcher(printable(text)).replaceAll("$1Z")).replaceAll("$1%");
    }

    /** Whether a person reads the output as it is printed. */
    boolean atTerminal() {
        return columns < Integer.MAX_VALUE;
    }

    /** Prints the beginning of a row, and a sentence as its last cell. */
    void row(String start, String sentence) {
        String last = readable(sentence);
        if (start.length() + last.length() <= columns) {
            out.println((start + last).stripTrailing());
        } else if (columns - start.length() >= SENTENCE_COLUMNS_MIN) {
            wrapped(start, last, columns);
        } else {
            out.println(start.stripTrailing());
            wrapped("    ", last, columns);
        }
        out.flush();
    }

    /** Prints a table. The first row is the header. A row of one cell is a heading for those below it. */
    void table(List<List<String>> rows) {
        List<List<String>> shown = options.noHeaders ? rows.subList(1, rows.size()) : rows;
        List<Integer> widths = new ArrayList<>();
        for (List<String> row : shown) {
            for (int i = 0; i < row.size() && row.size() > 1; i++) {
                int width = readable(row.get(i)).length();
                if (i == widths.size()) {
                    widths.add(width);
                } else {
                    widths.set(i, Math.max(widths.get(i), width));
                }
            }
        }
        for (List<String> row : shown) {
            StringBuilder start = new StringBuilder();
            for (int i = 0; i < row.size() - 1; i++) {
                String cell = readable(row.get(i));
                start.append(cell).append(" ".repeat(widths.get(i) - cell.length() + 2));
            }
            row(start.toString(), row.getLast());
        }
    }

    /** Converts basis points to percent; returns a dash for an unknown value. */
    static String percent(JsonNode bp) {
        if (!bp.isNumber()) {
            return "-";
        }
        int whole = bp.asInt() / 100;
        int rest = bp.asInt() % 100;
        return rest == 0 ? whole + "%" : String.format(java.util.Locale.ROOT, "%d.%02d%%", whole, rest);
    }

    static String text(JsonNode value) {
        return value.isNull() || value.isMissingNode() ? "-" : value.asText();
    }

    /** Removes control characters, because text from the network must not control the terminal. */
    private static String printable(String text) {
        return PrintableText.line(text);
    }

    /** The width of the user's terminal. */
    private static final class TerminalWidth {
        /** Narrower ones, such as the 0 of a terminal without a size, count as unknown. */
        private static final int COLUMNS_MIN = 40;

        private static final int UNKNOWN = 80;
        private static final Pattern SIZE = Pattern.compile("\\d{1,4} (\\d{1,4})");

        private TerminalWidth() {}

        /** The columns as {@code COLUMNS} or the terminal tells them, or 80. */
        static int columns() {
            return Optional.ofNullable(System.getenv("COLUMNS"))
                    .filter(text -> text.matches("\\d{1,4}"))
                    .or(TerminalWidth::asked)
                    .map(Integer::parseInt)
                    .filter(columns -> columns >= COLUMNS_MIN)
                    .orElse(UNKNOWN);
        }

        private static Optional<String> asked() {
            try {
                Process stty = new ProcessBuilder("stty", "size")
                        .redirectInput(ProcessBuilder.Redirect.INHERIT)
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
                try (BufferedReader answer = stty.inputReader()) {
                    return Optional.ofNullable(answer.readLine())
                            .map(SIZE::matcher)
                            .filter(Matcher::matches)
                            .map(size -> size.group(1));
                }
            } catch (IOException noStty) {
                return Optional.empty();
            }
        }
    }
}
