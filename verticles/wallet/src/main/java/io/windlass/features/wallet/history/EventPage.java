package io.windlass.features.wallet.history;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.history.EventScan.Part;
import io.windlass.features.wallet.history.EventScan.Placed;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.query.EventFilter;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Event;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the events of all partitions after a cut, oldest first, a page at a time.
 *
 * <p>Each partition keeps the order of its events. The first page fixes the end of the listing;
 * later events need a new query.
 * A round reads the events of one generation, so those before a split come before all others.
 */
public final class EventPage implements Plan<Wallets> {

    private final int tenant;
    private EventCursor place;
    private final int limit;
    private final Form form;
    private final List<Document> page = new ArrayList<>();
    private final PartReader reader;
    private int rounds;

    /** Reads the next rows of all partitions. */
    interface PartReader {
        Step<Wallets, List<Part>> read(EventCursor place, int partitions);
    }

    /**
     * Narrows a listing that looks for few events among many.
     *
     * @param fromNanos the start time, inclusive
     * @param toNanos the end time, exclusive
     * @param transactionId the id that events must have
     * @param rounds how often the partitions are asked to fill one page
     */
    public record Search(long fromNanos, long toNanos, Optional<Id128> transactionId, int rounds) {
        private static final Search ALL = new Search(0, Long.MAX_VALUE, Optional.empty(), 1);

        /** The last sequence before the start time. */
        long before(LoggedEvents<Wallets> log) {
            return fromNanos == 0 ? 0 : log.until(fromNanos - 1);
        }

        /** The last sequence before the end time. */
        long last(LoggedEvents<Wallets> log) {
            return toNanos == Long.MAX_VALUE ? Long.MAX_VALUE : log.until(toNanos - 1);
        }

        /** Sorts out events on the worker that reads the log. */
        boolean mayMatch(Event<Wallets> event) {
            return transactionId.isEmpty()
                    || TransactionIds.of(event).map(CommandId::value).equals(transactionId);
        }
    }

    /** Selects and renders events; a record of plain data. */
    public interface Form {
        /** The name of the response field that holds the rows. */
        String list();

        default void write(List<Document> rows, DocumentWriter out) {
            out.list(list(), rows);
        }

        /** Selects the events that changed this account; empty for all. */
        default Optional<String> accountId() {
            return Optional.empty();
        }

        /** Whether it also wants the events that concern the account without changing it. */
        default boolean leavesTrail() {
            return false;
        }

        /** Matches the type numbers of the events to skip. */
        IntPredicate skipped();

        /** Renders an event as any number of rows. */
        List<EventRow> rows(LoggedEvents.Logged<Wallets> event, Wallets state);

        /** The names of the wanted events that other systems announce. */
        default List<String> announced() {
            return List.of();
        }

        default Search search() {
            return Search.ALL;
        }

        /** See {@link Verb.Asking#filter}. */
        default Optional<EventFilter<Wallets>> filter(int tenant) {
            return Optional.empty();
        }
    }

    public EventPage(int tenant, EventCursor place, int limit, Form form) {
        this(
                tenant,
                place,
                limit,
                form,
                (at, partitions) -> Plan.readAll(partitions, new EventScan(tenant, at, limit, form)));
    }

    EventPage(int tenant, EventCursor place, int limit, Form form, PartReader reader) {
        this.reader = reader;
        this.tenant = tenant;
        this.place = place;
        this.limit = limit;
        this.form = form;
    }

    @Override
    public Optional<EventFilter<Wallets>> filter() {
        return form.filter(tenant);
    }

    @Override
    public Step<Wallets, Answer> begin(int partitions) {
        return reader.read(place, partitions).then(parts -> add(parts, partitions));
    }

    /** An empty page that stays at its start, so that the next request misses no event. */
    public Step<Wallets, Answer> waiting(int partitions) {
        Step<Wallets, EventCut> start = place.after().isPresent()
                ? Plan.done(place.after().get())
                : begin(partitions).map(now -> place.after().orElseThrow());
        return start.map(after -> {
            EventCut cut = after.sequences().isEmpty() ? after.with(1, 0) : after;
            return Answer.done(out -> {
                document(List.of(), cut, cut).write(out);
                out.flag("waiting", true);
            });
        });
    }

