package dev.trimtab.provider.cloudflare;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.provider.adapter.ApiClient.Call;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.adapter.Json;
import dev.trimtab.provider.batch.RequestBatcher.PendingRequest;
import dev.trimtab.provider.batch.ZoneWriter;
import dev.trimtab.result.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes batches of records to one zone. */
final class RecordWriter extends ZoneWriter<RecordWriter.ZoneMark, RecordChanges> {
    /**
     * The mark of a zone, a TXT record at {@code _trimtab.<zone>}. Every batch deletes the known mark by its ID and
     * creates the next one. Of two batches that are based on the same mark, the service therefore applies only the
     * first.
     *
     * @param ids of the mark's record; the service never reuses an ID. If there are several marks, the next batch
     *     deletes all
     * @param batch increases with every batch
     */
    record ZoneMark(List<String> ids, long batch) {
        private static final Pattern SHAPE = Pattern.compile("trimtab v=1 batch=(\\d{1,18})");
        private static final long TTL_SECONDS = 60;

        /** Records of a batch that the replacement of the mark needs. */
        static final int STEPS = 2;

        /**
         * The changes that replace a mark. The first mark always has the same text, and the service refuses a second
         * record with equal content.
         */
        static RecordChanges replacement(Optional<ZoneMark> old, String zone) {
            String text = "\"trimtab v=1 batch=" + (old.map(ZoneMark::batch).orElse(0L) + 1) + "\"";
            return new RecordChanges(
                    old.map(ZoneMark::ids).orElse(List.of()),
                    List.of(),
                    List.of(RecordChanges.record(owner(zone), "TXT", text, TTL_SECONDS)));
        }

        /** @param zone without a final dot */
        static String owner(String zone) {
            return "_trimtab." + zone;
        }

        /** Empty when none of the records is a mark. */
        static Optional<ZoneMark> of(List<DnsRecord> records) {
            List<DnsRecord> marks =
                    records.stream().filter(record -> batch(record).isPresent()).toList();
            List<String> ids = marks.stream().map(DnsRecord::id).sorted().toList();
            OptionalLong newest = marks.stream()
                    .flatMapToLong(record -> batch(record).stream())
                    .max();
            return newest.isPresent() ? Optional.of(new ZoneMark(ids, newest.getAsLong())) : Optional.empty();
        }

        /** Empty when the record is not a mark. */
        static OptionalLong batch(DnsRecord record) {
            Matcher matcher = SHAPE.matcher(record.text());
            return record.type().equals("TXT") && matcher.matches()
                    ? OptionalLong.of(Long.parseLong(matcher.group(1)))
                    : OptionalLong.empty();
        }
    }

    private final CloudflareApi api;
    private final int changesMax;
    private final ZoneRecords records;

    /** @param changesMax records that one call may change */
    RecordWriter(CloudflareApi api, int changesMax, ZoneRecords records) {
        super(api.zone());
        this.api = api;
        this.changesMax = changesMax;
        this.records = records;
    }

    Result<Versioned<List<DnsRecord>>> read(String name, CallContext context) {
        return read(context, () -> records.read(name, context));
    }

    @Override
    protected Result<Optional<ZoneMark>> readMark(CallContext context) {
        String owner = ZoneMark.owner(api.zone());
        // Read separately: if a list of many pages missed the mark, a second one would be created.
        return records.readAlone(owner, context).then(found -> {
            if (found.stream().anyMatch(record -> ZoneMark.batch(record).isEmpty())) {
                return foreignMark(owner);
            }
            Result<?> zone = found.isEmpty() ? records.checkZone(context) : Result.of(found);
            return zone.map(right -> ZoneMark.of(found));
        });
    }

    @Override
    protected List<Result<String>> readNames(List<SteeredName> names, CallContext context) {
        return records.readAll(names.stream().map(SteeredName::withoutDot).toList(), context).stream()
                .map(found -> found.map(DnsRecord::raw))
                .toList();
    }

    private Call batch(Optional<ZoneMark> mark, List<RecordChanges> changes) {
        List<RecordChanges> all = new ArrayList<>(List.of(ZoneMark.replacement(mark, api.zone())));
        all.addAll(changes);
        return new Call("POST", ZoneRecords.PATH + "/batch", RecordChanges.body(all));
    }

    /** Whether one batch can contain this name. */
    boolean fits(RecordChanges one) {
        return one.size() + ZoneMark.STEPS <= changesMax;
    }

    @Override
    protected int fitting(List<PendingRequest<Write<RecordChanges>, WriteResult>> inOrder) {
        return fitting(inOrder, one -> one.request().changes().size(), changesMax - ZoneMark.STEPS);
    }

    /** Other people can also remove our mark, or add addresses beside ours. A CNAME has no other records beside it. */
    @Override
    protected boolean unprotected(Write<RecordChanges> write) {
        return super.unprotected(write)
                || !write.changes().deletes().isEmpty()
                || write.changes().posts().stream()
                        .anyMatch(record -> !record.path("type").asText().equals("CNAME"));
    }

    @Override
    protected Result<Optional<ZoneMark>> send(
            Optional<ZoneMark> mark, List<Write<RecordChanges>> writes, CallContext context) {
        return api.request(batch(mark, writes.stream().map(Write::changes).toList()), context)
                .map(reply -> ZoneMark.of(Json.elements(reply.path("result").path("posts"))
                        .map(DnsRecord::new)
                        .toList()));
    }
}
