package dev.trimtab.sim.world;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The load of CDNs and origins at one time. Requests above a capacity fail. An origin also gets the cache misses of all CDNs,
 * so these fail too when it is overloaded. Requests and capacities have the same unit.
 *
 * @param <T> names a target
 */
public final class Load<T> {
    private record Target(double requests, double capacity, double missRatio) {}

    private final Map<T, Target> cdns = new LinkedHashMap<>();
    private final Map<T, Target> origins = new LinkedHashMap<>();
    private double misses;

    public void addCdn(T cdn, double requests, double capacity, double hitRatio) {
        cdns.put(cdn, new Target(requests, capacity, 1 - hitRatio));
        misses += requests * (1 - hitRatio);
    }

    /** @param requests those of users whom DNS sends directly to it */
    public void addOrigin(T origin, double requests, double capacity) {
        origins.put(origin, new Target(requests, capacity, 0));
    }

    public double requests(T target) {
        return added(target).requests + (origins.containsKey(target) ? misses : 0);
    }

    /** The ratio of the requests to a target that no overload makes fail. */
    public double served(T target) {
        double originExcess =
                origins.keySet().stream().mapToDouble(this::excess).max().orElse(0);
        return (1 - excess(target)) * (1 - originExcess * added(target).missRatio);
    }

    private double excess(T target) {
        double capacity = added(target).capacity;
        return requests(target) > capacity ? 1 - capacity / requests(target) : 0;
    }

    private Target added(T target) {
        return Objects.requireNonNull(cdns.getOrDefault(target, origins.get(target)), "not a target of this load");
    }
}
