package dev.trimtab.decisions.run;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Something that happens at second {@code t} of a case. Ends of interventions are seconds, too. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "do")
@JsonSubTypes({
    @JsonSubTypes.Type(value = CaseEvent.Fail.class, name = "fail"),
    @JsonSubTypes.Type(value = CaseEvent.Slow.class, name = "slow"),
    @JsonSubTypes.Type(value = CaseEvent.Silence.class, name = "silence"),
    @JsonSubTypes.Type(value = CaseEvent.Blind.class, name = "blind"),
    @JsonSubTypes.Type(value = CaseEvent.Demand.class, name = "demand"),
    @JsonSubTypes.Type(value = CaseEvent.Signal.class, name = "signal"),
    @JsonSubTypes.Type(value = CaseEvent.Provider.class, name = "provider"),
    @JsonSubTypes.Type(value = CaseEvent.Gate.class, name = "gate"),
    @JsonSubTypes.Type(value = CaseEvent.Configure.class, name = "configure"),
    @JsonSubTypes.Type(value = CaseEvent.Drain.class, name = "drain"),
    @JsonSubTypes.Type(value = CaseEvent.Pin.class, name = "pin"),
    @JsonSubTypes.Type(value = CaseEvent.Freeze.class, name = "freeze"),
    @JsonSubTypes.Type(value = CaseEvent.End.class, name = "end"),
    @JsonSubTypes.Type(value = CaseEvent.Approve.class, name = "approve"),
    @JsonSubTypes.Type(value = CaseEvent.Restart.class, name = "restart")
})
public sealed interface CaseEvent {
    long t();

    /** The part of this event that concerns a region; empty when it only concerns others. */
    default Optional<CaseEvent> in(String region) {
        return switch (this) {
            case Fail fail
            when !fail.regions().isEmpty() ->
                fail.regions().contains(region)
                        ? Optional.of(new Fail(fail.t(), fail.target(), fail.ratio(), List.of(region), fail.only()))
                        : Optional.empty();
            case Slow slow
            when !slow.regions().isEmpty() ->
                slow.regions().contains(region)
                        ? Optional.of(new Slow(slow.t(), slow.target(), slow.times(), List.of(region)))
                        : Optional.empty();
            case Drain drain
            when !drain.regions().isEmpty() -> drain.regions().contains(region) ? Optional.of(drain) : Optional.empty();
            case Pin pin when pin.region() != null -> region.equals(pin.region()) ? Optional.of(pin) : Optional.empty();
            case Silence silence ->
                silence.vantages().stream().anyMatch(vantage -> vantage.startsWith(region + "-"))
                        ? Optional.of(silence)
                        : Optional.empty();
            case CaseEvent any -> Optional.of(any);
        };
    }

    /**
     * From now on, this part of the requests to a CDN fails, from 0 to 1.
     *
     * @param only the name of the one probe that fails, or {@value #ONE_NETWORK}; null for all requests
     */
    record Fail(
            long t,
            String target,
            double ratio,
            List<String> regions,
            @Nullable String only) implements CaseEvent {
        /** The requests of the first agent of a region. */
        public static final String ONE_NETWORK = "network";

        public static final String ALL = "";

        /** The requests that fail. Faults of different requests begin and end independently. */
        public String requests() {
            return only == null ? ALL : only;
        }
    }

    /** From now on, a CDN takes this many times as long to answer as usual. */
    record Slow(long t, String target, double times, List<String> regions) implements CaseEvent {}

    /** These agents send no reports, or send them again. */
    record Silence(long t, List<String> vantages, boolean on) implements CaseEvent {}

    /** The first agent of each region cannot probe a CDN, or can again. */
    record Blind(long t, String target, boolean on) implements CaseEvent {}

    /** The load signal reports this many times the usual demand. */
    record Demand(long t, double times) implements CaseEvent {}

    /**
     * The signal for the errors of an edge changes. The probes do not see these errors.
     *
     * @param errors from 0 to 1; null when the signal has no value
     */
    record Signal(long t, String target, @Nullable Double errors) implements CaseEvent {}

    /** The API of a DNS provider fails, or works again. */
    record Provider(long t, String target, boolean fails) implements CaseEvent {}

    /** The gates of all origins refuse requests, or accept them again. */
    record Gate(long t, boolean refuses) implements CaseEvent {}

    /** The controller loads another configuration of the request. */
    record Configure(long t, int number) implements CaseEvent {}

    /** @param regions empty for all */
    record Drain(long t, String id, String target, List<String> regions, long until) implements CaseEvent {
        public boolean covers(String region) {
            return regions.isEmpty() || regions.contains(region);
        }
    }

    /**
     * @param region null for all
     * @param shares in basis points
     */
    record Pin(long t, String id, @Nullable String region, SortedMap<String, Integer> shares, long until)
            implements CaseEvent {
        public Optional<String> where() {
            return Optional.ofNullable(region);
        }
    }

    /** @param scope a scope of the API, such as {@code returns} */
    record Freeze(long t, String id, String scope, long until) implements CaseEvent {}

    /** An operator ends a drain, a pin or a freeze. */
    record End(long t, String id) implements CaseEvent {}

    /** An operator approves the plan that waits for it, if any. */
    record Approve(long t) implements CaseEvent {}

    /** The controller starts again, and knows only what it has stored, or nothing. Reports reach it after its first round. */
    record Restart(long t, boolean withoutStore) implements CaseEvent {}
}
