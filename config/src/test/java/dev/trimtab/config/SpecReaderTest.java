package dev.trimtab.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.Assertion;
import dev.trimtab.core.spec.Automation;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.FailbackSpec;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.LimitsSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.ProbeSpec;
import dev.trimtab.core.spec.PublishSpec;
import dev.trimtab.core.spec.QuorumSpec;
import dev.trimtab.core.spec.ReturnWindow;
import dev.trimtab.core.spec.Spec;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SpecReaderTest {
    @Test
    void the_full_example_works_as_it_is() {
        assertThat(good(Example.whole()).warnings()).isEmpty();
    }

    @Test
    void sections_that_are_not_supported_yet_are_warnings() {
        String yaml = Example.whole().replace("standby: true }", "standby: true, commit: { maxRps: 40000 } }") + """
                notifications: [{ name: chat, type: slack, secret: /etc/trimtab/secrets/slack, events: ["*"] }]
                access: { breakGlass: { accounts: [bg-1], window: 60m } }
                """;
        assertThat(good(yaml).warnings())
                .allMatch(problem -> problem.severity() == Problem.Severity.WARNING
                        && problem.sentence().contains("not supported yet"))
                .extracting(Problem::path)
                .containsExactlyInAnyOrder("cdns[2].commit", "notifications", "access");
    }

    @Test
    void a_name_with_one_target_is_a_warning() {
        assertThat(good(Example.small("      - { cdn: beta, address: shop.beta.example.net, weight: 30 }\n", ""))
                        .warnings())
                .singleElement()
                .asString()
                .contains("names[0].targets", "has only one target", "add the CDN or origin that takes over");
    }

    @Test
    void a_weight_for_an_origin_behind_a_gate_is_a_warning() {
        String gated = Example.small(
                "beta, kind: edge", "beta, kind: origin, bypass: { gate: 'https://hooks.example.net/open' }");

        assertThat(good(gated).warnings().toString()).contains("names[0].targets[1].weight: beta is behind a gate");
        assertThat(good(Example.changed(gated, "weight: 30", "weight: 0"))
                        .warnings()
                        .toString())
                .doesNotContain("behind a gate");
    }

    @Test
    void missing_vantages_are_one_error() {
        String small = Example.small();
        int from = small.indexOf("vantages:");
        String without = small.substring(0, from) + "vantages: []\n" + small.substring(small.indexOf("probes:"));

        assertThat(SpecReader.read(without))
                .isInstanceOfSatisfying(
                        ConfigResult.Bad.class,
                        bad -> assertThat(bad.problems())
                                .singleElement()
                                .asString()
                                .contains("vantages", "at least 1"));
    }

    @Test
    void safety_rules_are_read_in_the_unit_of_their_fact() {
        String yaml = Example.small("names:", """
            safetyRules:
              - { id: edges, fact: edges.live, atLeast: 2, for: 5m }
              - { id: beta-at-most, fact: share.of, of: beta, atMost: 62.5% }
              - { id: fresh, fact: telemetry.age, atMost: 30s }
            names:\
            """);

        assertThat(good(yaml).warnings()).isEmpty();
        assertThat(good(yaml).spec().safetyRules())
                .extracting(Object::toString)
                .containsExactly(
                        "edges.live at least 2 for 300 s",
                        "share.of beta at most 62.5 %",
                        "telemetry.age at most 30 s");
    }

    @Test
    void a_rate_is_a_percentage_of_the_origin_capacity() {
        String yaml = Example.whole()
                + "  - { id: origin-load, fact: origin.projectedRps, atMost: 75%, of: origin.maxRps }\n";
        assertThat(good(yaml).spec().safetyRules())
                .extracting(Object::toString)
                .containsExactly("origin.share at most 10 %", "origin.projectedRps at most 4500 requests/s");
        assertThat(good(yaml).warnings())
                .extracting(Problem::toString)
                .anySatisfy(warning -> assertThat(warning).contains("safetyRules[1].id", "built-in rule"))
                .anySatisfy(warning -> assertThat(warning)
                        .contains("safetyRules[1].fact", "can never be known: set `signals.requests` of origin"));
    }

    @Test
    void a_rule_on_cache_misses_without_hit_ratios_is_a_warning() {
        String yaml = Example.whole() + "  - { id: misses, fact: origin.projectedShare, atMost: 50% }\n";
        assertThat(good(yaml).warnings())
                .singleElement()
                .asString()
                .contains("safetyRules[1].fact", "can never be known", "`cache` of cloudflare, cloudfront, fastly");

        String known = yaml.replace("kind: edge,", "kind: edge, cache: { warm: 95%, cold: 40% },");
        assertThat(good(known).warnings()).isEmpty();
    }

    @Test
    void the_name_of_the_full_example_is_steered() {
        NameSpec name = name(Example.whole());

        assertThat(name.steered()).as(name.notSteeredBecause()).isTrue();
        assertThat(good(Example.whole()).warnings().toString()).doesNotContain("aws-web-identity", "r53", "ns1");
        assertThat(name.target(new CdnId("cloudflare")).orElseThrow().weights())
                .isEqualTo(Map.of(new RegionId("eu"), 60, new RegionId("na"), 50, RegionId.DEFAULT, 50));
        assertThat(name.target(new CdnId("fastly")).orElseThrow().weights())
                .hasSize(3)
                .containsEntry(RegionId.DEFAULT, 0);
    }

    @Test
    void a_small_file_on_the_embedded_server_is_steered_without_a_warning() {
        ConfigResult.Good good = good(Example.small());

        assertThat(good.warnings()).isEmpty();
        NameSpec name = good.spec().names().get(SteeredName.of("www.steer.example.com"));
        assertThat(name.steered()).isTrue();
        assertThat(name.notSteeredBecause()).isEmpty();
        assertThat(name.automation()).isEqualTo(Automation.AUTO);
    }

    @Test
    void test_writes_run_every_five_minutes_by_default() {
        assertThat(good(Example.small()).spec().publish().testWriteEvery()).isEqualTo(Duration.ofMinutes(5));
    }

    @ParameterizedTest
    @ValueSource(strings = {"testWriteEvery: 90s", "canaryEvery: 90s", "canaryEvery: 5s, testWriteEvery: 90s"})
    void the_earlier_name_of_the_interval_of_test_writes_still_works(String written) {
        PublishSpec publish = good(Example.small("names:", "publish: { " + written + " }\nnames:"))
                .spec()
                .publish();

        assertThat(publish.testWriteEvery()).isEqualTo(Duration.ofSeconds(90));
    }

    @Test
    void the_earlier_name_of_the_reserved_changes_still_works() {
        Spec spec = good(Example.small("automation: auto", "automation: auto\n    limits: { reservedForEscapes: 4 }"))
                .spec();

        assertThat(spec.names().firstEntry().getValue().limits().reservedForFailovers())
                .isEqualTo(4);
    }

    @Test
    void the_coupling_of_providers_is_read() {
        String yaml = "publish: { acceptedBy: 2, maxDivergence: 45s, drift: report }\nnames:";

        assertThat(good(Example.small("names:", yaml)).spec().publish())
                .extracting(
                        PublishSpec::testWriteEvery,
                        PublishSpec::acceptedBy,
                        PublishSpec::maxDivergence,
                        PublishSpec::drift)
                .containsExactly(Duration.ofMinutes(5), 2, Duration.ofSeconds(45), PublishSpec.Drift.REPORT);
    }

    @Test
    void short_constructors_have_the_defaults_of_the_schema() {
        Spec spec = good(Example.small()).spec();
        CdnSpec cdn = spec.cdns().firstEntry().getValue();
        ProbeSpec probe = spec.probes().firstEntry().getValue();

        assertThat(new CdnSpec(cdn.id(), cdn.kind(), cdn.maxShareBp(), cdn.regionCapsBp(), cdn.cache()))
                .isEqualTo(cdn);
        assertThat(new ProbeSpec(probe.id(), probe.kind(), probe.request(), probe.assertions()))
                .isEqualTo(probe);
        assertThat(PublishSpec.DEFAULT).isEqualTo(spec.publish());
    }

    @Test
    void the_configuration_of_the_demo_is_steered() {
        String key = Example.small().replaceAll("(?s).*?publicKey: \"([^\"]+)\".*", "$1");
        String yaml = Example.read("demo/trimtab.yaml")
                .replaceAll("@[A-Z]+_KEY@", key)
                .replaceAll("@[A-Z_]+_PORT@", "8443")
                .replace("@CA_FILE@", "/tmp/ca.pem");

        assertThat(name(yaml).steered()).isTrue();
        assertThat(name(yaml).targets()).hasSize(3);
    }

    @Test
    void the_warning_about_a_missing_key_says_when_that_is_fine() {
        String yaml = Example.small().replaceFirst(", publicKey: \"[^\"]+\"", "");

        assertThat(good(yaml).warnings().toString())
                .contains("1 of 3 have no publicKey: fra. This is fine if they join with a token");
    }

    @Test
    void a_name_inherits_the_defaults() {
        NameSpec name = name(Example.small("    automation: auto\n", ""));

        assertThat(name.detect())
                .isEqualTo(new DetectSpec(Duration.ofSeconds(10), Duration.ofSeconds(4), 2, 6, Duration.ofMinutes(5)));
        assertThat(name.failback())
                .isEqualTo(new FailbackSpec(
                        FailbackSpec.Mode.AUTO,
                        Duration.ofMinutes(20),
                        Duration.ofHours(2),
                        true,
                        100,
                        1000,
                        Duration.ofMinutes(5)));
        assertThat(name.limits()).isEqualTo(new LimitsSpec(1000, 18, 6));
        assertThat(name.quorum()).isEqualTo(new QuorumSpec(2, 2));
        assertThat(name.ttl()).isEqualTo(Duration.ofSeconds(30));
        assertThat(name.automation()).isEqualTo(Automation.OBSERVE);
        assertThat(name.regions()).containsExactly(RegionId.DEFAULT);
        assertThat(name.type()).isEqualTo(NameSpec.RecordType.CNAME);
    }

    @Test
    void a_failback_window_is_read() {
        NameSpec name = name(Example.small(
                "automation: auto",
                "failback: { mode: window, window: { days: [Mon, Fri], from: \"22:00\", to: \"04:30\", zone:"
                        + " Europe/Berlin } }"));
        assertThat(name.failback().window())
                .contains(new ReturnWindow(
                        new TreeSet<>(List.of(DayOfWeek.MONDAY, DayOfWeek.FRIDAY)),
                        LocalTime.of(22, 0),
                        LocalTime.of(4, 30),
                        ZoneId.of("Europe/Berlin")));
        assertThat(name.failback().mode()).isEqualTo(FailbackSpec.Mode.WINDOW);
    }

    @Test
    void a_capacity_in_requests_per_second_without_a_demand_is_a_warning() {
        String capacity = "capacity: { maxRps: 6000, regions: { eu: 900 }, demand: 20000, headroom: 25% }";
        ConfigResult.Good good = good(Example.small(
                "name: beta, kind: edge, capacity: { maxShare: 100% }", "name: beta, kind: edge, " + capacity));
        CdnSpec beta = good.spec().cdn(new CdnId("beta"));
        assertThat(beta.rates())
                .isEqualTo(new CdnSpec.Rates(
                        Optional.of(6_000L), new TreeMap<>(Map.of(new RegionId("eu"), 900L)), Optional.of(20_000L)));
        assertThat(beta.usable(6_000)).isEqualTo(4_500);
        assertThat(good.warnings()).singleElement().asString().contains("has no effect for [eu]");

        ConfigResult.Good unmeasured =
                good(Example.small("capacity: { maxShare: 100% } }\nregions", "capacity: { maxRps: 6000 } }\nregions"));
        assertThat(unmeasured.warnings())
                .anySatisfy(problem -> assertThat(problem.toString()).contains("cdns[1].capacity", "have no effect"));
    }

    @Test
    void a_name_overrides_single_keys_of_the_defaults() {
        String yaml =
                Example.small("providers:", "defaults: { detect: { interval: 5s, fall: 3 }, ttl: 20s }\nproviders:");
        NameSpec name = name(Example.changed(yaml, "automation: auto", "detect: { fall: 4 }"));

        assertThat(name.detect().interval()).isEqualTo(Duration.ofSeconds(5));
        assertThat(name.detect().fall()).isEqualTo(4);
        assertThat(name.ttl()).isEqualTo(Duration.ofSeconds(20));
    }

    @Test
    void the_host_defaults_to_the_name() {
        assertThat(name(Example.small("    hosts: [www.example.com]\n", "")).hosts())
                .extracting(Object::toString)
                .containsExactly("www.steer.example.com");
    }

    @Test
    void addresses_are_read_as_addresses() {
        String yaml = Example.small("address: shop.alpha.example.net", "address: [2001:db8::1, 192.0.2.1]");
        NameSpec name = name(Example.changed(yaml, "address: shop.beta.example.net", "address: 192.0.2.9"));

        assertThat(name.type()).isEqualTo(NameSpec.RecordType.ADDRESS);
        assertThat(((Answer.Addresses) name.targets().getFirst().answer()).v4()).hasSize(1);
        assertThat(((Answer.Addresses) name.targets().getFirst().answer()).v6()).hasSize(1);
    }

    @Test
    void a_limit_for_a_region_that_is_not_steered_is_a_warning() {
        String yaml =
                Example.small("beta, kind: edge, capacity: {", "beta, kind: edge, capacity: { regions: { eu: 10% },");
        String listed = Example.changed(yaml, "automation: auto", "regions: [eu, default]");
        String steered = Example.changed(
                listed,
                "type: embedded, zone: steer.example.com, ns: [ns1.example.com, ns2.example.com]",
                "type: route53, zone: steer.example.com, zoneId: Z0123456789ABC");

        assertThat(good(yaml).warnings())
                .singleElement()
                .asString()
                .contains("names[0].targets[1]", "capacity.regions of beta has no effect for [eu]");
        assertThat(good(listed).warnings().toString())
                .as("the embedded server cannot separate regions")
                .contains("has no effect for [eu]");
        assertThat(good(steered).warnings().toString()).doesNotContain("capacity.regions");
    }

    @Test
    void an_edge_without_a_declared_capacity_is_a_warning() {
        ConfigResult.Good good =
                good(Example.small("name: beta, kind: edge, capacity: { maxShare: 100% }", "name: beta, kind: edge"));

        assertThat(good.warnings())
                .singleElement()
                .asString()
                .contains("cdns[1]: has no capacity.maxShare, so it may get all users at once");
    }

    @Test
    void capacities_that_do_not_suffice_for_all_users_are_a_warning() {
        // The headroom of an origin is 10 %.
        String enough = Example.changed(
                Example.small(
                        "beta, kind: edge, capacity: { maxShare: 100% }",
                        "beta, kind: origin, capacity: { maxShare: 20% }"),
                "100%",
                "82%");
        String sorryPage = Example.changed(enough, "kind: origin, capacity: { maxShare: 20% }", "kind: static");

        assertThat(good(enough).warnings().toString()).doesNotContain("can serve only");
        assertThat(good(Example.changed(enough, "82%", "81%")).warnings())
                .filteredOn(problem -> problem.sentence().contains("can serve only"))
                .singleElement()
                .asString()
                .contains("names[0].targets", "only 99 % of the users", "alpha 81 %, beta 18 %", "add a target");
        assertThat(good(sorryPage).warnings().toString()).contains("82 % of the users (after headroom: alpha 82 %)");
    }

    @Test
    void the_fallback_order_is_edges_then_origins_then_static() {
        String yaml = Example.small(
                "  - { name: alpha, kind: edge, capacity: { maxShare: 100% } }",
                "  - { name: alpha, kind: origin, capacity: { maxShare: 8% } }");

        assertThat(name(yaml).fallbackOrder()).containsExactly(new CdnId("beta"), new CdnId("alpha"));
    }

    @Test
    void assertions_have_the_class_of_their_source_and_limits() {
        Spec spec = good(Example.whole()).spec();
        List<Assertion> assertions = spec.probes().values().stream()
                .filter(probe -> probe.id().value().equals("home-page"))
                .findFirst()
                .orElseThrow()
                .assertions();

        assertThat(assertions)
                .extracting(Assertion::failureClass)
                .containsExactly(
                        FailureClass.STATUS,
                        FailureClass.CHALLENGE,
                        FailureClass.CHALLENGE,
                        FailureClass.CONTENT,
                        FailureClass.TLS,
                        FailureClass.TLS,
                        FailureClass.LATENCY);
        assertThat(((Assertion.Body) assertions.get(2)).withinBytes()).isEqualTo(64 * 1024);
        assertThat(((Assertion.Body) assertions.get(3)).withinBytes()).isEqualTo(256 * 1024);
        assertThat(assertions.getLast().severity()).isEqualTo(Assertion.Severity.DEGRADED);
    }

    @Test
    void a_zone_is_fully_qualified_and_settings_are_text() {
        var provider = good(Example.small("zone: steer.example.com", "zone: Steer.Example.com"))
                .spec()
                .providers()
                .values()
                .iterator()
                .next();

        assertThat(provider.zone()).isEqualTo("steer.example.com.");
        assertThat(provider.settings()).isEqualTo(Map.of("ns", "ns1.example.com.,ns2.example.com."));
    }

    @Test
    void regional_weights_on_a_provider_without_regions_are_not_steered() {
        String yaml = Example.small("weight: 70", "weight: { eu: 70, default: 60 }");
        NameSpec name = name(Example.changed(yaml, "automation: auto", "regions: [eu, default]"));

        assertThat(name.steered()).isFalse();
        assertThat(name.notSteeredBecause()).contains("here (embedded) cannot separate regions");
    }

    @Test
    void regional_weights_are_steered_if_the_provider_can_locate_the_users_of_every_region() {
        String yaml = Example.small(
                "type: embedded, zone: steer.example.com, ns: [ns1.example.com, ns2.example.com]",
                "type: powerdns, zone: steer.example.com, url: 'http://127.0.0.1:8081', credential: key");
        yaml = Example.changed(yaml, "providers:", "credentials: { key: { type: file, path: /run/key } }\nproviders:");
        yaml = Example.changed(yaml, "weight: 70", "weight: { eu: 70, default: 60 }");
        yaml = Example.changed(yaml, "automation: auto", "regions: [eu, default]");
        assertThat(name(yaml).steered()).isTrue();
        assertThat(name(Example.changed(yaml, "continents: [EU]", "networks: [192.0.2.0/24]"))
                        .steered())
                .isTrue();

        String withoutLocations = Example.changed(yaml, "eu: { continents: [EU] }", "eu: { users: 40% }");
        assertThat(name(withoutLocations).notSteeredBecause()).contains("region eu", "it contains no users");
    }

    @Test
    void a_country_is_in_one_region_only() {
        String twice = Example.small(
                "eu: { continents: [EU] }", "eu: { continents: [EU], countries: [TR] }\n  east: { countries: [TR] }");

        assertThat(((ConfigResult.Bad) SpecReader.read(twice)).problems())
                .singleElement()
                .satisfies(problem ->
                        assertThat(problem.toString()).contains("regions.eu", "country TR is in region east already"));
    }

    @Test
    void route53_needs_no_zone_id_and_no_other_provider_can_use_aws_credentials() {
        String embedded = "type: embedded, zone: steer.example.com, ns: [ns1.example.com, ns2.example.com]";
        String yaml = Example.changed(
                Example.small(embedded, "type: route53, zone: steer.example.com, credential: dns"),
                "providers:",
                "credentials: { dns: { type: aws, profile: dns writer, externalId: a-1 } }\nproviders:");
        assertThat(name(yaml).steered()).isTrue();
        String elsewhere = Example.changed(yaml, "type: route53", "type: ns1");
        assertThat(name(elsewhere).notSteeredBecause()).contains("cannot use credentials of type aws");
    }

    @Test
    void route53_supports_the_zone_apex_and_regions_by_location() {
        String embedded = "type: embedded, zone: steer.example.com, ns: [ns1.example.com, ns2.example.com]";
        String yaml = Example.small(embedded, "type: route53, zone: steer.example.com, zoneId: Z0123456789ABC");
        assertThat(name(yaml).steered()).isTrue();

        String apex = Example.changed(yaml, "name: www.steer.example.com", "name: steer.example.com");
        apex = Example.changed(apex, "address: shop.alpha.example.net", "address: 192.0.2.1");
        apex = Example.changed(apex, "address: shop.beta.example.net", "address: 192.0.2.2");
        assertThat(name(apex).steered()).isTrue();

        String regional = Example.changed(yaml, "weight: 70", "weight: { eu: 70, default: 60 }");
        regional = Example.changed(regional, "automation: auto", "regions: [eu, default]");
        assertThat(name(regional).steered()).isTrue();
        String byNetwork = Example.changed(regional, "continents: [EU]", "networks: [192.0.2.0/24]");
        assertThat(name(byNetwork).notSteeredBecause())
                .contains("region eu", "networks", "here (route53) does not support");

        for (String wrong : List.of(
                "zoneId: /hostedzone/Z0",
                "zoneId: Z0, endpoint: 'http://route53.example.com'",
                "zoneId: Z0, endpoint: 'https://user:secret@route53.example.com'",
                "zoneId: Z0, region: everywhere",
                "zoneId: Z0, callsPerSecond: 0")) {
            String broken = Example.changed(yaml, "zoneId: Z0123456789ABC", wrong);
            assertThat(SpecReader.read(broken)).as(wrong).isInstanceOf(ConfigResult.Bad.class);
            assertThat(SpecReader.read(broken).toString()).doesNotContain("secret");
        }
    }

    @Test
    void all_problems_are_reported_with_path_and_line() {
        String yaml = Example.small("weight: 70", "wieght: 70");
        yaml = Example.changed(yaml, "kind: Config", "kind: Konfig");
        yaml = Example.changed(yaml, "in: [200]", "in: [OK]");
        yaml = Example.changed(yaml, "cdn: beta", "cdn: bета");
        List<Problem> problems = ((ConfigResult.Bad) SpecReader.read(yaml)).problems();

        assertThat(problems)
                .extracting(Problem::path)
                .contains(
                        "kind",
                        "probes.home-page.assertions[0].in[0]",
                        "names[0].targets[0].wieght",
                        "names[0].targets[0].weight",
                        "names[0].targets[1].cdn");
        assertThat(problems).extracting(Problem::line).doesNotContain(0).isSorted();
        assertThat(problems.toString()).contains("did you mean 'weight'?");
    }

    @Test
    void boolean_words_of_yaml_1_1_are_text() {
        assertThat(good(Example.small("eu: { continents: [EU] }", "eu: { countries: [NO] }"))
                        .spec()
                        .regions()
                        .get(new RegionId("eu"))
                        .countries())
                .containsExactly("NO");
    }

    @Test
    void an_anchor_can_be_reused() {
        String yaml = Example.small("in: [200]", "in: &fine [200]");
        yaml = Example.changed(yaml, "names:\n", """
              other:
                kind: application
                request: { path: "/x" }
                assertions: [ { source: status, in: *fine } ]
            names:
            """);

        assertThat(SpecReader.read(yaml)).isInstanceOf(ConfigResult.Good.class);
    }

    private static NameSpec name(String yaml) {
        return good(yaml).spec().names().values().iterator().next();
    }

    private static ConfigResult.Good good(String yaml) {
        ConfigResult reading = SpecReader.read(yaml);
        assertThat(reading).isInstanceOf(ConfigResult.Good.class);
        return (ConfigResult.Good) reading;
    }
}
