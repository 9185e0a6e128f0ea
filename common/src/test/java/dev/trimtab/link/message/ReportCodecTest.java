package dev.trimtab.link.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.CheckTally;
import dev.trimtab.core.observe.Observation;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.observe.ReportLines;
import dev.trimtab.core.observe.ResolverView;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.RequestSpec;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Reports of agents of other versions, and recorded reports. */
final class ReportCodecTest {
    /** Two observations in format version 1. */
    private static final String VERSION_1 =
            "0163604e2b4a6c68583273b531bb428a99a9a149526a4a8a654a625aa28169629a8985b9998145"
                    + "9a89799271b2590a13031383180317031313230303906480d00c0c1f18e7333231b030b03170304cf06b7760363230603635300000";

    /** The same observations in version 2, which adds the control group. */
    private static final String VERSION_2 =
            "0263604e2b4a6c68583273b531bb428a99a9a149526a4a8a654a625aa28169629a8985b99981459a"
                    + "89799271b2590a2313031383180317031313230303906480d00c0c1f18e703255918d818381826f8b53b301b1918309b1a180000";

    /** The same observations in version 3, which adds the answers of the agent's resolver. */
    private static final String VERSION_3 =
            "0363604e2b4a6c68583273b531bb428a99a9a149526a4a8a654a625aa28169629a8985b99981459a"
                    + "89799271b2590a2313031383180317031313230303906480d00c0c1f18e703255918d818381826f8b53b301b1918309b1a1830b20000";

    private static final Assignment ASSIGNMENT = assignment();

    @Test
    void a_report_of_an_older_agent_is_read_without_a_control_group() {
        Decoding<Report> read = decode(HexFormat.of().parseHex(VERSION_1));

        assertThat(read).isEqualTo(new Decoding.Decoded<>(report(Report.Control.UNKNOWN)));
    }

    @Test
    void reports_of_later_versions_are_read() {
        Report seen = report(Report.Control.SEEN);
        ResolverView resolver = new ResolverView(ids(), new byte[] {(byte) ResolverView.of(1)});

        assertThat(decode(HexFormat.of().parseHex(VERSION_2))).isEqualTo(new Decoding.Decoded<>(seen));
        assertThat(decode(HexFormat.of().parseHex(VERSION_3))).isEqualTo(new Decoding.Decoded<>(seen.with(resolver)));
    }

    @Test
    void the_state_of_the_control_group_is_transferred() {
        for (Report.Control control : Report.Control.values()) {
            Report sent = report(control);

            assertThat(decode(ReportCodec.encode(sent, ASSIGNMENT))).isEqualTo(new Decoding.Decoded<>(sent));
            assertThat(ReportCodec.decodeBare(ReportCodec.encodeBare(sent, ids()), ids()))
                    .isEqualTo(new Decoding.Decoded<>(sent));
        }
    }

    @Test
    void the_answers_of_the_resolver_are_transferred_and_take_no_space_when_there_are_none() {
        byte[] answers = {(byte) ResolverView.of(1)};
        Report sent = report(Report.Control.SEEN).with(new ResolverView(ids(), answers));

        byte[] bytes = ReportCodec.encode(sent, ASSIGNMENT);
        assertThat(decode(bytes)).isEqualTo(new Decoding.Decoded<>(sent));
        assertThat(ReportCodec.decodeBare(ReportCodec.encodeBare(sent, ids()), ids()))
                .isEqualTo(new Decoding.Decoded<>(sent));
        assertThat(ReportCodec.encode(report(Report.Control.SEEN), ASSIGNMENT)[0])
                .as("controllers of before understand an agent that has nothing to say of it")
                .isEqualTo((byte) 2);
        assertThat(decode(ReportCodec.encode(sent.with(new ResolverView(ids(), new byte[99])), ASSIGNMENT)))
                .as("more answers than checks")
                .isInstanceOf(Decoding.Refused.class);
    }

    @Test
    void the_list_of_checks_is_kept_once_for_all_reports_of_an_assignment() {
        Report before = report(Report.Control.SEEN);
        Report came = decode(ReportCodec.encode(before, ASSIGNMENT)).optional().orElseThrow();

        Report kept = came.sharing(before);

        assertThat(kept).isEqualTo(came);
        assertThat(came.observations().checks())
                .isNotSameAs(before.observations().checks());
        assertThat(kept.observations().checks()).isSameAs(before.observations().checks());
        assertThat(came.sharing(
                        new Report(before.vantage(), 1, 1, "another", before.observations(), Report.Control.UNKNOWN)))
                .isSameAs(came);
    }

    @Test
    void the_lines_of_a_report_equal_its_observations() {
        List<Observation> made = List.of(
                new Observation(
                        ids().get(1),
                        tally(1, new Outcome.Degraded(FailureClass.LATENCY), 900, "slow"),
                        Duration.ofMillis(40)),
                new Observation(ids().get(0), CheckTally.EMPTY, Duration.ZERO));

        assertThat(ReportLines.of(made)).isEqualTo(made);
    }

