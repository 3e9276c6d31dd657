package io.windlass.features.payment.postings;

import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.PendingTransfer;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/** Commands of the transfers that payments order from the wallet. */
public sealed interface PostingCommand extends PaymentCommand {

    /** Orders a transfer again that the wallet has refused. Sent by the node. */
    @Message(value = 0x070D, format = 2)
    record PostAgain(PendingTransfer.Id id, int attempt) implements PostingCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            Optional<Retry> retry = state.postings.find(id).map(PendingTransfer::retry);
            return retry.isPresent()
                            && retry.get().attempts() == attempt
                            && !retry.get().isOver()
                    ? Outcome.logged(new PostingEvent.PostedAgain(this))
                    : PaymentCommand.nothing();
        }
    }
}
