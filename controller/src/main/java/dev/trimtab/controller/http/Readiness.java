package dev.trimtab.controller.http;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.status.ActiveProblems;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Whether this controller is ready, and its problems. A follower, a controller without a quorum and one with an old
 * configuration are ready too: if the load balancer removed them, operators could not reach the API.
 */
@JsonPropertyOrder("ready")
record Readiness(
        State state,
        @JsonProperty("leading") boolean leading,
        @JsonProperty("problems") List<String> problems) {
    enum State {
        READY,
        /** No configuration or no round yet. */
        STARTING
    }

    static Readiness of(Optional<RoundView> view, List<String> troubles) {
        List<String> problems = new ArrayList<>(troubles);
        if (view.isEmpty()) {
            problems.add("the first round has not finished");
            return new Readiness(State.STARTING, false, problems);
        }
        // Those of single names are in the overview, which needs a token.
        ActiveProblems.ofAgentsAndProviders(view.get()).forEach(problem -> problems.add(problem.sentence()));
        return new Readiness(State.READY, view.get().lease().isPresent(), problems);
    }

    @JsonProperty("ready")
    boolean ready() {
        return state == State.READY;
    }
}
