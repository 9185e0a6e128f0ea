package dev.trimtab.decisions.cases;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What {@code trimtab.yaml} of a case says, in the order of the file.
 *
 * @param names first labels of the steered names. All have the same settings and targets
 */
public record Configuration(
        Settings settings, List<Region> regions, List<Cdn> cdns, List<Provider> providers, List<String> names) {
    /** The name whose answers are checked. It is the first one in alphabetical order. */
    public static final String CHECKED = "www";

    /** So many networks of a region must report. */
    public static final int QUORUM = 2;

    /** @param users percentage of all users */
    public record Region(String name, int users) {}

    /** @param type as in {@code trimtab.yaml} */
    public record Provider(String name, String type) {
        /** Holds an answer with a weight for each CDN and region. */
        public static final String WEIGHTED = "powerdns";

        /** The same with weights up to 255, so that shares are rounded. */
        public static final String ROUNDING = "route53";

        /** Gives all users of a name the same answer. */
        public static final String ONE_ANSWER = "rfc2136";

        public boolean holdsOneAnswer() {
            return type.equals(ONE_ANSWER);
        }
    }

    public Configuration {
        regions = List.copyOf(regions);
        cdns = List.copyOf(cdns);
        providers = List.copyOf(providers);
        names = List.copyOf(names);
    }

    public Optional<Cdn> cdn(String name) {
        return cdns.stream().filter(cdn -> cdn.name().equals(name)).findFirst();
    }

    public List<String> regionNames() {
        return regions.stream().map(Region::name).toList();
    }

    public boolean holdsOneAnswer() {
        return providers.stream().anyMatch(Provider::holdsOneAnswer);
    }

    /** The name of an agent; {@code number} counts from 0. */
    public static String vantage(String region, int number) {
        return region + "-" + number;
    }

    public Configuration with(Settings next) {
        return new Configuration(next, regions, cdns, providers, names);
    }

    public Configuration with(String cdn, UnaryOperator<Cdn> change) {
        return withCdns(cdns.stream()
                .map(one -> one.name().equals(cdn) ? change.apply(one) : one)
                .toList());
    }

    public Configuration without(String cdn) {
        return withCdns(cdns.stream().filter(one -> !one.name().equals(cdn)).toList());
    }

    public Configuration withCdns(List<Cdn> next) {
        return new Configuration(settings, regions, next, providers, names);
    }

    /** The same content in the opposite order. */
    public Configuration reversed() {
        return new Configuration(settings, regions.reversed(), cdns.reversed(), providers.reversed(), names.reversed());
    }
}
