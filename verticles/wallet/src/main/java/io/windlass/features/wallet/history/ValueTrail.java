package io.windlass.features.wallet.history;

import io.windlass.features.wallet.history.AccountTrail.Stop;
import io.windlass.features.wallet.history.ValueDateIndex.Shift;
import io.windlass.features.wallet.history.ValueDateIndex.Shifts;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.Moment;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The events of an account or a stripe in the order of their value dates. Most count on the day of their booking, in
 * UTC, so the {@link AccountTrail} has their order and their balances, which the shifts correct.
 *
 * @param end the last sequence that counts
 */
record ValueTrail(LoggedEvents<Wallets> log, WalletAccount account, Shifts shifts, long end) {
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

    /** The posted balance at a place. In this order it may leave 64 bits. */
    BigInteger balance(DayPlace place) {
        return balance(place, booked(place));
    }

    /** The same, given the sequence of the last event that was booked before that place. */
    BigInteger balance(DayPlace place, long booked) {
        long posted = account.lastSequence() <= Math.min(end, booked)
                ? account.standing().posted()
                : stop(booked).map(stop -> stop.step().posted()).orElse(0L);
        return shifts.until(end)
                .filter(shift -> place.includes(shift) != (shift.sequence() <= booked))
                .map(shift -> BigInteger.valueOf(place.includes(shift) ? shift.change() : -shift.change()))
                .reduce(BigInteger.valueOf(posted), BigInteger::add);
    }

    /** The first or the last {@code count} shifted events between two places. Their balances begin at 0. */
    List<StatementRow> shifted(DayPlace low, DayPlace high, boolean descending, int count) {
        TreeSet<Shift> nearest =
                new TreeSet<>(Comparator.comparing(DayPlace::of, descending ? ORDER.reversed() : ORDER));
        shifts.until(end)
                .filter(shift -> high.includes(shift) && !low.includes(shift))
                .forEach(shift -> {
                    nearest.add(shift);
                    if (nearest.size() > count) {
                        nearest.pollLast();
                    }
                });
        return nearest.stream()
                .map(shift -> new StatementRow(0, log.at(shift.sequence()).orElseThrow(), 0, shift.change()))
                .toList();
    }

    /**
     * Does the same for the other events, which it adds to {@code found}.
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
