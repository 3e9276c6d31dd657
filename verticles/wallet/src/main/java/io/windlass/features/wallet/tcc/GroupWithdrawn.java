package io.windlass.features.wallet.tcc;

import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.PostingEvent;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.EndingEvent;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Key;
import java.util.List;

/**
 * A group is cancelled for a {@linkplain FailedLeg#isPassing passing} reason, and its id is free again. The tries of a
 * retry follow the cancels in their channels.
 *
 * @param postings accounts whose money is released
 */
@Message(value = 0x01BC, format = 5)
public record GroupWithdrawn(HearBranch cause, OpenGroup open, List<Posting> postings)
        implements WalletEvent, PostingEvent, RecordEvent<Wallets>, EndingEvent<Wallets> {
    @Override
    public void evolve(Wallets state, Moment moment) {
        new GroupEvent.GroupEnded(cause, open, postings).close(state, moment);
    }

    @Override
    public Answer answer(Wallets state, Moment moment) {
        return Unavailable.IN_FLIGHT;
    }

    @Override
    public Key outcomeKey() {
        return open.group().outcomeKey();
    }
}
