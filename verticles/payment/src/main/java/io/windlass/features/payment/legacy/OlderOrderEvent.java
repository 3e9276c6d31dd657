package io.windlass.features.payment.legacy;

import io.windlass.features.payment.orders.PaymentOrder;
import io.windlass.features.payment.refunds.Refunds;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentEvent;
import io.windlass.features.payment.state.PaymentOutcome;
import io.windlass.features.payment.state.PaymentOutcome.News;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Refund;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.results.ComputedEvent;
import io.windlass.kernel.rule.Moment;

/** The events of {@link OlderOrderCommand}s. */
public sealed interface OlderOrderEvent extends PaymentEvent {
    /**
     * Another feature has ordered a payment; the last event of its frame opens it.
     *
     * @param refusal the rejection number; 0 if the payment opens
     */
    @Message(value = 0x0795, format = 2)
    record PaymentOrdered(OlderOrderCommand.OrderPayment cause, int refusal)
            implements OlderOrderEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            state.channels().receive(cause.arrival());
            PaymentOrder.Back back = cause.order().back();
            int from = cause.arrival().from();
            if (refusal == 0) {
                state.orderers.put(back.orderer(cause.order().id(), cause.arrival(), false));
            }
            new PaymentOutcome(back.subject(), refusal == 0 ? News.OPENED : News.REFUSED, refusal, 0)
                    .send(state.channels(), moment, from, back.answer());
        }
    }

    /**
     * The ordering feature cancelled or refunded its payment.
     *
     * @param given the refund in minor units
     */
    @Message(value = 0x0796, format = 2)
    record PaymentEnded(OlderOrderCommand.EndPayment cause, long given)
            implements OlderOrderEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            state.channels().receive(cause.arrival());
            cause.payment(state).ifPresent(payment -> end(state, payment, moment));
            new PaymentOutcome(cause.back().subject(), News.GIVEN_BACK, 0, given)
                    .send(
                            state.channels(),
                            moment,
                            cause.arrival().from(),
                            cause.back().answer());
        }

        private void end(Payments state, Payment payment, Moment moment) {
            Refunds refunds = Refunds.of(state, moment);
            if (given > 0) {
                Order order = payment.orders().get(0);
                Refund.Id id = refunds.freeId(payment, cause.refundId());
                refunds.beginPromised(new Refund(id, payment.id().paymentId(), order.orderId(), given));
            } else if (payment.isOpen()) {
                state.cancel(payment, moment);
            }
        }
    }
}
