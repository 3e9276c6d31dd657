package io.windlass.features.wallet.history;

import io.windlass.features.wallet.history.AccountTrail.Stop;
import io.windlass.features.wallet.history.ValueDateIndex.AccountClass;
import io.windlass.features.wallet.history.ValueDateIndex.Shift;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.Moment;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The events of an account or a stripe in the order of their value dates. Most count on the day of their booking, in
 * UTC, so the {@link AccountTrail} has their order and their balances, which the shifts correct.
 *
 * @param end the last sequence that counts
 */
record ValueTrail(LoggedEvents<Wallets> log, WalletAccount account, long end) {
    private static final long DAY_NANOS = 86_400_000_000_000L;
    private static final int STEP_EVENTS = 250;
    private static final Comparator<DayPlace> ORDER =
            Comparator.comparingLong(DayPlace::day).thenComparingLong(DayPlace::sequence);

    /** The place behind the events of {@code day}, counted from 1970, up to {@code sequence}. */
    record DayPlace(long day, long sequence) {
        static DayPlace endOf(long day) {
            return new DayPlace(day, Long.MAX_VALUE);
        }

        static DayPlace of(Shift shift) {
            return new DayPlace(shift.day(), shift.sequence());
        }

        boolean includes(Shift shift) {
            return ORDER.compare(of(shift), this) <= 0;
        }
    }

    static long bookingDay(Moment moment) {
        return moment.timeNanos() / DAY_NANOS;
    }

    /** The value date of an event, unless that is the day of its booking. */
    static Optional<Long> shiftedDay(LoggedEvents.Logged<Wallets> logged) {
        return Movement.note(logged.event())
                .valueDate()
                .map(LocalDate::toEpochDay)
                .filter(day -> day != bookingDay(logged.moment()));
    }

    /** The sequence of the last event that was booked by the end of {@code day}. */
    static long bookedBy(LoggedEvents<Wallets> log, long day) {
        if (day >= bookingDay(log.newest())) {
            return log.newest().sequence();
        }
        return day < 0 ? 0 : log.until((day + 1) * DAY_NANOS - 1);
    }

    private long booked(DayPlace place) {
        return Math.max(bookedBy(log, place.day - 1), Math.min(place.sequence, bookedBy(log, place.day)));
    }

    private Optional<Stop> stop(long sequence) {
        return new AccountTrail(log, account).until(Math.min(end, sequence));
    }

    /** The posted balance at a place, once it has taken all shifts. In this order it may leave 64 bits. */
    static final class ShiftedBalance implements Consumer<Shift> {
        private final DayPlace place;
        private final long booked;
        private BigInteger posted;

        private ShiftedBalance(DayPlace place, long booked, long posted) {
            this.place = place;
            this.booked = booked;
            this.posted = BigInteger.valueOf(posted);
        }

        @Override
        public void accept(Shift shift) {
            boolean counts = place.includes(shift);
            if (counts != (shift.sequence() <= booked)) {
                posted = posted.add(BigInteger.valueOf(counts ? shift.change() : -shift.change()));
            }
        }

        BigInteger posted() {
            return posted;
        }
    }

    ShiftedBalance balance(DayPlace place) {
        return balance(place, booked(place));
    }

    /** Takes the sequence of the last event that was booked before that place. */
    private ShiftedBalance balance(DayPlace place, long booked) {
        return new ShiftedBalance(place, booked, posted(booked));
    }

    /** The balance after the event at {@code sequence}, or 0 before the opening. */
    long posted(long sequence) {
        long last = Math.min(end, sequence);
        if (account.lastSequence() <= last) {
            return account.standing().posted();
        }
        // Imported books lie before their accounts, whose trails would be walked to the end.
        return last == 0 || log.moment(last).timeNanos() < account.profile().openedAtNanos()
                ? 0
                : stop(last).map(stop -> stop.step().posted()).orElse(0L);
    }

    /** Goes on with what the shifts of these accounts add to their balances as booked by the end of {@code day}. */
    static Function<Wallets, Finding<Wallets>> corrections(
            LoggedEvents<Wallets> log,
            BitSet accounts,
            LocalDate day,
            long end,
            Function<Map<AccountClass, ShiftedBalance>, Finding.Trace<Wallets>> then) {
        DayPlace place = DayPlace.endOf(day.toEpochDay());
        long booked = bookedBy(log, place.day);
        Map<AccountClass, ShiftedBalance> sums = new HashMap<>();
        Consumer<Shift> reader = shift -> sums.computeIfAbsent(shift.of(), any -> new ShiftedBalance(place, booked, 0))
                .accept(shift);
        return state -> ValueDateIndex.read(
                accounts, end, reader, again -> then.apply(sums).read(again));
    }

    /** Goes on with the balances at the end of {@code day}, as booked up to the sequence {@code end}. */
    static Function<Wallets, Finding<Wallets>> balances(
            LoggedEvents<Wallets> log,
            List<WalletAccount> accounts,
            LocalDate day,
            long end,
            Function<Map<WalletAccount, ShiftedBalance>, Finding.Trace<Wallets>> then) {
        DayPlace place = DayPlace.endOf(day.toEpochDay());
        long booked = bookedBy(log, place.day);
        Map<WalletAccount, ShiftedBalance> all = new HashMap<>();
        accounts.forEach(account -> all.put(account, new ValueTrail(log, account, end).balance(place, booked)));
        return state -> ValueDateIndex.read(all, end, again -> then.apply(all).read(again));
    }

    /** Keeps the first or the last {@code count} shifts between two places. */
    record NearestShifts(DayPlace low, DayPlace high, int count, NavigableSet<Shift> kept) implements Consumer<Shift> {
        NearestShifts(DayPlace low, DayPlace high, boolean descending, int count) {
            this(
                    low,
                    high,
                    count,
                    new TreeSet<>(Comparator.comparing(DayPlace::of, descending ? ORDER.reversed() : ORDER)));
        }

        @Override
        public void accept(Shift shift) {
            if (high.includes(shift) && !low.includes(shift)) {
                kept.add(shift);
                if (kept.size() > count) {
                    kept.pollLast();
                }
            }
        }

        /** The balances of these rows begin at 0. */
        Stream<StatementRow> rows(LoggedEvents<Wallets> log) {
            return kept.stream()
                    .map(shift -> new StatementRow(0, log.at(shift.sequence()).orElseThrow(), 0, shift.change()));
        }
    }

    /**
     * Adds to {@code found} the first or the last {@code count} events between two places that are no shifts.
     *
     * @return the last event read, if the search has given up there
     */
    Optional<Moment> unshifted(DayPlace low, DayPlace high, boolean descending, int count, List<StatementRow> found) {
        AccountTrail trail = new AccountTrail(log, account);
        long first = stop(booked(low)).map(Stop::version).orElse(1L);
        long last = stop(booked(high)).map(Stop::version).orElse(1L);
        for (long read = 0; read < last - first && found.size() < count; read += STEP_EVENTS) {
            if (read >= Statement.EVENTS_MAX) {
                return Optional.of(trail.version(descending ? last - read + 1 : first + read)
                        .logged()
                        .moment());
            }
            List<StatementRow> rows = descending
                    ? trail.rows(Math.max(first, last - read - STEP_EVENTS), last - read)
                    : trail.rows(first + read, Math.min(last, first + read + STEP_EVENTS));
            rows.stream()
                    .filter(row -> row.isShown(account.profile().name())
                            && shiftedDay(row.logged()).isEmpty())
                    .forEach(found::add);
        }
        return Optional.empty();
    }
}
