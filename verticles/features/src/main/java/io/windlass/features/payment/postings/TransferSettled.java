package io.windlass.features.payment.postings;

import io.windlass.features.payment.state.PaymentEvent;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.PendingTransfer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/** The wallet has made a transfer, or refused it. */
@Message(value = 0x078A, format = 2)
public record TransferSettled(SettleTransfer cause) implements PaymentEvent {
    @Override
    public void evolve(Payments state, Moment moment) {
        state.channels().receive(cause.arrival());
        state.ledger.settle(
                PendingTransfer.Id.of(cause.outcome().subject()),
                cause.outcome().rejection().isEmpty(),
                moment);
    }
}
