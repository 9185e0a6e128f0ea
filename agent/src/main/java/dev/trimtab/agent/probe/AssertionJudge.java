package dev.trimtab.agent.probe;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.re2j.Pattern;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.PhaseDurations;
import dev.trimtab.core.spec.Assertion;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.JsonPath;
import dev.trimtab.core.spec.JsonPath.Step;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Evaluates a response against the assertions of its check. Does not read the clock: {@code now} is an argument. */
final class AssertionJudge {
    /** More expressions than any assignment contains. */
    private static final int PATTERNS_MAX = 4_096;

    /** Statuses from here on are errors, unless the check asserts a status of its own. */
    private static final int ERROR_STATUS_MIN = 400;

    private final Cache<String, Pattern> patterns = Caffeine.newBuilder()
            .maximumSize(PATTERNS_MAX)
            .expireAfterAccess(Duration.ofHours(1))
            .executor(Runnable::run)
            .build();

    /** An outcome and its explanation. */
    record Evaluation(Outcome outcome, String detail) {}

    /** A challenge page comes first, then broken assertions. A failure takes precedence over a degradation. */
    Evaluation evaluate(Response response, List<Assertion> assertions, String host, Instant now) {
        return evaluate(response, assertions, host, now, ChallengePage.Since.LATER);
    }

    /**
     * @param condemned challenge pages that count as a failure; pages that only later versions recognise cause a
     *     warning
     */
    Evaluation evaluate(
            Response response, List<Assertion> assertions, String host, Instant now, ChallengePage.Since condemned) {
        Optional<ChallengePage.Found> challenge = ChallengePage.recognise(response);
        if (challenge.isEmpty()) {
            return judgeAsserted(response, assertions, host, now);
        }
        String description = challenge.orElseThrow().description();
        boolean warns = challenge.orElseThrow().known().compareTo(condemned) > 0
                && !(judgeAsserted(response, assertions, host, now).outcome() instanceof Outcome.Fail);
        return new Evaluation(
                warns ? new Outcome.Degraded(FailureClass.CHALLENGE) : new Outcome.Fail(FailureClass.CHALLENGE),
                description);
    }

    private Evaluation judgeAsserted(Response response, List<Assertion> assertions, String host, Instant now) {
        if (response.status() >= ERROR_STATUS_MIN
                && assertions.stream().noneMatch(Assertion.Status.class::isInstance)) {
            return failed(response, assertions, FailureClass.STATUS, "status " + response.status());
        }
        Optional<Evaluation> degraded = Optional.of(response.certificates().warning())
                .filter(warning -> !warning.isEmpty())
                .map(warning -> new Evaluation(new Outcome.Degraded(FailureClass.TLS), warning));
        for (Assertion assertion : assertions) {
            Optional<String> broken = broken(assertion, response, host);
            if (broken.isPresent()) {
                switch (assertion.severity()) {
                    case FAILED -> {
                        return failed(response, assertions, assertion.failureClass(), broken.orElseThrow());
                    }
                    case DEGRADED -> {
                        String why = broken.orElseThrow();
                        degraded = degraded.or(
                                () -> Optional.of(new Evaluation(new Outcome.Degraded(assertion.failureClass()), why)));
                    }
                }
            }
        }
        return degraded.orElseGet(
                () -> new Evaluation(new Outcome.Pass(), passed(response) + expiresSoon(assertions, response, now)));
    }

    private static String passed(Response response) {
        List<String> refusing = response.certificates().refusedBy();
        return response.describe()
                + (refusing.isEmpty() ? "" : ", but trust " + String.join(", ", refusing) + " refuses the certificate");
    }

    /**
     * Explains a failed probe. A page that lacks the expected content and asks the visitor to prove to be human is a
     * challenge, whichever assertion failed first.
     */
    private Evaluation failed(Response response, List<Assertion> assertions, FailureClass broken, String why) {
        boolean unproved = assertions.stream()
                .anyMatch(assertion -> assertion instanceof Assertion.Body body
                        && body.matches().isPresent()
                        && body(body, response).isPresent());
        Optional<String> challenge = unproved ? ChallengePage.recogniseWithoutProof(response) : Optional.empty();
        return challenge
                .map(description -> new Evaluation(new Outcome.Fail(FailureClass.CHALLENGE), description))
                .orElseGet(() -> new Evaluation(new Outcome.Fail(broken), why));
    }

