package dev.trimtab.operations.status;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.text.Sentence;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What an operator can do about a problem: a command, or an instruction where no command helps. */
public sealed interface Remedy {
    /** How long an intervention lasts that is started because of a problem. */
    String TTL = "1h";

    /** The reason of such an intervention. */
    String REASON = "incident";

    /** Names in one command. More have a common cause, which probably concerns the others soon. */
    int NAMES_MAX = 5;

    /** The same for a problem of some names in some regions. */
    default Remedy in(RoundView round, Set<SteeredName> names, Set<RegionId> regions) {
        return this;
    }

    /** The regions, or none when these are all regions of the names. */
    private static Set<RegionId> some(RoundView round, Set<SteeredName> names, Set<RegionId> regions) {
        return names.stream()
                        .flatMap(name -> Optional.ofNullable(round.names().get(name)).stream())
                        .allMatch(name -> regions.containsAll(name.regions()))
                ? Set.of()
                : new TreeSet<>(regions);
    }

    /** The command, ready to run; empty when there is none. */
    String command();

    /** When to use the command, or what to do without one; may be empty. */
    default String condition() {
        return "";
    }

    /** Whether it helps only the name in the command. */
    default boolean ofOneName() {
        return false;
    }

    /** Whether the command moves users away from one CDN, or to one. */
    default boolean movesUsers() {
        return false;
    }

    /** The command and its condition, such as {@code trimtab pin … --reason incident, if edge-b works}. */
    default String text() {
        return command() + (command().isEmpty() || condition().isEmpty() ? "" : ", ") + condition();
    }

    /** Ends a drain, pin, freeze or release. */
    record End(Intervention intervention, String condition) implements Remedy {
        @Override
        public String command() {
            String verb = switch (intervention) {
                case Intervention.Drain drain -> "undrain";
                case Intervention.Pin pin -> "unpin";
                case Intervention.Freeze freeze ->
                    switch (freeze.scope()) {
                        case WRITES, WEIGHTS -> "resume";
                        case EVERYTHING, RETURNS, DRILLS -> "unfreeze";
                    };
            };
            return "trimtab " + verb + " " + intervention.id();
        }
    }

    /** Ends a drill, and with it the interventions that it started. */
    record AbortDrill(String run, String condition) implements Remedy {
        @Override
        public String command() {
            return "trimtab drill abort " + run;
        }
    }

    /** Approves a plan that waits. */
    record Approve(SteeredName name, String digest) implements Remedy {
        @Override
        public String command() {
            return "trimtab approve " + name.withoutDot() + " " + digest;
        }

        @Override
        public boolean ofOneName() {
            return true;
        }
    }

    /**
     * Moves users away from a CDN. An operator needs no quorum for that.
     *
     * @param names only these; empty for all names of the CDN
     * @param regions only these; empty for all regions
     * @param overriddenRule the safety rule that would stop it; empty when none does
     */
    record Drain(CdnId cdn, List<SteeredName> names, List<RegionId> regions, String overriddenRule, String condition)
            implements Remedy {
        Drain(CdnId cdn, String overriddenRule, String condition) {
            this(cdn, List.of(), List.of(), overriddenRule, condition);
        }

        @Override
        public String command() {
            StringBuilder scope = new StringBuilder();
            names.forEach(name -> scope.append(" --name ").append(name.withoutDot()));
            regions.forEach(region -> scope.append(" --region ").append(region));
            return "trimtab drain " + cdn + scope + " --ttl " + TTL + " --reason " + REASON
                    + (overriddenRule.isEmpty() ? "" : " --override-rule " + overriddenRule);
        }

        @Override
        public boolean movesUsers() {
            return true;
        }

        @Override
        public Remedy in(RoundView round, Set<SteeredName> names, Set<RegionId> regions) {
            // The round may be about some names only, but a drain concerns all that are configured.
            boolean others = round.spec().names().values().stream()
                    .anyMatch(name ->
                            !names.contains(name.name()) && name.target(cdn).isPresent());
            return new Drain(
                    cdn,
                    others && names.size() <= NAMES_MAX ? List.copyOf(names) : List.of(),
                    List.copyOf(some(round, names, regions)),
                    overriddenRule,
                    condition);
        }
    }

    /**
     * Sends all users of a name to one CDN.
     *
     * @param region only the users of this region; empty for all regions
     */
    record Pin(SteeredName name, CdnId cdn, Optional<RegionId> region, String condition) implements Remedy {
        @Override
        public String command() {
            return "trimtab pin " + name.withoutDot() + " " + cdn + "=100"
                    + region.map(only -> " --region " + only).orElse("") + " --ttl " + TTL + " --reason " + REASON;
        }

        @Override
        public Remedy in(RoundView round, Set<SteeredName> names, Set<RegionId> regions) {
            Set<RegionId> some = some(round, names, regions);
            return new Pin(
                    name,
                    cdn,
                    region.or(
                            () -> some.stream().filter(any -> some.size() == 1).findFirst()),
                    condition);
        }

        @Override
        public boolean movesUsers() {
            return true;
        }

        @Override
        public boolean ofOneName() {
            return true;
        }
    }

    /** Shows the records of others, and asks whether to replace them. */
    record Adopt(SteeredName name, String condition) implements Remedy {
        @Override
        public String command() {
            return "trimtab adopt " + name.withoutDot();
        }

        @Override
        public boolean ofOneName() {
            return true;
        }

        @Override
        public Remedy in(RoundView round, Set<SteeredName> names, Set<RegionId> regions) {
            if (names.size() <= NAMES_MAX) {
                return new Look(
                        names.stream()
                                .map(SteeredName::withoutDot)
                                .collect(Collectors.joining(" ", "trimtab adopt ", "")),
                        condition);
            }
            // The option leaves out observed names for which no write was ever tried.
            boolean all = names.stream()
                    .flatMap(one -> Optional.ofNullable(round.names().get(one)).stream())
                    .allMatch(NameView::foreign);
            return all ? new Look("trimtab adopt --all", condition) : new Adopt(name, Sentence.OR_FROM_FILE.text());
        }
    }

    /** A command that shows more and changes nothing. */
    record Look(String command, String condition) implements Remedy {
        Look(String command) {
            this(command, "");
        }

        static Look explain(SteeredName name) {
            return new Look("trimtab explain " + name.withoutDot());
        }
    }

    /**
     * A page with the steps to take. Every controller serves it without a token.
     *
     * @param first the first step; may be empty
     */
    record Runbook(String page, String first) implements Remedy {
        Runbook(String page) {
            this(page, "");
        }

        @Override
        public String command() {
            return "";
        }

        @Override
        public String condition() {
            return (first.isEmpty() ? "" : first + "; ") + "see runbook " + page + " (/runbooks/" + page
                    + " at any controller)";
        }
    }

    /** No command helps. */
    record Advice(String condition) implements Remedy {
        @Override
        public String command() {
            return "";
        }
    }
}
