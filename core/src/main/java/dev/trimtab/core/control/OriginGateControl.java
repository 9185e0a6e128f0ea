package dev.trimtab.core.control;

import dev.trimtab.core.event.Event;
import dev.trimtab.core.gate.OriginGate;
import dev.trimtab.core.health.Verdict;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.ClockSkewGuard;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.Leadership;
import dev.trimtab.core.port.LoopPorts;
import dev.trimtab.core.port.PlanStore;
import dev.trimtab.core.spec.CdnSpec;
import dev.trimtab.core.spec.DetectSpec;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.status.NameView;
import dev.trimtab.core.status.RoundView;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Opens the gates of origins that plans need, and closes them when no plan does. Only the leader sends requests. They
 * run in their own lanes and delay nothing. Used only by the thread of the control loop, except for the answers.
 *
 * <p>No gate is closed before the records of all names with its origin were read, while resolvers may have cached it, or while
 * a removed name uses it. Apart from that, a new leader closes all gates that no plan needs after a minute.
 */
final class OriginGateControl {
    private final LoopPorts ports;
    private final NameStates states;
    /** By the token of the request: a late answer to "open" must not count for "close". */
    private final Map<String, OriginGate.Answer> answers = new ConcurrentHashMap<>();

    private SortedMap<CdnId, OriginGate> gates = new TreeMap<>();
    /** Origins behind gates that plans need, by name. */
    private final SortedMap<SteeredName, SortedSet<CdnId>> needed = new TreeMap<>();
    /** When DNS may last have answered with each origin. A new leader assumes that it did until now. */
    private final Map<CdnId, Instant> lastAnswered = new HashMap<>();
    /** The longest TTL of each origin's names since its gate was closed. Resolvers keep answers of an earlier configuration, too. */
    private final Map<CdnId, Duration> longestTtl = new HashMap<>();
    /** Gates for which {@link #reportKeptOpen} has sent its event. */
    private final Set<CdnId> keptOpen = new HashSet<>();

    OriginGateControl(LoopPorts ports, NameStates states) {
        this.ports = ports;
        this.states = states;
    }

    /** The gates for the plans of this round. A controller that is not the leader does not know their present state. */
    SortedMap<CdnId, OriginGate> begin(Spec spec, Optional<Leadership.Lease> lease, boolean newTerm, Instant now) {
        if (newTerm) {
            lastAnswered.clear();
        }
        TreeMap<CdnId, OriginGate> standing = new TreeMap<>();
        for (CdnSpec cdn : spec.cdns().values()) {
            if (cdn.gated()) {
                // A new leader does not know which gates its predecessor opened. It requests every gate to close that
                // no plan needs, but not at once: the providers may hold a newer plan than the store.
                OriginGate unknown = new OriginGate.Closing(now, token(cdn.id(), now), Optional.empty());
                standing.put(
                        cdn.id(),
                        newTerm
                                ? unknown
                                : gates.getOrDefault(
                                        cdn.id(), lease.isPresent() ? unknown : OriginGate.Closed.NEVER_ASKED));
            }
        }
        gates.forEach((cdn, gate) -> {
            if (!standing.containsKey(cdn) && !(gate instanceof OriginGate.Closed)) {
                abandoned(cdn, gate, now);
            }
        });
        answers.keySet()
                .retainAll(standing.values().stream().map(OriginGate::token).toList());
        if (!standing.equals(gates)) {
            gates = standing;
        }
        return gates;
    }

    /** The address of the gate was part of the removed configuration, so it cannot be closed any more. */
    private void abandoned(CdnId cdn, OriginGate gate, Instant now) {
        report(
                Event.Type.GATE_REFUSED,
                now,
                cdn,
                gate,
                "the gate is no longer configured, but " + gate.sentence() + "; close it by hand");
    }

    /** Notes the origins behind gates that the plan of a name needs, until its next step. */
    void need(SteeredName name, SortedSet<CdnId> origins) {
        if (origins.isEmpty()) {
            needed.remove(name);
        } else {
            needed.put(name, origins);
        }
    }

    void retain(Set<SteeredName> configured) {
        needed.keySet().retainAll(configured);
    }

