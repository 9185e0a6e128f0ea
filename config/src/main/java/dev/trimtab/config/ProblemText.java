package dev.trimtab.config;

import dev.trimtab.environment.NearestWord;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Formats values in problem messages and suggests similar known words. */
public final class ProblemText {
    /** Keeps a message readable on one line of a terminal. */
    private static final int SHOWN_CHARACTERS_MAX = 60;

    private ProblemText() {}

    /** Quotes a value, and names a character in it that looks like an ordinary space or like nothing. */
    public static String quoted(String text) {
        String shown = text.length() <= SHOWN_CHARACTERS_MAX ? text : text.substring(0, SHOWN_CHARACTERS_MAX) + "…";
        StringBuilder safe = new StringBuilder("'");
        shown.codePoints().forEach(point -> safe.appendCodePoint(Character.isISOControl(point) ? '?' : point));
        return safe.append('\'')
                .append(LookalikeCharacters.unusualCharacter(text))
                .toString();
    }

    /** " (did you mean 'x'?)", or an empty text. */
    public static String didYouMean(String word, Collection<String> known) {
        return nearest(word, known)
                .map(near -> " (did you mean '" + near + "'?)")
                .orElse("");
    }

    /**
     * The most similar known word, with at most a third of its characters changed; the first one of equally similar
     * words.
     */
    static Optional<String> nearest(String word, Collection<String> known) {
        return NearestWord.of(word, known);
    }

    public static String oneOf(Collection<String> known) {
        return known.isEmpty() ? "none is configured" : "expected one of " + String.join(", ", List.copyOf(known));
    }
}
