package dev.trimtab.provider.adapter;

import dev.trimtab.core.name.SteeredName;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds records that would keep answering users after a plan was written. */
public final class Replacement {
    private static final Set<String> ADDRESSES = Set.of("A", "AAAA");

    private Replacement() {}

    /**
     * The reason why a plan must not be written over the records that a name has; empty when it may.
     *
     * @param foreign descriptions of records beside ours that Trimtab did not create
     * @param ours types of our records
     * @param wanted types of the planned records
     */
    public static Optional<String> obstacle(
            SteeredName name, List<String> foreign, Collection<String> ours, Collection<String> wanted) {
        // One change can replace the IPv4 and IPv6 addresses of one target by those of another, which may lack a
        // family.
        boolean addresses = wanted.stream().anyMatch(ADDRESSES::contains);
        return foreign(name, foreign)
                .or(() -> ours.stream()
                        .filter(type -> !wanted.contains(type) && !(addresses && ADDRESSES.contains(type)))
                        .findFirst()
                        .map(type -> otherType(name, type, addresses ? "addresses" : "a CNAME")));
    }

    /** Usually the configuration has changed. Its targets' addresses set the type, too. */
    private static String otherType(SteeredName name, String held, String wanted) {
        return name + " has " + held + " records, but its configuration needs " + wanted
                + ". Trimtab never changes the type, so it writes nothing there, not even a failover. Make `type` and the"
                + " targets' addresses match the records. To change the type, remove the name from the configuration,"
                + " retire it, and add it again; it has no answer meanwhile";
    }

    /** The reason why a name must not be changed while it has these foreign records; empty when there are none. */
    public static Optional<String> foreign(SteeredName name, List<String> foreign) {
        return foreign.stream()
                .findFirst()
                .map(first -> name + " also has a record that Trimtab did not create (" + first
                        + ") and that answers part of its users; remove it first");
    }

    /**
     * The reason why a service that changes one record set in one step cannot put back earlier ones; empty when it can.
     */
    public static Optional<String> severalTypes(
            SteeredName name, List<String> present, List<String> earlier, String service) {
        return present.size() == 1 && present.equals(earlier)
                ? Optional.empty()
                : Optional.of(name + " has " + String.join(" and ", present) + " records and had "
                        + String.join(" and ", earlier) + " records, which " + service
                        + " cannot replace in one step");
    }
}
