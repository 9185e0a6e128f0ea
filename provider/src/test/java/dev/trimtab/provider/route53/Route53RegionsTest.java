package dev.trimtab.provider.route53;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.RecordSets;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.RegionSpec;
import dev.trimtab.core.spec.TargetSpec;
import dev.trimtab.provider.aws.Xml;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Aliases to the records of regions: the answers in each region, and records at the zone's apex. */
class Route53RegionsTest extends Route53TestCase {
    private static final SteeredName APEX = SteeredName.of(Route53Adapters.ZONE);

    private String answersOf(SteeredName name, String type, String... places) {
        return service.zone().answers(name.value(), type, places).toString();
    }

    @Test
    void users_get_the_answers_of_their_region() {
        RecordSet wanted = apart(set(NAME, 1, 10_000), EU, set(NAME, 1, 0, 10_000));
        write(apart(wanted, NA, set(NAME, 1, 0, 0, 10_000)));

        assertThat(answersOf(NAME, "CNAME", "DE", "EU")).isEqualTo("[cdn1.example.net.]");
        assertThat(answersOf(NAME, "CNAME", "TR", "AS")).isEqualTo("[cdn1.example.net.]");
        assertThat(answersOf(NAME, "CNAME", "US", "NA")).isEqualTo("[cdn2.example.net.]");
        assertThat(answersOf(NAME, "CNAME", "MX", "NA")).isEqualTo("[cdn0.example.net.]");
        assertThat(answersOf(NAME, "CNAME")).isEqualTo("[cdn0.example.net.]");
    }

    @Test
    void a_change_in_a_region_does_not_change_the_records_of_the_name_itself() {
        write(apart(set(NAME, 1, 10_000), EU, set(NAME, 1, 5_000, 5_000)));
        String before = service.zone().look(NAME.value());

        write(apart(set(NAME, 2, 10_000), EU, set(NAME, 2, 0, 10_000)));

        assertThat(service.zone().look(NAME.value())).isEqualTo(before);
        assertThat(answersOf(NAME, "CNAME", "DE", "EU")).isEqualTo("[cdn1.example.net.]");
    }

    @Test
    void a_deleted_alias_is_created_again() {
        RecordSet wanted = apart(set(NAME, 1, 10_000), EU, set(NAME, 1, 0, 10_000));
        write(wanted);
        service.zone().remove(NAME.value(), "TR");
        assertThat(answersOf(NAME, "CNAME", "TR", "AS")).isEqualTo("[cdn0.example.net.]");

        write(wanted);

        assertThat(answersOf(NAME, "CNAME", "TR", "AS")).isEqualTo("[cdn1.example.net.]");
    }

    @Test
    void regions_can_be_given_up_introduced_again_and_retired() {
        RecordSet separate = apart(set(NAME, 1, 10_000), EU, set(NAME, 1, 0, 10_000));
        assertThat(write(separate)).isEqualTo(new WriteResult.Accepted());

        assertThat(write(set(NAME, 2, 10_000))).isEqualTo(new WriteResult.Accepted());
        assertThat(answersOf(NAME, "CNAME", "DE", "EU")).isEqualTo("[cdn0.example.net.]");

        assertThat(write(apart(set(NAME, 3, 10_000), EU, set(NAME, 3, 0, 10_000))))
                .isEqualTo(new WriteResult.Accepted());
        assertThat(answersOf(NAME, "CNAME", "DE", "EU")).isEqualTo("[cdn1.example.net.]");

        assertThat(provider.retire(read(provider, NAME), LONG)).isEqualTo(new WriteResult.Accepted());
        assertThat(read(provider, NAME).holding()).isEqualTo(Snapshot.Holding.ABSENT);
    }

    @Test
    void the_records_that_a_name_needs_are_counted() {
        int before = service.zone().size();
        RecordSet wanted = addresses(NAME, 1, 5_000, 5_000);
        write(apart(wanted, EU, wanted));
        NameSpec name = Specs.name("www.steer.example")
                .regions(List.of(RegionId.DEFAULT, EU))
                .targets(wanted.answers().stream()
                        .map(answer -> new TargetSpec(answer.cdn(), answer.answer(), new TreeMap<>(), ""))
                        .toList())
                .build();

        // One further record is the zone's mark.
        assertThat(Route53SteeredRecords.needed(
                        Specs.empty().region(REGIONS.get(EU)).build(), name))
                .isEqualTo(service.zone().size() - before - 1);
    }

