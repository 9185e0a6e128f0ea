package dev.trimtab.core.status;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.AnswerLayout;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.ReceivedReport;
import dev.trimtab.core.observe.ResolverView;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.VantageSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Reads from the newest reports what the resolvers of the agents answer. Used by one thread. */
public final class ResolverAnswers {
    /** Calculated once for each list of checks. */
    private final Map<VantageId, AnswerLayout> orders = new HashMap<>();

    /** Answers of the resolver of one agent. */
    public record Seen(VantageId vantage, RegionId region, AnswerLayout order, ResolverView view) {
        /** Whether the resolver's answer for the name is known. */
        public boolean answers(SteeredName name) {
            return view.answer(order.place(name)) != ResolverView.UNSEEN;
        }

        /** Whether the resolver's answer contains records. */
        public boolean finds(SteeredName name) {
            return answers(name) && view.answer(order.place(name)) != ResolverView.NOTHING;
        }

        /** The CDN that the resolver answers; empty when the answer is unknown or belongs to no target. */
        public Optional<CdnId> cdn(SteeredName name) {
            int place = order.place(name);
            return place < 0 ? Optional.empty() : ResolverView.cdn(view.answer(place), order.cdns(place));
        }
    }

    /** The answers of all agents with a fresh report. */
    public List<Seen> of(Spec spec, SortedMap<VantageId, ReceivedReport> reports, Instant now) {
        List<Seen> seen = new ArrayList<>();
        reports.forEach((id, received) -> {
            ResolverView view = received.report().resolver();
            VantageSpec vantage = spec.vantages().get(id);
            boolean fresh = !now.isAfter(received.at().plus(RoundView.AgentView.REPORT_AGE_MAX));
            if (vantage != null && fresh && view.size() > 0) {
                seen.add(new Seen(id, vantage.region(), order(id, view.checks()), view));
            }
        });
        return seen;
    }

    @SuppressWarnings("ReferenceEquality") // an equal but different object only costs a repeated calculation
    private AnswerLayout order(VantageId vantage, List<CheckId> checks) {
        AnswerLayout known = orders.get(vantage);
        if (known == null || known.checks() != checks) {
            // Agents with the same checks share the result.
            known = orders.values().stream()
                    .filter(other -> other.checks().equals(checks))
                    .findFirst()
                    .orElseGet(() -> new AnswerLayout(checks));
            orders.put(vantage, known);
        }
        return known;
    }
}
