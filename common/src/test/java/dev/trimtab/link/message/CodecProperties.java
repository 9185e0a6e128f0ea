package dev.trimtab.link.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckTally;
import dev.trimtab.core.observe.Report;
import dev.trimtab.core.spec.Assertion;
import dev.trimtab.core.spec.FailureClass;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class CodecProperties {
    private static Decoding<Report> decode(byte[] bytes, Assignment assignment) {
        return ReportCodec.decode(
                bytes, digest -> digest.equals(assignment.digest()) ? Optional.of(assignment) : Optional.empty());
    }

    @Test
    void a_report_survives_encoding_and_decoding() {
        for (long seed = 0; seed < 200; seed++) {
            Samples samples = new Samples(seed);
            Assignment assignment = samples.assignment((int) seed % 40);
            Report report = samples.report(assignment);
            assertThat(decode(ReportCodec.encode(report, assignment), assignment))
                    .as("seed %s", seed)
                    .isEqualTo(new Decoding.Decoded<>(report));
        }
    }

    @Test
    void an_assignment_survives_encoding_and_decoding() {
        for (long seed = 0; seed < 200; seed++) {
            Assignment assignment = new Samples(seed).assignment((int) seed % 40);
            assertThat(AssignmentCodec.decode(AssignmentCodec.encode(assignment)))
                    .as("seed %s", seed)
                    .isEqualTo(new Decoding.Decoded<>(assignment));
        }
    }

    @Test
    void five_thousand_observations_fit_into_64_kib_and_keep_their_outcomes() {
        for (long seed = 0; seed < 5; seed++) {
            Samples samples = new Samples(seed);
            Assignment assignment = samples.assignment(5000);
            Report report = samples.report(assignment);
            byte[] bytes = ReportCodec.encode(report, assignment);
            assertThat(bytes).as("seed %s", seed).hasSizeLessThanOrEqualTo(64 * 1024);
            Report back = decode(bytes, assignment).optional().orElseThrow();
            for (int i = 0; i < 5000; i++) {
                CheckTally sent = report.observations().get(i).tally();
                CheckTally got = back.observations().get(i).tally();
                assertThat(got.last()).isEqualTo(sent.last());
                assertThat(got.failedTotal()).isEqualTo(sent.failedTotal());
                assertThat(got.phases().totalMicros())
                        .isBetween(
                                sent.phases().totalMicros() / 16 * 15,
                                sent.phases().totalMicros());
            }
        }
    }

    @Test
    void no_bytes_make_a_decoder_throw() throws GeneralSecurityException {
        KeyPair keys = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        Samples samples = new Samples(7);
        Assignment assignment = samples.assignment(20);
        byte[] report = ReportCodec.encode(samples.report(assignment), assignment);
        byte[] list = AssignmentCodec.encode(assignment);
        byte[] sealed = SignedMessage.seal(
                keys.getPrivate(), SignedMessage.Kind.REPORT, "fra", java.time.Instant.EPOCH, report);
        SplittableRandom random = new SplittableRandom(11);
        for (int i = 0; i < 3000; i++) {
            byte[] noise = new byte[random.nextInt(200)];
            random.nextBytes(noise);
            for (byte[] bytes : new byte[][] {noise, mutated(report, random), mutated(list, random)}) {
                assertThat(decode(bytes, assignment)).isNotNull();
                assertThat(AssignmentCodec.decode(bytes)).isNotNull();
                assertThat(Suspicion.of(bytes)).isNotNull();
            }
            byte[] forged = mutated(sealed, random);
            assertThat(SignedMessage.signer(forged)).isNotNull();
            if (!Arrays.equals(forged, sealed)) {
                assertThat(SignedMessage.open(keys.getPublic(), SignedMessage.Kind.REPORT, forged))
                        .isInstanceOf(Decoding.Refused.class);
            }
        }
    }

    /** Mutates the bytes after decompression, so that the mutations reach the fields. */
    @Test
    void no_inflated_bytes_make_a_decoder_throw() {
        Samples samples = new Samples(8);
        Assignment assignment = samples.assignment(20);
        SplittableRandom random = new SplittableRandom(12);
        byte[] report = plain(ReportCodec.encode(samples.report(assignment), assignment));
        byte[] list = plain(AssignmentCodec.encode(assignment));
        for (int i = 0; i < 3000; i++) {
            assertThat(decode(packed(mutated(report, random)), assignment)).isNotNull();
            assertThat(AssignmentCodec.decode(packed(mutated(list, random)))).isNotNull();
        }
    }

    /** The controller finds the assignment of a report by this digest. */
    @Test
    void an_assignment_with_a_failure_class_of_a_later_version_keeps_its_digest() throws GeneralSecurityException {
        FailureClass[] known = FailureClass.values();
        byte[] encoded = AssignmentCodec.encode(asserting(known[known.length - 1]));
        byte[] later = plain(encoded);
        byte[] before = plain(AssignmentCodec.encode(asserting(known[known.length - 2])));
        for (int i = 0; i < later.length; i++) {
            later[i] += (byte) (later[i] - before[i]);
        }
        ByteWriter content = new ByteWriter();
        content.raw(later);

        Assignment read =
                AssignmentCodec.decode(content.deflated(encoded[0])).optional().orElseThrow();
        assertThat(read.checks())
                .isEqualTo(asserting(ReportCodec.UNKNOWN_FAILURE).checks());
        assertThat(read.digest())
                .isEqualTo(HexFormat.of()
                        .formatHex(MessageDigest.getInstance("SHA-256").digest(later), 0, 16));
    }

    /** An assignment with one assertion of this failure class. */
    private static Assignment asserting(FailureClass failure) {
        Check check = new Samples(3).assignment(1).checks().getFirst();
        Assertion status = new Assertion.Status(new TreeSet<>(List.of(200)), failure, Assertion.Severity.FAILED);
        return AssignmentCodec.digested(
                new VantageId("fra"),
                0,
                1,
                List.of(new Check(
                        check.id(),
                        check.kind(),
                        check.answer(),
                        check.probeAt(),
                        check.request(),
                        List.of(status),
                        check.detect())),
                List.of());
    }

    @Test
    void trailing_bytes_a_wrong_version_and_unknown_assignments_are_refused() {
        Samples samples = new Samples(9);
        Assignment assignment = samples.assignment(3);
        byte[] report = ReportCodec.encode(samples.report(assignment), assignment);
        assertThat(decode(Arrays.copyOf(report, report.length + 1), assignment)).isInstanceOf(Decoding.Refused.class);
        byte[] plain = plain(report);
        assertThat(decode(packed(Arrays.copyOf(plain, plain.length + 1)), assignment))
                .isEqualTo(new Decoding.Refused<>("malformed report: 1 bytes too many"));
        report[0] = 4;
        assertThat(decode(report, assignment))
                .isEqualTo(new Decoding.Refused<>("malformed report: version 4, not 1 to 3"));
        report[0] = 2;
        assertThat(ReportCodec.decode(report, digest -> Optional.empty())).isInstanceOf(Decoding.Refused.class);
        Assignment other = new Samples(10).assignment(3);
        assertThatThrownBy(() -> ReportCodec.encode(new Samples(9).report(assignment), other))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void a_decompression_bomb_stops_at_its_limit() {
        ByteWriter zeros = new ByteWriter();
        zeros.raw(new byte[ReportCodec.INFLATED_BYTES_MAX + 1]);
        assertThat(decode(packed(zeros.bytes()), new Samples(1).assignment(1)))
                .isInstanceOfSatisfying(
                        Decoding.Refused.class, no -> assertThat(no.reason()).contains("inflates to more than"));
    }

    private static byte[] plain(byte[] packed) {
        ByteReader source = new ByteReader(packed);
        source.u8();
        source = source.inflated(1 << 24);
        byte[] bytes = new byte[source.remaining()];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) source.u8();
        }
        return bytes;
    }

    private static byte[] packed(byte[] plain) {
        ByteWriter content = new ByteWriter();
        content.raw(plain);
        return content.deflated(2);
    }

    private static byte[] mutated(byte[] bytes, SplittableRandom random) {
        byte[] copy = Arrays.copyOf(bytes, random.nextInt(8) == 0 ? random.nextInt(bytes.length + 1) : bytes.length);
        for (int i = random.nextInt(4); i >= 0 && copy.length > 0; i--) {
            copy[random.nextInt(copy.length)] = (byte) random.nextInt();
        }
        return copy;
    }
}
