package dev.trimtab.text;

import java.util.Collection;
import java.util.function.Function;
import java.util.stream.Collectors;

/** How a message counts things, and how it shortens a long list of them. */
public final class Counts {
    private Counts() {}

    /** "1 problem", "2 problems". */
    public static String of(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** At most so many items and the number of the others: "a, b and 6 more". */
    public static <T> String first(int most, Collection<T> all, Function<T, String> text) {
        return all.stream().limit(most).map(text).collect(Collectors.joining(", ")) + andMore(all.size() - most);
    }

    public static String first(int most, Collection<String> all) {
        return first(most, all, Function.identity());
    }

    /** " and 6 more"; nothing when no item was left out. */
    public static String andMore(long leftOut) {
        return leftOut > 0 ? " and " + leftOut + " more" : "";
    }
}
