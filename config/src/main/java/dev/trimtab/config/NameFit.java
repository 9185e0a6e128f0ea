package dev.trimtab.config;

import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.text.Counts;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Detects names that a provider cannot hold, and says what to do instead. */
final class NameFit {
    private static final Set<String> RECORDS_BY_REGION = Set.of("route53", "akamai-gtm");

    /** Types that answer every name with the host name of a CDN, and nothing at the apex of their zone. */
    private static final Set<String> ONLY_HOST_NAMES = Set.of("akamai-gtm", "azure-traffic-manager", "cloudflare-lb");

    /** Types whose zones belong to the vendor, so that users' names are in another zone. */
    private static final Set<String> VENDORS_ZONE = Set.of("akamai-gtm", "azure-traffic-manager");

    private static final Pattern PROFILE = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    private NameFit() {}

    static Optional<String> objection(SteeredName name, ProviderSpec provider, List<RegionId> regions) {
        String there = "provider " + provider.id() + " (" + provider.type() + ")";
        if (ONLY_HOST_NAMES.contains(provider.type()) && name.value().equals(provider.zone())) {
            return Optional.of(apexAdvice(name, provider));
        }
        if (provider.type().equals("azure-traffic-manager")) {
            String label = name.value().replace("." + provider.zone(), "");
            return PROFILE.matcher(label).matches()
                    ? Optional.empty()
                    : Optional.of(name + " cannot be a profile of " + there
                            + ": use one label of letters, digits and hyphens before " + provider.zone()
                            + ", such as " + label.replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "") + "."
                            + provider.zone());
        }
        int longest = regions.stream()
                .filter(region -> !region.equals(RegionId.DEFAULT))
                .mapToInt(region -> (region.value() + "." + SteeredName.REGION_LABEL + "." + name.value()).length())
                .max()
                .orElse(0);
        int tooLong = longest - SteeredName.CHARACTERS_MAX;
        return tooLong > 0 && RECORDS_BY_REGION.contains(provider.type())
                ? Optional.of(name + " is too long for its per-region records, with which " + there
                        + " separates regions: shorten it by " + Counts.of(tooLong, "character")
                        + ", or omit `regions`")
                : Optional.empty();
    }

    /** What to do about CDNs' host names at the apex of a zone whose provider does not resolve them. */
    static String apexAdvice(SteeredName name, ProviderSpec provider) {
        String apex = name + " is the apex of the zone of " + provider.id() + " (" + provider.type() + "), ";
        String below = "steer a name below it, such as www." + name;
        if (!ONLY_HOST_NAMES.contains(provider.type())) {
            return apex + "where DNS permits no CNAME: use IP addresses for every target, " + below
                    + ", or publish it with a provider that resolves host names at the apex (embedded, cloudflare)";
        }
        return apex + "which answers only names below it: " + below
                + (VENDORS_ZONE.contains(provider.type())
                        ? ""
                        : ", or publish it with a provider of type cloudflare, which resolves host names at the apex");
    }

    /**
     * Explains wildcards among the steered names. What can be done instead depends on the provider.
     *
     * @param root the whole file, whose providers may be invalid
     */
    static void explainWildcards(Cursor root, Problems problems) {
        for (Cursor name : root.items("names")) {
            name.get("name")
                    .filter(at -> at.text().orElse("").startsWith("*."))
                    .ifPresent(at -> root.items("providers").stream()
                            .filter(provider -> inZone(at.text().orElseThrow(), provider.text("zone")))
                            .findFirst()
                            .ifPresent(provider -> problems.error(
                                    at.path(),
                                    at.line(),
                                    wildcardAdvice(at.text().orElseThrow(), provider))));
        }
    }

    private static boolean inZone(String name, Optional<String> zone) {
        return zone.filter(of -> !of.isEmpty() && absolute(name).endsWith("." + absolute(of)))
                .isPresent();
    }

    private static String absolute(String name) {
        return TypedName.toDnsForm(name).toLowerCase(Locale.ROOT).replaceFirst("\\.?$", ".");
    }

    private static String wildcardAdvice(String typed, Cursor provider) {
        String type = provider.text("type").orElse("");
        String there = "provider " + provider.text("name").orElse("") + " (" + type + ")";
        String example = "such as www" + typed.substring(1);
        String why = "is " + ProblemText.quoted(typed) + "; a wildcard has no page to probe";
        if (type.equals("embedded")) {
            return why + ", and " + there + " answers none: list the names that users request, " + example;
        }
        return why + ": steer one name, " + example + ", and make "
                + (VENDORS_ZONE.contains(type) ? "the wildcard in your own zone" : "the wildcard at " + there)
                + " a CNAME to it";
    }
}
