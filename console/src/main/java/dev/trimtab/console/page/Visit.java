package dev.trimtab.console.page;

import dev.trimtab.console.action.Action;
import dev.trimtab.console.api.Answer;
import dev.trimtab.console.api.Answers;
import dev.trimtab.console.api.Api;
import dev.trimtab.console.api.Input;
import dev.trimtab.console.api.Request;
import dev.trimtab.console.api.Words;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One request of a person who has signed in. */
public final class Visit {
    private final Api api;
    private final Answers.Session session;
    private final String formKey;
    private final Input input;
    private final Instant now;
    private @Nullable Answer<Answers.Overview> overview;

    public Visit(Api api, Answers.Session session, String formKey, Input input, Instant now) {
        this.api = api;
        this.session = session;
        this.formKey = formKey;
        this.input = input;
        this.now = now;
    }

    public Api api() {
        return api;
    }

    public Answers.Session session() {
        return session;
    }

    /** Each form that changes something must contain it. */
    public String formKey() {
        return formKey;
    }

    /** Tells the next page that an action was done. A link from somebody else cannot claim that. */
    public String mark(Action done) {
        return done.word() + "." + Integer.toHexString(formKey.hashCode());
    }

    public Input input() {
        return input;
    }

    public Instant now() {
        return now;
    }

    /** Every page says whether something is wrong. */
    public Answer<Answers.Overview> overview() {
        if (overview == null) {
            overview = api.read(Request.get("overview").with("limit", 0), Answers.Overview.class);
        }
        return overview;
    }

    /** The overview, if the API gave one. */
    public Optional<Answers.Overview> known() {
        return overview().value();
    }

    /** As a sentence, in which no line breaks before a unit. */
    public String say(String text) {
        return Words.sentence(text, now).replaceAll("(?<=\\d) (?=%|UTC)", "\u00a0");
    }

    public String time(Instant at) {
        return Words.time(at, now);
    }
}
