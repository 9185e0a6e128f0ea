package dev.trimtab.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each kind of problem, caused by one change of the small example. */
final class ProblemsTest {
    @ParameterizedTest(name = "{1} -> {3}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "cdn: beta | cdn: betta | names[0].targets[1].cdn | did you mean 'beta'?",
                "cdn: beta | cdn: alpha | names[0].targets[1].cdn | is already a target of this name",
                "probes: [home-page] | probes: [homepage] | names[0].probes[0] | did you mean 'home-page'?",
                "probes: [home-page] | probes: [home-page, home-page] | names[0].probes[1] | is listed twice",
                "automation: auto | regions: [us] | names[0].regions[0] | unknown region 'us'",
                "automation: auto | providers: [her] | names[0].providers[0] | did you mean 'here'?",
                "automation: auto | fallbackOrder: [alpha] | names[0].fallbackOrder | omits beta",
                "automation: auto | fallbackOrder: [alpha, beta, gamma] | names[0].fallbackOrder[2] | unknown target",
                "automation: auto | limits: { changesPerHour: 3, reservedForFailovers: 4 } | names[0].limits.reservedForFailovers | more than changesPerHour 3",
                "automation: auto | quorum: { networks: 3, reporting: 2 } | names[0].quorum.reporting | less than networks 3",
                "automation: auto | ttl: 0s | names[0].ttl | expected 1s to 24h",
                "automation: auto | ttl: 1500ms | names[0].ttl | expected whole seconds",
                "automation: auto | detect: { interval: 1ms } | names[0].detect.interval | expected 100ms to 1h",
                "automation: auto | failback: { holdDown: 3h, holdDownMax: 1h } | names[0].failback.holdDownMax | less than holdDown 3h",
                "automation: auto | failback: { stepMax: 0% } | names[0].failback.stepMax | expected 0.01% to 100%",
                "automation: auto | failback: { window: { from: \"22:00\", to: \"04:00\" } } | names[0].failback.window | no effect without failback.mode: window",
                "automation: auto | failback: { mode: window } | names[0].failback.mode | failback.window is missing",
                "automation: auto | failback: { mode: window, window: { from: \"22:00\", to: \"25:00\" } } | names[0].failback.window.to | a time of day",
                "automation: auto | failback: { mode: window, window: { from: \"22:00\", to: \"04:00\", zone: Europe/Berln } } | names[0].failback.window.zone | unknown time zone 'Europe/Berln'",
                "automation: auto | failback: { mode: window, window: { from: \"22:00\", to: \"04:00\", days: [Monday] } } | names[0].failback.window.days[0] | expected one of Mon",
                "name: beta, kind: edge | name: beta, kind: edge, capacity: { maxRps: 0 } | cdns[1].capacity.maxRps | a whole number from 1",
                "name: beta, kind: edge | name: beta, kind: edge, capacity: { headroom: 100% } | cdns[1].capacity.headroom | expected 0% to 99.99%",
                "name: beta, kind: edge | name: beta, kind: edge, capacity: { regions: { ue: 500 } } | cdns[1].capacity.regions.ue | did you mean 'eu'?",
                "name: beta, kind: edge | name: beta, kind: edge, bypass: { gate: \"https://hooks.example.net/open\" } | cdns[1].bypass | applies only to an origin",
                "name: beta, kind: edge | name: beta, kind: origin, capacity: { maxShare: 8% }, bypass: { timeout: 1ms } | cdns[1].bypass.timeout | expected 100ms to 2m",
                "name: beta, kind: edge | name: beta, kind: origin, capacity: { maxShare: 8% }, bypass: { credential: hook } | cdns[1].bypass.credential | unknown credential 'hook'",
                "automation: auto | type: ADDRESS | names[0].targets[0].address | needs IP addresses",
                "automation: auto | onNoData: fail-open | names[0].onNoData | expected hold",
                "name: www.steer.example.com | name: www.other.example.org | names[0].name | is in no zone",
                "name: www.steer.example.com | name: \"*.steer.example.com\" | names[0].name | such as www.steer.example.com",
                "address: shop.alpha.example.net | address: \"https://shop.example.net/\" | names[0].targets[0].address | write only the name",
                "hosts: [www.example.com] | hosts: [\"*.example.com\"] | names[0].hosts[0] | a wildcard has no page to probe",
                "hosts: [www.example.com] | hosts: [\"https://www.example.com/\"] | names[0].hosts[0] | write only the name",
                "hosts: [www.example.com] | hosts: [\"a\u200db.example.com\"] | names[0].hosts[0] | begins with xn--",
                "hosts: [www.example.com] | hosts: [a.example.com, A.example.com.] | names[0].hosts[1] | is listed twice",
                "address: shop.alpha.example.net | address: www.example.com | names[0].targets[0].address | leads back",
                "address: shop.alpha.example.net | address: 300.1.2.3 | names[0].targets[0].address | expected a DNS name or an IP address",
                "address: shop.alpha.example.net | address: [shop.example.net] | names[0].targets[0].address[0] | may contain only IP addresses",
                "weight: 70 | weight: { us: 3, default: 1 } | names[0].targets[0].weight.us | the name does not use region",
                "weight: 70 | weight: 70, probeAt: \"127.0.0.1:99999\" | names[0].targets[0].probeAt | expected a port",
                "region: eu, network: AS64500 | region: ue, network: AS64500 | vantages[0].region | did you mean 'eu'?",
                "name: ams | name: fra | vantages[1].name | the name of an earlier entry",
                "name: beta, kind: edge | name: alpha, kind: edge | cdns[1].name | the name of an earlier entry",
                "name: beta, kind: edge | name: beta, kind: edge, capacity: { maxShare: 120% } | cdns[1].capacity.maxShare | expected 0% to 100%",
                "eu: { continents: [EU] } | default: { continents: [EU] } | regions.default.continents | all users outside of other regions",
                "eu: { continents: [EU] } | eu: { networks: [192.0.2.300/24] } | regions.eu.networks[0] | a prefix such as",
                "eu: { continents: [EU] } | eu: { networks: [192.0.2.0/24, 10.0.0/8] } | regions.eu.networks[1] | a prefix such as",
                "eu: { continents: [EU] } | eu: { networks: [\"2001:db8/32\"] } | regions.eu.networks[0] | a prefix such as",
                "eu: { continents: [EU] } | eu: { networks: [192.0.2.0/33] } | regions.eu.networks[0] | a prefix such as",
                "eu: { continents: [EU] } | eu: { countries: [UK] } | regions.eu.countries[0] | a country such as",
                "name: beta, kind: edge | name: beta, kind: edge, standby: true | names[0].targets[1].weight | gets no traffic by weight",
                "request: { path: \"/\" } | request: { path: \"/{hosst}\" } | probes.home-page.request.path | did you mean 'host'?",
                "in: [200] | in: [200, 200.5] | probes.home-page.assertions[0].in[1] | a whole number",
                "source: status, in: [200] | source: body | probes.home-page.assertions[0] | expected matches or notMatches",
                "source: status, in: [200] | source: body, matches: '(' | probes.home-page.assertions[0].matches | RE2",
                "source: status, in: [200] | source: body, matches: x, within: 1MiB | probes.home-page.assertions[0].within | bodyLimit",
                "source: status, in: [200] | source: header, name: x | probes.home-page.assertions[0] | expected exactly one",
                "source: status, in: [200] | source: header, name: x, absent: true, equals: y | probes.home-page.assertions[0] | expected exactly one",
                "source: status, in: [200] | source: tls | probes.home-page.assertions[0] | expected sanIncludes or minDaysLeft",
                "source: status, in: [200] | source: timing, metric: frstByte, lessThan: 1s | probes.home-page.assertions[0].metric | did you mean 'firstByte'?",
                "source: status, in: [200] | source: timing, metric: total, lessThan: 0s | probes.home-page.assertions[0].lessThan | is 0",
                "source: status, in: [200] | source: json, path: status, equals: ok | probes.home-page.assertions[0].path | $.items[0].id",
                "ns: [ns1.example.com, ns2.example.com] | nss: [ns1.example.com] | providers[0].nss | did you mean 'ns'?",
                "type: embedded | type: powerdns, url: \"http://127.0.0.1:8081\", credential: key | providers[0].credential | is not an entry of credentials",
            })
    void a_problem_has_a_path_and_a_message(String piece, String instead, String path, String sentence) {
        List<Problem> problems = problems(Example.small(piece, instead));

        assertThat(problems).anySatisfy(problem -> {
            assertThat(problem.severity()).isEqualTo(Problem.Severity.ERROR);
            assertThat(problem.path()).isEqualTo(path);
            assertThat(problem.sentence()).contains(sentence);
            assertThat(problem.line()).isPositive();
        });
    }

    @ParameterizedTest(name = "{0} -> {2}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "id: x, fact: edge.live, atLeast: 1 | fact | did you mean 'edges.live'?",
                "id: x, fact: edges.live |  | exactly one of atLeast and atMost",
                "id: x, fact: edges.live, atLeast: 1, atMost: 2 |  | exactly one of atLeast and atMost",
                "id: x, fact: edges.live, atLeast: 10% | atLeast | edges.live expects a whole number",
                "id: x, fact: share.moved, atMost: 10 | atMost | share.moved expects a percentage",
                "id: x, fact: telemetry.age, atMost: 5 | atMost | telemetry.age expects a duration",
                "id: x, fact: share.of, atMost: 10% |  | needs a CDN",
                "id: x, fact: share.of, atMost: 10%, of: betta | of | did you mean 'beta'?",
                "id: x, fact: edges.live, atLeast: 1, of: beta | of | does not take this value",
                "id: x, fact: origin.rps, atMost: 75%, of: origin.maxRps | of | 0 origins declare capacity.maxRps",
                "id: x, fact: edges.live, atLeast: 1, for: 2d | for | expected 0s to 24h",
            })
    void an_invalid_safety_rule_is_rejected(String rule, @Nullable String key, String sentence) {
        List<Problem> problems = problems(Example.small("names:", "safetyRules: [{ " + rule + " }]\nnames:"));

        assertThat(problems).singleElement().satisfies(problem -> {
            assertThat(problem.path()).isEqualTo("safetyRules[0]" + (key == null ? "" : "." + key));
            assertThat(problem.sentence()).contains(sentence);
        });
    }

    @Test
    void the_interval_of_test_writes_has_limits() {
        for (String every : List.of("1s", "2h")) {
            assertThat(problems(Example.small("names:", "publish: { testWriteEvery: " + every + " }\nnames:")))
                    .singleElement()
                    .satisfies(problem -> {
                        assertThat(problem.path()).isEqualTo("publish.testWriteEvery");
                        assertThat(problem.sentence()).contains(every, "expected 10s to 1h");
                    });
        }
    }

    @Test
    void a_zone_name_too_long_for_the_trial_record_is_rejected() {
        String zone = "a123456789.".repeat(22) + "example.com";

        assertThat(problems(Example.small("zone: steer.example.com", "zone: " + zone)))
                .anySatisfy(problem -> {
                    assertThat(problem.path()).isEqualTo("providers[0].zone");
                    assertThat(problem.sentence()).contains("has 254 characters, at most 238");
                });
    }

    @Test
    void ids_of_safety_rules_are_unique() {
        String rule = "{ id: x, fact: edges.live, atLeast: 1 }";
        assertThat(problems(Example.small("names:", "safetyRules: [" + rule + ", " + rule + "]\nnames:")))
                .singleElement()
                .satisfies(problem -> assertThat(problem.path()).isEqualTo("safetyRules[1].id"));
    }

    @Test
    void weights_that_are_all_zero_are_rejected() {
        String yaml = Example.changed(Example.small("weight: 70", "weight: 0"), "weight: 30", "weight: 0");

        assertThat(problems(yaml))
                .anyMatch(problem -> problem.sentence().contains("every weight in region default is 0"));
    }

    @ParameterizedTest(name = "{1} -> {2}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "address: shop.alpha.example.net | address: \"edge a\" | expected a DNS name, an IP address, or a list",
                // Names that use the invalid probe do not also report it as missing.
                "source: status | source: statsu | did you mean 'status'?",
                "eu: { continents: [EU] } | `eu: { users: 60% }\n  na: { users: 50% }` | 110 %"
            })
    void one_mistake_causes_only_one_problem(String piece, String instead, String sentence) {
        assertThat(problems(Example.small(piece, instead)))
                .singleElement()
                .satisfies(problem -> assertThat(problem.sentence()).contains(sentence));
    }

    @Test
    void the_error_that_rejects_a_file_is_not_lost_among_warnings() {
        Problems problems = new Problems();
        for (int i = 0; i < 2 * Problems.KEPT_MAX; i++) {
            problems.warning("names[" + i + "]", i, "is odd");
        }
        problems.error("safetyRules[0].of", 1, "unknown CDN 'betta'");

        assertThat(problems.sorted()).hasSize(Problems.KEPT_MAX + 2);
        assertThat(problems.sorted().getFirst().path()).isEqualTo("safetyRules[0].of");
        assertThat(problems.sorted().getLast().sentence()).isEqualTo("and " + Problems.KEPT_MAX + " more problems");
    }

    @Test
    void a_duplicate_name_is_rejected() {
        String yaml = Example.small();
        String name = yaml.substring(yaml.indexOf("  - name: www.steer.example.com"));

        assertThat(problems(yaml + name.replace("www.steer.example.com", "WWW.steer.example.com.")))
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.path()).isEqualTo("names[1].name");
                    assertThat(problem.sentence()).contains("steered by an earlier entry");
                });
    }

    @Test
    void a_configuration_without_vantages_is_rejected() {
        String yaml = Example.small();
        String none = yaml.substring(0, yaml.indexOf("  - { name: fra")) + yaml.substring(yaml.indexOf("probes:"));

        assertThat(problems(none.replace("vantages:", "vantages: []")))
                .anyMatch(problem -> problem.path().equals("vantages") && problem.severity() == Problem.Severity.ERROR);
    }

    @Test
    void a_name_with_only_classifying_probes_is_a_warning() {
        String yaml = Example.small();
        String only = yaml.substring(0, yaml.indexOf("    kind: application"))
                + "    kind: dns-authoritative\n"
                + yaml.substring(yaml.indexOf("names:"));
        ConfigResult reading = SpecReader.read(only);

        assertThat(((ConfigResult.Good) reading).warnings().toString()).contains("no probe of this name runs on");
    }

    @Test
    void an_impossible_quorum_is_a_warning_with_a_fix() {
        ConfigResult reading =
                SpecReader.read(Example.small("automation: auto", "quorum: { networks: 2, reporting: 5 }"));

        assertThat(((ConfigResult.Good) reading).warnings())
                .singleElement()
                .satisfies(problem -> assertThat(problem.sentence())
                        .contains("automation changes nothing", "add 2 vantages in other networks"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "automation: auto\n    apiKey: 5ecret-5ecret",
                "automation: auto\n    token: 5ecret-5ecret",
                "automation: auto\n    secret: 5ecret-5ecret"
            })
    void a_secret_in_the_file_is_rejected_and_not_printed(String instead) {
        assertThat(problems(Example.small("automation: auto", instead)))
                .isNotEmpty()
                .allSatisfy(problem -> {
                    assertThat(problem.sentence()).contains("this file must not contain secrets");
                    assertThat(problem.toString()).doesNotContain("5ecret");
                });
    }

    @Test
    void a_secret_instead_of_a_path_is_not_printed() {
        List<Problem> problems = problems(Example.small("providers:", """
                credentials:
                  a: { type: file, path: 5ecret-5ecret }
                notifications:
                  - { name: chat, type: slack, secret: 5ecret-5ecret, events: ["*"] }
                controlGroup: ["https://user:5ecret-5ecret@example.net/"]
                providers:"""));

        assertThat(problems.stream().filter(problem -> problem.severity() == Problem.Severity.ERROR))
                .extracting(Problem::path)
                .containsExactly("credentials.a.path", "notifications[0].secret", "controlGroup[0]");
        assertThat(problems.toString()).doesNotContain("5ecret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "# nothing but a comment\n",
                "---\n",
                "null",
                "just text",
                "[1, 2]",
                "{",
                "a: b: c",
                "\t- x",
                "a: 1\n---\nb: 2\n",
                "? [a]\n: b\n",
                "a: !!java.net.URL [x]",
                "a: *missing",
                "a: &a { b: *a }",
                "a: \u0007",
            })
    void a_text_that_is_not_a_configuration_is_rejected(String yaml) {
        assertThat(SpecReader.read(yaml)).isInstanceOf(ConfigResult.Bad.class);
    }

    @Test
    void a_duplicate_key_is_reported_with_both_lines() {
        assertThat(problems(Example.small("    automation: auto\n", "    automation: auto\n    automation: observe\n")))
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.path()).isEqualTo("names[0].automation");
                    assertThat(problem.sentence()).contains("is used twice");
                });
    }

    private static List<Problem> problems(String yaml) {
        ConfigResult reading = SpecReader.read(yaml);
        assertThat(reading).isInstanceOf(ConfigResult.Bad.class);
        return ((ConfigResult.Bad) reading).problems();
    }
}
