package dev.trimtab.config;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.Measure;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the CDNs with their capacities, gates and end dates. */
final class CdnReader {
    private final Cursor root;
    private final DeclaredNames known;
    private final Problems problems;
    private final SignalReader signalReader;

    CdnReader(Cursor root, DeclaredNames known, Problems problems) {
        this.root = root;
        this.known = known;
        this.problems = problems;
        this.signalReader = new SignalReader(root, known, problems);
    }

    SortedMap<CdnId, CdnSpec> cdns() {
        SortedMap<CdnId, CdnSpec> cdns = new TreeMap<>();
        for (Cursor at : root.items("cdns")) {
            SpecReader.tryRead(at, problems, () -> cdn(at)).ifPresent(cdn -> cdns.putIfAbsent(cdn.id(), cdn));
        }
        signalReader.warnOfUnused();
        return cdns;
    }

    private Optional<CdnSpec> cdn(Cursor at) {
        Cursor capacity = at.section("capacity");
        Optional<Cursor> share = capacity.get("maxShare");
        SortedMap<RegionId, Integer> regionCaps = regionCaps(capacity);
        Optional<CdnSpec.Cache> cache = at.get("cache").flatMap(this::cache);
        CdnSpec.Rates rates = rates(capacity);
        Optional<CdnSpec.Bypass> bypass = at.get("bypass").map(this::bypass);
        CdnSpec.Signals signals = signalReader.of(at);
        boolean hasDemand = rates.demand().isPresent() || signals.has(Measure.DEMAND);
        Optional<LocalDate> endsOn = at.get("endsOn").flatMap(this::date);
        if (problems.hasErrorsUnder(at.path())) {
            return Optional.empty();
        }
        CdnKind kind = CdnKind.valueOf(at.text("kind").orElse("").toUpperCase(Locale.ROOT));
        if (kind == CdnKind.ORIGIN && share.isEmpty()) {
            problems.warning(
                    at.path(),
                    at.line(),
                    "an origin without capacity.maxShare may get all traffic at once; set it to the share that the origin"
                            + " can handle, such as 8%");
        }
        if (kind == CdnKind.EDGE && share.isEmpty() && !hasDemand) {
            problems.warning(
                    at.path(),
                    at.line(),
                    "has no capacity.maxShare, so it may get all users at once; set it, to 100% if the CDN"
                            + " can handle them");
        }
        if (at.get("sorryAfter").isPresent() && kind != CdnKind.STATIC) {
            problems.warning(
                    at.path() + ".sorryAfter", at.line(), "has no effect: it applies only to a CDN of kind static");
        }
        if (bypass.isPresent() && kind != CdnKind.ORIGIN) {
            problems.error(
                    at.path() + ".bypass", at.line(), "applies only to an origin; remove it, or set kind: origin");
            return Optional.empty();
        }
        if (rates.declared() && !hasDemand) {
            Optional<Cursor> signal = capacity.get("demand");
            Cursor where = signal.orElse(capacity);
            problems.warning(
                    where.path(),
                    where.line(),
                    signal.isPresent()
                            ? "is no entry of signals, so limits in requests a second have no effect; add the signal, or set"
                                    + " a number"
                            : "limits in requests a second have no effect while the total demand is unknown: set a number"
                                    + " or a signal in capacity.demand; until then only limits in percent apply");
        }
        return Optional.of(new RecordReader<>(CdnSpec.class, List.of(at, capacity))
                .with("id", new CdnId(at.word("name")))
                .with("regionCapsBp", regionCaps)
                .with("cache", cache)
                .with("endsOn", endsOn)
                .with("rates", rates)
                .with("headroomBp", capacity.has("headroom") ? capacity.percent("headroom") : CdnSpec.headroomBp(kind))
                .with("bypass", bypass)
                .with("signals", signals)
                .read());
    }

    private SortedMap<RegionId, Integer> regionCaps(Cursor capacity) {
        TreeMap<RegionId, Integer> caps = new TreeMap<>();
        for (Map.Entry<String, Cursor> entry : capacity.entries("regions").entrySet()) {
            Cursor at = entry.getValue();
            if (!known.regions().contains(entry.getKey())) {
                problems.error(
                        at.path(),
                        at.line(),
                        "unknown region " + ProblemText.quoted(entry.getKey()) + "; "
                                + ProblemText.oneOf(known.regions())
                                + ProblemText.didYouMean(entry.getKey(), known.regions()));
            } else if (at.whole().isEmpty()) {
                at.text()
                        .flatMap(AmountParser::basisPoints)
                        .ifPresent(share -> caps.put(new RegionId(entry.getKey()), share));
            }
        }
        return caps;
    }

    private CdnSpec.Bypass bypass(Cursor at) {
        Optional<String> secret = at.get("credential").flatMap(named -> known.secretFile(root, named));
        Optional<String> approval = at.text("approval")
                .filter("operator"::equals)
                .map(operator -> "sending users directly to it needs an operator's approval: a pin");
        return at.as(CdnSpec.Bypass.class)
                .with("secret", secret)
                .with("veto", at.text("veto").or(() -> approval))
                .read();
    }

    private CdnSpec.Rates rates(Cursor capacity) {
        TreeMap<RegionId, Long> byRegion = new TreeMap<>();
        capacity.entries("regions")
                .forEach((region, at) -> rate(at).filter(rps -> known.regions().contains(region))
                        .ifPresent(rps -> byRegion.put(new RegionId(region), rps)));
        return new CdnSpec.Rates(
                capacity.get("maxRps").flatMap(CdnReader::rate),
                byRegion,
                capacity.get("demand").flatMap(CdnReader::rate));
    }

    /** A whole number above zero. The schema check reports every other value. */
    private static Optional<Long> rate(Cursor at) {
        return at.whole().filter(rps -> rps > 0).map(Integer::longValue);
    }

    private Optional<CdnSpec.Cache> cache(Cursor at) {
        if (problems.hasErrorsUnder(at.path())) {
            return Optional.empty();
        }
        int warm = at.percent("warm");
        int cold = at.percent("cold");
        if (cold > warm) {
            problems.error(
                    at.path(),
                    at.line(),
                    "cold is " + Shares.percent(cold) + ", more than warm, " + Shares.percent(warm)
                            + "; a cold cache cannot have a higher hit ratio");
            return Optional.empty();
        }
        return Optional.of(at.as(CdnSpec.Cache.class)
                .with("warm", (double) warm / Shares.WHOLE)
                .with("cold", (double) cold / Shares.WHOLE)
                .read());
    }

    private Optional<LocalDate> date(Cursor at) {
        try {
            return at.text().map(LocalDate::parse);
        } catch (DateTimeParseException noSuchDay) {
            problems.error(
                    at.path(), at.line(), "invalid date: " + at.text().orElse("") + "; the order is year, month, day");
            return Optional.empty();
        }
    }
}
