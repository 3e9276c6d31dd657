package io.windlass.features.wallet.history;

import io.windlass.features.wallet.history.PrefixSum.Totals;
import io.windlass.features.wallet.history.ValueDateIndex.AccountClass;
import io.windlass.features.wallet.ledger.AccountRow;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.Balances;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.SnapshotRows;
import io.windlass.kernel.rule.Moment;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Adds up the balances that many accounts had after one event, in bounded steps. Used for one question.
 *
 * <p>An account that has not changed since gives its row. For the others it reads the log backwards, once, and takes
 * each balance from the first event that has it. It ends when none is missing, or takes the rest from the nearest
 * snapshot. A few accounts are cheaper to find along their {@link AccountTrail}. It keeps five bytes an account.
 */
final class PastBalances {
    private static final int POSTED = 0;
    private static final int HELD = 1;
    private static final int INCOMING = 2;
    private static final int LIMIT = 3;
    private static final int FIELDS = 4;

    /** The accounts that are followed along their trails at once, and in place of any scan. */
    private static final int TRAILS_MAX = 16;

    /** A scan reads this many frames before it gives up on one more account, and follows its trail. */
    private static final int TRAIL_FRAMES = 256;

    private static final int STEP_FRAMES = 256;
    private static final int STEP_EVENTS_MAX = 65_536;

    private final Moment now;
    private final Moment then;
    private final int fields;
    private final Map<Group, Tally> tallies = new HashMap<>();

    /** The numbers of the accounts that lack each field. */
    private final List<BitSet> missing =
            Stream.generate(BitSet::new).limit(FIELDS).toList();

    /** Stripes that have begun anew in a split: older events and rows are those of their siblings. */
    private final BitSet forked = new BitSet();

    private Tally[] tallyOfNumber = {};
    private Optional<SnapshotRows<AccountRow>> snapshot = Optional.empty();

    /** The newest event that has not been read. */
    private long next;

    private long frames;
    private long stepEvents = STEP_FRAMES;

    /** Accounts that are added up together; {@code isAway} for stripes outside the partition of their name. */
    record Group(AccountClass of, boolean isAway) {}

    private static final class Tally {
        private final BigInteger[] sums = {BigInteger.ZERO, BigInteger.ZERO, BigInteger.ZERO, BigInteger.ZERO};
        private long accounts;
    }

    /** Begins on the worker. Unless {@code isWhole}, only posted balances count. */
    PastBalances(LoggedEvents<Wallets> log, long sequence, boolean isWhole) {
        this.next = sequence == 0 ? 0 : log.floor(sequence);
        this.then = next == 0 ? new Moment(0, 0, 0) : log.moment(next);
        this.now = log.newest();
        this.fields = isWhole ? FIELDS : POSTED + 1;
    }

    /** Includes an account with the kind that it had at {@code cut}, on the loop. */
    void add(WalletAccount account, Wallets state, long cut) {
        if (account.profile().openedAtNanos() > then.timeNanos()) {
            return;
        }
        int number = ValueDateIndex.number(account.profile().handle());
        if (number >= tallyOfNumber.length) {
            tallyOfNumber = Arrays.copyOf(tallyOfNumber, (int) state.accountCount() + 1);
        }
        boolean isStriped = state.stripes().has(account.profile().name());
        Group group = new Group(
                AccountClass.of(account.profile()).at(cut, account.profile().handle(), state),
                isStriped && state.stripes().isAway(account.profile().name(), then));
        tallyOfNumber[number] = tallies.computeIfAbsent(group, any -> new Tally());
        missing.subList(0, fields).forEach(numbers -> numbers.set(number));
        if (account.lastSequence() <= then.sequence()) {
            take(number, account.standing());
        } else if (isStriped && state.heritage().emptiedAfter(account.profile().handle(), now) > 0) {
            forked.set(number);
        }
    }

