package dev.trimtab.link.message;

import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.Assertion;
import dev.trimtab.core.spec.CdnKind;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.spec.ProbeSpec;
import dev.trimtab.core.spec.RequestSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.spec.TargetSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Derives the checks of the names of one configuration. {@link Assignments} divides them among the vantages. */
final class AssignmentPlanner {
    private final Spec spec;
    private final Predicate<TargetId> isNew;
    private final Requests requests = new Requests();
    private final Set<String> queriedStatusPages = new HashSet<>();
    /** One object for equal parts of checks, of which there can be hundreds of thousands. */
    private final Map<List<Assertion>, List<Assertion>> assertions = new HashMap<>();

    private final Map<DetectSpec, DetectSpec> detects = new HashMap<>();

    /** @param isNew whether no earlier version has steered a target */
    AssignmentPlanner(Spec spec, Predicate<TargetId> isNew) {
        this.spec = spec;
        this.isNew = isNew;
    }

    /** Call it once for each name, in the order of the configuration. */
    List<Check> checks(NameSpec name) {
        List<Check> checks = new ArrayList<>();
        for (TargetSpec target : name.targets()) {
            for (ProbeSpec probe : probes(spec, name, spec.cdn(target.cdn()).kind())) {
                // A vendor's status page is the same for all names: probe it once.
                boolean first = probe.kind() != ProbeKind.VENDOR_STATUS
                        || queriedStatusPages.add(target.cdn() + " " + probe.id());
                hosts(name, probe, first).forEach(host -> checks.addAll(checks(name, target, probe, host)));
            }
        }
        checks.replaceAll(check -> sharingParts(isNew.test(check.id().target()) ? check.ofNewTarget() : check));
        return List.copyOf(checks);
    }

    private Check sharingParts(Check check) {
        return new Check(
                check.id(),
                check.kind(),
                check.answer(),
                check.probeAt(),
                check.request(),
                assertions.computeIfAbsent(check.assertions(), first -> first),
                detects.computeIfAbsent(check.detect(), first -> first));
    }

    private static List<ProbeSpec> probes(Spec spec, NameSpec name, CdnKind cdn) {
        Stream<ProbeSpec> probes = name.probes().stream().map(id -> probe(spec, id));
        return cdn == CdnKind.STATIC
                ? probes.filter(probe -> probe.kind().userPath() && probe.kind().runsOn(CdnKind.EDGE))
                        .limit(1)
                        .map(AssignmentPlanner::withoutPage)
                        .toList()
                : probes.filter(probe -> probe.kind().runsOn(cdn)).toList();
    }

    /**
     * The probe of a sorry page, which is another page with a status of its own. It only shows whether users could
     * connect, and decides nothing.
     */
    private static ProbeSpec withoutPage(ProbeSpec probe) {
        ProbeKind kind = probe.request().scheme() == RequestSpec.Scheme.HTTPS ? ProbeKind.TLS : ProbeKind.TCP;
        return probe.withoutAssertions(kind);
    }

    /** Probes that do not depend on the host run for one host only. */
    private static List<HostName> hosts(NameSpec name, ProbeSpec probe, boolean queried) {
        boolean sameForAllHosts = probe.kind().queriesDns() || probe.kind() == ProbeKind.TCP;
        return switch (probe.kind()) {
            case VENDOR_STATUS -> queried ? name.hosts().subList(0, 1) : List.of();
            default -> sameForAllHosts ? name.hosts().subList(0, 1) : name.hosts();
        };
    }

    private List<Check> checks(NameSpec name, TargetSpec target, ProbeSpec probe, HostName host) {
        Optional<Answer> destination = destination(target, probe.kind());
        if (destination.isEmpty()) {
            return List.of();
        }
        return families(target, probe).stream()
                .map(family -> new Check(
                        new CheckId(new TargetId(name.name(), target.cdn()), host, probe.id(), family),
                        probe.kind(),
                        destination.get(),
                        probe.kind() == ProbeKind.PINNED ? "" : target.probeAt(),
                        requests.of(probe, host),
                        probe.assertions().stream()
                                .map(assertion -> assertion(assertion, host))
                                .toList(),
                        name.detect().forAgents()))
                .toList();
    }

