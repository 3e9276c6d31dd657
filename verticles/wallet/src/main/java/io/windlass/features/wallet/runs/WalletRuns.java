package io.windlass.features.wallet.runs;

import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.channel.RunFeature;
import io.windlass.kernel.channel.RunPeers;
import io.windlass.kernel.packed.Run;
import io.windlass.kernel.packed.RunCommand;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;

/** The part of the wallet's feature that carries runs. */
public interface WalletRuns extends RunFeature<Wallets> {
    @Override
    default int shownType(MessageType<Event<Wallets>> type, Source body) {
        return RunTransfers.isStep(type.number()) ? RunTransfers.shownType(type.number(), body) : type.number();
    }

    @Override
    default RunPeers runPeers(Wallets state) {
        return state.crossings().runs();
    }

    @Override
    default RunCommand<Wallets> taking(Run run) {
        return new TakeRun(run);
    }
}