    /** The sums, once {@link #read} has gone on. */
    Map<Group, Totals> totals() {
        Map<Group, Totals> all = new HashMap<>();
        tallies.forEach((group, tally) -> {
            BigInteger[] sums = tally.sums;
            BigInteger available = sums[POSTED].subtract(sums[HELD]).add(sums[LIMIT]);
            if (tally.accounts > 0) {
                all.put(group, new Totals(tally.accounts, sums[POSTED], sums[HELD], sums[INCOMING], available));
            }
        });
        return all;
    }

    /** Finds the balances of all accounts that were added, and goes on. */
    Function<Wallets, Finding<Wallets>> read(Finding.Trace<Wallets> done) {
        return follow(forked, log -> {
            if (wanted().cardinality() <= TRAILS_MAX) {
                return follow(wanted(), done);
            }
            snapshot = log.snapshot(AccountRow.ROWS, next);
            return scan(log, done);
        });
    }

    private Function<Wallets, Finding<Wallets>> scan(LoggedEvents<Wallets> log, Finding.Trace<Wallets> done) {
        BitSet wanted = wanted();
        if (next == 0 || wanted.cardinality() <= frames / TRAIL_FRAMES) {
            return next == 0 ? done.read(log) : follow(wanted, done);
        }
        long floor = snapshot.map(SnapshotRows::sequence).orElse(0L);
        if (next <= floor) {
            return load(0, done);
        }
        long first = Math.max(floor, next - stepEvents) + 1;
        boolean hasPosted = missing.get(POSTED).isEmpty();
        IntPredicate isSkipped =
                type -> type == WalletEvent.TRANSFER_REFUSED || (hasPosted && type == WalletEvent.TRANSFERRED);
        List<AccountStep> steps = new ArrayList<>();
        long read = 0;
        for (long at = first; at <= next; read++) {
            at = log.readOn(at, (int) (next - at + 1), isSkipped, logged -> {
                for (AccountStep step : AccountStep.all(logged.event())) {
                    if (wanted.get(ValueDateIndex.number(step.handle()))
                            && logged.moment().sequence() <= next) {
                        steps.add(step);
                    }
                }
            });
        }
        // One read may have been that of a gap, which a restore has left.
        next = read == 1 && first > 1 ? log.floor(first - 1) : first - 1;
        for (int i = steps.size() - 1; i >= 0; i--) {
            take(steps.get(i));
        }
        frames += read;
        stepEvents = Math.max(1, Math.min(STEP_EVENTS_MAX, stepEvents * STEP_FRAMES / read));
        return later(again -> scan(again, done));
    }

    /** Takes the rows of the snapshot from one part on. If it has gone, the scan goes on to an older one. */
    private Function<Wallets, Finding<Wallets>> load(int part, Finding.Trace<Wallets> done) {
        SnapshotRows<AccountRow> stored = snapshot.orElseThrow();
        return later(log -> {
            if (part == stored.parts()) {
                return done.read(log);
            }
            Optional<List<AccountRow>> rows = stored.part().apply(part);
            if (rows.isEmpty()) {
                snapshot = log.snapshot(AccountRow.ROWS, stored.sequence() - 1);
                return later(again -> scan(again, done));
            }
            rows.get().forEach(row -> take(ValueDateIndex.number(row.handle()), row.standing()));
            return load(part + 1, done);
        });
    }

    /** Follows the trails of these accounts. */
    private Function<Wallets, Finding<Wallets>> follow(BitSet numbers, Finding.Trace<Wallets> done) {
        return state -> {
            int[] some = numbers.stream().limit(TRAILS_MAX).toArray();
            List<WalletAccount> accounts = Arrays.stream(some)
                    .mapToObj(state::numbered)
                    .flatMap(Optional::stream)
                    .toList();
            Finding.Trace<Wallets> rest = log -> {
                for (int number : some) {
                    numbers.clear(number);
                    missing.forEach(lacking -> lacking.clear(number));
                }
                return follow(numbers, done);
            };
            return new Finding.Traced<>(some.length == 0 ? done : log -> follow(log, accounts, rest));
        };
    }