    /** The answer that a probe connects to or queries; empty when the target has none for this kind. */
    private static Optional<Answer> destination(TargetSpec target, ProbeKind kind) {
        return switch (kind) {
            case PINNED ->
                target.pinned().isEmpty() ? Optional.empty() : Optional.of(new Answer.Addresses(target.pinned()));
            case DNS_RECURSIVE, DNS_AUTHORITATIVE ->
                target.answer() instanceof Answer.Cname ? Optional.of(target.answer()) : Optional.empty();
            default -> Optional.of(target.answer());
        };
    }

    /**
     * The address families over which a probe runs: those of the addresses that it connects to, limited to the families
     * that the probe sets. For a host name that is IPv4, unless the probe sets another family.
     */
    static List<AddressFamily> families(TargetSpec target, ProbeSpec probe) {
        return destination(target, probe.kind())
                .map(answer -> families(answer, connectsTo(target, probe), probe).stream()
                        .filter(family ->
                                probe.families().isEmpty() || probe.families().contains(family))
                        .toList())
                .orElse(List.of());
    }

    /** The host, with or without a port, to which a probe connects instead of the target's answer. */
    private static Optional<String> connectsTo(TargetSpec target, ProbeSpec probe) {
        return switch (probe.kind()) {
            case VENDOR_STATUS -> Optional.of(probe.request().host());
            case PINNED, DNS_RECURSIVE, DNS_AUTHORITATIVE -> Optional.empty();
            default -> Optional.of(target.probeAt()).filter(at -> !at.isEmpty());
        };
    }

    private static List<AddressFamily> families(Answer answer, Optional<String> fixedHost, ProbeSpec probe) {
        Optional<AddressFamily> literal = fixedHost.flatMap(AddressFamily::ofLiteral);
        if (literal.isPresent()) {
            return List.of(literal.get());
        }
        List<AddressFamily> ofAnswer = new ArrayList<>();
        if (answer instanceof Answer.Addresses addresses && probe.kind() != ProbeKind.VENDOR_STATUS) {
            if (!addresses.v4().isEmpty()) {
                ofAnswer.add(AddressFamily.V4);
            }
            if (!addresses.v6().isEmpty()) {
                ofAnswer.add(AddressFamily.V6);
            }
            if (fixedHost.isEmpty()) {
                return ofAnswer;
            }
        }
        if (!probe.families().isEmpty()) {
            return List.of(AddressFamily.values());
        }
        return List.of(ofAnswer.isEmpty() ? AddressFamily.V4 : ofAnswer.getFirst());
    }

    /** Shares one request object among all targets of a name. */
    private static final class Requests {
        private record Key(ProbeId probe, HostName host) {}

        private final Map<Key, RequestSpec> byKey = new HashMap<>();

        RequestSpec of(ProbeSpec probe, HostName host) {
            return byKey.computeIfAbsent(new Key(probe.id(), host), key -> filledIn(probe.request(), host));
        }
    }

    private static RequestSpec filledIn(RequestSpec request, HostName host) {
        SortedMap<String, String> headers = new TreeMap<>();
        request.headers().forEach((name, value) -> headers.put(name, with(host, value)));
        return new RequestSpec(
                request.method(),
                request.scheme(),
                with(host, request.path()),
                with(host, request.host()),
                request.protocols(),
                headers,
                request.redirectsMax(),
                request.bodyBytesMax(),
                request.trust(),
                request.secretHeaders(),
                request.port(),
                request.servers(),
                request.connection());
    }

    private static Assertion assertion(Assertion assertion, HostName host) {
        return assertion instanceof Assertion.Tls tls
                ? new Assertion.Tls(
                        tls.sanIncludes().map(san -> with(host, san)),
                        tls.minDaysLeft(),
                        tls.chainMinDaysLeft(),
                        tls.issuer(),
                        tls.trustedByAll(),
                        tls.failureClass(),
                        tls.severity())
                : assertion;
    }

    private static String with(HostName host, String text) {
        return text.equals("{host}") ? host.value() : text.replace("{host}", host.value());
    }

    private static ProbeSpec probe(Spec spec, ProbeId id) {
        ProbeSpec probe = spec.probes().get(id);
        if (probe == null) {
            throw new IllegalStateException("no probe " + id + " in this configuration");
        }
        return probe;
    }
}
