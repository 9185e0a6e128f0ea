package dev.trimtab.controller.http;

import dev.trimtab.config.VantageEdit;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.link.message.KeyPem;
import dev.trimtab.store.Configurations.Revision;
import java.util.Optional;

/**
 * The entries of vantages in the configuration: adds one through the API, or says what to write into the file. Methods
 * block.
 */
final class VantageEntries {
    private final ApiPorts ports;
    private final ConfigRoutes configs;

    VantageEntries(ApiPorts ports) {
        this.ports = ports;
        this.configs = new ConfigRoutes(ports);
    }

    private Optional<VantageSpec> declared(VantageId vantage) {
        return Optional.ofNullable(ports.vantageInfo().declared().get().get(vantage));
    }

    /**
     * Adds a vantage if the API manages the configuration.
     *
     * @return what the operator should know about the entry; empty if it was there already
     */
    Optional<String> add(VantageSpec added, String actor) {
        if (ports.configurations().isEmpty()) {
            return missing(added);
        }
        Revision current = configs.current();
        return switch (VantageEdit.of(current.text(), added)) {
            case VantageEdit.Result.Present present -> Optional.empty();
            case VantageEdit.Result.Refused refused ->
                throw new ApiProblem(ApiProblem.Code.VALIDATION_FAILED, refused.why());
            case VantageEdit.Result.Edited edited -> {
                var proposal =
                        new ConfigRoutes.Proposal(edited.text(), "vantage " + added.id() + " joins", current.number());
                Revision next = configs.apply(proposal, actor, Optional.empty()).revision();
                yield Optional.of(
                        "Revision " + next.number() + " of the configuration has vantage " + added.id() + ".");
            }
        };
    }

    /** Whether the configuration in force, or a newer one that the API manages, lacks this vantage. */
    boolean lacks(VantageSpec vantage) {
        return declared(vantage.id()).isEmpty()
                || ports.configurations()
                        .flatMap(api -> api.kept().newest())
                        .filter(newest -> VantageEdit.of(newest.text(), vantage) instanceof VantageEdit.Result.Edited)
                        .isPresent();
    }

    /** What to do if the configuration lacks this vantage. */
    Optional<String> missing(VantageSpec vantage) {
        return declared(vantage.id()).isPresent()
                ? Optional.empty()
                : Optional.of("The configuration has no vantage " + vantage.id()
                        + " yet. Its reports count when `vantages`"
                        + ports.edits()
                                .source()
                                .map(source -> " in " + source.file())
                                .orElse("")
                        + " has this item, with the AS number of its network:\n  - " + VantageEdit.item(vantage));
    }

    /** Whether the reports of a vantage count that signs with this key, and what to do otherwise. */
    String whetherReportsCount(VantageId vantage, String publicKey) {
        Optional<String> configured =
                declared(vantage).flatMap(VantageSpec::publicKey).map(key -> KeyPem.base64(KeyPem.readBase64(key)));
        if (configured.isEmpty()
                && ports.enrolling().filter(one -> one.keys().isEmpty()).isPresent()) {
            return "Its reports count as soon as vantage " + vantage
                    + " has this publicKey in the configuration of each"
                    + " controller, because the controllers have separate stores.";
        }
        return declared(vantage)
                .map(entry -> configured.filter(key -> !key.equals(publicKey)).isPresent()
                        ? "The configuration has another publicKey for vantage " + vantage
                                + ", so the reports of this machine are refused: remove that publicKey, or replace it."
                        : "Its reports count for " + entry.network() + ".")
                .orElseGet(() -> "Its reports count as soon as the configuration has vantage " + vantage + ".");
    }
}
