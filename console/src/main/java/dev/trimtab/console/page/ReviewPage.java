package dev.trimtab.console.page;

import dev.trimtab.console.action.Action;
import dev.trimtab.console.action.Effect;
import dev.trimtab.console.action.Field;
import dev.trimtab.console.api.Refusal;
import java.util.List;
import java.util.UUID;

/**
 * The dry run of an action, and its one question.
 *
 * @param once makes a second click on the button harmless
 * @param refusal why the last attempt has failed; may be empty
 */
public record ReviewPage(FormPage entered, Effect effect, String once, String refusal) implements Page {
    /** The form again, when the API refuses the dry run. */
    public static Page read(Visit visit, String refusal) {
        FormPage entered = FormPage.read(visit, "");
        try {
            Effect effect = Effect.of(entered.action(), entered.input(), visit.api(), visit.now());
            // After an attempt whose result is unknown, the next one must not make a second change.
            String once = !refusal.isEmpty() && visit.input().has("once")
                    ? visit.input().text("once")
                    : UUID.randomUUID().toString();
            return new ReviewPage(entered, effect, once, refusal);
        } catch (Refusal refused) {
            return new FormPage(
                    entered.action(),
                    entered.form(),
                    entered.input(),
                    refusal.isEmpty() ? refused.sentence() : refusal);
        }
    }

    /** The settings that the question does not name, as label and value. */
    public List<String> settings() {
        return entered.form().fields().stream()
                .filter(field -> field.need() == Field.Need.RARE || action() == Action.DRILL)
                .filter(field -> entered.input().has(field.name()))
                .map(field -> field.label() + ": " + entered.input().text(field.name()))
                .toList();
    }

    public Action action() {
        return entered.action();
    }
}
