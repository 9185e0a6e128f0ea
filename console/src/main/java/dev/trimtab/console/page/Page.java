package dev.trimtab.console.page;

import dev.trimtab.console.api.Words;

/** A page for people who have signed in. {@code page.jte} selects its template. */
public sealed interface Page
        permits NowPage,
                NamePage,
                InForcePage,
                TimelinePage,
                DrillsPage,
                DrillPage,
                AgentsPage,
                HandoverPage,
                FormPage,
                ReviewPage {
    default String title() {
        return switch (this) {
            case NowPage now -> "Now";
            case NamePage name -> Words.name(name.name().name());
            case InForcePage inForce -> "In force";
            case TimelinePage timeline -> "Timeline";
            case DrillsPage drills -> "Drills";
            case DrillPage drill -> Words.drill(drill.run().drill());
            case AgentsPage vantages -> "Agents and providers";
            case HandoverPage handover -> "Handover";
            case FormPage form -> form.form().title();
            case ReviewPage review -> review.effect().question();
        };
    }

    /** Its entry in the navigation; empty when it has none. */
    default String tab() {
        return switch (this) {
            case NowPage now -> "./";
            case InForcePage inForce -> "in-force";
            case TimelinePage timeline -> "timeline";
            case DrillsPage drills -> "drills";
            case DrillPage drill -> "drills";
            case AgentsPage vantages -> "vantages";
            case NamePage name -> "";
            case HandoverPage handover -> "";
            case FormPage form -> "";
            case ReviewPage review -> "";
        };
    }

    /** Whether it updates itself. What a person enters or confirms must not change under their finger. */
    default boolean live() {
        return !(this instanceof FormPage || this instanceof ReviewPage);
    }
}
