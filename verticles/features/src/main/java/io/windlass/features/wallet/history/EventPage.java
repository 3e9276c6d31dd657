package io.windlass.features.wallet.history;

import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * Reads the events of all partitions after a cut, oldest first, a page at a time.
 *
 * <p>Each partition keeps the order of its events. The first page fixes the end of the listing;
 * later events need a new query.
 */
public final class EventPage implements Verb.Gathering<Wallets> {
    /** The maximum number of events scanned per page and partition. */
    private static final int SKIPPED_MAX = 200_000;

    private final int tenant;
    private EventCursor place;
    private final int limit;
    private final Form form;
    private final List<Document> page = new ArrayList<>();
    private PartitionParts<Part> parts = new PartitionParts<>();
    private int rounds;

    /**
     * The result of one partition.
     *
     * @param next the sequence after the last event read
     * @param end the last sequence of the listing
     */
    private record Part(List<Placed> rows, long next, long end) {}

    /** A row, and how many rows of its event end with it; 0 if it is the last. */
    private record Placed(EventRow row, int count) {
        Moment moment() {
            return row.moment();
        }
    }

    /**
     * Narrows a listing that looks for few events among many.
     *
     * @param fromNanos the start time, inclusive
     * @param toNanos the end time, exclusive
     * @param mayMatch sorts out events on the worker that reads the log
     * @param rounds how often the partitions are asked to fill one page
     */
    record Search(long fromNanos, long toNanos, Predicate<Event<Wallets>> mayMatch, int rounds) {
        private static final Search ALL = new Search(0, Long.MAX_VALUE, event -> true, 1);
    }

    /**
     * Selects and renders events.
     *
     * @param list the name of the response field that holds the rows
     * @param accountId selects the events that changed this account; empty for all
     * @param isSkipped matches the type numbers of the events to skip
     * @param rows renders an event as any number of rows
     */
    public record Form(
            String list,
            Optional<String> accountId,
            IntPredicate isSkipped,
            BiFunction<LoggedEvents.Logged<Wallets>, Wallets, List<EventRow>> rows,
            Search search) {
        /** A form for all events of some types. */
        public Form(
                String list,
                Optional<String> accountId,
                IntPredicate isSkipped,
                BiFunction<LoggedEvents.Logged<Wallets>, Wallets, List<EventRow>> rows) {
            this(list, accountId, isSkipped, rows, Search.ALL);
        }
    }

    public EventPage(int tenant, EventCursor place, int limit, Form form) {
        this.tenant = tenant;
        this.place = place;
        this.limit = limit;
        this.form = form;
    }

    @Override
    public boolean isJoined() {
        return true;
    }

    @Override
    public Question<Wallets> question(int index) {
        PartitionParts.Place<Part> own = parts.place();
        return (state, now) -> ask(own, state, now);
    }

    private Finding<Wallets> ask(PartitionParts.Place<Part> own, Wallets state, Moment now) {
        int partition = now.partition();
        long after = place.after().map(cut -> cut.sequence(partition)).orElse(now.sequence());
        long end = place.end().map(cut -> cut.sequence(partition)).orElse(now.sequence());
        long newest = Math.max(after + Math.min(1, seenRows(partition)), end);
        if (newest > now.sequence()) {
            return new Finding.Found<>(
                    new Malformed(
                            Malformed.UNKNOWN_POSITION,
                            HistoryFields.FROM_CUT.name(),
                            "there is no event at "
                                    + now.position(newest)
                                    + " yet: the newest is "
                                    + now.position()));
        }
        Optional<WalletAccount> account =
                form.accountId
                        .flatMap(id -> state.find(tenant, id))
                        .filter(found -> found.lastSequence() > after);
        if (after >= end || (form.accountId.isPresent() && account.isEmpty())) {
            own.keep(partition, new Part(List.of(), Math.max(after, end) + 1, end));
            return new Finding.Found<>(Answer.done(out -> {}));
        }
        return new Finding.Traced<>(log -> read(own, log, account, after, end));
    }

    private int seenRows(int partition) {
        return place.after().map(cut -> cut.rows(partition)).orElse(0);
    }

    /** Adds events from {@code first} on to {@code found}; returns the next sequence to read. */
    private long scan(
            LoggedEvents<Wallets> log,
            long first,
            long end,
            List<LoggedEvents.Logged<Wallets>> found) {
        long next = first;
        while (next <= end && found.size() < limit && next - first < SKIPPED_MAX) {
            next =
                    log.readOn(
                            next,
                            limit - found.size(),
                            form.isSkipped,
                            logged -> {
                                if (form.search.mayMatch.test(logged.event())) {
                                    found.add(logged);
                                }
                            });
        }
        return Math.min(next, end + 1);
    }

