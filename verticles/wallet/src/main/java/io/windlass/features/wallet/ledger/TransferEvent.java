package io.windlass.features.wallet.ledger;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.rule.Moment;

/** An event that a transfer id points to: the outcome, or the start of a pending transfer. */
public interface TransferEvent extends WalletEvent {
    /** The URL path segment of transfers. */
    String TRANSFERS = "transfers";

    /** The command that was sent. */
    Transfer transfer(Wallets state);

    /** Whether the money has arrived. */
    default boolean hasMoved() {
        return false;
    }

    /** Whether the event belongs to a group, which cannot be shown as a single transfer. */
    default boolean isGroup() {
        return false;
    }

    /** Renders the transfer for a lookup. */
    Document document(Wallets state, Moment moment);

    /** The steps it has taken. */
    Phases phases(Moment moment);
}
