package dev.trimtab.controller.cluster;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Expiry;
import dev.trimtab.cache.Caches;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.Report;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.Decoding;
import dev.trimtab.link.message.ReportCodec;
import dev.trimtab.link.message.SignedMessage;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;

/**
 * Checks whether bytes are a valid new report of a vantage: the vantage is configured, it signed the report for itself,
 * the report refers to a known assignment, it was signed recently, and it is newer than the previous one.
 *
 * <p>The order alone protects against replays only while the previous report is known. After a restart, a recorded
 * report would be accepted until the vantage reports again, so the signing time is checked too. Not thread-safe.
 *
 * <p>Epochs are not stored: controllers would have to share them, a pod loses them, and they do not reveal a report that was
 * held back on its way. A challenge for each connection would not work for agents that are Hazelcast clients.
 */
final class ReportCheck {
    /**
     * Limit of the difference between an agent's clock and this controller's. Reports up to this age can be replayed
     * to a controller that has just started.
     */
    static final Duration CLOCK_SKEW_MAX = Duration.ofMinutes(1);

    /**
     * Agents report every second. After this time without a report, an agent that started earlier may report for the
     * vantage again: the later one used a stolen identity, or two agents had the same one.
     */
    static final Duration SILENT_AFTER = Duration.ofSeconds(10);

    /** More agents than an installation has. */
    private static final int VANTAGES_MAX = 1_000;

    /** The largest report with its signature and header. */
    static final int SEALED_BYTES_MAX = ReportCodec.BYTES_MAX + 256;

    /** The result of a check. */
    sealed interface Result {
        /**
         * @param sealed signing time by the agent's clock
         * @param since time since then by this controller's clock
         */
        record Good(Report report, Assignment assignment, Instant sealed, Duration since) implements Result {}

        /** The last accepted report again, which is neither new nor an attack. */
        record Same() implements Result {}

        /** @param sealed signing time by the agent's clock, if that is the reason */
        record Bad(String vantage, Refusal why, String reason, Optional<Instant> sealed) implements Result {
            Bad(String vantage, Refusal why, String reason) {
                this(vantage, why, reason, Optional.empty());
            }
        }
    }

    /**
     * The last accepted report of an agent.
     *
     * @param sealed signing time by the agent's clock
     * @param silent time since its arrival
     */
    record Held(Report report, Instant sealed, Duration silent) {
        /** Whether another report, signed at the given time, is newer than this one. */
        private boolean precedes(Report next, Instant sealedNext) {
            boolean gone = silent.compareTo(SILENT_AFTER) >= 0;
            if (next.epoch() == report.epoch()) {
                return next.newerThan(report);
            }
            return next.epoch() > report.epoch()
                    // While the current agent process reports, ignore recorded reports of another one.
                    ? gone || !sealedNext.isBefore(sealed.minus(SILENT_AFTER))
                    : gone && sealedNext.isAfter(sealed);
        }
    }

    /**
     * A report that was verified and decoded. A controller sees each report of its gateway twice, at the gateway and
     * from the cluster, and reports can have 40 000 lines, so the result is cached.
     */
    @SuppressWarnings("ArrayRecordComponent") // compared by is() alone
    private record Read(byte[] sealed, PublicKey key, String signer, Instant sealedAt, Report report) {
        boolean is(byte[] bytes, PublicKey expectedKey) {
            return key.equals(expectedKey) && Arrays.equals(sealed, bytes);
        }
    }

    /** The newest decoded report of each configured vantage. After {@link #CLOCK_SKEW_MAX} it is refused anyway. */
    private final Cache<String, Read> read;

    private final BiFunction<VantageId, String, Optional<Assignment>> assignments;
    private final SteadyWallClock clocks;

    /**
     * @param assignments finds known assignments by agent and digest
     * @param nanos the monotonic clock
     */
    ReportCheck(
            BiFunction<VantageId, String, Optional<Assignment>> assignments, InstantSource clock, LongSupplier nanos) {
        this.assignments = assignments;
        this.clocks = new SteadyWallClock(clock, nanos);
        this.read = Caches.create("reports", VANTAGES_MAX, Expiry.writing((vantage, one) -> CLOCK_SKEW_MAX), clock);
    }

