package io.windlass.features.wallet.legacy;

import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RetiredCommand;

/** In format 3, nodes of 0.4.0 send it in place of a request that needs format 4. */
@Message(value = 0x0141, format = 3)
public record AwaitFormat(int tenant) implements WalletCommand, RetiredCommand<Wallets> {}