    /** Sends the requests of this round. */
    void end(RoundView round) {
        if (round.lease().isEmpty()) {
            return;
        }
        Instant now = round.at();
        TreeMap<CdnId, OriginGate> next = new TreeMap<>(gates);
        gates.forEach((cdn, gate) -> {
            CdnSpec spec = round.spec().cdn(cdn);
            boolean carries = carries(round, cdn);
            // A closed gate is the usual case, and needs no look at the records of all names.
            boolean closed = gate instanceof OriginGate.Closed;
            boolean withoutUsers = !carries && (closed || unused(round, cdn));
            Optional<SteeredName> removed = closed ? Optional.empty() : removedNameUsing(round, cdn);
            if (!withoutUsers || removed.isPresent() || !lastAnswered.containsKey(cdn)) {
                lastAnswered.put(cdn, now);
            }
            if (closed) {
                longestTtl.remove(cdn);
            } else {
                noteTtls(round.spec(), cdn, removed.isPresent());
            }
            boolean wanted = needed.values().stream().anyMatch(origins -> origins.contains(cdn));
            OriginGate.Step step = gate.next(
                    new OriginGate.Observation(
                            wanted,
                            carries,
                            withoutUsers,
                            mayBeCached(cdn, now),
                            opened -> proven(round, cdn, opened),
                            proofMax(round, cdn),
                            Optional.ofNullable(answers.remove(gate.token()))),
                    token(cdn, now),
                    now);
            next.put(cdn, step.gate());
            raise(cdn, gate, step.gate(), now);
            removed.filter(any -> withoutUsers && !wanted)
                    .ifPresentOrElse(name -> reportKeptOpen(cdn, step.gate(), name, now), () -> keptOpen.remove(cdn));
            step.request().ifPresent(request -> send(spec, request, step.gate().token()));
        });
        gates = next.equals(gates) ? gates : next;
    }

    private static String token(CdnId cdn, Instant now) {
        return cdn + "-" + now.toEpochMilli();
    }

    private void send(CdnSpec cdn, OriginGate.Request request, String token) {
        CdnSpec.Bypass bypass = cdn.bypass().orElseThrow();
        ports.lanes().ask(cdn.id(), () -> answers.put(token, answer(cdn.id(), bypass, request, token)));
    }

    private OriginGate.Answer answer(CdnId cdn, CdnSpec.Bypass bypass, OriginGate.Request request, String token) {
        if (ports.leadership().lease().isEmpty()) {
            return new OriginGate.Answer.InDoubt("not sent: this controller is no longer the leader");
        }
        try {
            return ports.gate().ask(cdn, bypass, request, token, bypass.timeout());
        } catch (RuntimeException bug) {
            ports.events().accept(Event.of(Event.Type.ROUND_FAILED, ports.now(), "the gate of " + cdn + ": " + bug));
            return new OriginGate.Answer.InDoubt(bug.toString());
        }
    }

    private static boolean carries(RoundView round, CdnId cdn) {
        return round.names().values().stream().anyMatch(seen -> seen.uses(cdn));
    }

    /** The TTL of a removed name is not stored, so it counts as {@link OriginGate#IDLE_MAX} at least. */
    private void noteTtls(Spec spec, CdnId cdn, boolean usedByRemovedName) {
        Stream<Duration> configured = spec.names().values().stream()
                .filter(name -> name.target(cdn).isPresent())
                .map(NameSpec::ttl);
        Duration removed = usedByRemovedName ? OriginGate.IDLE_MAX : Duration.ZERO;
        Stream.concat(configured, Stream.of(removed, longestTtl.getOrDefault(cdn, Duration.ZERO)))
                .max(Comparator.naturalOrder())
                .ifPresent(ttl -> longestTtl.put(cdn, ttl));
    }

    /** Whether resolvers may still answer with the origin. */
    private boolean mayBeCached(CdnId cdn, Instant now) {
        Duration ttl = longestTtl.get(cdn);
        return ttl != null && !ClockSkewGuard.passed(lastAnswered.getOrDefault(cdn, now), ttl, now);
    }

