package io.windlass.features.wallet;

import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Transferred;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.runs.RunTransfers;
import io.windlass.kernel.feature.FastReplayFeature;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.rule.Moment;

/** Replays transfers without decoding them. */
interface WalletReplay extends FastReplayFeature<Wallets> {
    /** Prefetches for transfers and their steps only, since they make up most of a log. */
    @Override
    default long touch(MessageType<Event<Wallets>> type, Source body, Wallets committed, boolean behind) {
        if (RunTransfers.isStep(type.number())) {
            return behind ? 0 : RunTransfers.touch(type.number(), body, committed);
        }
        return isTransfer(type) ? Transferred.touch(body, committed, behind) : 0;
    }

    /** Replays transfers from their bytes. */
    @Override
    default boolean replay(MessageType<Event<Wallets>> type, Source body, Wallets committed, Moment moment) {
        if (!isTransfer(type)) {
            return false;
        }
        Transferred.replay(body, committed, moment);
        return true;
    }

    @Override
    default int shownType(MessageType<Event<Wallets>> type, Source body) {
        return RunTransfers.isStep(type.number()) ? RunTransfers.shownType(type.number(), body) : type.number();
    }

    private static boolean isTransfer(MessageType<Event<Wallets>> type) {
        return type.number() == WalletEvent.TRANSFERRED && type.version() == 1;
    }
}
