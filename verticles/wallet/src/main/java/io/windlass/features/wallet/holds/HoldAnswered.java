package io.windlass.features.wallet.holds;

import io.windlass.features.wallet.ledger.AccountView;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Denial;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.Refusal;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.tcc.FailedLeg;
import io.windlass.features.wallet.tcc.HearBranch;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.EndingEvent;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Key;
import java.util.List;
import java.util.Optional;

/**
 * The receiver's partition accepted or refused a hold. A refusal releases the money.
 *
 * @param wanted the original request
 * @param postings the payer's account after a refusal; otherwise empty
 * @param begunNanos the time of the request, from which the expiry is counted
 */
@Message(value = 0x019B, format = Crossings.FORMAT)
record HoldAnswered(HearBranch cause, HoldAcross wanted, List<Posting> postings, long begunNanos)
        implements HoldEvent, EndingEvent<Wallets> {
    /** Decides on the answer of the other partition. */
    static HoldAnswered of(Wallets state, HearBranch cause, TriedHold tried) {
        HoldAcross wanted = tried.cause();
        if (cause.failure().isEmpty()) {
            return new HoldAnswered(cause, wanted, List.of(), tried.timeNanos());
        }
        Transfer order = wanted.hold().order();
        AccountView source = state.debited();
        state.view(order.from().name(), source);
        Posting free = Posting.of(state, source, 0, -order.amount(), 0);
        return new HoldAnswered(cause, wanted, List.of(free), tried.timeNanos());
    }

    @Override
    public Optional<PlaceHold> placing() {
        return Optional.of(wanted.hold());
    }

    @Override
    public void evolve(Wallets state, Moment moment) {
        state.channels().receive(cause.arrival());
        Holds.of(state).endTried(wanted.id());
        post(state, moment);
        if (denial().isEmpty()) {
            Holds.of(state).describe(hold(moment), wanted.hold().remark());
            Holds.of(state).put(hold(moment), Hold.Status.HELD, moment);
        }
        state.decide(wanted.hold().order().decided(moment));
    }

    private Optional<Denial> denial() {
        return cause.failure().map(FailedLeg::denial);
    }

    private Hold hold(Moment moment) {
        Moment begun = new Moment(moment.partition(), moment.sequence(), begunNanos);
        return Hold.of(wanted.hold().order(), wanted.hold().seconds(), begun).in(wanted.partition());
    }

    @Override
    public Answer answer(Wallets state, Moment moment) {
        return denial().map(no -> Refusal.of(HOLDS, wanted.hold().order(), no, state, moment))
                .orElseGet(() -> Answer.created(document(state, moment)));
    }

    @Override
    public Document document(Wallets state, Moment moment) {
        return denial().map(no -> HoldDocument.refused(hold(moment), no.why(), state, moment))
                .orElseGet(() -> HoldDocument.of(hold(moment), Hold.Status.HELD, state, moment))
                .with(wanted.hold().remark());
    }

    @Override
    public Key outcomeKey() {
        return wanted.outcomeKey();
    }
}
