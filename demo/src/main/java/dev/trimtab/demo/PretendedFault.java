package dev.trimtab.demo;

import dev.trimtab.agent.probe.Prober;
import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.link.message.Check;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Reports that the requests to one CDN fail, whatever it answers. No site notices it. */
record PretendedFault(Prober real, Shared shared) implements Prober {
    static final String REASON = "pretended, the CDN itself works";

    /** What the agent's threads and the screen tell each other. */
    static final class Shared {
        /** A busy agent skips single probes. So many in a row have a cause that does not pass. */
        private static final int UNPROBED_MAX = 5;

        private record Unprobed(int times, String why) {}

        private final Map<String, Unprobed> unprobed = new ConcurrentHashMap<>();
        private volatile String failing = "";

        /** @param cdn an empty text for none */
        void pretend(String cdn) {
            failing = cdn;
        }

        String pretended() {
            return failing;
        }

        /** Why the agent cannot probe a CDN. The controller knows only that there is no verdict. */
        Optional<String> unprobed(String cdn) {
            return Optional.ofNullable(unprobed.get(cdn))
                    .filter(one -> one.times() >= UNPROBED_MAX)
                    .map(Unprobed::why);
        }

        private void note(String cdn, ProbeResult result) {
            if (result.outcome() instanceof Outcome.Blind) {
                unprobed.merge(
                        cdn, new Unprobed(1, result.detail()), (old, now) -> new Unprobed(old.times() + 1, now.why()));
            } else {
                unprobed.remove(cdn);
            }
        }
    }

    @Override
    public CompletableFuture<ProbeResultWithEvidence> probe(Check check, ProbeResult.Turn turn) {
        String cdn = check.id().target().cdn().value();
        return real.probe(check, turn).thenApply(probed -> {
            shared.note(cdn, probed.result());
            return cdn.equals(shared.pretended())
                    ? new ProbeResultWithEvidence(failed(probed.result()), probed.evidence())
                    : probed;
        });
    }

    private static ProbeResult failed(ProbeResult result) {
        return new ProbeResult(
                result.check(), result.turn(), new Outcome.Fail(FailureClass.STATUS), result.phases(), REASON);
    }

    @Override
    public void close() {
        real.close();
    }
}
