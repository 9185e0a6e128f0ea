package dev.trimtab.core.name;

import java.util.Comparator;

/** Identifies a target: one CDN of one steered name. Health and verdicts are per target. */
public record TargetId(SteeredName name, CdnId cdn) implements Comparable<TargetId> {
    private static final Comparator<TargetId> ORDER =
            Comparator.comparing(TargetId::name).thenComparing(TargetId::cdn);

    @Override
    public int compareTo(TargetId other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return name + "/" + cdn;
    }
}
