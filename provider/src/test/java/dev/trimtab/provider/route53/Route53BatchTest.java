package dev.trimtab.provider.route53;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.contract.SampleSets;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.Snapshot.HeldAnswer;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.provider.aws.Botocore;
import dev.trimtab.provider.route53.RegionAlias.GeoLocation;
import dev.trimtab.provider.route53.Route53Batch.Action;
import dev.trimtab.provider.route53.Route53Batch.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Converts record sets to batches and back, without a network. */
@Tag("slow")
class Route53BatchTest extends SampleSets {
    private static final String ZONE = "steer.example.";
    private static final SteeredName NAME = SteeredName.of("www." + ZONE);

    private static final Route53SteeredRecords RECORDS = new Route53SteeredRecords(ZONE, () -> "Z0123", REGIONS);

    private static RecordSet expressed(RecordSet wanted) {
        return RECORDS.expressed(
                Route53Provider.CAPABILITIES.expressed(wanted, Snapshot.absent(wanted.name())), List.of());
    }

    private static List<ZoneRecord> records(RecordSet wanted) {
        return RECORDS.of(expressed(wanted), List.of());
    }

    @Test
    void the_request_body_equals_that_of_botocore() {
        List<ZoneRecord> read = records(set(NAME, 1, 7_000, 3_000));
        List<ZoneRecord> wanted = records(set(NAME, 2, 1, 9_999));
        Route53Batch batch = Route53Batch.of(
                ZONE,
                Optional.of(new Route53ZoneMark(41)),
                new Route53ZoneMark(42),
                List.of(Route53Batch.swap(read, wanted)));
        ObjectNode question = Botocore.ask("body").put("zoneId", "Z0123").put("comment", batch.comment());
        ArrayNode steps = question.putArray("steps");
        batch.steps().forEach(step -> describe(step, steps.addObject()));

        JsonNode theirs = Botocore.answers(List.of(question)).get(0);

        assertThat(batch.body()).isEqualTo(theirs.path("body").asText());
        assertThat(theirs.path("path").asText()).isEqualTo("/2013-04-01/hostedzone/Z0123/rrset/");
        assertThat(batch.steps()).hasSize(6);
    }

    @Test
    void aliases_of_regions_equal_those_of_botocore() {
        RecordSet wanted = apart(set(NAME, 1, 10_000), EU, set(NAME, 1, 0, 10_000));
        Route53Batch batch = Route53Batch.of(
                ZONE,
                Optional.empty(),
                new Route53ZoneMark(42),
                List.of(Route53Batch.swap(List.of(), records(wanted))));
        ObjectNode question = Botocore.ask("body").put("zoneId", "Z0123").put("comment", batch.comment());
        ArrayNode steps = question.putArray("steps");
        batch.steps().forEach(step -> describe(step, steps.addObject()));

        assertThat(batch.body())
                .contains("<ContinentCode>EU</ContinentCode>", "<CountryCode>*</CountryCode>")
                .isEqualTo(
                        Botocore.answers(List.of(question)).get(0).path("body").asText());
    }

    static void describe(Step step, ObjectNode into) {
        ZoneRecord record = step.record();
        into.put("action", step.action().name()).put("name", record.name()).put("type", record.type());
        record.identifier().ifPresent(identifier -> into.put("identifier", identifier));
        Optional<RegionAlias> alias = RegionAlias.of(record);
        if (alias.isPresent()) {
            GeoLocation place = alias.get().place();
            into.putObject("place").put(place.element(), place.code());
            into.putObject("alias")
                    .put("HostedZoneId", "Z0123")
                    .put(
                            "DNSName",
                            RegionAlias.target(record.name(), alias.get().region()))
                    .put("EvaluateTargetHealth", false);
            return;
        }
        record.weight().ifPresent(weight -> into.put("weight", weight));
        into.put("ttl", record.ttl().orElseThrow().toSeconds());
        ArrayNode values = into.putArray("values");
        record.values().forEach(values::add);
    }

