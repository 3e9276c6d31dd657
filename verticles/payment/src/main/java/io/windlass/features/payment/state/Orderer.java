package io.windlass.features.payment.state;

import io.windlass.features.payment.state.PaymentOutcome.Mode;
import io.windlass.features.payment.state.PaymentOutcome.News;
import io.windlass.features.payment.state.PaymentOutcome.Phase;
import io.windlass.features.payment.state.PaymentOutcome.Standing;
import io.windlass.kernel.channel.ChannelAddress;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Moment;

/**
 * The feature that has ordered a payment.
 *
 * @param from its address
 * @param answer the number of its command that receives outcomes
 * @param subject its own key, returned with each outcome
 * @param takesStatements whether each outcome comes with a {@link Standing}
 * @param email the buyer's address for the provider's page; may be empty
 */
public record Orderer(
        Payment.Id id,
        int from,
        int answer,
        String subject,
        @Since(4) boolean takesStatements,
        @Since(4) String email) {
    static final RecordTable<Payment.Id, Orderer> ROWS =
            RecordTable.of("payment-orderers", Payment.Id.class, Orderer.class);

    /** {@code offset} is 0 or {@link PaymentOutcome#LATER}. */
    void tell(Payments state, Moment moment, News news, long amount, String refundId, int offset) {
        PaymentOutcome outcome =
                new PaymentOutcome(refundId.isEmpty() ? subject : subject + "\n" + refundId, news, 0, amount);
        if (takesStatements) {
            outcome.send(state.channels(), moment, present(state), standing(state));
        } else {
            outcome.send(state.channels(), moment, present(state).from, answer + offset);
        }
    }

    public Orderer withEmail(String address) {
        return new Orderer(id, from, answer, subject, takesStatements, address);
    }

    /** The charge of a payment that had ended is refunded by itself, and is not the orderer's. */
    public Standing standing(Payments state) {
        Payment payment = state.payment(id);
        PaymentStanding books = state.books.standing(payment);
        Claims claims = books.claims();
        Mode mode =
                books.psp().isLive() ? Mode.LIVE : state.books.main(id.tenant()).isLive() ? Mode.VOID : Mode.TEST;
        if (payment.isOpen()) {
            boolean isDebit = payment.status() == Payment.Status.PROCESSING
                    && !payment.checkout().isCharged();
            return new Standing(isDebit ? Phase.DEBITING : Phase.OPEN, mode, 0, 0, 0);
        }
        if (!payment.isPaid() && !books.failure().isFailed()) {
            return Standing.NONE;
        }
        long returned = books.refunded(payment);
        Phase phase = !payment.isPaid() ? Phase.ENDED : claims.disputed() > 0 ? Phase.DISPUTED : Phase.PAID;
        return mode == Mode.VOID
                ? new Standing(phase, mode, returned, 0, payment.amount() - returned)
                : new Standing(phase, mode, returned, books.owed(0), claims.lost() + Math.max(0, claims.corrected()));
    }

    /** The orderer at its address after all splits. The id of its payment routes to it. */
    public Orderer present(Payments state) {
        int stored = ChannelAddress.partition(from);
        int partition = state.ledger.forks.follow(stored, id.tenant(), id.paymentId());
        if (partition == stored) {
            return this;
        }
        int address = ChannelAddress.of(partition, ChannelAddress.system(from));
        return new Orderer(id, address, answer, subject, takesStatements, email);
    }
}