    private Function<Wallets, Finding<Wallets>> follow(
            LoggedEvents<Wallets> log, List<WalletAccount> accounts, Finding.Trace<Wallets> rest) {
        if (fields < FIELDS) {
            accounts.forEach(account ->
                    new AccountTrail(log, account).until(then.sequence()).ifPresent(stop -> take(stop.step())));
            return rest.read(log);
        }
        return StandingHistory.read(log, accounts, then.sequence(), found -> {
            found.forEach(
                    past -> take(ValueDateIndex.number(past.account().profile().handle()), past.standing()));
            return rest;
        });
    }

    /** Lets writes and other readers have their turn, and ends the question if its client has left. */
    private static Function<Wallets, Finding<Wallets>> later(Finding.Trace<Wallets> step) {
        return state -> new Finding.Traced<>(step, /* givesWay= */ true);
    }

    private BitSet wanted() {
        BitSet all = new BitSet();
        missing.forEach(all::or);
        return all;
    }

    private void take(AccountStep step) {
        int number = ValueDateIndex.number(step.handle());
        take(number, POSTED, step.posted());
        step.held().ifPresent(held -> take(number, HELD, held));
        step.incoming().ifPresent(incoming -> take(number, INCOMING, incoming));
        step.standing().ifPresent(standing -> take(number, LIMIT, standing.overdraftLimit()));
    }

    private void take(int number, Balances standing) {
        take(number, POSTED, standing.posted());
        take(number, HELD, standing.held());
        take(number, INCOMING, standing.incoming());
        take(number, LIMIT, standing.overdraftLimit());
    }

    /** Only the first value counts, so a step may be repeated. */
    private void take(int number, int field, long value) {
        if (missing.get(field).get(number)) {
            missing.get(field).clear(number);
            Tally tally = tallyOfNumber[number];
            tally.sums[field] = tally.sums[field].add(BigInteger.valueOf(value));
            tally.accounts += field == POSTED ? 1 : 0;
        }
    }

    /** The sums of many accounts after an event, and what a value date changes in them. Used for one question. */
    static final class PastBooks {
        final PastBalances atCut;

        /** The posted balances by value date less those at the cut. */
        final Map<AccountClass, BigInteger> corrections = new HashMap<>();

        private final long sequence;
        private final Optional<LocalDate> valueDate;

        /** The balances as booked by the end of the value date, if that is before the cut. */
        private final Optional<PastBalances> onTheDay;

        private final BitSet numbers = new BitSet();

        /** Begins on the worker. Unless {@code isWhole}, only posted balances count. */
        PastBooks(LoggedEvents<Wallets> log, long sequence, Optional<LocalDate> valueDate, boolean isWhole) {
            this.sequence = sequence;
            this.valueDate = valueDate;
            this.atCut = new PastBalances(log, sequence, isWhole);
            this.onTheDay = valueDate
                    .map(day -> ValueTrail.bookedBy(log, day.toEpochDay()))
                    .filter(booked -> booked < sequence)
                    .map(booked -> new PastBalances(log, booked, /* isWhole= */ false));
        }

        /** Includes an account, on the loop. */
        void add(WalletAccount account, Wallets state) {
            numbers.set(ValueDateIndex.number(account.profile().handle()));
            atCut.add(account, state, sequence);
            onTheDay.ifPresent(earlier -> earlier.add(account, state, sequence));
        }

        /** Finds the sums, and goes on. */
        Function<Wallets, Finding<Wallets>> read(Finding.Trace<Wallets> done) {
            Finding.Trace<Wallets> dated =
                    log -> ValueTrail.corrections(log, numbers, valueDate.orElseThrow(), sequence, shifts -> {
                        corrections.clear();
                        shifts.forEach((of, sum) -> correct(of, sum.posted()));
                        onTheDay.ifPresent(earlier -> {
                            earlier.totals().forEach((group, sum) -> correct(group.of(), sum.posted()));
                            atCut.totals()
                                    .forEach((group, sum) ->
                                            correct(group.of(), sum.posted().negate()));
                        });
                        return done;
                    });
            return atCut.read(
                    valueDate.isEmpty()
                            ? done
                            : onTheDay.isEmpty() ? dated : log -> onTheDay.get().read(dated));
        }

        private void correct(AccountClass of, BigInteger amount) {
            corrections.merge(of, amount, BigInteger::add);
        }
    }
}
