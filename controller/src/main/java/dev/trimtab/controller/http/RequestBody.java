package dev.trimtab.controller.http;

import dev.trimtab.core.event.PrintableText;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Reads a body that names CDNs, names and regions of the configuration. Its faults are reported together with those that the
 * contract has found. A field that has one of those counts as not given.
 */
abstract class RequestBody {
    /** Short enough for a log line. */
    static final int REASON_CHARACTERS_MAX = 500;

    private final RequestSchema.Checked body;
    private final Spec spec;
    private final SortedSet<RegionId> planned;
    private final List<ApiProblem.Fault> faults;

    /** @param planned the regions that are steered separately now; an intervention for another one would have no effect */
    RequestBody(RequestSchema.Checked body, Spec spec, Set<RegionId> planned) {
        this.body = body;
        this.spec = spec;
        this.planned = new TreeSet<>(planned);
        this.faults = new ArrayList<>(body.faults());
    }

    final JsonObject body() {
        return body.valid();
    }

    /** @throws ApiProblem with all errors that were found so far */
    final void requireNoFaults() {
        if (!faults.isEmpty()) {
            throw ApiProblem.invalid(faults);
        }
    }

    final String reason() {
        String reason = text("reason").map(PrintableText::line).orElse("").strip();
        if (reason.isEmpty() || reason.length() > REASON_CHARACTERS_MAX) {
            fault("/reason", "must say why, in at most " + REASON_CHARACTERS_MAX + " characters");
        }
        return reason;
    }

    /** Reads the parameter {@code name}, with or without a trailing dot. */
    static Optional<SteeredName> steered(RoutingContext request) {
        try {
            return ApiExchange.query(request, "name").map(SteeredName::of);
        } catch (IllegalArgumentException malformed) {
            throw new ApiProblem(ApiProblem.Code.VALIDATION_FAILED, "name must be a DNS name");
        }
    }

    /** Reads {@code 90s}, {@code 30m}, {@code 2h}, {@code 1d}. */
    static Optional<Duration> duration(String text) {
        if (!text.matches("\\d{1,9}[smhd]")) {
            return Optional.empty();
        }
        long amount = Long.parseLong(text.substring(0, text.length() - 1));
        return Optional.of(
                switch (text.charAt(text.length() - 1)) {
                    case 's' -> Duration.ofSeconds(amount);
                    case 'm' -> Duration.ofMinutes(amount);
                    case 'h' -> Duration.ofHours(amount);
                    default -> Duration.ofDays(amount);
                });
    }

    final Optional<CdnId> cdn() {
        String text = text("cdn").orElse("");
        Optional<CdnId> found = spec.cdns().keySet().stream()
                .filter(id -> id.value().equals(text))
                .findFirst();
        if (found.isEmpty()) {
            fault(
                    "/cdn",
                    "CDN " + quoted(text) + " is not configured; there are "
                            + spec.cdns().keySet());
        }
        return found;
    }

    final SortedSet<RegionId> regions() {
        TreeSet<RegionId> regions = new TreeSet<>();
        for (String text : texts("regions")) {
            if (!text.equals("*")) {
                region(text).ifPresent(regions::add);
            }
        }
        return regions;
    }

    final Optional<RegionId> region(String text) {
        Optional<RegionId> found =
                planned.stream().filter(id -> id.value().equals(text)).findFirst();
        if (found.isEmpty()) {
            fault(
                    "/regions",
                    "region " + quoted(text) + " is not steered separately at these providers; there are " + planned);
        }
        return found;
    }

    final Optional<NameSpec> name(String field) {
        Optional<String> text = text(field);
        Optional<NameSpec> found = text.flatMap(this::configured);
        if (text.isPresent() && found.isEmpty()) {
            fault("/" + field, "name " + quoted(text.get()) + " is not configured");
        }
        return found;
    }

    final Optional<NameSpec> configured(String text) {
        return spec.names().values().stream()
                .filter(name -> name.name().value().equalsIgnoreCase(text)
                        || name.name().withoutDot().equalsIgnoreCase(text))
                .findFirst();
    }

    final Optional<String> text(String field) {
        return Optional.ofNullable(body().getString(field));
    }

    final List<String> texts(String field) {
        return body().getJsonArray(field, new JsonArray()).stream()
                .map(String::valueOf)
                .toList();
    }

    /** Notes a fault, unless the contract has found one in this field. */
    final void fault(String pointer, String detail) {
        if (body.faults().stream().noneMatch(known -> (known.pointer() + "/").startsWith(pointer + "/"))) {
            faults.add(new ApiProblem.Fault(pointer, detail));
        }
    }

    static String quoted(String text) {
        String printable = PrintableText.line(text);
        return "\"" + (printable.length() > 80 ? printable.substring(0, 80) + "…" : printable) + "\"";
    }
}
