package dev.trimtab.config;

import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.text.Counts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds out what users would lose through an edited configuration file. The file may have been read while it was half
 * written, and half a file can be valid. So an operator must confirm every removal.
 */
public final class ConfigEdit {
    /** A message lists at most this many losses and gives the number of the others. */
    private static final int LISTED_MAX = 5;

    private ConfigEdit() {}

    /** A configuration with the text that it was read from. */
    public record Version(Spec spec, String text) {}

    /**
     * Lists removed names, removed targets that have users, and the loss of the end of the file.
     *
     * @param holdsUsers whether a target is published with a share; true when unknown
     * @return empty when the edit can be applied at once
     */
    public static List<String> losses(Version inForce, Version edited, Predicate<TargetId> holdsUsers) {
        List<String> losses = new ArrayList<>();
        inForce.spec.names().forEach((name, before) -> {
            NameSpec after = edited.spec.names().get(name);
            if (after == null) {
                losses.add(name.withoutDot());
                return;
            }
            before.targets().stream()
                    .map(target -> new TargetId(name, target.cdn()))
                    .filter(target -> after.target(target.cdn()).isEmpty() && holdsUsers.test(target))
                    .forEach(target -> losses.add("target " + target.cdn() + " of " + name.withoutDot()));
        });
        if (losses.isEmpty() && cut(inForce, edited)) {
            losses.add("everything after line "
                    + edited.text.stripTrailing().lines().count());
        }
        return List.copyOf(losses);
    }

    /**
     * Whether the edited text is the beginning of the old one. A truncated file can also change a last weight or
     * settings after the names.
     */
    private static boolean cut(Version inForce, Version edited) {
        return inForce.text.startsWith(edited.text.stripTrailing()) && !edited.spec.sameSettings(inForce.spec);
    }

    /**
     * Adds a warning for each name that is published with another record type. A file alone does not show this.
     *
     * @param view of the running controller; empty before its first round
     */
    public static ConfigResult withTypeWarnings(ConfigResult reading, Optional<RoundView> view) {
        if (!(reading instanceof ConfigResult.Good good) || view.isEmpty()) {
            return reading;
        }
        return good.with(good.spec().names().values().stream()
                .flatMap(name -> Optional.ofNullable(view.get().names().get(name.name()))
                        .flatMap(published -> otherType(name, published))
                        .stream())
                .toList());
    }

    private static Optional<Problem> otherType(NameSpec name, NameView published) {
        return published.syncStatuses().values().stream()
                .filter(status -> name.providers().contains(status.provider()))
                // Once a provider has refused the new type, our records are noted as replaced.
                .flatMap(status -> status.held().or(status::replaced).stream())
                .filter(records -> records.type() != name.type())
                .findFirst()
                .map(records -> new Problem(
                        Problem.Severity.WARNING,
                        "",
                        0,
                        name.name().withoutDot() + " is published with type " + records.type()
                                + ", but this configuration needs " + name.type()
                                + ". At most providers, this blocks every write of the name, also failovers. Keep `type`"
                                + " and the kind of its targets' addresses, or remove and retire the name first"));
    }

    /** The first losses, and the number of the others, for a message. */
    public static String listed(List<String> losses) {
        return Counts.first(LISTED_MAX, losses);
    }
}
