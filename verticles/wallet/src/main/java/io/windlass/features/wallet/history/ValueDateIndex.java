package io.windlass.features.wallet.history;

import io.windlass.features.wallet.accounts.FormerExternals;
import io.windlass.features.wallet.ledger.AccountView;
import io.windlass.features.wallet.ledger.ArchivalCommand;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.AccountKind;
import io.windlass.features.wallet.standing.AccountProfile;
import io.windlass.features.wallet.standing.DatedBlocks;
import io.windlass.features.wallet.standing.DatedBlocks.Extent;
import io.windlass.features.wallet.standing.DatedBlocks.Stretch;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LogJob;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.RowNotFetchedException;
import io.windlass.kernel.table.RowType;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Reads the shifts of accounts: their events whose value date is not the day of their booking. It reads only the
 * stretches of the log that the {@link DatedBlocks} name, each frame once.
 */
public final class ValueDateIndex {
    /** A single account with no more events is read whole, so that it depends on no other one. */
    private static final int QUIET_EVENTS_MAX = 1_000;

    private static final int STEP_STRETCHES = 64;
    private static final int STEP_EVENTS_MAX = 50_000;
    private static final int STEP_SHIFTED_MAX = 2_000;

    private ValueDateIndex() {}

    /** An event that changes the balance of the account with this number on {@code day}, counted from 1970. */
    record Shift(int account, AccountClass of, long day, long sequence, long change) {}

    /** The accounts that a trial balance adds up alike. */
    record AccountClass(int tenant, int currency, boolean isCustomer) {
        static AccountClass of(AccountProfile account) {
            return new AccountClass(account.tenant(), account.currency(), account.kind() == AccountKind.CUSTOMER);
        }

        /** The class that an account of this one had after the event {@code sequence}. */
        AccountClass at(long sequence, long handle, Wallets state) {
            return FormerExternals.of(state).wasExternal(handle, sequence)
                    ? new AccountClass(tenant, currency, false)
                    : this;
        }
    }

    /** Gives each reader the shifts of its account up to the sequence {@code end}, in any order, and goes on. */
    static Finding<Wallets> read(
            Map<WalletAccount, ? extends Consumer<Shift>> readers, long end, Finding.Trace<Wallets> then) {
        List<WalletAccount> accounts = List.copyOf(readers.keySet());
        long last =
                accounts.stream().mapToLong(WalletAccount::lastSequence).max().orElse(0);
        Map<Integer, Consumer<Shift>> byNumber = new HashMap<>();
        readers.forEach(
                (account, reader) -> byNumber.put(number(account.profile().handle()), reader));
        BitSet numbers = new BitSet();
        byNumber.keySet().forEach(numbers::set);
        ShiftPass pass = new ShiftPass(
                numbers,
                Math.min(end, last),
                shift -> byNumber.get(shift.account).accept(shift),
                then);
        if (accounts.size() > 1
                || accounts.stream().anyMatch(one -> one.standing().version() > QUIET_EVENTS_MAX)) {
            return pass.begin();
        }
        return new Finding.Traced<>(log -> {
            pass.deliver(accounts.stream().flatMap(one -> walk(log, one)).toList());
            return state -> new Finding.Traced<>(then);
        });
    }

    /** The same for the accounts with these numbers, in one pass however many they are. */
    static Finding<Wallets> read(BitSet accounts, long end, Consumer<Shift> reader, Finding.Trace<Wallets> then) {
        return new ShiftPass(accounts, accounts.isEmpty() ? 0 : end, reader, then).begin();
    }

    static int number(long handle) {
        return Math.toIntExact(handle & ((1L << RowType.NUMBER_BITS) - 1));
    }

    private static Stream<Shift> walk(LoggedEvents<Wallets> log, WalletAccount account) {
        int number = number(account.profile().handle());
        AccountClass of = AccountClass.of(account.profile());
        List<StatementRow> rows =
                new AccountTrail(log, account).rows(1, account.standing().version());
        return rows.stream()
                .filter(row -> row.isShown(account.profile().name()))
                .flatMap(row -> ValueTrail.shiftedDay(row.logged()).stream()
                        .map(day -> new Shift(
                                number, of, day, row.logged().moment().sequence(), row.after() - row.before())));
    }

    /** Reads on from {@code sequence} to the end of its frame, for the events with shifts. */
    private static long readShifted(
            LoggedEvents<Wallets> log, long sequence, Consumer<LoggedEvents.Logged<Wallets>> reader) {
        return log.readOn(
                sequence,
                Integer.MAX_VALUE,
                type -> type == WalletEvent.TRANSFERRED || JournalEntry.isSkipped(type),
                logged -> ValueTrail.shiftedDay(logged).ifPresent(day -> reader.accept(logged)));
    }

    /** The way of one question through the log, up to the sequence {@code last}. */
    private record ShiftPass(BitSet accounts, long last, Consumer<Shift> reader, Finding.Trace<Wallets> then) {
        Finding<Wallets> begin() {
            return new Finding.Traced<>(
                    log -> state -> goOn(state, state.checkpoints().dated().extent(), 0, 1));
        }

