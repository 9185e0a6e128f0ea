package dev.trimtab.link.message;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProbeId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.name.TargetId;
import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.Assertion;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.RequestSpec;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Probes of the control group: reference hosts that have nothing to do with the steered names. They show whether an
 * agent itself works.
 */
public final class ControlChecks {
    /** Interval of each probe while nothing fails. */
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    /** Sufficient for four round trips (name, connection, TLS, answer) to the most distant hosts. */
    public static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** Placeholder name (RFC 2606), because these checks belong to no steered name. */
    private static final String RESERVED_NAME = "control-group.invalid";

    private static final int BODY_BYTES_MAX = 1024;

    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);

    private ControlChecks() {}

    /**
     * Creates one check for each URL.
     *
     * @param urls {@code http(s)://host[:port]/path}, already validated
     * @param probes the agent's other checks. If all of them use IPv6, the control group does, too
     */
    static List<Check> of(List<String> urls, List<Check> probes) {
        boolean ipv6 = !probes.isEmpty()
                && probes.stream().allMatch(check -> check.id().family() == AddressFamily.V6);
        List<Check> checks = new ArrayList<>();
        for (String url : urls) {
            checks.add(check(URI.create(url), checks.size() + 1, ipv6 ? AddressFamily.V6 : AddressFamily.V4));
        }
        return checks;
    }

    private static Check check(URI url, int number, AddressFamily family) {
        boolean plainHttp = "http".equalsIgnoreCase(url.getScheme());
        int port = url.getPort() > 0 ? url.getPort() : plainHttp ? 80 : 443;
        String path = url.getRawPath() == null || url.getRawPath().isEmpty() ? "/" : url.getRawPath();
        RequestSpec request = new RequestSpec(
                "GET",
                plainHttp ? RequestSpec.Scheme.HTTP : RequestSpec.Scheme.HTTPS,
                path + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery()),
                url.getRawAuthority(),
                List.of(RequestSpec.Protocol.HTTP1),
                new TreeMap<>(),
                0,
                BODY_BYTES_MAX,
                "");
        return new Check(
                new CheckId(
                        new TargetId(SteeredName.of(RESERVED_NAME), new CdnId("reference-" + number)),
                        new HostName(RESERVED_NAME),
                        new ProbeId("control"),
                        AddressFamily.ofLiteral(url.getHost()).orElse(family)),
                new Answer.Cname(new HostName(RESERVED_NAME)),
                url.getHost() + ":" + port,
                request,
                List.of(new Assertion.Status(statuses(plainHttp), FailureClass.STATUS, Assertion.Severity.FAILED)),
                new DetectSpec(INTERVAL, TIMEOUT, 1, 1, Duration.ofMinutes(1)));
    }

    /** Without TLS a redirect proves nothing, because a captive portal or proxy may have sent it. */
    private static SortedSet<Integer> statuses(boolean plainHttp) {
        SortedSet<Integer> statuses = IntStream.range(200, 300).boxed().collect(Collectors.toCollection(TreeSet::new));
        if (!plainHttp) {
            statuses.addAll(REDIRECTS);
        }
        return statuses;
    }
}
