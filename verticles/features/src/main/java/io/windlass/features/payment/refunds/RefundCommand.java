package io.windlass.features.payment.refunds;

import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Refund;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/** Commands of refunds. */
public sealed interface RefundCommand extends PaymentCommand {

    /**
     * Notes whether Stripe has made a refund.
     *
     * @param isAbsent whether Stripe lacks the refund, so that it may be requested anew
     */
    @Message(value = 0x0713, version = 2, format = 2)
    record NoteRefund(
            Refund.Id id,
            int attempt,
            boolean isDone,
            @Property(value = "", max = 80) String result,
            @Since(2) boolean isAbsent)
            implements RefundCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            return state.refunding
                            .find(id)
                            .filter(one -> one.retry().attempts() == attempt)
                            .isPresent()
                    ? Outcome.logged(new RefundEvent.RefundNoted(this))
                    : PaymentCommand.nothing();
        }
    }
}