    /**
     * @param from the agent that the report should be from
     * @param before the last accepted report of the agent
     */
    Result check(VantageKeys keys, String from, byte[] sealed, Optional<Held> before) {
        Optional<PublicKey> key = keys.of(from);
        if (key.isEmpty()) {
            return new Result.Bad(
                    Refusals.UNKNOWN_VANTAGES,
                    Refusal.UNKNOWN_VANTAGE,
                    "the vantage is not in the configuration, or has no publicKey there and has not joined with a token");
        }
        if (sealed.length > SEALED_BYTES_MAX) {
            return new Result.Bad(from, Refusal.SIZE, sealed.length + " bytes, at most " + SEALED_BYTES_MAX);
        }
        Read known = read.getIfPresent(from);
        if (known != null && known.is(sealed, key.get())) {
            return decoded(new VantageId(from), known.signer(), known.sealedAt(), known.report(), before);
        }
        return switch (SignedMessage.open(key.get(), SignedMessage.Kind.REPORT, sealed)) {
            case Decoding.Refused<SignedMessage.Opened> wrong -> new Result.Bad(from, Refusal.ENVELOPE, wrong.reason());
            case Decoding.Decoded<SignedMessage.Opened>(SignedMessage.Opened opened) ->
                switch (ReportCodec.decode(
                        opened.payload(), digest -> assignments.apply(new VantageId(from), digest))) {
                    case Decoding.Refused<Report> malformed ->
                        new Result.Bad(from, Refusal.MALFORMED, malformed.reason());
                    case Decoding.Decoded<Report> decoded -> {
                        Report report = before.map(Held::report)
                                .map(decoded.value()::sharing)
                                .orElse(decoded.value());
                        read.put(from, new Read(sealed, key.get(), opened.signer(), opened.at(), report));
                        yield decoded(new VantageId(from), opened.signer(), opened.at(), report, before);
                    }
                };
        };
    }

    private Result decoded(VantageId from, String signer, Instant sealed, Report report, Optional<Held> before) {
        if (!report.vantage().equals(from) || !signer.equals(from.value())) {
            return new Result.Bad(
                    from.value(), Refusal.OTHER_VANTAGE, "signed by this vantage, but for vantage " + report.vantage());
        }
        if (before.map(Held::report).equals(Optional.of(report))) {
            return new Result.Same();
        }
        Optional<Result> late = late(sealed, report);
        if (late.isPresent()) {
            return late.get();
        }
        if (before.isPresent() && !before.get().precedes(report, sealed)) {
            Report held = before.get().report();
            return new Result.Bad(
                    from.value(),
                    Refusal.REPLAYED,
                    "epoch " + report.epoch() + " sequence " + report.sequence() + " is not after " + held.epoch()
                            + " sequence " + held.sequence()
                            + (report.epoch() < held.epoch()
                                    ? ": an agent that started later uses the same key. Stop one of them, and"
                                            + " replace the key if the other agent is not yours"
                                    : ""));
        }
        return assignments
                .apply(from, report.assignment())
                .<Result>map(assignment -> new Result.Good(report, assignment, sealed, clocks.since(sealed)))
                .orElseGet(() -> new Result.Bad(from.value(), Refusal.MALFORMED, "its assignment is outdated"));
    }

    private Optional<Result> late(Instant sealed, Report report) {
        Duration age = clocks.since(sealed);
        if (age.abs().compareTo(CLOCK_SKEW_MAX) > 0) {
            return Optional.of(new Result.Bad(
                    report.vantage().value(),
                    Refusal.CLOCK,
                    "signed " + age.abs().toSeconds() + " s " + (age.isNegative() ? "ahead of" : "behind")
                            + " the controller's clock, at most " + CLOCK_SKEW_MAX.toSeconds()
                            + " s are allowed: synchronise both clocks with NTP. If they are right, the"
                            + " report was replayed",
                    Optional.of(sealed)));
        }
        Duration ahead = Duration.between(sealed, Instant.ofEpochMilli(report.epoch()));
        if (ahead.compareTo(CLOCK_SKEW_MAX) > 0) {
            return Optional.of(new Result.Bad(
                    report.vantage().value(),
                    Refusal.CLOCK,
                    "its process started " + ahead.toSeconds()
                            + " s after this report was signed, so its clock was set back: restart the agent"));
        }
        return Optional.empty();
    }

    /**
     * Measures ages with two clocks, the wall clock and the monotonic clock since the start. A change of the wall clock or
     * a suspended machine makes only one of them wrong.
     */
    static final class SteadyWallClock {
        private final InstantSource wall;
        private final LongSupplier nanos;
        private final Instant started;
        private final long startedNanos;

        SteadyWallClock(InstantSource wall, LongSupplier nanos) {
            this.wall = wall;
            this.nanos = nanos;
            this.started = wall.instant();
            this.startedNanos = nanos.getAsLong();
        }

        /** The age of a moment by the clock that gives the smaller difference; negative for the future. */
        Duration since(Instant moment) {
            Duration byWall = Duration.between(moment, wall.instant());
            Duration bySteady = Duration.between(moment, started.plusNanos(nanos.getAsLong() - startedNanos));
            return byWall.abs().compareTo(bySteady.abs()) <= 0 ? byWall : bySteady;
        }
    }
}