    @Test
    void weights_match_the_shares_that_core_computes_for_255_steps() {
        Random random = new Random(255);
        for (int i = 0; i < 3_000; i++) {
            int[] shares = split(random, 1 + random.nextInt(6));
            RecordSet wanted = expressed(i % 2 == 0 ? set(NAME, 1, shares) : addresses(NAME, 1, shares));
            Map<CdnId, Integer> weights = Route53Weights.exact(wanted.answers(), Map.of());

            assertThat(weights.values()).allMatch(weight -> weight > 0);
            assertThat(Route53Weights.shares(weights)).isEqualTo(wanted.shares());
            assertThat(WeightedRecords.read(RECORDS.of(wanted, List.of())))
                    .containsExactlyInAnyOrderElementsOf(held(wanted, wanted.shares()));
        }
    }

    private static List<HeldAnswer> held(RecordSet set, Shares shares) {
        return set.answers().stream()
                .map(answer -> new HeldAnswer(answer.answer(), shares.of(answer.cdn())))
                .toList();
    }

    private static int[] split(Random random, int targets) {
        int[] shares = new int[targets];
        int left = 10_000;
        for (int i = 0; i < targets - 1; i++) {
            shares[i] = 1 + random.nextInt(Math.max(1, left - targets));
            left -= shares[i];
        }
        shares[targets - 1] = left;
        return shares;
    }

    @Test
    void each_record_has_one_value_and_a_target_has_the_same_weight_in_both_address_families() {
        List<ZoneRecord> records = records(addresses(NAME, 1, 9_990, 10));

        assertThat(records).allSatisfy(record -> {
            assertThat(record.values()).hasSize(1);
            assertThat(record.weight().orElseThrow()).isPositive();
        });
        Map<String, Integer> byTypeAndCdn = new TreeMap<>();
        records.forEach(record -> byTypeAndCdn.merge(
                record.type() + " " + OwnSetIdentifier.of(record).orElseThrow().cdn(),
                record.weight().orElseThrow(),
                Integer::sum));
        assertThat(byTypeAndCdn).isEqualTo(Map.of("A cdn0", 253, "AAAA cdn0", 253, "A cdn1", 2, "AAAA cdn1", 2));
    }

    @Test
    void records_changed_by_others_are_not_interpreted_as_ours() {
        List<ZoneRecord> ours = records(addresses(NAME, 1, 5_000, 5_000));
        assertThat(WeightedRecords.read(ours)).hasSize(2);

        assertThat(WeightedRecords.read(ours.subList(0, ours.size() - 1))).isEmpty();
        List<ZoneRecord> reweighted = new ArrayList<>(ours);
        reweighted.set(
                0,
                ZoneRecord.readAll(ours.get(0).line().replaceFirst("<Weight>\\d+", "<Weight>1"))
                        .get(0));
        assertThat(WeightedRecords.read(reweighted)).isEmpty();
        List<ZoneRecord> renamed = new ArrayList<>(ours);
        renamed.set(
                0,
                ZoneRecord.readAll(ours.get(0).line().replace("192.0.2.1<", "localhost<"))
                        .get(0));
        assertThat(WeightedRecords.read(renamed)).isEmpty();
    }

    @Test
    void a_failover_of_10_000_names_needs_at_most_25_batches() {
        List<List<Step>> parts = new ArrayList<>();
        for (int i = 0; i < 10_000; i++) {
            SteeredName name = SteeredName.of("n" + i + "." + ZONE);
            List<ZoneRecord> held = records(set(name, 1, 7_000, 3_000));
            RecordSet wanted = RECORDS.expressed(set(name, 2, 0, 10_000), held);
            parts.add(RecordReplacement.between(held, RECORDS.of(wanted, held), wanted.mark()));
        }

        int batches = 0;
        for (List<List<Step>> left = parts; !left.isEmpty(); batches++) {
            int most = Route53Batch.fitting(left, Route53Batch.ELEMENTS_MAX);
            Route53Batch batch = Route53Batch.of(
                    ZONE, Optional.of(new Route53ZoneMark(1)), new Route53ZoneMark(2), left.subList(0, most));
            assertThat(Route53Batch.elements(batch.steps())).isBetween(1, Route53Batch.ELEMENTS_MAX);
            assertThat(Route53Batch.characters(batch.steps())).isLessThanOrEqualTo(Route53Batch.CHARACTERS_MAX);
            left = left.subList(most, left.size());
        }

        // 499 names per batch, since each name removes one record and adds one.
        assertThat(batches).isEqualTo(21);
    }

