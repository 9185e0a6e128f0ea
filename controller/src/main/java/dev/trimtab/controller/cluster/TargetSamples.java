package dev.trimtab.controller.cluster;

import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.link.message.TargetSample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The newest sample of each host at each target. All samples come from the same agent while it reports, so that they
 * are comparable.
 */
final class TargetSamples {
    /** After this time without a sample, another agent replaces the previous one. */
    private static final Duration OLD = Duration.ofHours(13);

    private final Map<TargetId, List<TargetSample>> byTarget = new ConcurrentHashMap<>();
    private volatile Set<TargetId> sorryPages = Set.of();

    /** Ignores failures of targets that have a verdict, which depends on more than one agent. */
    void add(TargetSample sample) {
        if (sample.failure().isPresent() && !sorryPages.contains(sample.target())) {
            return;
        }
        byTarget.merge(sample.target(), List.of(sample), (known, one) -> with(known, sample));
    }

    private static List<TargetSample> with(List<TargetSample> known, TargetSample sample) {
        List<TargetSample> next = new ArrayList<>();
        boolean useNew = true;
        for (TargetSample old : known) {
            boolean sameHost = old.host().equals(sample.host());
            boolean stays = sameHost
                    && (old.vantage().compareTo(sample.vantage()) < 0 || hidesPage(old, sample))
                    && sample.at().isBefore(old.at().plus(OLD));
            useNew &= !stays;
            if (!sameHost || stays) {
                next.add(old);
            }
        }
        if (useNew) {
            next.add(sample);
        }
        return List.copyOf(next);
    }

    /** Probes of other kinds than HTTP see no page. */
    private static boolean hidesPage(TargetSample known, TargetSample next) {
        return !known.contentType().isEmpty() && next.contentType().isEmpty();
    }

    /** Removes targets that are no longer configured. */
    void take(Spec spec) {
        sorryPages = spec.names().values().stream()
                .flatMap(name -> name.targets().stream()
                        .filter(target -> spec.cdn(target.cdn()).kind() == CdnKind.STATIC)
                        .map(target -> new TargetId(name.name(), target.cdn())))
                .collect(Collectors.toUnmodifiableSet());
        byTarget.keySet()
                .removeIf(target -> !spec.names().containsKey(target.name())
                        || spec.names().get(target.name()).target(target.cdn()).isEmpty());
    }

    Map<TargetId, List<TargetSample>> all() {
        return Collections.unmodifiableMap(byTarget);
    }
}
