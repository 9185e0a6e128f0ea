package dev.trimtab.console.page;

import dev.trimtab.console.action.Action;
import dev.trimtab.console.action.Field;
import dev.trimtab.console.action.Forms;
import dev.trimtab.console.api.Answers;
import dev.trimtab.console.api.Input;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The form of an action.
 *
 * @param refusal why the dry run has refused the input; may be empty
 */
public record FormPage(Action action, Forms.Form form, Input input, String refusal) implements Page {
    public static FormPage read(Visit visit, String refusal) {
        Input input = Action.entered(visit.input());
        Action action = Action.of(input);
        List<String> cdns = visit.known().map(Answers.Overview::cdns).orElse(List.of());
        return new FormPage(action, Forms.of(action, input, visit.api(), cdns), input, refusal);
    }

    /** The API names its own fields, and people know their labels. */
    public String refusalWithLabels() {
        String text = refusal;
        for (Field field : form.fields()) {
            text = text.replaceAll(
                    "(^|; )" + Pattern.quote(field.name()) + "(?= (must|is) )",
                    "$1" + Matcher.quoteReplacement("“" + field.label() + "”"));
        }
        return text;
    }

    public String value(Field field) {
        return input.has(field.name()) ? input.text(field.name()) : field.usual();
    }

    /** What the link to this form has fixed. */
    public Input hidden() {
        return input.without(form.fields().stream().map(Field::name).toArray(String[]::new));
    }

    public List<Field> usual() {
        return form.fields().stream()
                .filter(field -> field.need() != Field.Need.RARE)
                .toList();
    }

    public List<Field> rare() {
        return form.fields().stream()
                .filter(field -> field.need() == Field.Need.RARE)
                .toList();
    }
}
