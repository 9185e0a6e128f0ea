package dev.trimtab.sim.replay;

import dev.trimtab.sim.world.DnsFollowers;
import dev.trimtab.sim.world.Load;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** The distribution of users over targets at one time, after their DNS delays, and the resulting loads and failures. */
final class Users {
    /** Smaller differences are rounding errors. */
    private static final double SAME_PERCENT = 0.005;

    private final Script script;
    private final ReplayWorld world;
    private final Duration at;
    private final double[][] exposure;
    private final Load<String> load = new Load<>();
    private final TreeMap<String, Double> loads = new TreeMap<>();
    private final TreeMap<String, Double> caps = new TreeMap<>();
    private final double demand;

    /** @param exposure ratio of each region's users at each target, see {@link DnsFollowers} */
    Users(Script script, ReplayWorld world, double[][] exposure, Duration at) {
        this.script = script;
        this.world = world;
        this.exposure = exposure;
        this.at = at;
        this.demand = world.demand(at);
        load();
    }

    /** The users of a script, who start with the configured shares. */
    static DnsFollowers following(Script script) {
        return new DnsFollowers(script.follow(), script.step(), ratios(script, new TreeMap<>()));
    }

    /** Percent by region and target, as ratios in the order of the script. A missing region has the configured shares. */
    static double[][] ratios(Script script, SortedMap<String, SortedMap<String, Double>> shares) {
        return script.regions().keySet().stream()
                .map(region -> Objects.requireNonNullElseGet(shares.get(region), () -> References.configured(script)))
                .map(percent -> script.targets().stream()
                        .mapToDouble(target -> percent.getOrDefault(target.id(), 0.0) / 100)
                        .toArray())
                .toArray(double[][]::new);
    }

    /** Regional limits are only checked by expectations, and cause no failures. */
    private void load() {
        for (int place = 0; place < script.targets().size(); place++) {
            Script.Target target = script.targets().get(place);
            double requests = 0;
            int row = 0;
            for (Map.Entry<String, Double> region : script.regions().entrySet()) {
                double part = region.getValue() * demand * exposure[row++][place];
                requests += part;
                if (target.capRegion().containsKey(region.getKey())) {
                    String key = target.id() + "@" + region.getKey();
                    loads.put(key, part);
                    caps.put(key, target.capRegion().getOrDefault(region.getKey(), 1.0));
                }
            }
            double cap = world.cap(target.id(), at);
            caps.put(target.id(), cap);
            if (target.part() == Script.Part.ORIGIN) {
                load.addOrigin(target.id(), requests, cap);
            } else {
                load.addCdn(target.id(), requests, cap, world.hit(target.id()));
            }
        }
        script.targets().forEach(target -> loads.put(target.id(), load.requests(target.id())));
    }

    /** The ratio of all users' requests that fails. */
    double error() {
        double error = 0;
        int row = 0;
        for (Map.Entry<String, Double> region : script.regions().entrySet()) {
            for (int place = 0; place < script.targets().size(); place++) {
                String target = script.targets().get(place).id();
                double fine = (1 - world.userFail(target, region.getKey(), at)) * load.served(target);
                error += region.getValue() * exposure[row][place] * (1 - fine);
            }
            row++;
        }
        return error;
    }

    /** The ratio that would fail with the initial shares. */
    double idleError() {
        double error = 0;
        for (Map.Entry<String, Double> region : script.regions().entrySet()) {
            for (Script.Target target : script.targets()) {
                error += region.getValue() * target.weight() / 100 * world.userFail(target.id(), region.getKey(), at);
            }
        }
        return error;
    }

    SortedMap<String, Double> loads() {
        return loads;
    }

    SortedMap<String, Double> caps() {
        return caps;
    }

    static boolean differ(
            SortedMap<String, SortedMap<String, Double>> before, SortedMap<String, SortedMap<String, Double>> after) {
        for (String region : after.keySet()) {
            SortedMap<String, Double> was = before.getOrDefault(region, new TreeMap<>());
            SortedMap<String, Double> is = after.getOrDefault(region, new TreeMap<>());
            for (String target : is.keySet()) {
                if (Math.abs(was.getOrDefault(target, 0.0) - is.getOrDefault(target, 0.0)) > SAME_PERCENT) {
                    return true;
                }
            }
            for (String target : was.keySet()) {
                if (!is.containsKey(target) && was.getOrDefault(target, 0.0) > SAME_PERCENT) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Whether users were moved off a target, below its configured share, that was neither failing nor slow there now or
     * shortly before.
     */
    static boolean falseMove(
            Script script,
            ReplayWorld world,
            SortedMap<String, SortedMap<String, Double>> before,
            SortedMap<String, SortedMap<String, Double>> after,
            Duration at) {
        for (String region : script.regions().keySet()) {
            for (Script.Target target : script.targets()) {
                double was = before.getOrDefault(region, new TreeMap<>()).getOrDefault(target.id(), 0.0);
                double is = after.getOrDefault(region, new TreeMap<>()).getOrDefault(target.id(), 0.0);
                boolean left = is < was - SAME_PERCENT && is < target.weight() - SAME_PERCENT;
                if (left && fine(script, world, target, region, at)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean fine(Script script, ReplayWorld world, Script.Target target, String region, Duration at) {
        double limit = Math.max(0.01, 5 * script.baselineFail());
        List<String> probes = target.part() == Script.Part.ORIGIN
                ? List.of("origin_direct")
                : List.of("http_app", "http_static", "http_miss", "rum", "dns_rec", "dns_auth");
        for (int back = 0; back <= 10; back++) {
            Duration when = at.minus(script.step().multipliedBy(back));
            if (when.isNegative()) {
                break;
            }
            for (String probe : probes) {
                if (world.probeFail(target.id(), region, probe, when) > limit) {
                    return false;
                }
            }
            if (world.highestRtt(target.id(), when) > 1.5) {
                return false;
            }
        }
        return true;
    }

    static SortedMap<String, Double> mean(Script script, SortedMap<String, SortedMap<String, Double>> shares) {
        TreeMap<String, Double> mean = new TreeMap<>();
        script.regions()
                .forEach((region, users) -> shares.getOrDefault(region, new TreeMap<>())
                        .forEach((target, percent) -> mean.merge(target, users * percent, Double::sum)));
        return mean;
    }
}
