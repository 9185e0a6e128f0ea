package dev.trimtab.provider.route53;

import dev.trimtab.core.records.TextsRead;
import dev.trimtab.provider.adapter.ApiClient;
import dev.trimtab.provider.adapter.CallContext;
import dev.trimtab.provider.adapter.Deadline;
import dev.trimtab.provider.adapter.NameRecords;
import dev.trimtab.provider.batch.RequestBatcher;
import dev.trimtab.provider.batch.RequestBatcher.PendingRequest;
import dev.trimtab.provider.route53.HostedZone.Page;
import dev.trimtab.provider.route53.HostedZone.Position;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.ApiFailure.Kind;
import dev.trimtab.result.Result;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * Reads names of a zone. Neighboring names share a call: each page of the service's list serves everyone who waits for
 * a record on it.
 */
final class Route53ZoneReader {
    /** Page size for a single name, which has only a few records. */
    private static final int PAGE_OF_ONE = 30;

    /** Largest page of the service. */
    static final int PAGE_MAX = 300;

    /** Enough for a hundred weighted records of each type and other records of the name. */
    private static final int PAGES_MAX = 20;

    private final HostedZone zone;
    private final RequestBatcher<Search, Result<Search>> batcher = new RequestBatcher<>(this::page);

    /** The pages that were last read for several names, the newest first. */
    private final Deque<SharedPage> sharedPages = new ConcurrentLinkedDeque<>();

    private record SharedPage(Position from, Page page, Deadline until) {
        boolean expired() {
            return !until.left().isPositive();
        }

        boolean covers(Search search) {
            return search.seesAllOn(from) && !search.ranges.getLast().continuesAfter(page);
        }
    }

    /**
     * A part of the zone's list: one name, or a name with all names below it.
     *
     * @param from position of the name
     * @param to position of the first name after the range
     */
    private record Range(String name, String from, String to) {
        /** @param end the lowest character for one name; the highest one to include all names below it */
        Range(String name, char end) {
            this(name, ZoneRecord.order(name), ZoneRecord.order(name) + end);
        }

        boolean continuesAfter(Page page) {
            return page.next().filter(next -> next.order().compareTo(to) < 0).isPresent();
        }
    }

    /** The progress of reading one name. Used by one thread at a time. */
    private static final class Search {
        private final String name;
        private final List<Range> ranges;
        private final List<ZoneRecord> found = new ArrayList<>();
        private Optional<Position> nextPage = Optional.empty();
        private int pages;

        Search(String name, Range... ranges) {
            this.name = name;
            this.ranges = new ArrayList<>(List.of(ranges));
        }

        Position next() {
            return nextPage.orElseGet(() -> new Position(ranges.get(0).name(), "", ""));
        }

        /** Whether a page from this position on contains the next records that are needed. */
        boolean seesAllOn(Position from) {
            return next().equals(from)
                    || (nextPage.isEmpty() && ranges.get(0).from().compareTo(from.order()) > 0);
        }
    }

    Route53ZoneReader(HostedZone zone) {
        this.zone = zone;
    }

    /** Reads several names, in order. Each has the records at the name itself and at the names of its regions. */
    List<Result<NameRecords<ZoneRecord>>> readNames(List<String> names, CallContext context) {
        List<Search> searches = names.stream()
                .map(name -> new Search(
                        name,
                        new Range(name, Character.MIN_VALUE),
                        new Range(RegionAlias.above(name), Character.MAX_VALUE)))
                .toList();
        return batcher.submitAll(searches, context).stream()
                .map(read -> read.orElseGet(ApiClient::noTime)
                        .map(search -> NameRecords.of(
                                search.name, zone.zone(), search.found, ZoneRecord::type, ZoneRecord::line)))
                .toList();
    }

    /** Reads all records at one name. */
    Result<List<ZoneRecord>> at(String name, CallContext context) {
        return batcher.submit(new Search(name, new Range(name, Character.MIN_VALUE)), context)
                .orElseGet(ApiClient::noTime)
                .map(search -> search.found);
    }

    /** Reads the records at the name of a hold record, or takes them from a page that was just read. */
    Result<List<ZoneRecord>> atHold(String name, CallContext context) {
        Range range = new Range(name, Character.MIN_VALUE);
        Search search = new Search(name, range);
        return sharedPages.stream()
                .filter(shared -> !shared.expired() && shared.covers(search))
                .findFirst()
                .map(shared -> Result.of(shared.page().records().getOrDefault(range.from(), List.of())))
                .orElseGet(() -> at(name, context));
    }

    /** Reads the next page for the most urgent request, and uses it for all others too. */
    private void page(List<PendingRequest<Search, Result<Search>>> waiting) {
        // A hold record has less time than the reads that arrived before.
        PendingRequest<Search, Result<Search>> first =
                Collections.min(RequestBatcher.mostUrgent(waiting), Comparator.comparing(PendingRequest::deadline));
        Position from = first.request().next();
        int size = waiting.size() == 1 && first.request().pages == 0 ? PAGE_OF_ONE : PAGE_MAX;
        switch (zone.list(from, size, batcher.common(waiting))) {
            case Result.Failure(ApiFailure why) -> waiting.forEach(one -> one.answer(new Result.Failure<>(why)));
            case Result.Success(Page page) -> {
                sharedPages.removeIf(SharedPage::expired);
                if (waiting.size() > 1) {
                    sharedPages.addFirst(new SharedPage(from, page, Deadline.in(TextsRead.SHARED_FOR)));
                }
                waiting.forEach(one -> process(one, from, page));
            }
        }
    }

    private void process(PendingRequest<Search, Result<Search>> one, Position from, Page page) {
        Search search = one.request();
        while (!search.ranges.isEmpty() && search.seesAllOn(from)) {
            Range range = search.ranges.get(0);
            page.records().subMap(range.from(), range.to()).values().forEach(search.found::addAll);
            if (range.continuesAfter(page)) {
                search.nextPage =
                        page.next().filter(position -> position.order().compareTo(range.from()) >= 0);
                search.pages += search.nextPage.isPresent() ? 1 : 0;
                break;
            }
            search.nextPage = Optional.empty();
            search.ranges.remove(0);
        }
        if (search.ranges.isEmpty()) {
            one.answer(Result.of(search));
        } else if (search.nextPage.isPresent() && search.pages > PAGES_MAX) {
            one.answer(
                    Result.failed(Kind.UNEXPECTED, search.name + " has more than " + PAGES_MAX + " pages of records"));
        }
    }
}
