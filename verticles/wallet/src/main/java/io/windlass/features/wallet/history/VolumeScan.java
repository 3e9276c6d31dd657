package io.windlass.features.wallet.history;

import io.windlass.features.wallet.ledger.EventNames;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Transferred;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Currency;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.RecentSums;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.RowNotFetchedException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;

/** One round of {@link TransferVolume} in one partition. Plain transfers are added up on the worker that reads them. */
record VolumeScan(int tenant, long fromNanos, EventCut after) implements Lookup<Wallets, VolumeScan.Part> {
    static final long HOUR_NANOS = 3_600_000_000_000L;

    /** The events of a round that need rows, and so take the time of the partition's loop. */
    private static final int ON_LOOP_MAX = 500;

    record Part(int partition, long last, boolean isComplete, List<Sum> sums) {}

    record Sum(long hour, Currency money, long count, BigInteger amount) {
        Sum plus(Sum other) {
            return new Sum(hour, money, count + other.count, amount.add(other.amount));
        }
    }

    private record Slot(long hour, int currency) {}

    private record Tally(long count, BigInteger amount) {}

    @Override
    public Finding<Wallets> ask(Wallets state, Moment now, Consumer<Part> own) {
        return new EventCursor(after, Optional.empty())
                .refusal(now)
                .or(() -> new EventCursor(after, Optional.empty())
                        .refusal(state.heritage().ancestry(now)))
                .<Finding<Wallets>>map(Finding.Found::new)
                .orElseGet(() -> read(state, now, own));
    }

    /** The rows serve a reader that wants all events which they have counted. The log has the events before those. */
    private Finding<Wallets> read(Wallets state, Moment now, Consumer<Part> own) {
        RecentSums sums = state.volumes.sums;
        long uncounted = Math.max(sums.since(), state.heritage().ancestry(now).publishedAfter());
        boolean usesRows = sums.hasBegun()
                && RecentSums.covers(fromNanos, now.timeNanos())
                && after.sequence(now.partition()) <= uncounted;
        List<RecentSums.Quarter> rest = usesRows ? sums.from(tenant, fromNanos) : List.of();
        return new Finding.Traced<>(log -> scan(log, usesRows ? uncounted : now.sequence(), rest, now, own));
    }

    /** Reads the log up to the sequence {@code end}. {@code rest} has the sums from there to {@code newest}. */
    private Function<Wallets, Finding<Wallets>> scan(
            LoggedEvents<Wallets> log, long end, List<RecentSums.Quarter> rest, Moment newest, Consumer<Part> own) {
        IntPredicate isSkipped = new EventSelection(Set.of(), Set.of(EventNames.TRANSFER_SUCCEEDED), false).skipped();
        Map<Slot, Tally> plain = new HashMap<>();
        List<LoggedEvents.Logged<Wallets>> others = new ArrayList<>();
        long counted =
                Math.max(after.sequence(newest.partition()), log.ancestry().publishedAfter());
        long first = Math.max(counted, log.until(fromNanos - 1)) + 1;
        long next = first;
        while (next <= end && others.size() < ON_LOOP_MAX && next - first < EventScan.SKIPPED_MAX) {
            next = log.readOn(next, ON_LOOP_MAX - others.size(), isSkipped, logged -> {
                if (logged.moment().sequence() > end) {
                    return;
                }
                if (!(logged.event() instanceof Transferred moved)) {
                    others.add(logged);
                } else if (moved.tenant() == tenant) {
                    add(plain, logged.moment(), moved.currency(), moved.amount());
                }
            });
        }
        boolean isComplete = next > end;
        if (isComplete) {
            rest.forEach(one -> add(plain, one.startNanos(), one.unit(), new Tally(one.count(), one.sum())));
        }
        long last = isComplete ? newest.sequence() : next - 1;
        return state -> {
            Map<Slot, Tally> all = new HashMap<>(plain);
            List<List<Movement>> movements =
                    RowNotFetchedException.readEach(others, logged -> Movement.completed(logged.event(), state));
            for (int i = 0; i < others.size(); i++) {
                for (Movement movement : movements.get(i)) {
                    Transfer moved = movement.transfer();
                    if (moved.tenant() == tenant) {
                        add(all, others.get(i).moment(), moved.currency(), moved.amount());
                    }
                }
            }
            List<Sum> sums = new ArrayList<>();
            all.forEach((slot, tally) ->
                    sums.add(new Sum(slot.hour, state.currency(slot.currency), tally.count, tally.amount)));
            return Lookup.done(own, new Part(newest.partition(), last, isComplete, sums));
        };
    }

    private void add(Map<Slot, Tally> tallies, Moment moment, int currency, long amount) {
        add(tallies, moment.timeNanos(), currency, new Tally(1, BigInteger.valueOf(amount)));
    }

    private void add(Map<Slot, Tally> tallies, long timeNanos, int currency, Tally more) {
        if (timeNanos >= fromNanos) {
            tallies.merge(
                    new Slot((timeNanos - fromNanos) / HOUR_NANOS, currency),
                    more,
                    (one, other) -> new Tally(one.count + other.count, one.amount.add(other.amount)));
        }
    }
}
