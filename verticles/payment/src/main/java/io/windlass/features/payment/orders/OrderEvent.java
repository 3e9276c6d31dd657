package io.windlass.features.payment.orders;

import io.windlass.features.payment.charges.Income;
import io.windlass.features.payment.refunds.Refunds;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Orderer;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentDetails;
import io.windlass.features.payment.state.PaymentEvent;
import io.windlass.features.payment.state.PaymentOutcome;
import io.windlass.features.payment.state.PaymentOutcome.News;
import io.windlass.features.payment.state.PaymentOutcome.Standing;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.wallet.orders.Labels;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/** Events caused by other features. */
public sealed interface OrderEvent extends PaymentEvent {
    /**
     * Another feature has ordered a payment; the last event of its frame opens it.
     *
     * @param refusal the rejection number; 0 if the payment opens
     */
    @Message(value = 0x0795, format = 2)
    record PaymentOrdered(OrderCommand.OrderPayment cause, int refusal) implements OrderEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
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
    record PaymentEnded(OrderCommand.EndPayment cause, long given) implements OrderEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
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
            Refunds refunds = new Refunds(state, moment);
            if (given > 0) {
                Order order = payment.orders().get(0);
                Refund.Id id = refunds.freeId(payment, cause.refundId());
                refunds.begin(new Refund(id, payment.id().paymentId(), order.orderId(), given));
            } else if (payment.isOpen()) {
                state.cancel(payment, moment);
            }
        }
    }

    /** The ordering feature has withdrawn its payment. */
    @Message(value = 0x07B3, format = 3)
    record PaymentWithdrawn(OrderCommand.WithdrawPayment cause) implements OrderEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            state.channels().receive(cause.arrival());
            cause.id().orderedBy(cause.arrival(), state).filter(Payment::isOpen).ifPresent(payment -> {
                state.cancel(payment, moment);
                state.tell(payment.id(), News.ENDED, moment);
            });
        }
    }

    /** The ordering feature has delivered what was paid for. */
    @Message(value = 0x07B4, format = 3)
    record PaymentReleased(OrderCommand.ReleasePayment cause) implements OrderEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            state.channels().receive(cause.arrival());
            cause.id()
                    .orderedBy(cause.arrival(), state)
                    .filter(payment ->
                            payment.isPaid() && !payment.orders().get(0).isDelivered())
                    .ifPresent(payment -> new Income(state, payment, moment)
                            .deliver(payment.orders().get(0)));
        }
    }

    /** Like {@link PaymentOrdered}, for an orderer that takes statements. */
    @Message(value = 0x07E9, format = 4)
    record CheckoutOrdered(OrderCommand.OrderCheckout cause, int refusal) implements OrderEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            state.channels().receive(cause.arrival());
            PaymentOrder order = cause.order();
            Orderer orderer = order.back().orderer(order.id(), cause.arrival(), true);
            if (refusal == 0) {
                state.orderers.put(orderer.withEmail(cause.email()));
                state.details.put(new PaymentDetails(
                        orderer.id(),
                        cause.description(),
                        Labels.NONE,
                        order.payer().returnUrl(),
                        List.of()));
            }
            new PaymentOutcome(orderer.subject(), refusal == 0 ? News.OPENED : News.REFUSED, refusal, 0)
                    .send(state.channels(), moment, orderer, refusal == 0 ? Standing.OPENED : Standing.NONE);
        }
    }

    /** The ordering feature has asked for a statement, after a refund of {@code amount} minor units. */
    @Message(value = 0x07EC, format = 4)
    record OrderedSettled(OrderCommand.SettleOrdered cause, long amount) implements OrderEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            state.channels().receive(cause.arrival());
            PaymentOrder.Settlement order = cause.order();
            Orderer orderer = order.back().orderer(order.id(), cause.arrival(), true);
            Optional<Payment> payment = order.id().orderedBy(cause.arrival(), state);
            if (payment.isPresent()) {
                state.orderers.put(orderer.withEmail(
                        state.orderers.find(orderer.id()).orElseThrow().email()));
            }
            if (amount > 0) {
                Refunds refunds = new Refunds(state, moment);
                String id = order.id().paymentId();
                Refund refund = new Refund(refunds.freeId(payment.orElseThrow(), order.refundId()), id, id, amount);
                if (order.payee().accountId().isEmpty()) {
                    refunds.begin(refund);
                } else {
                    refunds.beginTo(refund, order.payee());
                }
            }
            new PaymentOutcome(orderer.subject(), News.GIVEN_BACK, 0, amount)
                    .send(
                            state.channels(),
                            moment,
                            orderer,
                            payment.isPresent() ? orderer.standing(state) : Standing.NONE);
        }
    }

    /** A payment no longer names its buyer. */
    @Message(value = 0x07EF, format = 4)
    record BuyerErased(OrderCommand.EraseBuyer cause) implements OrderEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            state.channels().receive(cause.arrival());
            cause.id().orderedBy(cause.arrival(), state).ifPresent(payment -> {
                state.payments.put(payment.with(
                        new Payment.Buyer(PaymentOrder.ERASED, payment.buyer().returnUrl())));
                state.orderers.put(
                        state.orderers.find(payment.id()).orElseThrow().withEmail(""));
            });
        }
    }
}
