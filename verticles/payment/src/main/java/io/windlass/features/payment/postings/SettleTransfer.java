package io.windlass.features.payment.postings;

import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.wallet.orders.TransferOutcome;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelCommand;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/** The wallet tells whether it has made a transfer. */
@Message(value = Ledger.SETTLE_TRANSFER, format = 2)
public record SettleTransfer(Arrival arrival, TransferOutcome outcome)
        implements PaymentCommand, ChannelCommand<Payments> {

    @Override
    public boolean isFreeing() {
        return true;
    }

    @Override
    public Outcome<Payments> decideNext(Payments state, Moment moment) {
        return Outcome.logged(new TransferSettled(this));
    }
}
