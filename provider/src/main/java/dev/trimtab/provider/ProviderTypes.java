package dev.trimtab.provider;

import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.provider.adapter.AdapterDefinition;
import dev.trimtab.provider.adapter.AdapterEnvironment;
import dev.trimtab.provider.adapter.ServiceLimits;
import dev.trimtab.provider.akamai.AkamaiGtmProvider;
import dev.trimtab.provider.azure.AzureDnsProvider;
import dev.trimtab.provider.azure.TrafficManagerProvider;
import dev.trimtab.provider.cloudflare.CloudflareProvider;
import dev.trimtab.provider.cloudflare.LoadBalancerProvider;
import dev.trimtab.provider.embedded.EmbeddedProvider;
import dev.trimtab.provider.google.GoogleProvider;
import dev.trimtab.provider.ns1.Ns1Provider;
import dev.trimtab.provider.powerdns.PowerDnsProvider;
import dev.trimtab.provider.rfc2136.Rfc2136Provider;
import dev.trimtab.provider.route53.Route53Provider;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Each type of {@code providers}: what it supports, and how its adapter is created. */
public final class ProviderTypes {
    private static final Map<String, Type> TYPES = Map.ofEntries(
            // The controller creates the embedded server itself.
            Map.entry(
                    "embedded",
                    new Type(
                            any -> EmbeddedProvider.CAPABILITIES,
                            any -> ServiceLimits.NONE,
                            (definition, environment) -> Optional.empty())),
            Map.entry(
                    "google",
                    new Type(
                            any -> GoogleProvider.CAPABILITIES,
                            any -> GoogleProvider.LIMITS,
                            withKeys(GoogleProvider::new))),
            Map.entry(
                    "powerdns",
                    new Type(
                            any -> PowerDnsProvider.CAPABILITIES,
                            any -> ServiceLimits.NONE,
                            withFile(PowerDnsProvider::new))),
            Map.entry(
                    "rfc2136",
                    new Type(
                            any -> Rfc2136Provider.CAPABILITIES,
                            any -> ServiceLimits.NONE,
                            withFile((definition, environment) ->
                                    new Rfc2136Provider(definition, environment.clocks())))),
            Map.entry(
                    "route53",
                    new Type(
                            any -> Route53Provider.CAPABILITIES,
                            any -> Route53Provider.LIMITS,
                            withKeys(Route53Provider::new))),
            Map.entry(
                    "akamai-gtm",
                    new Type(
                            any -> AkamaiGtmProvider.CAPABILITIES,
                            any -> AkamaiGtmProvider.LIMITS,
                            withFile(AkamaiGtmProvider::new))),
            Map.entry(
                    "cloudflare",
                    new Type(
                            CloudflareProvider::capabilities,
                            CloudflareProvider::limits,
                            withFile(CloudflareProvider::new))),
            Map.entry(
                    "cloudflare-lb",
                    new Type(
                            any -> LoadBalancerProvider.CAPABILITIES,
                            any -> LoadBalancerProvider.LIMITS,
                            withFile(LoadBalancerProvider::new))),
            Map.entry(
                    "ns1",
                    new Type(any -> Ns1Provider.CAPABILITIES, any -> ServiceLimits.NONE, withFile(Ns1Provider::new))),
            Map.entry(
                    "azure-dns",
                    new Type(
                            any -> AzureDnsProvider.CAPABILITIES,
                            any -> AzureDnsProvider.LIMITS,
                            withKeys(AzureDnsProvider::new))),
            Map.entry(
                    "azure-traffic-manager",
                    new Type(
                            any -> TrafficManagerProvider.CAPABILITIES,
                            any -> TrafficManagerProvider.LIMITS,
                            withKeys(TrafficManagerProvider::new))));

    /** The parts are functions, so that only the adapters in use are initialized. */
    private record Type(
            Function<ProviderSpec, Capabilities> capabilities,
            Function<ProviderSpec, ServiceLimits> limits,
            Factory factory) {}

    private interface Factory {
        Optional<DnsProvider> create(AdapterDefinition definition, AdapterEnvironment environment);
    }

    private ProviderTypes() {}

    /**
     * What this provider supports. Needs no adapter, so configuration checks can use it. Empty when this build does not
     * know the type.
     */
    public static Optional<Capabilities> capabilities(ProviderSpec provider) {
        return Optional.ofNullable(TYPES.get(provider.type()))
                .map(type -> type.capabilities().apply(provider));
    }

    /** The regions in which all providers of a name can give different answers. */
    public static List<RegionId> commonRegions(NameSpec name, Spec spec) {
        return Capabilities.commonRegions(
                name,
                name.providers().stream()
                        .map(id -> Objects.requireNonNull(spec.providers().get(id)))
                        .flatMap(provider -> capabilities(provider).stream())
                        .toList());
    }

    /** The limits of this provider's service, as far as known, with the configured rates. */
    public static ServiceLimits limits(ProviderSpec provider) {
        ServiceLimits usual = Optional.ofNullable(TYPES.get(provider.type()))
                .map(type -> type.limits().apply(provider))
                .orElse(ServiceLimits.NONE);
        return new ServiceLimits(usual.calls().map(calls -> calls.configured(provider)), usual.zone());
    }

    static Optional<DnsProvider> adapter(AdapterDefinition definition, AdapterEnvironment environment) {
        return Optional.ofNullable(TYPES.get(definition.spec().type()))
                .flatMap(type -> type.factory().create(definition, environment));
    }

    /** For an adapter that takes only a file as its credential. */
    private static Factory withFile(BiFunction<AdapterDefinition, AdapterEnvironment, DnsProvider> adapter) {
        return (definition, environment) ->
                definition.byFile() ? withKeys(adapter).create(definition, environment) : Optional.empty();
    }

    /** For an adapter that takes other credentials, too. It reports the kinds that it does not support. */
    private static Factory withKeys(BiFunction<AdapterDefinition, AdapterEnvironment, DnsProvider> adapter) {
        return (definition, environment) -> Optional.of(adapter.apply(definition, environment));
    }
}
