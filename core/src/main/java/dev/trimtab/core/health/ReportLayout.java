package dev.trimtab.core.health;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.spec.ProbeSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Position of each check in a report, with its configuration. Computed once and shared by all agents that report on
 * the same list of checks.
 */
final class ReportLayout {
    private static final int[] NONE = {};
    /** Marks a check that decides nothing: it is not configured, or only shows the certificate of a sorry page. */
    static final int NO_TARGET = -1;

    private final Spec spec;
    private final List<CheckId> checks;
    private final ProbeKind[] kinds;
    private final DetectSpec[] detects;
    private final long[] staleMillis;
    private final int[] targets;
    private final @Nullable Answer[] answers;
    private final int[][] ofSameName;
    private final int targetCount;
    private final Map<SteeredName, int[]> positions = new HashMap<>();

    ReportLayout(Spec spec, List<CheckId> checks) {
        this.spec = spec;
        this.checks = checks;
        this.kinds = new ProbeKind[checks.size()];
        this.detects = new DetectSpec[checks.size()];
        this.staleMillis = new long[checks.size()];
        this.targets = new int[checks.size()];
        this.answers = new Answer[checks.size()];
        // Most names have equal settings: share one object.
        Map<DetectSpec, DetectSpec> alike = new HashMap<>();
        Map<TargetId, Integer> targetNumbers = new HashMap<>();
        Map<SteeredName, List<Integer>> byName = new HashMap<>();
        for (int i = 0; i < checks.size(); i++) {
            CheckId check = checks.get(i);
            NameSpec name = spec.names().get(check.target().name());
            kinds[i] = kind(spec, check);
            targets[i] = NO_TARGET;
            CdnId cdn = check.target().cdn();
            answers[i] = name == null
                    ? null
                    : name.target(cdn).map(TargetSpec::answer).orElse(null);
            if (name != null
                    && answers[i] != null
                    && kinds[i].runsOn(spec.cdn(cdn).kind())) {
                detects[i] = alike.computeIfAbsent(name.detect(), detect -> detect);
                staleMillis[i] = name.detect().staleMillis();
                Integer fresh = targetNumbers.size();
                Integer known = targetNumbers.putIfAbsent(check.target(), fresh);
                targets[i] = known == null ? fresh : known;
                byName.computeIfAbsent(name.name(), id -> new ArrayList<>()).add(i);
            }
        }
        this.targetCount = targetNumbers.size();
        byName.forEach((name, list) -> positions.put(
                name,
                list.stream()
                        .sorted(Comparator.comparing(i -> checks.get(i).family()))
                        .mapToInt(Integer::intValue)
                        .toArray()));
        this.ofSameName =
                checks.stream().map(check -> positions(check.target().name())).toArray(int[][]::new);
    }

    private static ProbeKind kind(Spec spec, CheckId check) {
        ProbeSpec probe = spec.probes().get(check.probe());
        return probe == null ? ProbeKind.APPLICATION : probe.kind();
    }

    @SuppressWarnings("ReferenceEquality") // identity is enough: a false negative only costs one more layout
    boolean isOf(Spec other) {
        return spec == other;
    }

    List<CheckId> checks() {
        return checks;
    }

    int size() {
        return checks.size();
    }

    /** The DNS answer of the check's target; empty when the target is not configured. */
    Optional<Answer> answer(int position) {
        return Optional.ofNullable(answers[position]);
    }

    CheckId check(int position) {
        return checks.get(position);
    }

    ProbeKind kind(int position) {
        return kinds[position];
    }

    /** Only for configured checks. */
    DetectSpec detect(int position) {
        return detects[position];
    }

    /** Age in milliseconds at which the newest probe becomes stale. Only for configured checks. */
    long staleMillis(int position) {
        return staleMillis[position];
    }

    /** Number of the check's target in this layout, or {@link #NO_TARGET}. */
    int target(int position) {
        return targets[position];
    }

    int targetCount() {
        return targetCount;
    }

    /** The configured checks of the name to which a check belongs. */
    int[] ofSameName(int position) {
        return ofSameName[position];
    }

    /** Where each check is in an earlier layout, or {@link ReportTime#NOT_FOUND}. */
    int[] positionsIn(ReportLayout earlier) {
        if (checks.equals(earlier.checks)) {
            return IntStream.range(0, size()).toArray();
        }
        Map<CheckId, Integer> before = HashMap.newHashMap(earlier.size());
        for (int i = 0; i < earlier.size(); i++) {
            before.put(earlier.check(i), i);
        }
        return checks.stream()
                .mapToInt(check -> before.getOrDefault(check, ReportTime.NOT_FOUND))
                .toArray();
    }

    /** The configured checks of a name, ordered by address family. */
    int[] positions(SteeredName name) {
        return positions.getOrDefault(name, NONE);
    }
}
