package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.table.TableSource;
import java.util.Optional;

/** Tracks the reversed amounts of transfers from and to a partition's accounts. */
public final class Reversals {
    private final Records<Reversal.Id, Reversal> given;
    private final Records<Reversal.Id, Reversal> taken;

    Reversals(TableSource source) {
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
        return original.amount() - given.find(id).map(Reversal::amount).orElse(0L);
    }

    /** Records an outgoing transfer if it is a reversal. */
    public void give(Transfer transfer) {
        book(given, transfer, false);
    }

    /** Undoes {@link #give} after the other partition has refused the transfer. */
    public void keep(Transfer transfer) {
        book(given, transfer, true);
    }

    /** Records a transfer from another partition if it is a reversal. */
    public void take(Transfer transfer) {
        if (transfer.note().original().flatMap(Note.Original::part).isEmpty()) {
            book(taken, transfer, false);
        }
    }

    /** The reversals of a capture or a leg that this partition has paid. */
    public Reversal ofPart(Id128 part) {
        Reversal.Id id = Reversal.Id.of(part);
        return given.find(id).orElseGet(() -> Reversal.none(id));
    }

    /** Records the reversal of a leg by a group, or undoes that. */
    public void givePart(Id128 part, Reversal.Part reversal, boolean isUndone) {
        book(given, Reversal.Id.of(part), reversal, isUndone);
    }

    private static void book(Records<Reversal.Id, Reversal> rows, Transfer transfer, boolean isUndone) {
        transfer.note()
                .original()
                .ifPresent(original -> book(
                        rows,
                        Reversal.Id.of(transfer, original),
                        new Reversal.Part(transfer.id(), transfer.amount()),
                        isUndone));
    }

    private static void book(
            Records<Reversal.Id, Reversal> rows, Reversal.Id id, Reversal.Part part, boolean isUndone) {
        Reversal row = rows.find(id).orElseGet(() -> Reversal.none(id));
        Reversal next = isUndone ? row.minus(part) : row.plus(part);
        if (next.amount() == 0) {
            rows.remove(id);
        } else {
            rows.put(next);
        }
    }

    /** The part of a transfer that its source has got back. */
    Reversal of(Transfer transfer) {
        Reversal.Id id = new Reversal.Id(transfer.from().name(), transfer.id().value());
        return taken.find(id).or(() -> given.find(id)).orElseGet(() -> Reversal.none(id));
    }
}
