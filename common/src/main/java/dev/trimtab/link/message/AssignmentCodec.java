package dev.trimtab.link.message;

import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.Sha256;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.Assertion;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.spec.RequestSpec;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Encodes assignments: a version byte, then all fields in order, deflated. The digest is computed from the content. The
 * encoder uses the oldest version that can hold the content, so that agents and controllers can be upgraded in any
 * order.
 */
public final class AssignmentCodec {
    /** More checks than one agent can run at any interval. */
    public static final int CHECKS_MAX = 100_000;

    static final int INFLATED_BYTES_MAX = 64 * 1024 * 1024;
    /** For paths, header values and regular expressions. */
    static final int TEXT_BYTES_MAX = 16 * 1024;

    static final int LIST_MAX = 256;
    static final int VERSION = 3;
    /** Without control group and reused connections. */
    static final int VERSION_2 = 2;
    /** Also without probe budget, without kinds of probe outside the users' path, and with at most one trust file. */
    static final int VERSION_1 = 1;

    private static final int VANTAGES_MAX = 10_000;

    private AssignmentCodec() {}

    /** Creates an assignment with the digest of its content: 32 hex digits of SHA-256. */
    public static Assignment digested(
            VantageId vantage, int turn, int vantages, List<Check> checks, List<Check> controlGroup) {
        Assignment withoutDigest = new Assignment("", vantage, turn, vantages, checks, controlGroup);
        return new Assignment(
                digest(content(withoutDigest).bytes()),
                vantage,
                turn,
                vantages,
                checks,
                controlGroup,
                withoutDigest.ids());
    }

    public static byte[] encode(Assignment assignment) {
        return content(assignment).deflated(version(assignment));
    }

    /**
     * The digest is that of the received content, which can contain a failure class that this version does not know. An
     * assignment with another unknown part is refused: a wrong probe could take users from a healthy edge.
     */
    public static Decoding<Assignment> decode(byte[] bytes) {
        return ByteReader.decode("assignment", bytes, SignedMessage.PAYLOAD_BYTES_MAX, packed -> {
            int version = packed.version(VERSION_1, VERSION);
            ByteReader source = packed.inflated(INFLATED_BYTES_MAX);
            VantageId vantage = new VantageId(source.text(TEXT_BYTES_MAX, "vantage"));
            int turn = source.upTo(VANTAGES_MAX, "turn");
            int vantages = source.upTo(VANTAGES_MAX, "vantages");
            List<Check> checks = checks(source, version, CHECKS_MAX);
            List<Check> controlGroup = version >= VERSION ? checks(source, version, LIST_MAX) : List.of();
            source.end();
            return new Assignment(digest(source.whole()), vantage, turn, vantages, checks, controlGroup);
        });
    }

    private static ByteWriter content(Assignment assignment) {
        ByteWriter sink = new ByteWriter();
        sink.text(assignment.vantage().value());
        sink.varint(assignment.turn());
        sink.varint(assignment.vantages());
        int version = version(assignment);
        checks(sink, assignment.checks(), version);
        if (version >= VERSION) {
            checks(sink, assignment.controlGroup(), version);
        }
        return sink;
    }

    /** The oldest version that can hold this assignment. */
    private static int version(Assignment assignment) {
        boolean reusesConnections = assignment.checks().stream()
                .anyMatch(check -> check.request().connection() != RequestSpec.Connection.FRESH);
        if (reusesConnections || !assignment.controlGroup().isEmpty()) {
            return VERSION;
        }
        return assignment.checks().stream().allMatch(Check::supportedByVersion1) ? VERSION_1 : VERSION_2;
    }

    private static void checks(ByteWriter sink, List<Check> checks, int version) {
        sink.varint(checks.size());
        checks.forEach(check -> check(sink, check, version));
    }

