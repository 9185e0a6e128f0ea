package dev.trimtab.link.message;

import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.spec.DetectSpec;
import java.util.Optional;

/**
 * Tells the other agents that a target has just failed at one agent. They probe it at once instead of waiting for
 * their next interval. Their votes depend only on their own results.
 */
public record Suspicion(VantageId by, TargetId target) {
    /**
     * Controllers accept this many suspicions per second from one agent on average. An agent that sends more is faulty
     * itself.
     */
    public static final int ACCEPTED_PER_SECOND = 2 * DetectSpec.SUSPICIONS_PER_SECOND;

    /** This many suspicions may arrive at once, for example after a network delay of some seconds. */
    public static final int ACCEPTED_BURST = 2 * ACCEPTED_PER_SECOND;

    /**
     * An agent sends at most this many suspicions per second. Half of what is accepted, so that differing clocks cause no
     * losses.
     */
    public static final int SENT_PER_SECOND = ACCEPTED_PER_SECOND / 2;

    private static final int VERSION = 1;

    public byte[] bytes() {
        ByteWriter sink = new ByteWriter();
        sink.u8(VERSION);
        sink.text(by.value());
        sink.target(target);
        return sink.bytes();
    }

    /** Empty when the bytes are invalid. */
    public static Optional<Suspicion> of(byte[] bytes) {
        return ByteReader.decode("suspicion", bytes, ByteReader.SMALL_MESSAGE_BYTES_MAX, source -> {
                    source.version(VERSION, VERSION);
                    VantageId by = new VantageId(source.text(ByteReader.NAME_BYTES_MAX, "vantage"));
                    return new Suspicion(by, source.target());
                })
                .optional();
    }
}
