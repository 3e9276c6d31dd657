package io.windlass.features.wallet.tcc;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.rule.LastingCommand;
import io.windlass.kernel.table.Key;

/** A request that may involve other partitions. Its outcome key consists of its scope and its id. */
public interface CrossingCommand extends WalletCommand, LastingCommand<Wallets> {
    @Override
    default boolean isOpen(Wallets committed) {
        Key key = outcomeKey();
        return committed.begun(new Id128(key.first(), key.second()), new Id128(key.third(), key.fourth())) != 0;
    }
}
