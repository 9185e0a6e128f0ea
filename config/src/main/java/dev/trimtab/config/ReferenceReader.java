package dev.trimtab.config;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.records.TestRecord;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.CredentialSpec;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.core.spec.RegionSpec;
import dev.trimtab.core.spec.VantageSpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the parts of the configuration that names refer to: credentials, providers, regions, CDNs, vantages. */
final class ReferenceReader {
    /** RFC 8410: the prefix of the 32 bytes of every Ed25519 public key. */
    private static final String ED25519_PREFIX = "302a300506032b6570032100";

    /** Those of the standard, and Kosovo, which has none there. Providers' data use this code. */
    private static final Set<String> COUNTRIES =
            Stream.concat(Stream.of(Locale.getISOCountries()), Stream.of("XK")).collect(Collectors.toSet());

    private final Cursor root;
    private final DeclaredNames known;
    private final Problems problems;

    ReferenceReader(Cursor root, DeclaredNames known, Problems problems) {
        this.root = root;
        this.known = known;
        this.problems = problems;
    }

    SortedMap<String, CredentialSpec> credentials() {
        SortedMap<String, CredentialSpec> credentials = new TreeMap<>();
        root.entries("credentials").forEach((name, at) -> {
            String type = at.text("type").orElse("");
            SortedMap<String, String> settings = new TreeMap<>();
            at.entries().forEach((key, value) -> {
                if (!key.equals("type")) {
                    value.text().ifPresent(text -> settings.put(key, text));
                }
            });
            credentials.put(name, new CredentialSpec(name, type, settings));
        });
        return credentials;
    }

    SortedMap<ProviderId, ProviderSpec> providers(SortedMap<String, CredentialSpec> credentials) {
        SortedMap<ProviderId, ProviderSpec> providers = new TreeMap<>();
        for (Cursor at : root.items("providers")) {
            SpecReader.tryRead(at, problems, () -> provider(at, credentials))
                    .ifPresent(provider -> providers.putIfAbsent(provider.id(), provider));
        }
        return providers;
    }

    private Optional<ProviderSpec> provider(Cursor at, SortedMap<String, CredentialSpec> credentials) {
        Optional<String> credential = at.text("credential");
        for (String key : List.of("credential", "fallbackCredential")) {
            at.get(key)
                    .filter(named -> !credentials.containsKey(named.text().orElse("")))
                    // The value is not repeated, because it may be a secret.
                    .ifPresent(named -> problems.error(
                            at.path() + "." + key,
                            named.line(),
                            "is not an entry of credentials; " + ProblemText.oneOf(credentials.keySet())));
        }
        SortedMap<String, String> settings = new TreeMap<>();
        at.entries().forEach((key, value) -> {
            if (!ProviderSchema.COMMON.contains(key)) {
                settings.put(key, value.text().orElseGet(() -> String.join(",", at.texts(key))));
            }
        });
        at.items("verify").forEach(server -> Endpoint.check(server, problems));
        String type = at.text("type").orElse("");
        if (type.equals("rfc2136")) {
            at.get("server").ifPresent(server -> Endpoint.check(server, problems));
            at.items("alternates").forEach(server -> Endpoint.check(server, problems));
        }
        if (at.text("name").isEmpty() || at.text("zone").isEmpty() || problems.hasErrorsUnder(at.path())) {
            return Optional.empty();
        }
        String zone = SteeredName.of(at.text("zone").get()).value();
        if (zone.length() > TestRecord.ZONE_CHARACTERS_MAX) {
            problems.error(
                    at.path() + ".zone",
                    at.get("zone").map(Cursor::line).orElse(at.line()),
                    "has " + zone.length() + " characters, at most " + TestRecord.ZONE_CHARACTERS_MAX
                            + " leave room for the record that test writes use");
            return Optional.empty();
        }
        if (type.equals("embedded")) {
            embedded(at, zone, settings);
        }
        return Optional.of(new ProviderSpec(new ProviderId(at.text("name").get()), type, zone, credential, settings));
    }

    private void embedded(Cursor at, String zone, Map<String, String> settings) {
        FixedRecords fixed = new FixedRecords(
                at,
                zone,
                root.items("names").stream()
                        .flatMap(name -> name.text("name").stream())
                        .toList(),
                problems);
        // The text of a record may contain commas.
        String records =
                fixed.read().stream().map(FixedRecords.Entry::text).distinct().collect(Collectors.joining("\n"));
        settings.computeIfPresent(ProviderSchema.RECORDS, (key, typed) -> records);
        settings.computeIfPresent("ns", (key, typed) -> String.join(",", fixed.servers()));
    }

    SortedMap<RegionId, RegionSpec> regions(Collection<ProviderSpec> providers) {
        SortedMap<RegionId, RegionSpec> regions = new TreeMap<>();
        int users = 0;
        for (Map.Entry<String, Cursor> entry : root.entries("regions").entrySet()) {
            Cursor at = entry.getValue();
            Optional<RegionSpec> region = SpecReader.tryRead(at, problems, () -> region(entry.getKey(), at));
            users += region.map(RegionSpec::usersBp).orElse(0);
            region.ifPresent(found -> {
                regions.put(found.id(), found);
                unknownPlaces(at, found, providers);
            });
        }
        if (users > Shares.WHOLE) {
            problems.error(
                    "regions",
                    root.get("regions").map(Cursor::line).orElse(0),
                    "the values of users add up to " + Shares.percent(users) + "; expected at most 100 %");
        }
        shared(regions.values());
        Cursor unset = Cursor.empty(ConfigSchema.REGION);
        regions.computeIfAbsent(
                RegionId.DEFAULT,
                id -> unset.as(RegionSpec.class).with("id", id).read());
        return regions;
    }

