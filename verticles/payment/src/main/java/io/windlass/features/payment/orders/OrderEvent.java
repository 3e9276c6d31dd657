package io.windlass.features.payment.orders;

import io.windlass.features.payment.charges.SalePostings;
import io.windlass.features.payment.claims.DebtEndings;
import io.windlass.features.payment.refunds.Refunds;
import io.windlass.features.payment.state.Orderer;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentDetails;
import io.windlass.features.payment.state.PaymentEvent;
import io.windlass.features.payment.state.PaymentOutcome;
import io.windlass.features.payment.state.PaymentOutcome.News;
import io.windlass.features.payment.state.PaymentOutcome.Standing;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Purpose;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.wallet.orders.Labels;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.results.ComputedEvent;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/** Events caused by other features. */
public sealed interface OrderEvent extends PaymentEvent {

    /** The ordering feature has withdrawn its payment. */
    @Message(value = 0x07B3, format = 3)
    record PaymentWithdrawn(OrderCommand.WithdrawPayment cause) implements OrderEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            state.channels().receive(cause.arrival());
            cause.id().orderedBy(cause.arrival(), state).filter(Payment::isOpen).ifPresent(payment -> {
                state.cancel(payment, moment);
                state.tell(payment.id(), News.ENDED, moment);
            });
        }
    }

    /** The ordering feature has delivered what was paid for. */
    @Message(value = 0x07B4, format = 3)
    record PaymentReleased(OrderCommand.ReleasePayment cause) implements OrderEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            state.channels().receive(cause.arrival());
            cause.id()
                    .orderedBy(cause.arrival(), state)
                    .filter(payment ->
                            payment.isPaid() && !payment.orders().get(0).isDelivered())
                    .ifPresent(payment -> SalePostings.of(state, payment, moment)
                            .deliver(payment.orders().get(0)));
        }
    }

    /** A feature has ordered a payment. The last event of its frame opens it, if the rejection number is 0. */
    @Message(value = 0x07E9, format = 4)
    record CheckoutOrdered(OrderCommand.OrderCheckout cause, int refusal)
            implements OrderEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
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

    /**
     * The ordering feature has asked for a statement, after a refund of {@code amount} minor units. A negative amount
     * is that of the failed refunds that it has given up.
     */
    @Message(value = 0x07EC, format = 4)
    record OrderedSettled(OrderCommand.SettleOrdered cause, long amount)
            implements OrderEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            state.channels().receive(cause.arrival());
            PaymentOrder.Settlement order = cause.order();
            Orderer orderer = order.back().orderer(order.id(), cause.arrival(), true);
            Optional<Payment> payment = order.id().orderedBy(cause.arrival(), state);
            if (payment.isPresent()) {
                state.orderers.put(
                        orderer.withEmail(state.orderers.get(orderer.id()).email()));
            }
            if (amount > 0) {
                Refunds refunds = Refunds.of(state, moment);
                String id = order.id().paymentId();
                Refund refund = new Refund(refunds.freeId(payment.orElseThrow(), order.refundId()), id, id, amount);
                if (order.payee().accountId().isEmpty()) {
                    refunds.beginPromised(refund);
                } else {
                    refunds.beginTo(refund, order.payee());
                }
            } else if (amount < 0) {
                new DebtEndings(state, orderer.id(), Purpose.of("cancelled refund", payment.orElseThrow()), moment)
                        .giveBack(0, -amount);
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
                state.orderers.put(state.orderers.get(payment.id()).withEmail(""));
            });
        }
    }
}
