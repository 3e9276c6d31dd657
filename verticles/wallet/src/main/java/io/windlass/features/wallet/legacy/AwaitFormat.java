package io.windlass.features.wallet.legacy;

import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/** A node sends it in place of a request that needs a newer format, until it has learnt of the raise. */
@Message(value = 0x0141, format = 3)
public record AwaitFormat(int tenant) implements WalletCommand {
    @Override
    public Outcome<Wallets> decide(Wallets state, Moment moment) {
        return Outcome.answered(FormatFeature.TOO_NEW);
    }
}
