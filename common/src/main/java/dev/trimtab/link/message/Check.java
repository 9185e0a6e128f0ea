package dev.trimtab.link.message;

import dev.trimtab.core.observe.CheckId;
import dev.trimtab.core.spec.AddressFamily;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.Assertion;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.spec.RequestSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A check with everything that an agent needs to run it.
 *
 * @param kind kind of probe
 * @param answer what is probed: a name to resolve, or addresses
 * @param probeAt {@code address:port} to connect to instead, or empty
 * @param request {@code {host}} is already replaced; {@code {nonce}} is replaced for each probe
 */
public record Check(
        CheckId id,
        ProbeKind kind,
        Answer answer,
        String probeAt,
        RequestSpec request,
        List<Assertion> assertions,
        DetectSpec detect) {
    /**
     * The certificate names the host as browsers require it. Controllers add this condition to the checks of new
     * targets. Agents only warn about other targets, which an earlier version may have accepted.
     */
    private static final Assertion CERTIFICATE_NAMES_HOST =
            new Assertion.Tls(Optional.of("{host}"), 0, FailureClass.TLS, Assertion.Severity.FAILED);

    public Check {
        assertions = List.copyOf(assertions);
    }

    /** A check of kind {@link ProbeKind#APPLICATION}. */
    public Check(
            CheckId id,
            Answer answer,
            String probeAt,
            RequestSpec request,
            List<Assertion> assertions,
            DetectSpec detect) {
        this(id, ProbeKind.APPLICATION, answer, probeAt, request, assertions, detect);
    }

    /**
     * The check of a new target, to which all rules apply at once. An assertion about the certificate tells this to the
     * agent. So a check without TLS, or of an address, is treated like that of an earlier target.
     */
    Check ofNewTarget() {
        boolean encrypted = request.scheme() == RequestSpec.Scheme.HTTPS && (kind.sendsHttp() || kind == ProbeKind.TLS);
        // Every version compares the addresses in a certificate as browsers do.
        if (!encrypted || AddressFamily.ofLiteral(request.host()).isPresent()) {
            return this;
        }
        List<Assertion> all = new ArrayList<>(assertions);
        all.add(CERTIFICATE_NAMES_HOST);
        return new Check(id, kind, answer, probeAt, request, all, detect);
    }

    /** Whether the controllers know that no earlier version has accepted the target. */
    public boolean isOfNewTarget() {
        return assertions.contains(CERTIFICATE_NAMES_HOST);
    }

    /**
     * Whether agents that only know assignment version 1 can run this check. They run all probes of the users' path
     * alike, whatever the kind.
     */
    boolean supportedByVersion1() {
        return kind.userPath()
                && request.supportedByVersion1()
                && detect.budget() == DetectSpec.BUDGET_DEFAULT
                && assertions.stream().allMatch(Assertion::supportedByVersion1);
    }
}
