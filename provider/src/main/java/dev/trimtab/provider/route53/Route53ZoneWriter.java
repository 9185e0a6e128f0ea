package dev.trimtab.provider.route53;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.Priority;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.adapter.NameRecords;
import dev.trimtab.provider.batch.RequestBatcher.PendingRequest;
import dev.trimtab.provider.batch.ZoneWriter;
import dev.trimtab.provider.route53.Route53Batch.Step;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.Result;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes batches of records to one zone, within the changes that the account may make. */
final class Route53ZoneWriter extends ZoneWriter<Route53ZoneMark, Route53ZoneWriter.NameChange> {
    private final HostedZone zone;
    private final InstantSource clock;
    private final Route53ZoneReader reader;
    private final Changes changes;
    private final ChangeBudget budget;

    /** @param generation of the plan; empty when our records are removed or replaced by earlier ones */
    record NameChange(List<Step> steps, Optional<Generation> generation) {}

    Route53ZoneWriter(HostedZone zone, InstantSource clock, Changes changes, ChangeBudget budget) {
        super(zone.zone());
        this.zone = zone;
        this.clock = clock;
        this.reader = new Route53ZoneReader(zone);
        this.changes = changes;
        this.budget = budget;
    }

    Result<Versioned<NameRecords<ZoneRecord>>> read(SteeredName name, CallContext context) {
        return read(
                context, () -> reader.readNames(List.of(name.value()), context).get(0));
    }

    Result<List<ZoneRecord>> atHold(String name, CallContext context) {
        return reader.atHold(name, context);
    }

    static String raw(List<ZoneRecord> records) {
        return records.stream().map(ZoneRecord::line).sorted().collect(Collectors.joining("\n"));
    }

    @Override
    protected Result<Optional<Route53ZoneMark>> readMark(CallContext context) {
        String owner = Route53ZoneMark.owner(zone.zone());
        return reader.at(owner, context)
                .then(records -> records.stream()
                                .anyMatch(record -> Route53ZoneMark.of(record).isEmpty())
                        ? foreignMark(owner)
                        : Result.of(records.stream().findFirst().flatMap(Route53ZoneMark::of)));
    }

    @Override
    protected List<Result<String>> readNames(List<SteeredName> names, CallContext context) {
        return reader.readNames(names.stream().map(SteeredName::value).toList(), context).stream()
                .map(found -> found.map(here -> raw(here.relevant())))
                .toList();
    }

    private Route53ZoneMark next(Optional<Route53ZoneMark> mark) {
        return mark.orElse(new Route53ZoneMark(0)).next(clock.millis());
    }

    @Override
    protected int fitting(List<PendingRequest<Write<NameChange>, WriteResult>> inOrder) {
        List<PendingRequest<Write<NameChange>, WriteResult>> urgent = inOrder.stream()
                .filter(one -> one.priority() == Priority.FAILOVER)
                .toList();
        return Math.max(fitting(inOrder, Priority.ORDINARY), fitting(urgent, Priority.FAILOVER));
    }

    private int fitting(List<PendingRequest<Write<NameChange>, WriteResult>> inOrder, Priority priority) {
        return Route53Batch.fitting(steps(writes(inOrder)), budget.free(priority));
    }

    private static List<List<Step>> steps(List<Write<NameChange>> writes) {
        return writes.stream().map(one -> one.changes().steps()).toList();
    }

    /**
     * Time until the account may make the changes of the first name. When many names wait, it is the time until a batch
     * can have as many changes as the account gains in a second: each batch also replaces the zone's mark.
     */
    @Override
    protected Duration pause(List<PendingRequest<Write<NameChange>, WriteResult>> inOrder) {
        Priority priority = inOrder.get(0).priority();
        int all = inOrder.stream()
                .filter(one -> one.priority() == priority)
                .mapToInt(one -> Route53Batch.elements(one.request().changes().steps()))
                .sum();
        int first = Route53Batch.elements(inOrder.get(0).request().changes().steps());
        return budget.wait(Math.max(first, Math.min(all, ChangeBudget.PER_SECOND)) + Route53ZoneMark.STEPS, priority);
    }

    @Override
    protected Result<Optional<Route53ZoneMark>> send(
            Optional<Route53ZoneMark> mark, List<Write<NameChange>> writes, CallContext context) {
        Route53ZoneMark next = next(mark);
        Route53Batch batch = Route53Batch.of(zone.zone(), mark, next, steps(writes));
        return change(batch, context).map(changeId -> {
            changeId.ifPresent(id -> changes.accepted(id, writes));
            return Optional.of(next);
        });
    }

    private Result<Optional<String>> change(Route53Batch batch, CallContext context) {
        int elements = Route53Batch.elements(batch.steps());
        budget.spend(elements);
        Result<Optional<String>> response = zone.change(batch, context);
        if (response instanceof Result.Failure(ApiFailure why) && why.code().startsWith("Throttling")) {
            budget.refused(elements);
        }
        return response;
    }

    @Override
    protected boolean refusesRecords(ApiFailure why) {
        return why.code().equals(Route53Api.INVALID_BATCH);
    }

    @Override
    protected boolean mentions(ApiFailure why, SteeredName name) {
        return Route53Api.mentions(why.details(), name.value());
    }

    /** Replaces one record unconditionally. */
    WriteResult writeTestRecord(ZoneRecord record, Duration timeout) {
        Step step = new Step(Route53Batch.Action.UPSERT, record);
        return writeAlone(timeout, context -> change(new Route53Batch("trimtab canary", List.of(step)), context));
    }
}
