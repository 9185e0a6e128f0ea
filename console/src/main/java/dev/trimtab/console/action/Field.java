package dev.trimtab.console.action;

import java.util.List;

/**
 * A field of a form.
 *
 * @param hint may be empty
 * @param usual its value at first; may be empty
 * @param options for {@link Type#CHOICE}
 */
public record Field(String name, String label, String hint, Type type, Need need, String usual, List<Option> options) {
    /** The value of a checkbox that is set. */
    public static final String CHECKED = "on";

    public enum Type {
        /** A name, a duration or the like, which a phone must not correct. */
        WORD,
        SENTENCE,
        NUMBER,
        DATE,
        CHOICE,
        CHECKBOX
    }

    public enum Need {
        REQUIRED,
        OPTIONAL,
        /** Behind "More options". */
        RARE
    }

    public record Option(String value, String label) {}

    static Field of(String name, String label, Type type, Need need) {
        return new Field(name, label, "", type, need, "", List.of());
    }

    static Field choice(String name, String label, List<Option> options) {
        return new Field(name, label, "", Type.CHOICE, Need.REQUIRED, "", options);
    }

    Field hint(String text) {
        return new Field(name, label, text, type, need, usual, options);
    }

    Field usually(String value) {
        return new Field(name, label, hint, type, need, value, options);
    }
}
