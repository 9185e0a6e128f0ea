package dev.trimtab.core.health;

import dev.trimtab.core.name.Network;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.observe.PackedTable;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * The votes of a verdict, stored by field: with 30 agents, an object for each vote would take most of a name's memory.
 * Immutable.
 */
final class Votes extends AbstractList<Vote> implements RandomAccess {
    private final VantageId[] vantages;
    private final Network[] networks;
    private final CheckId[] checks;
    private final CheckHealth[] healths;

    private Votes(VantageId[] vantages, Network[] networks, CheckId[] checks, CheckHealth[] healths) {
        this.vantages = vantages;
        this.networks = networks;
        this.checks = checks;
        this.healths = healths;
    }

    /** @param similar is returned if it is equal, and lends its voters if these are */
    static List<Vote> of(List<Vote> votes, List<Vote> similar) {
        int size = votes.size();
        if (size == 0) {
            return List.of();
        }
        if (similar instanceof Votes known && known.same(votes)) {
            return known;
        }
        VantageId[] vantages = new VantageId[size];
        Network[] networks = new Network[size];
        CheckId[] checks = new CheckId[size];
        CheckHealth[] healths = new CheckHealth[size];
        for (int i = 0; i < size; i++) {
            Vote vote = votes.get(i);
            vantages[i] = vote.vantage();
            networks[i] = vote.network();
            checks[i] = vote.check();
            healths[i] = vote.health();
        }
        if (similar instanceof Votes known
                && Arrays.equals(vantages, known.vantages)
                && Arrays.equals(networks, known.networks)) {
            vantages = known.vantages;
            networks = known.networks;
        }
        return new Votes(
                vantages, networks, PackedTable.objects(checks, 0, size), PackedTable.objects(healths, 0, size));
    }

    private boolean same(List<Vote> votes) {
        boolean same = votes.size() == size();
        for (int i = 0; same && i < vantages.length; i++) {
            Vote vote = votes.get(i);
            same = Objects.equals(vote.health(), PackedTable.object(healths, i))
                    && Objects.equals(vote.check(), PackedTable.object(checks, i))
                    && vote.vantage().equals(vantages[i])
                    && vote.network().equals(networks[i]);
        }
        return same;
    }

    @Override
    public Vote get(int index) {
        return new Vote(
                vantages[index],
                networks[index],
                PackedTable.object(checks, index),
                PackedTable.object(healths, index));
    }

    @Override
    public int size() {
        return vantages.length;
    }
}