    private static Route53SteeredRecords recordsWith(List<String> countries) {
        return new Route53SteeredRecords(
                Route53Adapters.ZONE,
                () -> FakeRoute53.ZONE_ID,
                new TreeMap<>(Map.of(EU, new RegionSpec(EU, List.of(), countries, List.of(), 1))));
    }

    @Test
    void countries_that_the_service_refuses_get_no_records() {
        RecordSet wanted = apart(set(NAME, 1, 10_000), EU, set(NAME, 1, 0, 10_000));

        assertThat(recordsWith(List.of("BV", "CX", "DE", "EH", "HM", "XK")).of(wanted, List.of()).stream()
                        .flatMap(record -> record.xml().anywhere("CountryCode").map(Xml::text)))
                .containsExactlyInAnyOrder("*", "DE", "XK");
        assertThat(recordsWith(List.of("EH")).refusal(wanted)).isPresent();
    }

    @Test
    void regions_of_more_than_a_hundred_locations_are_refused() {
        Route53SteeredRecords records = recordsWith(Arrays.stream(Locale.getISOCountries())
                .filter(code -> !Set.of("BV", "CX", "EH", "HM").contains(code))
                .limit(100)
                .toList());

        assertThat(records.refusal(apart(set(NAME, 1, 10_000), EU, set(NAME, 1, 0, 10_000))))
                .hasValueSatisfying(why -> assertThat(why).contains("101 geolocation records", "continents"));
    }

    @Test
    void the_apex_can_be_steered_beside_other_records() {
        service.zone().put(APEX.value(), "MX", "10 mail.example.org.");
        String before = service.zone().look(APEX.value());
        assertThat(read(provider, APEX).holding()).isEqualTo(Snapshot.Holding.ABSENT);

        write(addresses(APEX, 1, 10_000));
        assertThat(answersOf(APEX, "A")).isEqualTo("[192.0.2.1, 192.0.2.2]");
        String aliases = service.zone().look(APEX.value());

        RecordSet moved = addresses(APEX, 2, 0, 10_000);
        assertThat(write(moved)).isEqualTo(new WriteResult.Accepted());
        assertThat(provider.plan(moved, read(provider, APEX))).isEqualTo(new Proposal.Nothing());
        assertThat(answersOf(APEX, "A")).isEqualTo("[192.0.2.11, 192.0.2.12]");
        assertThat(answersOf(APEX, "AAAA")).isEqualTo("[2001:db8:0:0:0:0:0:11]");
        assertThat(service.zone().look(APEX.value())).isEqualTo(aliases);

        assertThat(provider.retire(read(provider, APEX), LONG)).isEqualTo(new WriteResult.Accepted());
        assertThat(service.zone().look(APEX.value())).isEqualTo(before);
    }

    @Test
    void a_foreign_address_at_the_apex_is_recognized() {
        service.zone().put(APEX.value(), "A", "198.51.100.1");

        assertThat(read(provider, APEX).holding()).isEqualTo(Snapshot.Holding.FOREIGN);
    }

    @Test
    void an_alias_with_an_invalid_region_is_foreign() {
        write(set(NAME, 1, 10_000));
        String identifier = "trimtab:region:-x:CountryCode=DE:" + OWNER;
        service.zone().put(NAME.value(), "CNAME", identifier, "1", 30, "blue.example.org.");

        assertThat(read(provider, NAME).answers()).as("drift").isEmpty();
    }

    @Test
    void a_region_without_ipv6_is_refused_if_others_have_it() throws IOException {
        RecordSet wanted = addresses(NAME, 1, 10_000);
        write(apart(wanted, EU, wanted));
        WeightedAnswer v4 =
                new WeightedAnswer(cdn(1), new Answer.Addresses(List.of(InetAddress.getByName("192.0.2.99"))), 10_000);

        RecordSet missingFamily = apart(addresses(NAME, 2, 10_000), EU, RecordSets.withAnswers(wanted, List.of(v4)));

        assertThat(provider.plan(missingFamily, read(provider, NAME)).toString())
                .contains("Refused", "cdn1 has none", "IPv6");
    }
}
