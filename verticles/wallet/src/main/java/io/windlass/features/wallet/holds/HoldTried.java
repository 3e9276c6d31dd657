package io.windlass.features.wallet.holds;

import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Denial;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.Refusal;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.tcc.Leg;
import io.windlass.features.wallet.tcc.Share;
import io.windlass.features.wallet.tcc.TryBranch;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.channel.ChannelAddress;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/**
 * The payer's partition reserved or refused a cross-partition hold. On success it asks the
 * receiver's partition to accept the hold.
 *
 * @param denial the reason for the refusal; empty on success
 * @param postings the payer's account
 */
@Message(value = 0x019A, format = Crossings.FORMAT)
record HoldTried(HoldAcross cause, Optional<Denial> denial, List<Posting> postings) implements HoldEvent {
    @Override
    public Optional<PlaceHold> placing() {
        return Optional.of(cause.hold());
    }

    @Override
    public void evolve(Wallets state, Moment moment) {
        Transfer order = cause.hold().order();
        if (denial.isPresent()) {
            state.decide(order.decided(moment));
            return;
        }
        post(state, moment);
        Holds.of(state).keep(new TriedHold(cause.id(), moment.sequence(), moment.timeNanos(), cause));
        Share share = Share.taken(0, order, Leg.HERE);
        state.channels()
                .send(
                        moment,
                        ChannelAddress.of(cause.partition(), Crossings.SYSTEM),
                        to -> new TryBranch(to, cause.id(), order.tenant(), List.of(share)));
    }

    @Override
    public Answer answer(Wallets state, Moment moment) {
        Transfer order = cause.hold().order();
        return denial.map(no -> Refusal.of(HOLDS, order, no, state, moment))
                .orElseGet(() -> new Answer.Accepted(Answer.Success.PENDING, document(state, moment)));
    }

    @Override
    public Document document(Wallets state, Moment moment) {
        Hold hold = Hold.of(cause.hold().order(), cause.hold().seconds(), moment);
        return denial.map(no -> HoldDocument.refused(hold, no.why(), state, moment))
                .orElseGet(() -> HoldDocument.of(hold, Hold.Status.PENDING, state, moment))
                .with(cause.hold().remark());
    }

    @Override
    public Optional<Denial> denied() {
        return denial;
    }
}
