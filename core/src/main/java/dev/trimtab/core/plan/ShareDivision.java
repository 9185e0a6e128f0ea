package dev.trimtab.core.plan;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.intervention.Interventions;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import java.util.Optional;

/**
 * How shares can be divided, as supported by every provider of a name.
 *
 * <p>If one provider holds only one answer, the whole name is planned that way. The plan then says what DNS really
 * answers, and users get the same answer from every provider.
 *
 * <p>Such providers are supported because a failover needs no weights. To imitate weights by changing the record often
 * would be a random choice with many writes.
 */
public enum ShareDivision {
    /** Any division by weights. */
    WEIGHTS,
    /**
     * One target at a time. A failover moves all users at once; a return does, too, after the hold-down. The target
     * with the largest weight gets the users; of equal ones, the first by name.
     */
    ONE_OF,
    /** Only some providers hold one answer. Plans are made as for {@link #ONE_OF}, but a pin can split users at the others. */
    MIXED;

    /** Whether any provider holds one answer. */
    public boolean oneAnswer() {
        return this != WEIGHTS;
    }

    /**
     * The interventions of a name with their real effect. If no provider has weights, the target with a pin's largest share gets all
     * users. Safety rules and alarms then use the shares that DNS serves.
     */
    public Interventions effective(Interventions asked, SteeredName name, Optional<Plan> published) {
        if (this != ONE_OF || !asked.changeSharesOf(name)) {
            return asked;
        }
        return new Interventions(asked.concerning(name).stream()
                .map(one -> one instanceof Intervention.Pin pin ? unsplit(pin, published) : one)
                .toList());
    }

    private static Intervention unsplit(Intervention.Pin pin, Optional<Plan> published) {
        Optional<Shares> present = published.map(plan -> plan.in(pin.region().orElse(RegionId.DEFAULT)));
        // An earlier version has published the split. Its plan does not say which of two equal shares DNS answers.
        if (present.equals(Optional.of(pin.shares()))) {
            return pin;
        }
        Shares answer = pin.shares().singleAnswer(present.orElse(pin.shares()));
        return new Intervention.Pin(pin.id(), pin.name(), pin.region(), answer, pin.claim());
    }
}