    private static List<Check> checks(ByteReader source, int version, int max) {
        int count = source.count(max, "checks");
        List<Check> checks = new ArrayList<>();
        Map<Object, Object> parts = new HashMap<>();
        for (int i = 0; i < count; i++) {
            checks.add(sharing(parts, check(source, version)));
        }
        return checks;
    }

    /** Most parts of a check equal those of another one, and would take four fifths of an assignment's memory. */
    private static Check sharing(Map<Object, Object> parts, Check check) {
        CheckId id = check.id();
        return new Check(
                new CheckId(
                        new TargetId(
                                first(parts, id.target().name()),
                                first(parts, id.target().cdn())),
                        first(parts, id.host()),
                        first(parts, id.probe()),
                        id.family()),
                check.kind(),
                first(parts, check.answer()),
                first(parts, check.probeAt()),
                first(parts, check.request()),
                first(parts, check.assertions()),
                first(parts, check.detect()));
    }

    @SuppressWarnings("unchecked") // equal parts have the same type
    private static <T> T first(Map<Object, Object> parts, T part) {
        return (T) parts.computeIfAbsent(part, same -> same);
    }

    private static String digest(byte[] content) {
        return Sha256.hex(content).substring(0, 32);
    }

    private static void check(ByteWriter sink, Check check, int version) {
        sink.check(check.id());
        if (version > VERSION_1) {
            sink.oneOf(check.kind());
        }
        answer(sink, check.answer());
        sink.text(check.probeAt());
        RequestCodec.write(sink, check.request(), version);
        sink.varint(check.assertions().size());
        check.assertions().forEach(assertion -> AssertionCodec.write(sink, assertion));
        sink.duration(check.detect().interval());
        sink.duration(check.detect().timeout());
        sink.varint(check.detect().fall());
        sink.varint(check.detect().rise());
        sink.duration(check.detect().window());
        if (version > VERSION_1) {
            sink.varint(check.detect().budget());
        }
    }

    private static Check check(ByteReader source, int version) {
        CheckId id = source.check();
        ProbeKind kind = version > VERSION_1 ? source.oneOf(ProbeKind.values(), "kind") : ProbeKind.APPLICATION;
        Answer answer = answer(source);
        String probeAt = source.text(TEXT_BYTES_MAX, "probeAt");
        RequestSpec request = RequestCodec.read(source, version);
        List<Assertion> assertions = new ArrayList<>();
        int count = source.count(LIST_MAX, "assertions");
        for (int i = 0; i < count; i++) {
            assertions.add(AssertionCodec.read(source));
        }
        DetectSpec detect = new DetectSpec(
                source.duration("interval"),
                source.duration("timeout"),
                source.upTo(Integer.MAX_VALUE, "fall"),
                source.upTo(Integer.MAX_VALUE, "rise"),
                source.duration("window"),
                version > VERSION_1 ? source.upTo(DetectSpec.BUDGET_MAX, "budget") : DetectSpec.BUDGET_DEFAULT);
        return new Check(id, kind, answer, probeAt, request, assertions, detect);
    }

    private static void answer(ByteWriter sink, Answer answer) {
        switch (answer) {
            case Answer.Cname cname -> {
                sink.u8(0);
                sink.text(cname.host().value());
            }
            case Answer.Addresses addresses -> {
                sink.u8(1);
                sink.varint(addresses.list().size());
                addresses.list().forEach(address -> sink.blob(address.getAddress()));
            }
        }
    }

    private static Answer answer(ByteReader source) {
        if (source.upTo(1, "kind of answer") == 0) {
            return new Answer.Cname(new HostName(source.text(TEXT_BYTES_MAX, "CNAME")));
        }
        int count = source.count(LIST_MAX, "addresses");
        List<InetAddress> list = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            try {
                list.add(InetAddress.getByAddress(source.blob(16, "address")));
            } catch (UnknownHostException wrongLength) {
                throw new IllegalArgumentException("address of neither 4 nor 16 bytes", wrongLength);
            }
        }
        return new Answer.Addresses(list);
    }
}
