package dev.trimtab.agent;

import dev.trimtab.core.observe.Report;
import dev.trimtab.link.message.AgentLink;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.ProbeEvidence;
import dev.trimtab.link.message.ProbeRequest;
import dev.trimtab.link.message.Suspicion;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** A link that stores everything that is sent. */
final class MemoryLink implements AgentLink {
    final List<Report> reports = new CopyOnWriteArrayList<>();
    final List<Suspicion> suspicions = new CopyOnWriteArrayList<>();
    final List<Consumer<Assignment>> listeners = new CopyOnWriteArrayList<>();
    final List<ProbeEvidence> shown = new CopyOnWriteArrayList<>();
    final List<Consumer<ProbeRequest>> requests = new CopyOnWriteArrayList<>();

    void assign(Assignment assignment) {
        listeners.forEach(listener -> listener.accept(assignment));
    }

    /** The outcome in the first line of the newest report. */
    Object last() {
        return reports.isEmpty() ? "nothing yet" : last(reports.getLast());
    }

    static Object last(Report report) {
        return report.observations().isEmpty()
                ? "nothing yet"
                : report.observations().getFirst().tally().last();
    }

    int failedProbes() {
        return reports.isEmpty() ? 0 : failedProbes(reports.getLast());
    }

    private static int failedProbes(Report report) {
        return report.observations().isEmpty()
                ? 0
                : report.observations().getFirst().tally().failedProbes();
    }

    @Override
    public boolean report(Report report) {
        return reports.add(report);
    }

    @Override
    public void onAssignment(Consumer<Assignment> listener) {
        listeners.add(listener);
    }

    @Override
    public void suspect(Suspicion suspicion) {
        suspicions.add(suspicion);
    }

    @Override
    public void onSuspicion(Consumer<Suspicion> listener) {}

    @Override
    public void show(ProbeEvidence evidence) {
        shown.add(evidence);
    }

    @Override
    public void onProbeRequest(Consumer<ProbeRequest> listener) {
        requests.add(listener);
    }

    @Override
    public void close() {}
}
