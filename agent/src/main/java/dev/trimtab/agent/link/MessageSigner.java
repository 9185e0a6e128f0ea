package dev.trimtab.agent.link;

import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.observe.Report;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.EvidenceCodec;
import dev.trimtab.link.message.ProbeEvidence;
import dev.trimtab.link.message.ReportCodec;
import dev.trimtab.link.message.SignedMessage;
import dev.trimtab.link.message.Suspicion;
import java.security.PrivateKey;
import java.time.InstantSource;

/**
 * Signs the messages of a link of either kind with the agent's key and the current time.
 *
 * @param key the agent's own Ed25519 key
 */
record MessageSigner(VantageId vantage, PrivateKey key, InstantSource clock) {
    /** @param assignment the assignment that the report refers to */
    byte[] report(Report report, Assignment assignment) {
        return sealed(SignedMessage.Kind.REPORT, ReportCodec.encode(report, assignment));
    }

    byte[] suspicion(Suspicion suspicion) {
        return sealed(SignedMessage.Kind.SUSPICION, suspicion.bytes());
    }

    byte[] evidence(ProbeEvidence evidence) {
        return sealed(SignedMessage.Kind.EVIDENCE, EvidenceCodec.encode(evidence));
    }

    private byte[] sealed(SignedMessage.Kind kind, byte[] payload) {
        return SignedMessage.seal(key, kind, vantage.value(), clock.instant(), payload);
    }
}
