package dev.trimtab.controller;

import dev.trimtab.controller.cluster.AgentAddresses;
import dev.trimtab.controller.cluster.ClusterFeed;
import dev.trimtab.controller.http.ApiPorts;
import dev.trimtab.core.health.SharedAddresses;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.VantageSpec;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.status.AgentDisagreement;
import dev.trimtab.store.EnrolledKeys;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects what is known about vantages apart from their reports. Passes the configuration to the control loop with the
 * networks that the vantages' addresses show, and to the receivers of reports with the keys that are not in the configuration.
 */
final class KnownAgents implements AutoCloseable {
    /** Often enough, since verdicts last for minutes. Reading all votes of 10 000 names takes milliseconds. */
    private static final Duration COMPARED_EVERY = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(KnownAgents.class);

    private final AgentAddresses addresses;
    private final EnrolledKeys enrolled;
    private final VantageKeyFolder folder;
    private final Consumer<Spec> receivers;
    private final Supplier<Optional<RoundView>> view;
    private final ScheduledExecutorService comparing = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("disagreement").factory());
    private volatile AgentDisagreement disagreement = AgentDisagreement.NONE;
    private Instant compared = Instant.MIN;
    // Guarded by this object's lock, and also passed on under it, so that an older configuration cannot overtake a
    // newer one.
    private Spec declared;
    private Spec effective;
    private Consumer<Spec> reload = none -> {};

    /** @param receivers receives each new configuration, and the current one again when a vantage has a new key */
    KnownAgents(
            Spec declared,
            AgentAddresses addresses,
            EnrolledKeys enrolled,
            VantageKeyFolder folder,
            Consumer<Spec> receivers,
            Supplier<Optional<RoundView>> view) {
        this.declared = declared;
        this.enrolled = enrolled;
        this.folder = folder;
        this.receivers = receivers;
        this.effective = declared;
        this.addresses = addresses;
        this.view = view;
    }

    /**
     * @param loop receives each new configuration, and the current one again when vantages start or stop sharing an
     *     address
     */
    void start(Consumer<Spec> loop) {
        synchronized (this) {
            reload = loop;
        }
        addresses.onChange(this::updateNetworks);
        enrolled.onChange(this::updateKeys);
        updateKeys();
        comparing.scheduleWithFixedDelay(
                this::compareGuarded, COMPARED_EVERY.toMillis(), COMPARED_EVERY.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Takes over a new configuration. */
    synchronized void take(Spec next) {
        declared = next;
        updateKeys();
        effective = SharedAddresses.mergeNetworks(next, addresses.all());
        reload.accept(effective);
    }

    private synchronized void updateKeys() {
        receivers.accept(withKeys());
    }

    /** The configuration with a key for each vantage: its own, or else that in the folder, or else that of its enrolment. */
    synchronized Spec withKeys() {
        return withKeys(withKeys(declared, folder.byVantage()), enrolled.byVantage());
    }

    private static Spec withKeys(Spec spec, Map<String, String> keys) {
        TreeMap<VantageId, VantageSpec> vantages = new TreeMap<>(spec.vantages());
        vantages.replaceAll((id, vantage) -> new VantageSpec(
                id,
                vantage.region(),
                vantage.network(),
                vantage.publicKey().or(() -> Optional.ofNullable(keys.get(id.value())))));
        return spec.with(vantages);
    }

    private synchronized void updateNetworks() {
        Spec now = SharedAddresses.mergeNetworks(declared, addresses.all());
        if (!now.vantages().equals(effective.vantages())) {
            effective = now;
            reload.accept(now);
        }
    }

    private synchronized Spec declared() {
        return declared;
    }

    /** Catches exceptions, because they would silently end the schedule. */
    private void compareGuarded() {
        try {
            if (folder.changed()) {
                updateKeys();
            }
            compare();
        } catch (RuntimeException bug) {
            LOG.error("Reading the vantages' keys or comparing their votes failed: {}", bug.toString(), bug);
        }
    }

    private void compare() {
        view.get().filter(round -> round.at().isAfter(compared)).ifPresent(round -> {
            List<Verdict> verdicts = new ArrayList<>();
            round.names()
                    .values()
                    .forEach(name -> name.verdicts().values().forEach(byCdn -> verdicts.addAll(byCdn.values())));
            disagreement = disagreement.next(verdicts, COMPARED_EVERY);
            compared = round.at();
        });
    }

    ApiPorts.AgentInfo info(ClusterFeed feed) {
        return new ApiPorts.AgentInfo(
                feed::clockOffsets,
                () -> disagreement.rates(),
                addresses::all,
                () -> declared().vantages());
    }

    /** Vantages that share an address although they declare different networks: a sentence for each address. Also unusable key files. */
    List<String> troubles() {
        Spec spec = declared();
        Map<String, List<VantageId>> sharing = new TreeMap<>();
        addresses.all().forEach((vantage, address) -> {
            if (spec.vantages().containsKey(vantage)) {
                sharing.computeIfAbsent(address, any -> new ArrayList<>()).add(vantage);
            }
        });
        List<String> sentences = new ArrayList<>(folder.troubles());
        sharing.forEach((address, vantages) -> {
            List<String> networks = vantages.stream()
                    .map(vantage -> Optional.ofNullable(spec.vantages().get(vantage))
                            .map(of -> of.network().toString())
                            .orElse(""))
                    .distinct()
                    .toList();
            if (networks.size() > 1) {
                sentences.add("Vantages "
                        + vantages.stream().map(VantageId::value).collect(Collectors.joining(", "))
                        + " connect from the same address, " + address + ", but declare " + String.join(", ", networks)
                        + ": they count as one network.");
            }
        });
        return sentences;
    }

    @Override
    public void close() {
        comparing.shutdownNow();
    }
}
