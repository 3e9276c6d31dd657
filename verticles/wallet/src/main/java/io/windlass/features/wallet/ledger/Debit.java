package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;
import java.util.Optional;

/** The rules for the payer of a transfer with a note, or of a leg. */
public final class Debit {
    private Debit() {}

    /** Gives a sweep its amount. That of a striped payer comes from the edge, which has added up the stripes. */
    public static Transfer swept(Transfer transfer, Wallets state) {
        Id128 payer = transfer.from().name();
        return transfer.note().is(Note.SWEEP) && !state.stripes().has(payer) && state.view(payer, state.debited())
                ? transfer.with(
                        Math.max(0, state.debited().posted() - state.debited().held()))
                : transfer;
    }

    /**
     * Returns the reason why {@code source} cannot be debited, if any.
     *
     * @param net the amount less the credits of earlier legs; those may also have to cover a debt
     * @param isHeld whether the amount is added to the held money first
     */
    public static Optional<WalletRejection> refusal(
            AccountView source, long net, int currency, Note note, boolean isHeld) {
        long amount = Math.max(0, net);
        return Transfer.refusalToGive(source, amount, currency)
                .filter(why -> switch (why) {
                    case SOURCE_FROZEN -> !note.is(Note.FORCED);
                    case INSUFFICIENT_FUNDS -> !note.is(Note.FORCED) && source.available() < net;
                    default -> true;
                })
                .or(() ->
                        Optional.of(WalletRejection.INSUFFICIENT_FUNDS).filter(any -> note.is(Note.SWEEP) && net == 0))
                .or(() -> Optional.of(WalletRejection.BALANCE_OVERFLOW).filter(any -> source.underflowsBy(amount)))
                .or(() -> Transfer.overflow(source.held(), isHeld ? amount : 0));
    }
}
