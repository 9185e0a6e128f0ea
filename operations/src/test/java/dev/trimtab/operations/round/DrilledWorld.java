package dev.trimtab.operations.round;

import static dev.trimtab.core.control.World.WWW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.control.CourseSpecs;
import dev.trimtab.core.control.World;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.status.RoundView;
import dev.trimtab.operations.drill.Drill;
import dev.trimtab.operations.drill.DrillCommands;
import dev.trimtab.operations.drill.DrillLimits;
import dev.trimtab.operations.drill.DrillRun;
import dev.trimtab.operations.fake.MemoryDrills;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** A settled {@link World} with one drill run. */
final class DrilledWorld {
    static final TreeSet<RegionId> EVERYWHERE = new TreeSet<>();
    static final Duration RAMP = Duration.ofSeconds(20);
    static final Duration HOLD = Duration.ofSeconds(30);
    static final Duration MAX = Duration.ofMinutes(30);

    final MemoryDrills drills = new MemoryDrills();
    final World world = OperatedWorld.of(new World(), drills);

    DrilledWorld() {
        world.run(Duration.ofSeconds(10));
    }

    /** Configures this many names like the first one. */
    List<SteeredName> names(int count) {
        NameSpec www = world.view().spec();
        TreeMap<SteeredName, NameSpec> all = new TreeMap<>();
        all.put(WWW, www);
        while (all.size() < count) {
            SteeredName name = SteeredName.of("www" + all.size() + ".steer.example.com");
            all.put(name, CourseSpecs.named(www, name));
        }
        world.configure(all);
        world.run(Duration.ofSeconds(30));
        return List.copyOf(all.keySet());
    }

    RoundView round() {
        return world.loop().view().orElseThrow();
    }

    DrillRun requested(Drill drill, DrillLimits limits) {
        return DrillRun.accepted(
                "drill-1", drill, limits, "ops", "a test", new TreeMap<>(), new TreeMap<>(), world.now);
    }

    DrillPreflight preflight(DrillRun run) {
        return DrillPreflight.of(round(), run, world.interventions().get(), drills.all(), world.now);
    }

    void start(Drill drill) {
        start(requested(drill, DrillLimits.USUAL));
    }

    void start(DrillRun run) {
        DrillPreflight may = preflight(run);
        assertThat(may.objections()).isEmpty();
        drills.put(run.from(may.before(), may.during()));
    }

    DrillRun run() {
        return drills.all().getFirst();
    }

    /** Stores the run of a command that was not refused. */
    void store(DrillCommands.Answer answer) {
        assertThat(answer)
                .isInstanceOfSatisfying(
                        DrillCommands.Answer.Done.class,
                        done -> assertThat(drills.put(done.run())).isTrue());
    }

    void until(DrillRun.Stage stage) {
        Instant latest = world.now.plus(MAX);
        while (run().stage() != stage) {
            assertThat(world.now)
                    .as(() -> stage + " is reached; so far " + run())
                    .isBefore(latest);
            world.run(Duration.ofSeconds(1));
        }
    }

    Shares shares(SteeredName name) {
        return round().names().get(name).publication().orElseThrow().plan().in(RegionId.DEFAULT);
    }

    /** All resolvers of the agents answer this CDN. */
    void resolve(CdnId cdn) {
        List.of("ams", "fra", "iad").forEach(vantage -> world.resolved.put(vantage, cdn));
    }

    String ending() {
        return run().outcome().map(how -> how.by() + ": " + how.because()).orElse("");
    }
}
