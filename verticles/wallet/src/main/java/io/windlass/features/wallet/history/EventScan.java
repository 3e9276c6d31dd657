package io.windlass.features.wallet.history;

import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.effect.Announcement;
import io.windlass.kernel.lineage.Ancestry;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;

/** Reads the events of one partition for an {@link EventPage}. */
record EventScan(int tenant, EventCursor place, int limit, EventPage.Form form)
        implements Lookup<Wallets, EventScan.Part> {
    /** The maximum number of events scanned per page and partition. */
    static final int SKIPPED_MAX = 200_000;

    /**
     * The result of one partition.
     *
     * @param next the sequence after the last event read
     * @param end the last sequence of the listing
     * @param ends see {@link Ancestry}; may be empty if the listing is past them
     */
    record Part(
            int partition,
            List<Placed> rows,
            long next,
            long end,
            @Since(4) List<Long> ends) {
        Ancestry ancestry() {
            return new Ancestry(partition, ends);
        }

        boolean isOver(EventCut cut) {
            return cut.sequence(partition) >= end;
        }

        /** The partition that has logged the first event after {@code cut}. */
        int writer(EventCut cut) {
            return ends.isEmpty() ? partition : ancestry().partitionAt(cut.sequence(partition) + 1);
        }
    }

    /** A row, and how many rows of its event end with it; 0 if it is the last. */
    record Placed(EventRow row, int count) {
        /** The rows of one event that the tenant has not got yet. */
        static List<Placed> of(List<EventRow> all, EventCursor place, int tenant) {
            List<Placed> rows = new ArrayList<>();
            for (int i = 0; i < all.size(); i++) {
                EventRow row = all.get(i);
                if (row.isFor(tenant)
                        && i
                                >= place.seenRows(
                                        row.moment().partition(), row.moment().sequence())) {
                    rows.add(new Placed(row, (i + 1) % all.size()));
                }
            }
            return rows;
        }

        Moment moment() {
            return row.moment();
        }
    }

    @Override
    public Finding<Wallets> ask(Wallets state, Moment now, Consumer<Part> own) {
        int partition = now.partition();
        long after = place.after(now);
        long end = place.end(now);
        Optional<Answer> refusal = place.refusal(now);
        if (refusal.isPresent()) {
            return new Finding.Found<>(refusal.get());
        }
        Optional<WalletAccount> account =
                form.accountId().flatMap(id -> state.find(tenant, id)).filter(found -> found.lastSequence() > after);
        boolean isPastSplits = Lineage.generation(partition) == 0 || after == now.sequence();
        boolean isBeforeRestore = after > 0
                && state.versionGaps().skipped(after) != state.versionGaps().skipped(Long.MAX_VALUE);
        if (isPastSplits && !isBeforeRestore && isEmpty(account, after, end)) {
            return Lookup.done(own, new Part(partition, List.of(), Math.max(after, end) + 1, end, List.of()));
        }
        OffTrailIndex index = state.part(OffTrailIndex.class);
        return new Finding.Traced<>(log -> {
            if (isBeforeRestore) {
                // This refuses a position that the restore has lost.
                log.moment(after + Math.min(1, place.seenRows(log.ancestry().partitionAt(after + 1), after + 1)));
            }
            Ancestry ancestry = log.ancestry();
            // The heir has the events of an ancestor, but those that changed an account are where the account is.
            boolean isOfHeir = account.isEmpty() && after < ancestry.publishedAfter();
            return isOfHeir || isEmpty(account, after, end)
                    ? rows -> Lookup.done(
                            own, new Part(partition, List.of(), Math.max(after, end) + 1, end, ancestry.ends()))
                    : read(own, log, account, index, after, end);
        });
    }

    private boolean isEmpty(Optional<WalletAccount> account, long after, long end) {
        return after >= end || (form.accountId().isPresent() && account.isEmpty() && !form.leavesTrail());
    }

    /** Adds events from {@code first} on to {@code found}; returns the next sequence to read. */
    private long scan(LoggedEvents<Wallets> log, long first, long end, List<LoggedEvents.Logged<Wallets>> found) {
        IntPredicate isSkipped = form.skipped();
        long next = first;
        while (next <= end && found.size() < limit && next - first < SKIPPED_MAX) {
            next = log.readOn(next, limit - found.size(), isSkipped, logged -> {
                if (form.search().mayMatch(logged.event())) {
                    found.add(logged);
                }
            });
        }
        return Math.min(next, end + 1);
    }

    /** Like {@link #scan}, along the links of one account, so that other events cost nothing. */
    private long follow(AccountTrail trail, long after, long end, List<LoggedEvents.Logged<Wallets>> found) {
        Optional<AccountTrail.Stop> newest = trail.until(end).filter(stop -> stop.sequence() > after);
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
            AccountTrail trail, AccountTrail.Stop last, long after, List<LoggedEvents.Logged<Wallets>> found) {
        IntPredicate isSkipped = form.skipped();
        AccountTrail.Stop stop = last;
        for (int count = 0; count < limit; count++) {
            if (!stop.isFork() && !isSkipped.test(stop.logged().event().type())) {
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
            Consumer<Part> own,
            LoggedEvents<Wallets> log,
            Optional<WalletAccount> account,
            OffTrailIndex index,
            long after,
            long end) {
        List<LoggedEvents.Logged<Wallets>> found = new ArrayList<>();
        long first = Math.max(after, form.search().before(log));
        Ancestry ancestry = log.ancestry();
        long last = Math.min(
                Math.min(end, ancestry.endOf(ancestry.partitionAt(after + 1))),
                form.search().last(log));
        Optional<OffTrailIndex.Search> aside = form.accountId()
                .filter(any -> form.leavesTrail() && first < last && after >= ancestry.publishedAfter())
                .map(id -> index.search(log, tenant, id, first + 1, last, limit));
        long reach = Math.min(last, aside.map(search -> search.next() - 1).orElse(last));
        long next = first >= reach
                ? reach + 1
                : account.map(one -> follow(new AccountTrail(log, one), first, reach, found))
                        .orElseGet(() -> form.accountId().isPresent() ? reach + 1 : scan(log, first + 1, last, found));
        int partition = log.newest().partition();
        List<LoggedEvents.Facts<Wallets>> announced = new ArrayList<>();
        long stop = form.announced().isEmpty() ? next : announcements(log, first + 1, next, announced);
        return state -> {
            List<LoggedEvents.Logged<Wallets>> events = new ArrayList<>(found);
            aside.ifPresent(search -> events.addAll(
                    index.complete(search, tenant, form.accountId().orElseThrow(), state)));
            events.removeIf(logged -> logged.moment().sequence() > Math.min(last, stop - 1));
            List<Placed> rows = rows(announced, state);
            for (List<EventRow> all : state.reversals()
                    .showing(() -> RowNotFetchedException.readEach(events, logged -> form.rows(logged, state)))) {
                rows.addAll(Placed.of(all, place, tenant));
            }
            return Lookup.done(own, new Part(partition, rows, stop > last ? end + 1 : stop, end, ancestry.ends()));
        };
    }

    /** Like {@link #scan}, for the announcements before the sequence {@code stop}. */
    private long announcements(
            LoggedEvents<Wallets> log, long first, long stop, List<LoggedEvents.Facts<Wallets>> found) {
        long next = first;
        while (next < stop && found.size() < limit) {
            next = log.readFacts(
                    next, limit - found.size(), type -> !Announcement.LOGGED_TYPES.contains(type), found::add);
        }
        found.removeIf(one -> one.moment().sequence() >= stop);
        return Math.min(next, stop);
    }

    private List<Placed> rows(List<LoggedEvents.Facts<Wallets>> announced, Wallets state) {
        List<String> wanted = form.announced();
        List<Placed> rows = new ArrayList<>();
        for (LoggedEvents.Facts<Wallets> facts : announced) {
            facts.events().apply(state).stream()
                    .filter(one -> one.tenant() == tenant && wanted.contains(one.name()))
                    .forEach(one -> rows.add(
                            new Placed(EventRow.of(one.name(), Optional.of(tenant), facts.moment(), one.data()), 0)));
        }
        return rows;
    }
}
