package dev.trimtab.controller.http;

import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.status.NameView;
import io.vertx.ext.web.RoutingContext;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Selects names that have a target at a CDN and in a state, such as all names with an unhealthy target.
 *
 * @param cdn empty for every CDN
 * @param state empty for every state
 * @param search a part of the name or of one of its hosts, in lower case
 */
record NameFilter(Optional<String> cdn, Optional<Verdict.State> state, String search) implements Predicate<NameView> {
    static NameFilter of(RoutingContext request) {
        Optional<Verdict.State> state = Optional.ofNullable(request.request().getParam("state"))
                .map(word -> Verdict.State.valueOf(word.toUpperCase(Locale.ROOT)));
        return new NameFilter(
                Optional.ofNullable(request.request().getParam("cdn")),
                state,
                request.request().getParam("search", "").strip().toLowerCase(Locale.ROOT));
    }

    @Override
    public boolean test(NameView view) {
        return (view.spec().name().value().contains(search)
                        || view.spec().hosts().stream()
                                .anyMatch(host -> host.toString().contains(search)))
                && hasTarget(view);
    }

    private boolean hasTarget(NameView view) {
        return (cdn.isEmpty() && state.isEmpty())
                || view.spec().targets().stream()
                        .map(target -> target.cdn())
                        .filter(id ->
                                cdn.filter(wanted -> !wanted.equals(id.value())).isEmpty())
                        .anyMatch(id -> state.isEmpty() || inState(view, id, state.get()));
    }

    private static boolean inState(NameView view, CdnId cdn, Verdict.State state) {
        return view.regions().stream()
                .anyMatch(region ->
                        NameJson.verdict(view, region, cdn).map(Verdict::state).orElse(Verdict.State.UNKNOWN) == state);
    }
}