    private Optional<String> broken(Assertion assertion, Response response, String host) {
        return switch (assertion) {
            case Assertion.Status status ->
                failureIf(
                        !status.in().contains(response.status()),
                        () -> "status " + response.status() + ", not " + status.in());
            case Assertion.Header header -> header(header, response);
            case Assertion.Body body -> body(body, response);
            case Assertion.Json json -> json(json, response);
            case Assertion.Tls tls -> tls(tls, response.certificates(), host);
            case Assertion.Timing timing -> timing(timing, response.phases());
        };
    }

    private Optional<String> header(Assertion.Header header, Response response) {
        List<String> values = response.header(header.name());
        if (header.absent()) {
            return failureIf(!values.isEmpty(), () -> "header " + header.name() + " is present");
        }
        boolean equal = header.equalTo().map(values::contains).orElse(true);
        boolean matching = header.matches()
                .map(expression -> values.stream()
                        .anyMatch(value -> pattern(expression).matcher(value).find()))
                .orElse(true);
        return failureIf(
                values.isEmpty() || !equal || !matching,
                () -> "header " + header.name()
                        + (values.isEmpty() ? " is missing" : " has another value than asserted"));
    }

    private Optional<String> body(Assertion.Body body, Response response) {
        int length = Math.min(body.withinBytes(), response.body().length);
        String about = "status " + response.status() + ", " + length + " bytes of body ";
        return body.matches()
                .filter(expression -> !finds(expression, response, length))
                .map(expression -> about + "without the required text " + EvidenceBuilder.quoted(expression))
                .or(() -> body.notMatches()
                        .filter(expression -> finds(expression, response, length))
                        .map(expression -> about + "with the forbidden text " + EvidenceBuilder.quoted(expression)));
    }

    /**
     * Searches the page as browsers show it, and also as UTF-8, because many servers declare another encoding than their
     * pages have.
     */
    private boolean finds(String expression, Response response, int length) {
        String shown = response.text(length);
        if (finds(expression, shown)) {
            return true;
        }
        String utf8 = response.utf8(length);
        return !utf8.equals(shown) && finds(expression, utf8);
    }

    /** In Perl and most other languages, {@code $} also matches before the line end that closes a text; in RE2 not. */
    private boolean finds(String expression, String text) {
        Pattern pattern = pattern(expression);
        return pattern.matcher(text).find()
                || (expression.contains("$")
                        && text.endsWith("\n")
                        && pattern.matcher(text.substring(0, text.length() - (text.endsWith("\r\n") ? 2 : 1)))
                                .find());
    }

    private static Optional<String> json(Assertion.Json json, Response response) {
        Optional<Object> root = decoded(response);
        if (root.isEmpty()) {
            return Optional.of("status " + response.status() + ", and the body is not JSON");
        }
        Optional<String> found = JsonValue.at(JsonPath.of(json.path()), root.orElseThrow());
        return failureIf(
                !found.equals(Optional.of(json.equalTo())),
                () -> json.path() + " is "
                        + found.map(value -> "not " + EvidenceBuilder.quoted(json.equalTo()))
                                .orElse("missing"));
    }

    /** JSON is UTF-8 (RFC 8259). The parser also recognises UTF-16; pages in other encodings are read as text. */
    private static Optional<Object> decoded(Response response) {
        try {
            return Optional.ofNullable(Json.decodeValue(Buffer.buffer(response.body())));
        } catch (DecodeException notUtf8) {
            try {
                return Optional.ofNullable(Json.decodeValue(response.text(response.body().length)));
            } catch (DecodeException noJson) {
                return Optional.empty();
            }
        }
    }

    private Optional<String> tls(Assertion.Tls tls, PeerCertificates certificates, String host) {
        if (certificates.own().isEmpty()) {
            return Optional.of("no certificate: the request is not encrypted");
        }
        X509Certificate own = certificates.own().orElseThrow();
        Optional<String> wanted = tls.sanIncludes().map(name -> name.replace("{host}", host));
        if (wanted.isPresent() && !CertificateNames.of(own).include(wanted.orElseThrow())) {
            return Optional.of("the certificate is not for " + wanted.orElseThrow());
        }
        String issuer = own.getIssuerX500Principal().getName();
        if (tls.issuer()
                .filter(expression -> !pattern(expression).matcher(issuer).find())
                .isPresent()) {
            return Optional.of("the certificate is issued by " + issuer);
        }
        if (tls.trustedByAll() && !certificates.refusedBy().isEmpty()) {
            return Optional.of("trust " + String.join(", ", certificates.refusedBy()) + " refuses the certificate");
        }
        return Optional.empty();
    }

