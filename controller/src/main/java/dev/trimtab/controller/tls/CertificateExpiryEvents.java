package dev.trimtab.controller.tls;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.port.EventSink;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoubleSupplier;

/** Emits events before certificates expire: that of a server of this controller, and those of connected vantages. */
public final class CertificateExpiryEvents {
    /** Receives the remaining lifetime of a certificate as a metric. */
    public interface Gauge {
        /** @param secondsLeft the remaining lifetime, evaluated at each read */
        void certificate(String whose, DoubleSupplier secondsLeft);
    }

    /** cert-manager renews when a third of the lifetime is left, so below this share a renewal must have failed. */
    static final double WARN_SHARE = 0.2;

    /** The longest time before expiry for a warning, for certificates with a long lifetime. */
    static final Duration WARN_MAX = Duration.ofDays(14);

    /** How long before the expiry of a vantage's certificate the warning begins. */
    private static final Duration WARN_VANTAGE = Duration.ofDays(3);

    static final Duration REPEAT_EVERY = Duration.ofHours(24);

    private record Watched(Instant notAfter, Duration warnBefore, Instant reportedAt) {}

    private final String ours;
    private final EventSink events;
    private final Gauge gauge;
    private final InstantSource clock;
    private final Map<String, Watched> watched = new ConcurrentHashMap<>();

    /** @param ours the server of this controller that uses the certificate, such as {@code gateway} */
    public CertificateExpiryEvents(String ours, EventSink events, Gauge gauge, InstantSource clock) {
        this.ours = ours;
        this.events = events;
        this.gauge = gauge;
        this.clock = clock;
    }

    String ours() {
        return ours;
    }

    void ours(X509Certificate certificate) {
        Instant until = certificate.getNotAfter().toInstant();
        Duration life = Duration.between(certificate.getNotBefore().toInstant(), until);
        Duration share = Duration.ofSeconds((long) (life.toSeconds() * WARN_SHARE));
        watch(ours, until, share.compareTo(WARN_MAX) < 0 ? share : WARN_MAX);
    }

    public void vantageConnected(VantageId vantage, Instant notAfter) {
        watch("vantage " + vantage, notAfter, WARN_VANTAGE);
    }

    /** Emits an event about a problem with the server's certificate. */
    public void trouble(String sentence) {
        events.accept(Event.of(Event.Type.CERTIFICATE_TROUBLE, clock.instant(), ours + ": " + sentence));
    }

    /** Emits events for certificates that expire soon. */
    void checkExpiry() {
        Instant now = clock.instant();
        watched.forEach((whose, one) -> {
            if (!now.isBefore(one.notAfter().minus(one.warnBefore()))
                    && !now.isBefore(one.reportedAt().plus(REPEAT_EVERY))
                    && watched.replace(whose, one, new Watched(one.notAfter(), one.warnBefore(), now))) {
                events.accept(Event.of(
                                Event.Type.CERTIFICATE_TROUBLE,
                                now,
                                "the certificate of " + (whose.equals(ours) ? "this controller's " + ours : whose)
                                        + (now.isBefore(one.notAfter())
                                                ? " expires in " + readable(Duration.between(now, one.notAfter()))
                                                : " has expired")
                                        + ", at " + one.notAfter()
                                        + ": renew it with trimtab pki rotate, or check cert-manager"
                                        + (whose.equals(ours)
                                                ? ""
                                                : ". An agent that joined with a token can join again"))
                        .with("certificate", whose)
                        .with("notAfter", one.notAfter()));
            }
        });
    }

    private void watch(String whose, Instant notAfter, Duration warnBefore) {
        Watched before = watched.get(whose);
        if (before == null || !before.notAfter().equals(notAfter)) {
            watched.put(whose, new Watched(notAfter, warnBefore, Instant.EPOCH));
        }
        if (before == null) {
            gauge.certificate(whose, () -> left(whose));
        }
    }

    private double left(String whose) {
        Watched one = watched.get(whose);
        return one == null
                ? 0
                : Duration.between(clock.instant(), one.notAfter()).toMillis() / 1000.0;
    }

    private static String readable(Duration left) {
        return left.toHours() >= 48 ? left.toDays() + " days" : left.toMinutes() + " minutes";
    }
}
