package io.windlass.features.wallet.saga;

import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;

/**
 * The response for a pending transfer.
 *
 * @param id of the transfer
 * @param moment the position and time of its first event
 */
public record Begun(CommandId id, Moment moment) implements Document {
    @Override
    public void write(DocumentWriter out) {
        out.text("status", "PENDING");
        out.text("transaction_id", id.words());
        WalletDocuments.moment(out, moment);
    }
}