    /** Like {@link #scan}, along the links of one account, so that other events cost nothing. */
    private long follow(
            AccountTrail trail, long after, long end, List<LoggedEvents.Logged<Wallets>> found) {
        Optional<AccountTrail.Stop> newest =
                trail.until(end).filter(stop -> stop.sequence() > after);
        if (newest.isEmpty()) {
            return end + 1;
        }
        // Usually few events are new, and the event before them, which is on disk, is not needed.
        if (collect(trail, newest.get(), after, found)) {
            return end + 1;
        }
        found.clear();
        long seen = trail.until(after).map(AccountTrail.Stop::version).orElse(0L);
        AccountTrail.Stop last = trail.version(seen + limit);
        collect(trail, last, after, found);
        return last.sequence() + 1;
    }

    /** Adds a page of events back from {@code last}; false if it does not reach {@code after}. */
    private boolean collect(
            AccountTrail trail,
            AccountTrail.Stop last,
            long after,
            List<LoggedEvents.Logged<Wallets>> found) {
        AccountTrail.Stop stop = last;
        for (int count = 0; count < limit; count++) {
            if (!form.isSkipped.test(stop.logged().event().type())) {
                found.add(stop.logged());
            }
            if (stop.step().previous() <= after) {
                return true;
            }
            stop = trail.before(stop);
        }
        return false;
    }

    private Function<Wallets, Finding<Wallets>> read(
            PartitionParts.Place<Part> own,
            LoggedEvents<Wallets> log,
            Optional<WalletAccount> account,
            long after,
            long end) {
        List<LoggedEvents.Logged<Wallets>> found = new ArrayList<>();
        Search search = form.search;
        long first =
                search.fromNanos == 0 ? after : Math.max(after, log.until(search.fromNanos - 1));
        long last =
                search.toNanos == Long.MAX_VALUE
                        ? end
                        : Math.min(end, log.until(search.toNanos - 1));
        long next =
                first >= last
                        ? last + 1
                        : account.map(one -> follow(new AccountTrail(log, one), first, last, found))
                                .orElseGet(() -> scan(log, first + 1, last, found));
        int partition = log.newest().partition();
        return state -> {
            List<Placed> rows = new ArrayList<>();
            for (LoggedEvents.Logged<Wallets> logged : found) {
                long sequence = logged.moment().sequence();
                List<EventRow> all = sequence > last ? List.of() : form.rows.apply(logged, state);
                for (int i = sequence == after + 1 ? seenRows(partition) : 0; i < all.size(); i++) {
                    if (all.get(i).isFor(tenant)) {
                        rows.add(new Placed(all.get(i), (i + 1) % all.size()));
                    }
                }
            }
            own.keep(partition, new Part(rows, next > last ? end + 1 : next, end));
            return new Finding.Found<>(Answer.done(out -> {}));
        };
    }

    @Override
    public Optional<Answer> answer() {
        List<Placed> all = inOrder();
        int room = limit - page.size();
        EventCut cut = place.after().orElse(EventCut.BEGINNING);
        for (Placed placed : all.subList(0, Math.min(room, all.size()))) {
            cut =
                    cut.with(
                            placed.moment().partition(),
                            placed.moment().sequence() - Math.min(1, placed.count),
                            placed.count);
            page.add(placed.row.shown().apply(cut));
        }
        EventCut end = EventCut.BEGINNING;
        for (Map.Entry<Integer, Part> part : parts.all().entrySet()) {
            if (all.size() <= room) {
                cut = cut.with(part.getKey(), part.getValue().next - 1);
            }
            end = end.with(part.getKey(), part.getValue().end);
        }
        place = new EventCursor(cut, Optional.of(end));
        parts = new PartitionParts<>();
        return page.size() < limit && ++rounds < form.search.rounds && hasMore(cut, end)
                ? Optional.empty()
                : Optional.of(Answer.done(document(List.copyOf(page), cut, end)));
    }

    private static boolean hasMore(EventCut cut, EventCut end) {
        return end.sequences().keySet().stream()
                .anyMatch(part -> cut.sequence(part) < end.sequence(part));
    }

    /** Merges the rows by time, keeping each partition's log order. */
    private List<Placed> inOrder() {
        return parts.all().values().stream()
                .flatMap(part -> part.rows.stream())
                .sorted(
                        Comparator.comparingLong((Placed row) -> row.moment().timeNanos())
                                .thenComparingInt(row -> row.moment().partition())
                                .thenComparingLong(row -> row.moment().sequence()))
                .toList();
    }

    private Document document(List<Document> rows, EventCut cut, EventCut end) {
        Optional<String> next =
                hasMore(cut, end)
                        ? Optional.of(new EventCursor(cut, Optional.of(end)).text())
                        : Optional.empty();
        return out -> {
            out.list(form.list, rows);
            out.text("cut", cut.text());
            WalletDocuments.textOrNull(out, "next_cursor", next);
        };
    }
}
