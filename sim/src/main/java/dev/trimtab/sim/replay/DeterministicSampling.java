package dev.trimtab.sim.replay;

import dev.trimtab.core.name.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * Reproducible random numbers that other implementations can calculate: the first eight bytes of the SHA-256 hash of
 * fields joined by a vertical bar, divided by 2^64.
 */
final class DeterministicSampling {
    /** Length of three numbers and two bars. */
    private static final int NUMBERS_MAX = 40;

    private final MessageDigest digest = Sha256.begin();
    private final StringBuilder text = new StringBuilder();
    /** Buffer for the text of a probe, so that each probe needs one call of the digest. */
    private byte[] buffer = new byte[128];

    private int length;

    /** A number from 0 to 1. */
    double draw(Object... fields) {
        text.setLength(0);
        for (int i = 0; i < fields.length; i++) {
            if (i > 0) {
                text.append('|');
            }
            text.append(fields[i]);
        }
        digest.update(text.toString().getBytes(StandardCharsets.UTF_8));
        return fraction();
    }

    /** The common fields of the probes of a cell, encoded once for many numbers. */
    static final class Beginning {
        private final byte[] text;

        Beginning(long seed, int event, String target, String region, String probe) {
            text = (seed + "|" + event + "|" + target + "|" + region + "|" + probe + "|")
                    .getBytes(StandardCharsets.UTF_8);
        }
    }

    /** The number of a probe, from 0 to 1. Further probes in the same step append their number. */
    double sample(Beginning beginning, int tick, int agent, int further) {
        length = beginning.text.length;
        if (buffer.length < length + NUMBERS_MAX) {
            buffer = new byte[length + NUMBERS_MAX];
        }
        System.arraycopy(beginning.text, 0, buffer, 0, length);
        number(tick);
        buffer[length++] = '|';
        number(agent);
        if (further > 0) {
            buffer[length++] = '|';
            number(further);
        }
        digest.update(buffer, 0, length);
        return fraction();
    }

    private void number(int value) {
        if (value >= 10) {
            number(value / 10);
        }
        buffer[length++] = (byte) ('0' + value % 10);
    }

    private double fraction() {
        return (ByteBuffer.wrap(digest.digest()).getLong() >>> 11) * 0x1.0p-53;
    }
}
