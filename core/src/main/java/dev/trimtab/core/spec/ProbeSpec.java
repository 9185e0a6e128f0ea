package dev.trimtab.core.spec;

import dev.trimtab.core.name.ProbeId;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A configured probe: the request, and the conditions on the response.
 *
 * @param families address families to use. Empty = IPv4 for a host name, and the families of the target's addresses
 *     otherwise
 */
public record ProbeSpec(
        ProbeId id,
        ProbeKind kind,
        RequestSpec request,
        List<Assertion> assertions,
        SortedSet<AddressFamily> families) {
    public ProbeSpec {
        assertions = List.copyOf(assertions);
        families = Collections.unmodifiableSortedSet(new TreeSet<>(families));
    }

    /** A probe that chooses the address family by the target's answer. */
    public ProbeSpec(ProbeId id, ProbeKind kind, RequestSpec request, List<Assertion> assertions) {
        this(id, kind, request, assertions, new TreeSet<>());
    }

    /** The same request as a probe of another kind, which accepts every response. */
    public ProbeSpec withoutAssertions(ProbeKind otherKind) {
        return new ProbeSpec(id, otherKind, request, List.of(), families);
    }
}