    /**
     * Whether it is certain that no records send users to the origin. It is not while the records of a name with this
     * target are unknown, or while a provider holds an older plan that uses it.
     */
    private boolean unused(RoundView round, CdnId cdn) {
        boolean known = round.spec().names().values().stream()
                .filter(name -> name.target(cdn).isPresent())
                .allMatch(name -> round.names().containsKey(name.name())
                        && states.get(name.name()).recordsRead());
        return known
                && round.names().values().stream()
                        .flatMap(seen -> seen.syncStatuses().values().stream())
                        .flatMap(status -> status.held().stream())
                        .flatMap(held -> held.byRegion().values().stream())
                        .flatMap(List::stream)
                        .noneMatch(answer -> answer.cdn().equals(cdn));
    }

    /** The records of a removed name stay until it is retired. They keep a gate open, but open none: Trimtab may not write them. */
    private Optional<SteeredName> removedNameUsing(RoundView round, CdnId cdn) {
        SortedMap<SteeredName, PlanStore.Memory> stored = ports.plans().all();
        return round.orphans().stream()
                .filter(name -> stored.getOrDefault(name, PlanStore.Memory.NONE)
                        .publication()
                        .filter(last -> last.plan().uses(cdn))
                        .isPresent())
                .findFirst();
    }

    /** Reports once which removed name keeps the gate open, and how to close it. */
    private void reportKeptOpen(CdnId cdn, OriginGate gate, SteeredName removed, Instant now) {
        if (keptOpen.add(cdn)) {
            report(
                    Event.Type.GATE_CHANGED,
                    now,
                    cdn,
                    gate,
                    "the gate will not be asked to close, because the last plan of the removed name " + removed
                            + " uses this origin; run `trimtab retire " + removed + "`, or close it by hand");
        }
    }

    private void report(Event.Type type, Instant now, CdnId cdn, OriginGate gate, String sentence) {
        ports.events()
                .accept(Event.of(type, now, cdn + ": " + sentence)
                        .with("cdn", cdn)
                        .with("gate", gate.getClass().getSimpleName()));
    }

    /**
     * Whether a quorum reaches the origin from outside in any region, for a name that needs it, by probes that all started
     * after the gate opened. Regions that do not reach it get no users there.
     */
    private boolean proven(RoundView round, CdnId cdn, Instant opened) {
        return needing(round, cdn)
                .anyMatch(seen -> probedSince(
                                opened,
                                seen.spec().detect(),
                                round.asOf(seen.spec().name()))
                        && seen.states(cdn).stream().anyMatch(Verdict.State::usable));
    }

    /** Whether every agent has started a probe after the gate opened, and has its result. */
    private static boolean probedSince(Instant opened, DetectSpec detect, Instant verdictAt) {
        return !verdictAt.isBefore(opened.plus(detect.interval()).plus(detect.timeout()));
    }

    /** Time limit for the proof: enough for the name with the slowest probes to become healthy. */
    private Duration proofMax(RoundView round, CdnId cdn) {
        return needing(round, cdn)
                .map(seen -> seen.spec().detect())
                .map(detect -> detect.interval().multipliedBy(detect.rise() + 2L))
                .filter(rising -> rising.compareTo(OriginGate.PROOF_MAX) > 0)
                .max(Comparator.naturalOrder())
                .orElse(OriginGate.PROOF_MAX);
    }

    /** The names whose plans need an origin. */
    private Stream<NameView> needing(RoundView round, CdnId cdn) {
        return needed.entrySet().stream()
                .filter(entry -> entry.getValue().contains(cdn))
                .flatMap(entry -> Optional.ofNullable(round.names().get(entry.getKey())).stream());
    }

    private void raise(CdnId cdn, OriginGate before, OriginGate after, Instant now) {
        if (after.getClass() == before.getClass() && !(after instanceof OriginGate.Closed)) {
            return;
        }
        boolean refused = switch (after) {
            case OriginGate.Closed closed -> closed.refusal().isPresent();
            case OriginGate.Closing closing -> closing.refusal().isPresent();
            case OriginGate.Opening opening -> false;
            case OriginGate.Open open -> false;
        };
        if (!after.equals(before)) {
            String consequence = refused ? "; the origin gets no share, and its users stay where they are" : "";
            report(
                    refused ? Event.Type.GATE_REFUSED : Event.Type.GATE_CHANGED,
                    now,
                    cdn,
                    after,
                    after.sentence() + consequence);
        }
    }
}
