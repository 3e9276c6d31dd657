package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.split.Forks;
import io.windlass.kernel.table.AgeingLists;
import io.windlass.kernel.table.RowNotFetchedException;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tracks the reversed amounts of transfers from and to a partition's accounts. A sum is the last entry of its list in
 * {@link Wallets#lists}, plus a row with the changes since. Events change only the row, so they need no file.
 */
public final class Reversals {
    /** The number of rows in a table at which all of them are archived. */
    private static final int ROWS_MAX = 256;

    private static final int DUE_MAX = 8_192;
    private static final int BATCH_ROWS = 128;
    private static final int BATCH_BYTES = 40_000;

    private final Records<Reversal.Id, Reversal> given;
    private final Records<Reversal.Id, Reversal> taken;

    private final AgeingLists lists;
    private final Forks forks;
    private final Wallets state;
    private boolean isShown;

    /** A sum with its index in its list. */
    public record Total(long index, Reversal sum) {}

    /** The keys under which a transfer would have reversals. Any thread can make them. */
    public record Names(Reversal.Id id, Id128 given, Id128 taken) {
        public static Names of(Reversal.Id id) {
            return new Names(id, name(false, id), name(true, id));
        }
    }

    /** The rules for transfers that another system owns. */
    public interface Owners {
        /** The most that may still go back by {@code transfer}. */
        long rest(Transfer transfer);

        /** Counts a transfer that leaves an account of this partition; {@code sign} is -1 if that is undone. */
        void leaves(Transfer transfer, int sign, Moment moment);

        /** Counts one that reaches an account of this partition. */
        void arrives(Transfer transfer, Moment moment);
    }

    Reversals(TableSource source, AgeingLists lists, Forks forks, Wallets state) {
        this.state = state;
        this.forks = forks;
        this.lists = lists;
        this.given = Reversal.GIVEN.in(source);
        this.taken = Reversal.TAKEN.in(source);
    }

    /** Replaces the amount 0 of a reversal with the unreversed remainder. */
    public Transfer whole(Transfer transfer) {
        return transfer.amount() > 0 || transfer.note().original().isEmpty() ? transfer : transfer.with(rest(transfer));
    }

    /** Refuses a reversal that exceeds the remainder, or for which nothing remains. */
    public Optional<WalletRejection> refusal(Transfer transfer) {
        boolean isTooMuch = transfer.note().original().isPresent()
                && (transfer.amount() == 0 || transfer.amount() > rest(transfer));
        return isTooMuch ? Optional.of(WalletRejection.REVERSAL_EXCEEDS_ORIGINAL) : Optional.empty();
    }

    private long rest(Transfer reversal) {
        Note.Original original = reversal.note().original().orElseThrow();
        Reversal.Id id = Reversal.Id.of(reversal, original);
        return Math.max(
                0,
                Math.min(
                        original.amount() - sum(false, id).amount(),
                        state.part(Owners.class).rest(reversal)));
    }

    /** Records an outgoing transfer if it is a reversal. */
    public void give(Transfer transfer, Moment moment) {
        book(given, transfer, false);
        if (transfer.note().owner().isPresent()) {
            state.part(Owners.class).leaves(transfer, 1, moment);
        }
    }

    /** Counts a transfer within this partition. */
    public void move(Transfer transfer, Moment moment) {
        give(transfer, moment);
        if (transfer.note().owner().isPresent()) {
            state.part(Owners.class).arrives(transfer, moment);
        }
    }

    /** Undoes {@link #give} after the other partition has refused the transfer. */
    public void keep(Transfer transfer, Moment moment) {
        book(given, transfer, true);
        if (transfer.note().owner().isPresent()) {
            state.part(Owners.class).leaves(transfer, -1, moment);
        }
    }

    /** Records a transfer from another partition if it is a reversal. */
    public void take(Transfer transfer, Moment moment) {
        if (transfer.note().owner().isPresent()) {
            state.part(Owners.class).arrives(transfer, moment);
        }
        if (transfer.note().original().flatMap(Note.Original::part).isEmpty()) {
            book(taken, transfer, false);
        }
    }

    /** The reversals of a capture or a leg that this partition has paid. */
    public Reversal ofPart(Id128 part) {
        return sum(false, Reversal.Id.of(part));
    }

    /** Records the reversal of a leg by a group, or undoes that. */
    public void givePart(Id128 part, Reversal.Part reversal, boolean isUndone) {
        book(given, Reversal.Id.of(part), reversal, isUndone);
    }

    private void book(Records<Reversal.Id, Reversal> rows, Transfer transfer, boolean isUndone) {
        transfer.note()
                .original()
                .ifPresent(original -> book(
                        rows,
                        Reversal.Id.of(transfer, original),
                        new Reversal.Part(transfer.id(), transfer.amount()),
                        isUndone));
    }

    private void book(Records<Reversal.Id, Reversal> rows, Reversal.Id id, Reversal.Part part, boolean isUndone) {
        Reversal row = rows.find(id).orElseGet(() -> Reversal.none(id));
        // Without lists, rows keep the bytes of format 3.
        boolean isWhole = lists.isEmpty();
        Reversal next = isUndone ? row.minus(part) : row.plus(part);
        if (isUndone && !isWhole && !row.newest().contains(part)) {
            next = row.plus(new Reversal.Part(part.id(), -part.amount()));
        }
        if (next.amount() == 0 && (isWhole || next.newest().isEmpty())) {
            rows.remove(id);
        } else {
            rows.put(next);
        }
    }

    /** The part of a transfer that its source has got back. */
    public Reversal of(Transfer transfer) {
        return of(new Reversal.Id(transfer.from().name(), transfer.id().value()));
    }

    public Reversal of(Reversal.Id id) {
        Reversal received = sum(true, id);
        if (received.amount() == 0) {
            return sum(false, id);
        }
        // An ancestor may have had both accounts.
        return forks.generation() == 0 ? received : sum(false, id).followedBy(received);
    }

    /** Whether it is certain that no transfer has any. */
    public boolean areNone() {
        return given.count() == 0 && taken.count() == 0 && lists.isEmpty();
    }

    public boolean has(Names transfer) {
        return given.contains(transfer.id)
                || taken.contains(transfer.id)
                || lists.size(transfer.given) + lists.size(transfer.taken) > 0;
    }

    /** Runs a question in which events show later reversals. A live stream and a sink show none. */
    public <T> T showing(Supplier<T> question) {
        isShown = true;
        try {
            return question.get();
        } finally {
            isShown = false;
        }
    }

    Reversal shown(Transfer transfer) {
        return isShown ? of(transfer) : WalletDocuments.NOTHING;
    }

    private Reversal sum(boolean isTaken, Reversal.Id id) {
        Reversal archived = lists.last(name(isTaken, id))
                .map(entry -> Reversal.decode(id, entry.bytes()))
                .orElseGet(() -> Reversal.none(id));
        return rows(isTaken).find(id).map(archived::followedBy).orElse(archived);
    }

    /** The commands that empty the tables. Reads committed rows only. */
    Stream<Command<Wallets>> due() {
        return Stream.of(false, true)
                .filter(isTaken -> rows(isTaken).count() >= ROWS_MAX)
                .flatMap(this::batches);
    }

    private Stream<Command<Wallets>> batches(boolean isTaken) {
        int count = (int) Math.min(DUE_MAX, rows(isTaken).count());
        return IntStream.iterate(0, from -> from < count, from -> from + BATCH_ROWS)
                .mapToObj(from -> new ArchivalCommand.ArchiveReversals(
                        isTaken,
                        IntStream.range(from, Math.min(count, from + BATCH_ROWS))
                                .mapToObj(row -> rows(isTaken).at(row).id())
                                .toList()));
    }

    List<Total> totals(ArchivalCommand.ArchiveReversals command) {
        boolean isTaken = command.isTaken();
        List<Total> totals = RowNotFetchedException.readEach(
                command.ids().stream().filter(rows(isTaken)::contains).toList(),
                id -> new Total(lists.size(name(isTaken, id)), sum(isTaken, id)));
        int count = 0;
        for (int bytes = 0; count < totals.size() && bytes < BATCH_BYTES; count++) {
            bytes += totals.get(count).sum.encode().length();
        }
        return List.copyOf(totals.subList(0, count));
    }

    void archive(boolean isTaken, Total total, long sequence) {
        lists.add(name(isTaken, total.sum.id()), total.index, total.sum.encode(), sequence);
        rows(isTaken).remove(total.sum.id());
    }

    private Records<Reversal.Id, Reversal> rows(boolean isTaken) {
        return isTaken ? taken : given;
    }

    private static Id128 name(boolean isTaken, Reversal.Id id) {
        return Hashes.sha256Of128(new Sink(0)
                .text(isTaken ? "taken" : "given")
                .u128(id.account())
                .u128(id.transfer())
                .toBytes());
    }
}
