package io.windlass.features.payment.postings;

import io.windlass.features.payment.state.PaymentEvent;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.PendingTransfer;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.results.ComputedEvent;
import io.windlass.kernel.rule.Moment;

/** Events of the transfers that payments order from the wallet. */
public sealed interface PostingEvent extends PaymentEvent {

    /** A transfer that the wallet has refused is ordered again. */
    @Message(value = 0x078D, format = 2)
    record PostedAgain(PostingCommand.PostAgain cause) implements PostingEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            PendingTransfer posting = state.postings.get(cause.id());
            Retry waiting =
                    new Retry(posting.retry().attempts(), posting.retry().firstNanos(), Retry.NEVER);
            state.ledger.repeat(posting.with(waiting), moment);
        }
    }
}
