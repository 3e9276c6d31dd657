package io.windlass.features.wallet.history;

import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Transit;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.standing.Direction;
import io.windlass.kernel.lineage.Ancestry;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.RowNotFetchedException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A partition's accounts with the others at an earlier event: their balances at the next checkpoint, less what was
 * booked in between. Each call of {@link #read} does a bounded part of that.
 */
final class PastTransit {
    private static final int BOOKINGS_MAX = 5_000;
    private static final long EVENTS_MAX = 200_000;
    private static final Set<Integer> BOOKINGS = EventTypes.numbers(
            "TransferEnded",
            "CreditDecided",
            "HoldCaptured",
            "BranchPaid",
            "GroupHeard",
            "BranchEnded",
            "HoldGroupMoved",
            "PartEnded");

    private final int tenant;
    private final int checksumOf;
    private final Map<Currency, BigInteger> sums = new HashMap<>();
    private long lastEvent;
    private long nextEvent;

    /** Begins with the balances at {@code now}. */
    PastTransit(int tenant, Wallets state, Moment now) {
        this(tenant, state, now, 0);
    }

    /** Rewinds the rows with this {@link Transit#checksumOf}. Only the lower 64 bits of a checksum count. */
    PastTransit(int tenant, Wallets state, Moment now, int checksumOf) {
        this.checksumOf = checksumOf;
        this.tenant = tenant;
        add(state, Lineage.GENERATIONS_MAX, Transit::balance);
        // Without an account with another partition, no event has booked anything there.
        this.lastEvent = sums.isEmpty() ? 0 : now.sequence();
    }

    /** Its state, as it is relayed. */
    record Progress(Map<Currency, BigInteger> sums, long lastEvent, long nextEvent) {}

    Progress progress() {
        return new Progress(Map.copyOf(sums), lastEvent, nextEvent);
    }

    static boolean booksNothing(int type) {
        return !BOOKINGS.contains(type);
    }

    Map<Currency, BigInteger> sums() {
        return sums;
    }

    /** Whether the sums are those after the event that {@link #read} was given. */
    boolean isDone() {
        return nextEvent > lastEvent;
    }

    /**
     * Reads bookings after {@code sequence}; the result takes them back, on the partition's loop.
     */
    Consumer<Wallets> read(LoggedEvents<Wallets> log, long sequence) {
        if (nextEvent == 0) {
            Ancestry ancestry = log.ancestry();
            return state -> rewind(state, ancestry, sequence);
        }
        List<LoggedEvents.Logged<Wallets>> bookings = new ArrayList<>();
        long next = nextEvent;
        long end = Math.min(lastEvent, next + EVENTS_MAX);
        while (next <= end && bookings.size() < BOOKINGS_MAX) {
            next = log.readOn(
                    next, (int) Math.min(BOOKINGS_MAX, end - next + 1), PastTransit::booksNothing, bookings::add);
        }
        nextEvent = next;
        bookings.removeIf(logged -> logged.moment().sequence() > lastEvent);
        return state -> {
            List<List<Movement>> posted =
                    RowNotFetchedException.readEach(bookings, logged -> Movement.posted(logged.event(), state));
            for (int i = 0; i < posted.size(); i++) {
                for (Movement moved : posted.get(i)) {
                    undo(moved, checksumOf == 0 ? 1 : moved.weight(bookings.get(i)), state);
                }
            }
        };
    }

    /** Goes back to the first checkpoint from {@code sequence} on, or to the end of the partition that has logged it.
     * Nothing is booked on the clearing accounts of an ancestor, and its heir answers for them.
     */
    private void rewind(Wallets state, Ancestry log, long sequence) {
        int generation = Lineage.generation(log.partitionAt(sequence));
        if (sequence <= log.publishedAfter()) {
            sums.clear();
            lastEvent = 0;
        } else if (generation < log.ends().size() && lastEvent > 0) {
            sums.clear();
            add(state, generation, Transit::balance);
            lastEvent = log.ends().get(generation);
        }
        long end = state.checkpoints().blockEnd(sequence);
        if (end < lastEvent) {
            sums.clear();
            add(state, generation, row -> state.checkpoints().transit(row, end));
            lastEvent = end;
        }
        nextEvent = sequence + 1;
    }

    private void add(Wallets state, int generation, Function<Transit, BigInteger> balance) {
        List<Transit> rows = new ArrayList<>();
        state.crossings().forEachTransit(rows::add);
        rows.removeIf(row -> row.tenant() != tenant
                || row.checksumOf() != checksumOf
                || (checksumOf == 0 && Lineage.generation(row.partition()) > generation));
        RowNotFetchedException.readEach(
                rows, row -> sums.merge(state.currency(row.currency()), balance.apply(row), BigInteger::add));
    }

    private void undo(Movement moved, long weight, Wallets state) {
        Transfer transfer = moved.transfer();
        if (transfer.tenant() == tenant && moved.sides() != Direction.BOTH) {
            sums.merge(
                    state.currency(transfer.currency()),
                    BigInteger.valueOf(weight * (moved.debits() ? -transfer.amount() : transfer.amount())),
                    BigInteger::add);
        }
    }
}
