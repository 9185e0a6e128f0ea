package dev.trimtab.console.page;

import dev.trimtab.console.api.Answers;
import dev.trimtab.console.api.Request;
import java.util.List;

/** One run as it goes on. */
public record DrillPage(Answers.DrillRun run) implements Page {
    /** The stages of a drill with real users. */
    public static final List<String> STAGES =
            List.of("accepted", "draining", "holding", "restoring", "verifying", "ended");

    public static DrillPage read(Visit visit) {
        return new DrillPage(visit.api()
                .read(Request.get("drill-runs", visit.input().text("id")), Answers.DrillRun.class)
                .get());
    }

    /** A real failover is only recorded. */
    public boolean controllable() {
        return !run.ended() && !run.drill().kind().equals("real-failover");
    }

    public boolean movesUsers() {
        return !run.before().equals(run.during());
    }
}
