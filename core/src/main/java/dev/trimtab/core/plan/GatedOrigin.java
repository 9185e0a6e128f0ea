package dev.trimtab.core.plan;

import dev.trimtab.core.gate.OriginGate;
import dev.trimtab.core.spec.DetectSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** What probes say about an origin behind a gate. They fail while it is closed, so only those from after it opened count. */
record GatedOrigin(Target origin, OriginGate gate) {
    /** A firewall may need some time after its webhook has answered. */
    private static final Duration PROOF_MIN = Duration.ofMinutes(1);

    /** Empty for a target without a gate. */
    static Optional<GatedOrigin> of(Target target) {
        return Optional.ofNullable(target.situation().gates().get(target.cdn()))
                .map(gate -> new GatedOrigin(target, gate));
    }

    /** Whether it has neither weight nor users, and its probes say nothing about it: its gate is not open, or they have failed since before it opened. */
    boolean hidden() {
        return origin.weight() == 0
                && origin.heldBp() == 0
                && (!(gate instanceof OriginGate.Open open)
                        || (origin.unhealthy() && !origin.verdict().since().isAfter(open.provenAt())));
    }

    /**
     * Whether it began to work long after its gate opened, while all CDNs fail and have no other origin. Such an outage is not remembered,
     * because the origin was {@link #hidden}.
     */
    boolean probablyHadOutage() {
        return gate instanceof OriginGate.Open open
                && origin.verdict().sameUseSince().isAfter(healthyExpectedAt(open.openedAt()))
                && origin.others().allMatch(other -> other.edge() && !other.usable());
    }

    /** Whether its gate has refused or is late, or it is down behind the open gate. Another origin should then be tried. */
    boolean unavailable() {
        return switch (gate) {
            case OriginGate.Closed closed -> awaitsRetry(closed.refusal());
            case OriginGate.Closing closing -> awaitsRetry(closing.refusal());
            case OriginGate.Opening opening ->
                origin.situation().reached(healthyExpectedAt(opening.opened().orElse(opening.since())));
            case OriginGate.Open open ->
                origin.unhealthy() && origin.situation().reached(healthyExpectedAt(open.openedAt()));
        };
    }

    private boolean awaitsRetry(Optional<OriginGate.Refusal> refusal) {
        return refusal.flatMap(last -> origin.situation().pending(last.retryAt()))
                .isPresent();
    }

    /** By then, probes show that a working origin is healthy. */
    private Instant healthyExpectedAt(Instant opened) {
        DetectSpec detect = origin.situation().name().detect();
        return opened.plus(Collections.max(List.of(PROOF_MIN, detect.interval().multipliedBy(detect.rise()))));
    }
}