    @Test
    void an_unknown_state_of_the_control_group_counts_as_no_control_group() {
        byte[] bare = ReportCodec.encodeBare(report(Report.Control.LOST), ids());
        int place = new String(bare, java.nio.charset.StandardCharsets.ISO_8859_1).indexOf(ASSIGNMENT.digest())
                + ASSIGNMENT.digest().length();
        assertThat(bare[place]).isEqualTo((byte) 2);
        bare[place] = 3;

        assertThat(ReportCodec.decodeBare(bare, ids()))
                .isEqualTo(new Decoding.Decoded<>(report(Report.Control.UNKNOWN)));
    }

    @Test
    void a_failure_class_of_a_later_version_counts_as_a_failure() {
        FailureClass[] known = FailureClass.values();
        byte[] last = ReportCodec.encodeBare(report(known[known.length - 1]), ids());
        byte[] before = ReportCodec.encodeBare(report(known[known.length - 2]), ids());
        byte[] later = last.clone();
        int changed = 0;
        for (int i = 0; i < last.length; i++) {
            later[i] += (byte) (last[i] - before[i]);
            changed += last[i] == before[i] ? 0 : 1;
        }
        assertThat(changed).as("the outcome and the class of the last failure").isEqualTo(2);

        assertThat(ReportCodec.decodeBare(later, ids()))
                .isEqualTo(new Decoding.Decoded<>(report(ReportCodec.UNKNOWN_FAILURE)));
    }

    @Test
    void a_part_of_a_report_can_be_recorded() {
        Report whole = report(Report.Control.SEEN);
        Report part = new Report(
                whole.vantage(),
                whole.epoch(),
                whole.sequence(),
                whole.assignment(),
                whole.observations().subList(1, 2),
                whole.control());
        List<CheckId> west = ids().subList(1, 2);

        assertThat(ReportCodec.decodeBare(ReportCodec.encodeBare(part, west), west))
                .isEqualTo(new Decoding.Decoded<>(part));
    }

    @Test
    void no_recorded_bytes_make_the_decoder_throw() {
        byte[] bare = ReportCodec.encodeBare(report(Report.Control.SEEN), ids());
        SplittableRandom random = new SplittableRandom(17);
        int read = 0;
        for (int i = 0; i < 5_000; i++) {
            byte[] copy = Arrays.copyOf(bare, random.nextInt(4) == 0 ? random.nextInt(bare.length) : bare.length);
            for (int flips = random.nextInt(3); flips >= 0 && copy.length > 0; flips--) {
                copy[random.nextInt(copy.length)] = (byte) random.nextInt();
            }
            read += ReportCodec.decodeBare(copy, ids()) instanceof Decoding.Decoded ? 1 : 0;
        }
        assertThat(read).as("some still make sense, most do not").isBetween(1, 4_000);
    }

    private static Decoding<Report> decode(byte[] bytes) {
        return ReportCodec.decode(
                bytes, digest -> digest.equals(ASSIGNMENT.digest()) ? Optional.of(ASSIGNMENT) : Optional.empty());
    }

    private static List<CheckId> ids() {
        return ASSIGNMENT.checks().stream().map(Check::id).toList();
    }

    private static Assignment assignment() {
        return AssignmentCodec.digested(new VantageId("fra"), 0, 3, List.of(check("east"), check("west")), List.of());
    }

    private static Check check(String cdn) {
        CheckId id = new CheckId(
                new TargetId(SteeredName.of("www.steer.example.com"), new CdnId(cdn)),
                new HostName("www.example.com"),
                new ProbeId("page"),
                AddressFamily.V4);
        RequestSpec request = new RequestSpec(
                "GET",
                RequestSpec.Scheme.HTTPS,
                "/",
                "www.example.com",
                List.of(RequestSpec.Protocol.HTTP1),
                new TreeMap<>(),
                0,
                1024,
                "");
        DetectSpec detect = new DetectSpec(Duration.ofSeconds(1), Duration.ofSeconds(1), 2, 6, Duration.ofMinutes(5));
        return new Check(id, new Answer.Cname(new HostName(cdn + ".cdn.example")), "", request, List.of(), detect);
    }

    private static Report report(Report.Control control) {
        Observation east =
                new Observation(ids().get(0), tally(0, new Outcome.Pass(), 5_000, "200"), Duration.ofMillis(120));
        Observation west = new Observation(
                ids().get(1), tally(1, new Outcome.Fail(FailureClass.STATUS), 900, "500"), Duration.ofMillis(40));
        return new Report(
                new VantageId("fra"), 1_763_942_400_000L, 7, ASSIGNMENT.digest(), List.of(east, west), control);
    }

    /** A report with a failure of this class at the second target. */
    private static Report report(FailureClass failure) {
        Observation west =
                new Observation(ids().get(1), tally(1, new Outcome.Fail(failure), 900, "?"), Duration.ofMillis(40));
        return new Report(new VantageId("fra"), 1, 7, ASSIGNMENT.digest(), List.of(west), Report.Control.SEEN);
    }

    private static CheckTally tally(int check, Outcome outcome, int totalMicros, String detail) {
        return CheckTally.EMPTY.next(new ProbeResult(
                ids().get(check),
                ProbeResult.Turn.INTERVAL,
                outcome,
                new PhaseDurations(1, 2, 3, 4, totalMicros),
                detail));
    }
}
