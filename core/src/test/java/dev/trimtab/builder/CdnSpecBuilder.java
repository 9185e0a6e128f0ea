package dev.trimtab.builder;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.Measure;
import dev.trimtab.core.spec.SignalSpec;
import java.time.Duration;
import java.time.LocalDate;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Builds a {@link CdnSpec}; without further settings, one that can serve all users. */
public final class CdnSpecBuilder {
    private CdnSpec cdn;

    CdnSpecBuilder(CdnId id, CdnKind kind) {
        this(new CdnSpec(id, kind, Shares.WHOLE, new TreeMap<>(), Optional.empty()));
    }

    CdnSpecBuilder(CdnSpec cdn) {
        this.cdn = cdn;
    }

    public CdnSpecBuilder maxShareBp(int bp) {
        return with("maxShareBp", bp);
    }

    /** A standby that keeps this share while it is healthy. */
    public CdnSpecBuilder standby(int warmShareBp) {
        return with("standby", true).with("warmBp", warmShareBp);
    }

    public CdnSpecBuilder knownGaps(String... gaps) {
        return with("knownGaps", List.of(gaps));
    }

    public CdnSpecBuilder regionCapBp(RegionId region, int bp) {
        SortedMap<RegionId, Integer> caps = new TreeMap<>(cdn.regionCapsBp());
        caps.put(region, bp);
        return with("regionCapsBp", caps);
    }

    public CdnSpecBuilder hitRatios(double warm, double cold) {
        return with("cache", Optional.of(new CdnSpec.Cache(warm, cold)));
    }

    public CdnSpecBuilder endsOn(LocalDate day) {
        return with("endsOn", Optional.of(day));
    }

    public CdnSpecBuilder rates(CdnSpec.Rates perSecond) {
        return with("rates", perSecond);
    }

    public CdnSpecBuilder headroomBp(int bp) {
        return with("headroomBp", bp);
    }

    public CdnSpecBuilder bypass(CdnSpec.Bypass conditions) {
        return with("bypass", Optional.of(conditions));
    }

    /** Signals with names such as {@code a-errorRatio}, at a server that does not exist. */
    public CdnSpecBuilder signals(Measure... measures) {
        Map<Measure, SignalSpec> all = new EnumMap<>(Measure.class);
        for (Measure measure : measures) {
            all.put(
                    measure,
                    new SignalSpec(
                            cdn.id() + "-" + measure.word(),
                            "http://prometheus.invalid",
                            "up",
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            Duration.ofSeconds(15),
                            Duration.ofSeconds(5),
                            Duration.ofMinutes(1)));
        }
        return signals(new CdnSpec.Signals(all, CdnSpec.Signals.MAX_ERROR_BP));
    }

    public CdnSpecBuilder signals(CdnSpec.Signals all) {
        return with("signals", all);
    }

    public CdnSpec build() {
        return cdn;
    }

    private CdnSpecBuilder with(String component, Object value) {
        cdn = Records.with(cdn, Map.of(component, value));
        return this;
    }
}
