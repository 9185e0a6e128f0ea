package dev.trimtab.operations.drill;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** The interventions of a live drill at a given time: a drain where the CDN has no users, and pins for all other shares. */
final class DrillSteps {
    private final DrillRun run;
    private final Drill.Live drill;

    DrillSteps(DrillRun run, Drill.Live drill) {
        this.run = run;
        this.drill = drill;
    }

    /** When the last step begins. Valid while the run is draining. */
    Instant lastStep() {
        return drill.steps() == 1 ? run.since() : run.since().plus(drill.ramp());
    }

    /** From 1 to {@link Drill.Live#steps}. */
    int step(Instant now) {
        Instant clock = run.pause().map(DrillRun.Pause::since).orElse(now);
        if (run.stage() != DrillRun.Stage.DRAINING || drill.steps() == 1 || !clock.isBefore(lastStep())) {
            return drill.steps();
        }
        long passed = Math.max(0, Duration.between(run.since(), clock).toMillis());
        return (int) ((drill.steps() - 1) * passed / drill.ramp().toMillis()) + 1;
    }

    List<Intervention> at(Instant now) {
        int step = step(now);
        boolean last = step == drill.steps();
        return claim(last ? "" : ", step " + step + " of " + drill.steps())
                .map(claim -> drill instanceof Drill.FullFailover || (last && drill.leavesCdn())
                        ? drain(step, claim)
                        : pins(step, claim))
                .orElse(List.of());
    }

    private List<Intervention> drain(int step, Intervention.Claim claim) {
        List<SteeredName> names = drill.names().subList(0, drill.names().size() * step / drill.steps());
        return List.of(new Intervention.Drain(run.id(), drill.cdn(), new TreeSet<>(names), drill.regions(), claim));
    }

    private List<Intervention> pins(int step, Intervention.Claim claim) {
        List<Intervention> pins = new ArrayList<>();
        run.before().forEach((region, before) -> {
            if (drill.covers(region)) {
                Shares shares = between(before, run.during().getOrDefault(region, before), step);
                pins.add(new Intervention.Pin(
                        run.id() + "-" + region, drill.name(), Optional.of(region), shares, claim));
            }
        });
        return pins;
    }

    private Shares between(Shares before, Shares during, int step) {
        TreeMap<CdnId, Long> weights = new TreeMap<>();
        before.bp().forEach((cdn, bp) -> weights.merge(cdn, (long) bp * (drill.steps() - step), Long::sum));
        during.bp().forEach((cdn, bp) -> weights.merge(cdn, (long) bp * step, Long::sum));
        return Shares.inProportion(weights);
    }

    /**
     * The claim ends with the run or when no leader renews it, so that users return even if no controller ends the
     * drill. {@link Intervention#drillRun} reads the run from the reason.
     */
    private Optional<Intervention.Claim> claim(String step) {
        Instant since = run.since();
        Instant over = run.releasedAt().plus(drill.max());
        Instant lapsed = run.renewedAt().plus(DrillRun.LEASE);
        Instant until = over.isBefore(lapsed) ? over : lapsed;
        return until.isAfter(since)
                ? Optional.of(new Intervention.Claim(
                        run.actor(), "drill " + run.id() + step + ": " + run.reason(), since, until, new TreeSet<>()))
                : Optional.empty();
    }
}
