package dev.trimtab.core.spec;

import dev.trimtab.core.name.RegionId;
import java.util.Collection;
import java.util.List;

/**
 * The agents that have a vote in one region of a name. {@code default} also has those of the regions that the name does not
 * steer separately, as it has their users. A region without agents of its own uses all of them.
 *
 * @param steered the regions that the name steers separately
 */
public record Voters(RegionId region, List<RegionId> steered) {
    public List<VantageSpec> among(Collection<VantageSpec> all) {
        return all.stream().filter(hasOwn(all) ? this::represents : any -> true).toList();
    }

    /** Whether a vantage is configured with this region. */
    public boolean isOwn(VantageSpec vantage) {
        return vantage.region().equals(region);
    }

    public boolean hasOwn(Collection<VantageSpec> all) {
        for (VantageSpec vantage : all) {
            if (isOwn(vantage)) {
                return true;
            }
        }
        return false;
    }

    /** Whether the users near an agent get the shares of this region. */
    public boolean represents(VantageSpec vantage) {
        return serves(vantage.region());
    }

    /** Whether the users in a configured region get the shares of this one. */
    public boolean serves(RegionId configured) {
        return configured.equals(region) || (region.equals(RegionId.DEFAULT) && !steered.contains(configured));
    }
}
