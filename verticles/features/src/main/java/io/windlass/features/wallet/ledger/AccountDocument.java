package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Timestamps;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;

/**
 * An account as clients see it.
 *
 * @param accountId its id
 * @param profile the immutable fields
 * @param currency its currency
 * @param standing the state and balances
 * @param metadata client-defined strings
 * @param lastPosition the position of its latest event
 */
public record AccountDocument(
        String accountId,
        AccountProfile profile,
        Currency currency,
        Balances standing,
        Metadata metadata,
        String lastPosition)
        implements Document {
    @Override
    public void write(DocumentWriter out) {
        write(out, members -> WalletDocuments.balances(members, currency, standing));
    }

    /** Writes the account with the members of {@code balances}. */
    public void write(DocumentWriter out, Document balances) {
        out.text("account_id", accountId);
        out.text("currency", currency.code());
        out.text("kind", profile.kind().word());
        out.text("state", standing.state().name());
        out.text("overdraft_limit", currency.format(standing.overdraftLimit()));
        balances.write(out);
        out.text("opened_at", Timestamps.format(profile.openedAtNanos()));
        out.text("last_position", lastPosition);
        out.object("metadata", metadata.document());
    }
}