    @Test
    void removing_a_target_needs_two_changes_and_keeps_the_others() {
        List<ZoneRecord> held = records(set(NAME, 1, 5_000, 3_000, 2_000));
        RecordSet wanted = RECORDS.expressed(set(NAME, 2, 0, 6_000, 4_000), held);
        List<Step> steps = RecordReplacement.between(held, RECORDS.of(wanted, held), wanted.mark());

        assertThat(steps)
                .hasSize(2)
                .allSatisfy(step -> assertThat(step.record().values()).containsExactly("cdn0.example.net."));
        assertThat(steps.get(1).record().weight()).hasValue(0);
        eachWithinOneStep(set(NAME, 2, 0, 6_000, 4_000), wanted, 255);
    }

    @Test
    void an_upsert_counts_twice_and_a_part_above_the_limits_is_reported() {
        ZoneRecord record = ZoneRecord.text("a." + ZONE, 60, "x".repeat(98));
        assertThat(new Step(Action.UPSERT, record).elements()).isEqualTo(2);
        assertThat(new Step(Action.UPSERT, record).characters()).isEqualTo(200);
        assertThat(new Step(Action.CREATE, record).characters()).isEqualTo(100);

        List<ZoneRecord> many = new ArrayList<>();
        for (int i = 0; i < 320; i++) {
            many.add(record);
        }
        List<Step> tooMuch = Route53Batch.swap(List.of(), many);
        List<Step> enough = Route53Batch.swap(List.of(), many.subList(0, 300));
        assertThat(Route53Batch.fitting(List.of(tooMuch, enough), Route53Batch.ELEMENTS_MAX))
                .isZero();
        assertThat(Route53Batch.fitting(List.of(enough, tooMuch), Route53Batch.ELEMENTS_MAX))
                .isEqualTo(1);
        assertThat(Route53Batch.fitting(List.of(), Route53Batch.ELEMENTS_MAX)).isZero();
    }

    @Test
    void a_deleted_zone_mark_never_returns_with_the_same_number() {
        Route53ZoneMark mark = new Route53ZoneMark(1_000);
        assertThat(mark.next(999).batch()).isEqualTo(1_001);
        assertThat(mark.next(5_000).batch()).isEqualTo(5_000);
        assertThat(Route53ZoneMark.of(mark.record(ZONE))).contains(mark);
        assertThat(mark.record(ZONE).name()).isEqualTo("_trimtab.steer.example.");
        assertThat(Route53ZoneMark.of(ZoneRecord.text("_trimtab." + ZONE, 60, "v=spf1 -all")))
                .isEmpty();
    }

    @Test
    void names_are_read_without_the_escapes_of_the_service() {
        assertThat(ZoneRecord.text("\\052.Steer.Example", 5, "x").name()).isEqualTo("*.steer.example.");
    }

    @Test
    void foreign_set_identifiers_are_not_ours() {
        WeightedAnswer one = set(NAME, 1, 10_000).answers().get(0);
        OwnSetIdentifier mine =
                new OwnSetIdentifier(one.cdn(), set(NAME, 3, 10_000).mark(), 2);
        assertThat(mine.text()).isEqualTo("trimtab:cdn0:00000000000000aa:1.3:2");
        for (String theirs : List.of("blue", "trimtab:", "trimtab:a:b:c", mine.text() + "0:1", "x" + mine.text())) {
            assertThat(OwnSetIdentifier.of(ZoneRecord.weighted(NAME.value(), "CNAME", theirs, 1, 30, "a.example.net.")))
                    .as(theirs)
                    .isEmpty();
        }
        assertThat(OwnSetIdentifier.of(
                        ZoneRecord.weighted(NAME.value(), "CNAME", mine.text(), 1, 30, "a.example.net.")))
                .contains(mine);
    }
}