    /** Warns of places that a provider leaves out, because it would refuse a whole record that names them. */
    private void unknownPlaces(Cursor at, RegionSpec region, Collection<ProviderSpec> providers) {
        boolean antarctic = region.continents().contains("AN")
                || !Collections.disjoint(region.countries(), ProviderSchema.ANTARCTICA);
        for (ProviderSpec provider : providers) {
            TreeSet<String> unknown = new TreeSet<>(region.countries());
            unknown.retainAll(ProviderSchema.UNKNOWN_COUNTRIES.getOrDefault(provider.type(), Set.of()));
            if (antarctic && provider.type().equals("ns1")) {
                unknown.add("Antarctica");
            }
            if (!unknown.isEmpty()) {
                problems.warning(
                        at.path(),
                        at.line(),
                        "provider " + provider.id() + " (" + provider.type() + ") does not know "
                                + String.join(", ", unknown) + ", so users there get the answers of region default");
            }
        }
    }

    /** A user in two regions would get a random answer of the two. */
    private void shared(Collection<RegionSpec> regions) {
        Map<String, RegionId> taken = new TreeMap<>();
        for (RegionSpec region : regions) {
            Stream.of(
                            region.continents().stream().map("continent "::concat),
                            region.countries().stream().map("country "::concat),
                            region.networks().stream().map("network "::concat))
                    .flatMap(places -> places)
                    .distinct()
                    .forEach(place -> {
                        RegionId other = taken.putIfAbsent(place, region.id());
                        if (other != null) {
                            problems.error(
                                    "regions." + region.id(),
                                    root.get("regions").map(Cursor::line).orElse(0),
                                    place + " is in region " + other + " already; remove it from one of them");
                        }
                    });
        }
    }

    private Optional<RegionSpec> region(String name, Cursor at) {
        RegionId id = new RegionId(name);
        if (id.equals(RegionId.DEFAULT)) {
            for (String key : List.of("continents", "countries", "networks")) {
                at.get(key)
                        .ifPresent(value -> problems.error(
                                value.path(),
                                value.line(),
                                "default contains all users outside of other regions and cannot have " + key
                                        + ": move them to a region with another name"));
            }
        }
        at.items("networks").stream()
                .filter(network -> !IpLiteral.isPrefix(network.text().orElse("")))
                .forEach(network -> refuse(network, TextFormats.CIDR.expects()));
        at.items("countries").stream()
                .filter(country -> !COUNTRIES.contains(country.text().orElse("")))
                .forEach(country -> refuse(country, TextFormats.COUNTRY.expects()));
        if (problems.hasErrorsUnder(at.path())) {
            return Optional.empty();
        }
        return Optional.of(at.as(RegionSpec.class).with("id", id).read());
    }

    /** Reports values with a valid syntax that do not exist. The schema check reports invalid syntax. */
    private void refuse(Cursor at, String expected) {
        if (!problems.hasErrorsUnder(at.path())) {
            problems.error(at.path(), at.line(), "is " + at.node().what() + "; expected " + expected);
        }
    }

    SortedMap<CdnId, CdnSpec> cdns(DeclaredNames known) {
        return new CdnReader(root, known, problems).cdns();
    }

    SortedMap<VantageId, VantageSpec> vantages() {
        DeclaredNames.declared(root, "vantages", problems);
        SortedMap<VantageId, VantageSpec> vantages = new TreeMap<>();
        List<Cursor> items = root.items("vantages");
        List<String> keyless = new ArrayList<>();
        for (Cursor at : items) {
            SpecReader.tryRead(at, problems, () -> vantage(at)).ifPresent(vantage -> {
                vantages.putIfAbsent(vantage.id(), vantage);
                if (vantage.publicKey().isEmpty()) {
                    keyless.add(vantage.id().value());
                }
            });
        }
        if (!keyless.isEmpty()) {
            problems.warning(
                    "vantages",
                    root.get("vantages").map(Cursor::line).orElse(0),
                    keyless.size() + " of " + items.size()
                            + " have no publicKey: " + String.join(", ", keyless)
                            + ". This is fine if they join with a token of trimtab vantage token, or if the Helm chart"
                            + " creates their keys; this file does not show that. Otherwise their reports are refused");
        }
        return vantages;
    }

    private Optional<VantageSpec> vantage(Cursor at) {
        at.get("region").ifPresent(region -> known.reference(region, "region", known.regions()));
        at.get("publicKey").ifPresent(this::key);
        if (problems.hasErrorsUnder(at.path())) {
            return Optional.empty();
        }
        return Optional.of(at.as(VantageSpec.class)
                .with("id", new VantageId(at.word("name")))
                .with("region", new RegionId(at.word("region")))
                .with("network", Network.of(at.word("network")))
                .read());
    }

    private void key(Cursor at) {
        String text = at.text().orElse("");
        if (text.matches(TextFormats.PUBLIC_KEY.pattern())
                && !HexFormat.of().formatHex(Base64.getDecoder().decode(text)).startsWith(ED25519_PREFIX)) {
            problems.error(
                    at.path(), at.line(), "is another kind of key; expected " + TextFormats.PUBLIC_KEY.expects());
        }
    }
}
