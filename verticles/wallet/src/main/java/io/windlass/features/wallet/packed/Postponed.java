package io.windlass.features.wallet.packed;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Sink;
import io.windlass.features.wallet.ledger.Spending;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/**
 * Stands for a transfer whose receiver's partition could not be read; it has no bytes.
 *
 * @param spent the transfer, with its payer in place of the unknown receiver
 */
record Postponed(List<Transfer> spent) implements Command<Wallets>, Spending {
    @Override
    public int type() {
        return WalletCommand.TRANSFER;
    }

    @Override
    public void write(Sink sink) {
        throw new Invariant("packed transfers go to other nodes as they came");
    }

    @Override
    public Outcome<Wallets> decide(Wallets state, Moment moment) {
        return Outcome.answered(SharedTable.STALE);
    }
}
