package io.windlass.features.payment.state;

import io.windlass.features.payment.state.PaymentOutcome.News;
import io.windlass.kernel.channel.Channels;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.rule.Moment;

/**
 * The feature that has ordered a payment.
 *
 * @param from its address
 * @param answer the number of its command that receives outcomes
 * @param subject its own key, returned with each outcome
 */
public record Orderer(Payment.Id id, int from, int answer, String subject) {
    static final RecordTable<Payment.Id, Orderer> ROWS =
            RecordTable.of("payment-orderers", Payment.Id.class, Orderer.class);

    void tell(Channels channels, Moment moment, News news) {
        new PaymentOutcome(subject, news, 0, 0).send(channels, moment, from, answer);
    }

    void tellLater(Channels channels, Moment moment, News news, long amount, String refundId) {
        String about = refundId.isEmpty() ? subject : subject + "\n" + refundId;
        new PaymentOutcome(about, news, 0, amount).send(channels, moment, from, answer + PaymentOutcome.LATER);
    }
}