    private Step<Wallets, Answer> add(List<Part> found, int partitions) {
        Optional<Answer> refusal = found.stream()
                .flatMap(part -> place.refusal(part.ancestry()).stream())
                .findFirst();
        if (refusal.isPresent()) {
            return Plan.refuse(refusal.get());
        }
        EventCut before = place.after().orElse(EventCut.BEGINNING);
        EventCut whole = form.accountId().isPresent() ? withSiblings(before, found) : before;
        if (!whole.equals(before)) {
            place = new EventCursor(whole, place.end());
            return begin(partitions);
        }
        int generation = found.stream()
                .min(Comparator.comparing((Part part) -> part.isOver(before))
                        .thenComparingInt(part -> part.writer(before)))
                .map(part -> Lineage.generation(part.writer(before)))
                .orElseThrow();
        List<Part> parts = byWriter(found, before, generation);
        List<Placed> all = inOrder(parts);
        int room = limit - page.size();
        EventCut cut = before.handedTo(found.stream()
                .map(part -> Lineage.in(generation, part.partition()))
                .collect(Collectors.toSet()));
        for (Placed placed : all.subList(0, Math.min(room, all.size()))) {
            cut = cut.with(
                    placed.moment().partition(),
                    placed.moment().sequence() - Math.min(1, placed.count()),
                    placed.count());
            page.add(placed.row().shown(cut));
        }
        for (Part part : parts) {
            cut = all.size() <= room ? cut.with(part.partition(), part.next() - 1) : cut;
        }
        EventCut end = EventCut.BEGINNING;
        for (Part part : found) {
            end = end.with(part.partition(), part.end());
        }
        int present = Lineage.generation(found.get(0).partition());
        int roundsMax = form.search().rounds + (generation < present ? present : 0);
        place = new EventCursor(cut, Optional.of(end));
        return page.size() < limit && ++rounds < roundsMax && hasMore(cut, end)
                ? begin(partitions)
                : Plan.done(Answer.done(document(List.copyOf(page), cut, end)));
    }

    /** The position of a balance names one partition. If that has come from a split, so do the others. */
    private static EventCut withSiblings(EventCut cut, List<Part> found) {
        int generation = cut.sequences().isEmpty()
                ? 0
                : Lineage.generation(cut.sequences().firstKey());
        EventCut whole = cut;
        for (Part part : found) {
            if (generation > 0 && generation <= part.ends().size() && cut.sequence(part.partition()) == 0) {
                whole = whole.with(
                        Lineage.in(generation, part.partition()), part.ends().get(generation - 1));
            }
        }
        return whole;
    }

    /** Joins what the descendants of each partition of a generation have found of its events. */
    private static List<Part> byWriter(List<Part> found, EventCut before, int generation) {
        Map<Integer, Part> parts = new TreeMap<>();
        for (Part part : found.stream()
                .sorted(Comparator.comparing(one -> one.isOver(before)))
                .toList()) {
            int writer = part.writer(before);
            if (Lineage.generation(writer) == generation && !(part.isOver(before) && parts.containsKey(writer))) {
                Part other = parts.getOrDefault(writer, new Part(writer, List.of(), Long.MAX_VALUE, 0, List.of()));
                long next = Math.min(
                        other.next(), Math.min(part.next() - 1, part.ancestry().endOf(writer)) + 1);
                List<Placed> rows = Stream.concat(other.rows().stream(), part.rows().stream())
                        .filter(row -> row.moment().sequence() < next)
                        .toList();
                parts.put(writer, new Part(writer, rows, next, part.end(), List.of()));
            }
        }
        return List.copyOf(parts.values());
    }

    private static boolean hasMore(EventCut cut, EventCut end) {
        return end.sequences().keySet().stream().anyMatch(part -> cut.sequence(part) < end.sequence(part));
    }

    /** Merges the rows by time, keeping each partition's log order. */
    private static List<Placed> inOrder(List<Part> parts) {
        return parts.stream()
                .flatMap(part -> part.rows().stream())
                .sorted(Comparator.comparingLong((Placed row) -> row.moment().timeNanos())
                        .thenComparingInt(row -> row.moment().partition())
                        .thenComparingLong(row -> row.moment().sequence()))
                .toList();
    }

    private Document document(List<Document> rows, EventCut cut, EventCut end) {
        Optional<String> next =
                hasMore(cut, end) ? Optional.of(new EventCursor(cut, Optional.of(end)).text()) : Optional.empty();
        return out -> {
            form.write(rows, out);
            out.text("cut", cut.text());
            Pages.write(out, next);
        };
    }
}
