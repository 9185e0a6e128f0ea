package dev.trimtab.provider;

import dev.trimtab.clock.OtherClocks;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.provider.adapter.AdapterDefinition;
import dev.trimtab.provider.adapter.AdapterEnvironment;
import dev.trimtab.provider.adapter.CallBudget;
import dev.trimtab.provider.adapter.ServiceLimits.ApiRate;
import io.vertx.core.Vertx;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiConsumer;

/**
 * Creates the adapters for external DNS providers. The embedded DNS server is created by the controller itself.
 *
 * @param vertx empty when only settings are checked: starting Vert.x would take longer than the check
 * @param variables environment of this process, in which vendors' own tools look for credentials
 * @param budgets call rate limits by credential, because services count calls per account and not per zone
 * @param alarm receives a sentence when a provider's credentials are unusable and older or fallback ones stay in use
 * @param clocks receives the time that servers show in their answers
 */
public record Adapters(
        Optional<Vertx> vertx,
        Map<String, String> variables,
        InstantSource clock,
        ConcurrentMap<String, CallBudget> budgets,
        BiConsumer<ProviderId, String> alarm,
        OtherClocks clocks) {
    /** Calls per second for services that publish no rate limit: it limits the damage of a bug of ours. */
    private static final int DEFAULT_CALLS_PER_SECOND = 100;

    public Adapters(
            Optional<Vertx> vertx,
            Map<String, String> variables,
            InstantSource clock,
            BiConsumer<ProviderId, String> alarm) {
        this(vertx, variables, clock, alarm, new OtherClocks());
    }

    public Adapters(
            Optional<Vertx> vertx,
            Map<String, String> variables,
            InstantSource clock,
            BiConsumer<ProviderId, String> alarm,
            OtherClocks clocks) {
        this(vertx, variables, clock, new ConcurrentHashMap<>(), alarm, clocks);
    }

    /**
     * Creates an adapter. It does not connect yet.
     *
     * @return empty for the embedded server, and when this build has no adapter for the provider's type or for its kind
     *     of credential; configuration checks warn of both
     * @throws IllegalArgumentException when a setting is invalid; the message names the setting
     */
    public Optional<DnsProvider> open(AdapterDefinition definition) {
        return ProviderTypes.adapter(definition, environment(definition.spec()));
    }

    private AdapterEnvironment environment(ProviderSpec spec) {
        return new AdapterEnvironment(
                vertx,
                variables,
                budget(account(spec), callsPerSecond(spec).orElse(DEFAULT_CALLS_PER_SECOND)),
                clock,
                trouble -> alarm.accept(spec.id(), trouble),
                clocks);
    }

    /** The credential, or the vendor whose usual credential is used. A credential's name contains no space. */
    private static String account(ProviderSpec spec) {
        return spec.credential().orElseGet(() -> "default " + spec.type().split("-", 2)[0]);
    }

    /** Empty when the service publishes no rate limit. */
    private static Optional<Integer> callsPerSecond(ProviderSpec spec) {
        return ProviderTypes.limits(spec).calls().map(ApiRate::perSecond);
    }

    /** Applies the rates of a new configuration. Providers that share a credential get the lowest of their rates. */
    public void setRates(Spec spec) {
        TreeMap<String, Integer> rates = new TreeMap<>();
        spec.providers()
                .values()
                .forEach(provider ->
                        callsPerSecond(provider).ifPresent(calls -> rates.merge(account(provider), calls, Math::min)));
        rates.forEach((account, calls) -> budget(account, calls).setRate(calls));
    }

    private CallBudget budget(String account, int callsPerSecond) {
        return budgets.computeIfAbsent(account, any -> new CallBudget(callsPerSecond));
    }
}
