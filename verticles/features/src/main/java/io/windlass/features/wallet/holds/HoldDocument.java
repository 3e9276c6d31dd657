package io.windlass.features.wallet.holds;

import io.windlass.base.wire.Timestamps;
import io.windlass.features.wallet.ledger.Currency;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/**
 * A hold as clients see it.
 *
 * @param hold the hold
 * @param status its state
 * @param why the reason if it was refused
 * @param money its currency
 * @param moment the position and time of that state
 */
public record HoldDocument(Hold hold, Hold.Status status, Optional<WalletRejection> why, Currency money, Moment moment)
        implements Document {
    public static HoldDocument of(Hold hold, Hold.Status status, Wallets state, Moment moment) {
        Currency money = state.currency(hold.terms().currency());
        return new HoldDocument(hold, status, Optional.empty(), money, moment);
    }

    static HoldDocument refused(Hold hold, WalletRejection why, Wallets state, Moment moment) {
        Currency money = state.currency(hold.terms().currency());
        Hold empty = hold.less(0, hold.remaining());
        return new HoldDocument(empty, Hold.Status.REJECTED, Optional.of(why), money, moment);
    }

    @Override
    public void write(DocumentWriter out) {
        Hold.Terms terms = hold.terms();
        out.text("hold_id", terms.holdId().words());
        out.text("status", status.name());
        out.text("from_account", terms.from());
        if (hold.hasReceiver()) {
            out.text("to_account", terms.to());
        }
        out.text("amount", money.format(terms.amount()));
        out.text("currency", money.code());
        out.text("captured", money.format(hold.captured()));
        out.text("remaining", money.format(hold.remaining()));
        if (hold.expiresAtNanos() == Hold.NEVER) {
            out.absent("expires_at");
        } else {
            out.text("expires_at", Timestamps.format(hold.expiresAtNanos()));
        }
        WalletDocuments.moment(out, moment);
        why.ifPresent(one -> out.text("code", one.code()));
    }
}
