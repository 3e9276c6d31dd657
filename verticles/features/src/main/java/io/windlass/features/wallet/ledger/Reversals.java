package io.windlass.features.wallet.ledger;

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
        return transfer.amount() > 0 ? transfer : transfer.with(rest(transfer));
    }

    /** Refuses a reversal that exceeds the remainder, or for which nothing remains. */
    public Optional<WalletRejection> refusal(Transfer transfer) {
        boolean isTooMuch =
                transfer.note().original().isPresent()
                        && (transfer.amount() == 0 || transfer.amount() > rest(transfer));
        return isTooMuch
                ? Optional.of(WalletRejection.REVERSAL_EXCEEDS_ORIGINAL)
                : Optional.empty();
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
        book(taken, transfer, false);
    }

    private static void book(
            Records<Reversal.Id, Reversal> rows, Transfer transfer, boolean isUndone) {
        transfer.note()
                .original()
                .ifPresent(
                        original -> {
                            Reversal.Id id = Reversal.Id.of(transfer, original);
                            Reversal row = rows.find(id).orElseGet(() -> Reversal.none(id));
                            Reversal next = isUndone ? row.minus(transfer) : row.plus(transfer);
                            if (next.amount() == 0) {
                                rows.remove(id);
                            } else {
                                rows.put(next);
                            }
                        });
    }

    /** The part of a transfer that its source has got back. */
    Reversal of(Transfer transfer) {
        Reversal.Id id = new Reversal.Id(transfer.from().name(), transfer.id().value());
        return taken.find(id).or(() -> given.find(id)).orElseGet(() -> Reversal.none(id));
    }
}