    /** Mentions a certificate that expires soon. The certificate is still valid, so the check passes. */
    private static String expiresSoon(List<Assertion> assertions, Response response, Instant now) {
        PeerCertificates certificates = response.certificates();
        for (Assertion assertion : assertions) {
            if (assertion instanceof Assertion.Tls tls && certificates.own().isPresent()) {
                Optional<String> soon = expires(
                                "the certificate", certificates.own().get(), tls.minDaysLeft(), now)
                        .or(() -> pathExpires(certificates, tls.chainMinDaysLeft(), now));
                if (soon.isPresent()) {
                    return ", but " + soon.get();
                }
            }
        }
        return "";
    }

    /** Certificates that are not part of the path that clients accept may have expired. */
    private static Optional<String> pathExpires(PeerCertificates certificates, int minDaysLeft, Instant now) {
        if (firstExpiring(certificates.chain(), minDaysLeft, now).isEmpty()
                || AcceptedPath.at(now.plus(Duration.ofDays(minDaysLeft)), certificates.chain(), certificates.trust())
                        .isPresent()) {
            return Optional.empty();
        }
        List<X509Certificate> path =
                AcceptedPath.at(now, certificates.chain(), certificates.trust()).orElse(certificates.chain());
        return firstExpiring(path, minDaysLeft, now).or(() -> firstExpiring(certificates.chain(), minDaysLeft, now));
    }

    private static Optional<String> firstExpiring(List<X509Certificate> path, int minDaysLeft, Instant now) {
        return path.stream()
                .flatMap(of ->
                        expires("certificate of " + of.getSubjectX500Principal().getName(), of, minDaysLeft, now)
                                .stream())
                .findFirst();
    }

    private static Optional<String> expires(String which, X509Certificate certificate, int minDaysLeft, Instant now) {
        Duration left = Duration.between(now, certificate.getNotAfter().toInstant());
        return failureIf(
                minDaysLeft > 0 && left.compareTo(Duration.ofDays(minDaysLeft)) < 0,
                () -> which + " has " + left.toDays() + " days left, fewer than " + minDaysLeft);
    }

    private static Optional<String> timing(Assertion.Timing timing, PhaseDurations phases) {
        long micros = switch (timing.phase()) {
            case DNS -> phases.dnsMicros();
            case CONNECT -> phases.connectMicros();
            case TLS -> phases.tlsMicros();
            case FIRST_BYTE -> phases.firstByteMicros();
            case TOTAL -> phases.totalMicros();
        };
        return failureIf(
                micros >= timing.lessThan().toNanos() / 1_000,
                () -> timing.phase().name().toLowerCase(Locale.ROOT) + " took " + micros / 1_000 + " ms, limit "
                        + timing.lessThan().toMillis() + " ms");
    }

    private Pattern pattern(String expression) {
        return patterns.get(expression, Pattern::compile);
    }

    private static Optional<String> failureIf(boolean broken, Supplier<String> why) {
        return broken ? Optional.of(why.get()) : Optional.empty();
    }

    /** Finds values in JSON. */
    private static final class JsonValue {
        private JsonValue() {}

        /**
         * The scalar at a path as text; empty when the path does not exist or leads to an object, an array or null. Keys may
         * contain dots: {@code $.db.primary} also finds the key {@code db.primary}, unless there is a key {@code db} with
         * {@code primary} in it.
         */
        static Optional<String> at(JsonPath path, Object root) {
            return read(root, path.steps());
        }

        private static Optional<String> read(Object at, List<Step> steps) {
            if (steps.isEmpty()) {
                return at instanceof JsonObject || at instanceof JsonArray
                        ? Optional.empty()
                        : Optional.of(at.toString());
            }
            return switch (steps.getFirst()) {
                case Step.Index index ->
                    at instanceof JsonArray array && index.position() < array.size()
                            ? next(array.getValue(index.position()), steps, 1)
                            : Optional.empty();
                case Step.Key key -> at instanceof JsonObject object ? member(object, key, steps) : Optional.empty();
            };
        }

        private static Optional<String> member(JsonObject object, Step.Key first, List<Step> steps) {
            StringBuilder name = new StringBuilder(first.name());
            int used = 1;
            while (true) {
                Optional<String> found = next(object.getValue(name.toString()), steps, used);
                if (found.isPresent()
                        || !first.dotted()
                        || used == steps.size()
                        || !(steps.get(used) instanceof Step.Key more && more.dotted())) {
                    return found;
                }
                name.append('.').append(more.name());
                used++;
            }
        }

        private static Optional<String> next(@Nullable Object value, List<Step> steps, int used) {
            return value == null ? Optional.empty() : read(value, steps.subList(used, steps.size()));
        }
    }
}
