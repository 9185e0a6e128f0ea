package dev.trimtab.link.message;

import dev.trimtab.core.name.TargetId;
import java.util.Optional;

/** Requests that every agent probes a target now and sends the evidence. */
public record ProbeRequest(TargetId target) {
    private static final int VERSION = 1;

    public byte[] bytes() {
        ByteWriter sink = new ByteWriter();
        sink.u8(VERSION);
        sink.target(target);
        return sink.bytes();
    }

    /** Empty when the bytes are invalid. */
    public static Optional<ProbeRequest> of(byte[] bytes) {
        return ByteReader.decode("probe request", bytes, ByteReader.SMALL_MESSAGE_BYTES_MAX, source -> {
                    source.version(VERSION, VERSION);
                    return new ProbeRequest(source.target());
                })
                .optional();
    }
}
