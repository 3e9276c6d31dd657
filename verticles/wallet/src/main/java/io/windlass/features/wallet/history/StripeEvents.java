package io.windlass.features.wallet.history;

import io.windlass.features.wallet.history.AccountTrail.Stop;
import io.windlass.features.wallet.history.ValueTrail.DayPlace;
import io.windlass.features.wallet.history.ValueTrail.NearestShifts;
import io.windlass.features.wallet.history.ValueTrail.ShiftedBalance;
import io.windlass.features.wallet.ledger.AccountId;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Currency;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.RowNotFetchedException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the events of one stripe for a page of a {@link StripedStatement}, up to {@code lastVersion} unless 0. */
record StripeEvents(
        AccountId account,
        StatementCursor place,
        int limit,
        @Since(4) long lastVersion) implements Lookup<Wallets, StripeEvents.Part> {
    /** The bits of a cursor's position that hold the sequence. */
    static final int SEQUENCE_BITS = 48;

    /** Events that are read beside the rows of a page, since some of them move no money. */
    private static final int SPARE_EVENTS = 64;

    /**
     * An event.
     *
     * @param endsPage whether its stripe has further events that were not read
     * @param day its value date; 0 in a statement by booking time
     */
    record Row(
            Moment moment,
            List<StatementRow.Line> lines,
            boolean endsPage,
            @Since(5) long day) {}

    /**
     * The events of a stripe, and its balances at both ends of the statement and at the page's
     * start.
     */
    record Part(
            List<Row> rows,
            Currency currency,
            BigInteger opening,
            BigInteger closing,
            BigInteger balance,
            long openedNanos,
            long newestNanos,
            @Since(4) long version) {}

    @Override
    public Finding<Wallets> ask(Wallets state, Moment now, Consumer<Part> found) {
        return state.find(account.name())
                .filter(stripe -> lastVersion == 0
                        || !state.heritage()
                                .beganAfter(
                                        stripe.profile().handle(),
                                        place.versions().size()))
                .<Finding<Wallets>>map(stripe -> lastVersion > stripe.standing().version()
                        ? new Finding.Found<>(Statement.AHEAD)
                        : trace(stripe, part -> Lookup.done(found, part)))
                .orElseGet(Lookup::done);
    }

    private Finding<Wallets> trace(WalletAccount stripe, Function<Part, Finding<Wallets>> done) {
        return new Finding.Traced<>(
                log -> place.days().isEmpty() ? read(log, stripe).andThen(done) : readByValueDate(log, stripe, done));
    }

    private Function<Wallets, Part> read(LoggedEvents<Wallets> log, WalletAccount stripe) {
        AccountTrail trail = new AccountTrail(log, stripe);
        long version = lastVersion > 0 ? lastVersion : stripe.standing().version();
        long end = Math.min(trail.version(version).sequence(), log.until(place.toNanos() - 1));
        long begin = place.fromNanos() == 0 ? 0 : Math.min(end, log.until(place.fromNanos() - 1));
        Optional<Stop> first = trail.until(begin);
        Optional<Stop> last = trail.until(end);
        Optional<Stop> border = trail.until(Math.max(begin, Math.min(end, border(log))));
        long count = (long) limit + SPARE_EVENTS;
        long from = version(border);
        long to = version(place.descending() ? first : last);
        List<StatementRow> events = place.descending()
                ? trail.rows(Math.max(to, from - count), from)
                : trail.rows(from, Math.min(to, from + count));
        Moment now = log.newest();
        return state -> {
            Currency currency = state.currency(stripe.profile().currency());
            return new Part(
                    rows(events, Math.abs(to - from) > count, currency, state, now),
                    currency,
                    posted(first),
                    posted(last),
                    posted(border),
                    stripe.profile().openedAtNanos(),
                    now.timeNanos(),
                    version);
        };
    }

    /** The sequence of a partition's newest event that is older than the start of the page. */
    private long border(LoggedEvents<Wallets> log) {
        if (place.next() == 0) {
            return place.descending() ? Long.MAX_VALUE : 0;
        }
        int partition = (int) (place.next() >>> SEQUENCE_BITS);
        if (!Lineage.descends(log.newest().partition(), partition)) {
            long last = log.until(place.until());
            return log.ancestry().partitionAt(last) < partition ? last : log.until(place.until() - 1);
        }
        long sequence = place.next() & ((1L << SEQUENCE_BITS) - 1);
        return place.descending() ? sequence - 1 : sequence;
    }

    private Function<Wallets, Finding<Wallets>> readByValueDate(
            LoggedEvents<Wallets> log, WalletAccount stripe, Function<Part, Finding<Wallets>> done) {
        long version = lastVersion > 0 ? lastVersion : stripe.standing().version();
        long end = Math.min(new AccountTrail(log, stripe).version(version).sequence(), log.until(place.toNanos() - 1));
        ValueTrail trail = new ValueTrail(log, stripe, end);
        StatementCursor.ValueDays days = place.days().orElseThrow();
        DayPlace first = DayPlace.endOf(days.first() - 1);
        DayPlace last = DayPlace.endOf(days.last());
        DayPlace border = new DayPlace(days.reached(), border(log));
        DayPlace low = place.descending() ? first : border;
        DayPlace high = place.descending() ? border : last;
        List<StatementRow> events = new ArrayList<>();
        Optional<Moment> givenUp = trail.unshifted(low, high, place.descending(), limit + 1, events);
        NearestShifts nearest = new NearestShifts(low, high, place.descending(), limit + 1);
        ShiftedBalance opening = trail.balance(first);
        ShiftedBalance closing = trail.balance(last);
        ShiftedBalance balance = trail.balance(border);
        Moment now = log.newest();
        Finding.Trace<Wallets> page = again -> {
            List<StatementRow> all =
                    Stream.concat(events.stream(), nearest.rows(again)).toList();
            return state -> {
                Currency currency = state.currency(stripe.profile().currency());
                List<Row> rows = rows(all, false, currency, state, now);
                givenUp.ifPresent(moment -> rows.add(new Row(moment, List.of(), true, ValueTrail.bookingDay(moment))));
                return done.apply(new Part(
                        rows,
                        currency,
                        opening.posted(),
                        closing.posted(),
                        balance.posted(),
                        stripe.profile().openedAtNanos(),
                        now.timeNanos(),
                        version));
            };
        };
        var readers = Map.of(stripe, nearest.andThen(opening).andThen(closing).andThen(balance));
        return state -> ValueDateIndex.read(readers, end, page);
    }

    private long day(LoggedEvents.Logged<Wallets> logged) {
        return place.days().isEmpty()
                ? 0
                : ValueTrail.shiftedDay(logged).orElse(ValueTrail.bookingDay(logged.moment()));
    }

    private List<Row> rows(List<StatementRow> events, boolean hasMore, Currency currency, Wallets state, Moment now) {
        List<Row> rows = new ArrayList<>();
        boolean isHome = !state.stripes().isAway(account.name(), now);
        int farthest = place.descending() ? events.size() - 1 : 0;
        List<List<StatementRow.Line>> linesOfEvents = RowNotFetchedException.readEach(
                events,
                event -> isHome || event.version() != 1 ? event.lines(account.text(), currency, state) : List.of());
        for (int i = 0; i < events.size(); i++) {
            StatementRow event = events.get(i);
            List<StatementRow.Line> lines = new ArrayList<>(linesOfEvents.get(i));
            if (place.descending()) {
                Collections.reverse(lines);
            }
            rows.add(new Row(event.logged().moment(), lines, hasMore && i == farthest, day(event.logged())));
        }
        return rows;
    }

    private static long version(Optional<Stop> stop) {
        return stop.map(Stop::version).orElse(0L);
    }

    private static BigInteger posted(Optional<Stop> stop) {
        return BigInteger.valueOf(stop.map(one -> one.step().posted()).orElse(0L));
    }
}
