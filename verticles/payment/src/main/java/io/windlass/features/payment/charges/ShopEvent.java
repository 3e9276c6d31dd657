package io.windlass.features.payment.charges;

import io.windlass.features.payment.state.DelayedOrder;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentAction.ActionTaken;
import io.windlass.features.payment.state.PaymentDetails;
import io.windlass.features.payment.state.PaymentEvent;
import io.windlass.features.payment.state.PaymentOutcome;
import io.windlass.features.payment.state.PaymentSums;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.StripeSession;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.results.ComputedEvent;
import io.windlass.kernel.rule.Moment;

/** Events caused by shops. */
public sealed interface ShopEvent extends PaymentEvent {
    /** A payment was opened. */
    @Message(value = 0x0782, version = 2, format = 2)
    record PaymentOpened(ShopCommand.OpenPayment cause) implements ShopEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            Payment payment = cause.made(state, moment);
            state.payments.put(payment);
            PaymentSums.of(state).opened(state, moment);
            state.pages.put(new Payments.Page(cause.token(), cause.id()));
            state.risks.admit(payment);
            if (cause.isStripe()) {
                Retry first = Retry.now(moment.timeNanos());
                boolean waits = state.risks.reviews.contains(cause.id());
                state.sessions.put(StripeSession.of(cause.id(), waits ? first.done() : first));
            }
            state.books.place(payment);
            payment.orders()
                    .forEach(order -> state.places.put(new Order.Place(
                            new Order.Id(cause.id().tenant(), order.orderId()),
                            cause.id().paymentId())));
        }

        @Override
        public Answer answer(Payments state, Moment moment) {
            return Answer.created(state.shown(cause.made(state, moment), moment.position()));
        }
    }

    /** The payment that the last event of this frame opens has details. */
    @Message(value = 0x07A2, format = 3)
    record PaymentDescribed(ShopCommand.Opening opening, PaymentDetails details) implements ShopEvent {
        @Override
        public ShopCommand cause() {
            return new ShopCommand.DescribePayment(opening.command(), details);
        }

        @Override
        public void evolve(Payments state, Moment moment) {
            state.details.put(details);
        }
    }

    /** An unpaid payment was cancelled. */
    @Message(value = 0x0783, format = 2)
    record PaymentCancelled(ShopCommand.CancelPayment cause) implements ShopEvent, ActionTaken {
        @Override
        public void compute(Payments state, Moment moment) {
            state.cancel(state.payment(cause.id()), moment);
            state.tell(cause.id(), PaymentOutcome.News.ENDED, moment);
        }
    }

    /** An order has reached its buyer: the seller can be paid. */
    @Message(value = 0x0788, format = 2)
    record OrderDelivered(ShopCommand.DeliverOrder cause) implements ShopEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            Payment payment = payment(state);
            SalePostings.of(state, payment, moment)
                    .deliver(payment.order(cause.id().orderId()).orElseThrow());
        }

        private Payment payment(Payments state) {
            return state.payment(state.places.get(cause.id()).payment());
        }

        @Override
        public Answer answer(Payments state, Moment moment) {
            return Answer.done(delivery(state, payment(state), cause.id()));
        }
    }

    /** The rest of a delayed order has become payable. */
    @Message(value = 0x07DA, format = 5)
    record DelayEnded(ShopCommand.EndDelay cause) implements ShopEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            Payment payment = state.payment(cause.id().payment());
            int rate = state.books.delays.get(cause.id()).rate();
            state.books.delays.remove(cause.id());
            SalePostings.of(state, payment, moment)
                    .makePayable(payment.order(cause.id().orderId()).orElseThrow(), rate);
        }

        @Override
        public Answer answer(Payments state, Moment moment) {
            return state.answer(cause.id().payment(), moment);
        }
    }

    /** A delivered order. */
    record Delivery(
            Order.Id id,

            @Property(value = "Its payment.", example = "p-1")
            String paymentId,

            @Property(value = "The seller.", example = "s1") String sellerId,

            @Property(value = "DELIVERED, REFUNDED, DISPUTED or CHARGED_BACK.", example = "DELIVERED")
            String status,

            @Property(value = "The amount.", example = "30.00")
            String amount,

            @Property(value = "The fee on the unrefunded part.", example = "0.75")
            String fee)
            implements RecordDocument {}

    /** The answer for a delivered order. */
    static Delivery delivery(Payments state, Payment payment, Order.Id id) {
        Order order =
                DelayedOrder.after(state, payment, payment.order(id.orderId()).orElseThrow());
        return new Delivery(
                id,
                payment.id().paymentId(),
                order.sellerId(),
                order.status(
                        true,
                        state.books
                                .standing(payment)
                                .share(payment.orderIds().indexOf(id.orderId()))
                                .claims()),
                payment.money().format(order.amount()),
                payment.money().format(order.fee()));
    }

    /**
     * The next event opens a tenant's first payment at a provider that is higher than its others.
     */
    @Message(value = 0x07A3, format = 3)
    record ProviderFirstUsed(ShopCommand.Opening opening) implements ShopEvent {
        @Override
        public ShopCommand.OpenPayment cause() {
            return opening.command();
        }

        @Override
        public void evolve(Payments state, Moment moment) {
            state.books.open(opening.id().tenant(), cause().psp());
        }
    }
}