        /** Goes on with the stretch at {@code index}; the events before {@code next} have been read. */
        private Finding<Wallets> goOn(Wallets state, Extent extent, long index, long next) {
            if (index == extent.count() || next > last) {
                return new Finding.Traced<>(then);
            }
            List<Stretch> stretches = RowNotFetchedException.readEach(
                    LongStream.range(index, extent.count())
                            .limit(STEP_STRETCHES)
                            .boxed()
                            .toList(),
                    one -> state.checkpoints().dated().stretch(extent, one));
            return new Finding.Traced<>(log -> {
                List<LoggedEvents.Logged<Wallets>> events = new ArrayList<>();
                long at = next;
                int done = 0;
                for (long read = 0;
                        done < stretches.size() && read < STEP_EVENTS_MAX && events.size() < STEP_SHIFTED_MAX; ) {
                    long first = Math.max(at, stretches.get(done).first());
                    if (first > Math.min(last, stretches.get(done).last())) {
                        done++;
                    } else {
                        at = readShifted(log, first, logged -> {
                            if (isWanted(logged)) {
                                events.add(logged);
                            }
                        });
                        read += at - first;
                    }
                }
                long nextIndex = index + done;
                long end = at;
                return deliver(events, log.newest(), rows -> goOn(rows, extent, nextIndex, end));
            });
        }

        private boolean isWanted(LoggedEvents.Logged<Wallets> logged) {
            return AccountStep.all(logged.event()).stream().anyMatch(step -> accounts.get(number(step.handle())));
        }

        /** A step on the loop may be repeated, so the reader gets the shifts on the worker. */
        private Function<Wallets, Finding<Wallets>> deliver(
                List<LoggedEvents.Logged<Wallets>> events, Moment now, Function<Wallets, Finding<Wallets>> rest) {
            return state -> {
                Map<Long, Long> known = new HashMap<>();
                LongUnaryOperator emptiedAfter = handle ->
                        known.computeIfAbsent(handle, any -> state.heritage().emptiedAfter(handle, now));
                List<List<Shift>> shifts =
                        RowNotFetchedException.readEach(events, logged -> shifts(logged, state, emptiedAfter, last));
                return new Finding.Traced<>(log -> {
                    shifts.forEach(this::deliver);
                    return rest;
                });
            };
        }

        void deliver(List<Shift> shifts) {
            shifts.stream()
                    .filter(shift -> shift.sequence <= last && accounts.get(shift.account))
                    .forEach(reader);
        }
    }

    /** Leaves out the accounts and stripes that a split has given to a sibling. */
    private static List<Shift> shifts(
            LoggedEvents.Logged<Wallets> logged, Wallets state, LongUnaryOperator emptiedAfter, long cut) {
        long day = ValueTrail.shiftedDay(logged).orElseThrow();
        long sequence = logged.moment().sequence();
        List<Movement> posted = Movement.posted(logged.event(), state);
        List<Shift> shifts = new ArrayList<>();
        for (AccountStep step : AccountStep.all(logged.event())) {
            long handle = step.handle();
            if (state.view(handle, state.debited()) && sequence > emptiedAfter.applyAsLong(handle)) {
                AccountView account = state.debited();
                AccountClass of = new AccountClass(account.tenant(), account.currency(), account.isCustomer())
                        .at(cut, handle, state);
                String id = state.idOf(handle);
                posted.stream()
                        .mapToLong(moved -> moved.change(id))
                        .filter(change -> change != 0)
                        .reduce(Long::sum)
                        .ifPresent(change -> shifts.add(new Shift(number(handle), of, day, sequence, change)));
            }
        }
        return shifts;
    }

    /** The job that indexes the value dates from before the {@link DatedBlocks} began, while any are left. */
    public static Optional<LogJob<Wallets>> dueJob(Wallets committed) {
        LogJob<Wallets> job = new OlderEvents();
        return job.next(committed, 0).map(step -> job);
    }

    /** The pass over the older events. Rows keep its progress. */
    private static final class OlderEvents implements LogJob<Wallets> {
        @Override
        public Optional<Step<Wallets>> next(Wallets committed, long nowNanos) {
            return Optional.of(committed.checkpoints().dated().unread())
                    .filter(unread -> unread.first() > 0 && unread.first() <= unread.last())
                    .map(unread -> log -> Optional.of(index(log, unread)));
        }

        private static Command<Wallets> index(LoggedEvents<Wallets> log, DatedBlocks.Stretch unread) {
            SortedSet<Long> blocks = new TreeSet<>();
            long next = unread.first();
            while (next <= Math.min(unread.last(), unread.first() + STEP_EVENTS_MAX)) {
                next = readShifted(
                        log,
                        next,
                        logged ->
                                blocks.add(DatedBlocks.blockEnd(logged.moment().sequence())));
            }
            return new ArchivalCommand.IndexValueDates(unread.first(), next, List.copyOf(blocks));
        }

        @Override
        public void close() {}
    }
}
