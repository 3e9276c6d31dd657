package io.windlass.features.payment.orders;

import io.windlass.features.payment.charges.ShopCommand;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.sellers.SellerCommand;
import io.windlass.features.payment.sellers.SellerEvent;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.PaymentOutcome;
import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Seller;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelCommand;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/** Commands that other features send over channels. */
public sealed interface OrderCommand extends PaymentCommand, ChannelCommand<Payments> {

    @Override
    default boolean isFreeing() {
        return true;
    }

    /** Opens a payment, and adds its seller unless there is one. */
    @Message(value = 0x0714, format = 2)
    record OrderPayment(Arrival arrival, PaymentOrder order) implements OrderCommand {
        @Override
        public Outcome<Payments> decideNext(Payments state, Moment moment) {
            return open(state, moment, refusal -> new OrderEvent.PaymentOrdered(this, refusal));
        }

        /** {@code first} makes the first event from the rejection number. */
        private Outcome<Payments> open(Payments state, Moment moment, IntFunction<OrderEvent> first) {
            Seller.Id id = new Seller.Id(order.id().tenant(), order.payee().sellerId());
            SellerCommand.PutSeller put =
                    new SellerCommand.PutSeller(id, order.payee().name(), order.money(), 0, "");
            Optional<Seller> known = state.sellers.find(id);
            Seller seller = known.orElseGet(put::seller);
            ShopCommand.OpenPayment opening = opening();
            Outcome<Payments> outcome = opening.decide(state, moment, Optional.of(seller));
            if (outcome instanceof Outcome.Answered<Payments> answered) {
                return Outcome.logged(first.apply(refusal(answered)));
            }
            List<Event<Payments>> events = new ArrayList<>();
            events.add(first.apply(0));
            if (known.isEmpty()) {
                events.add(new SellerEvent.SellerPut(put, true));
            }
            events.addAll(((Outcome.Logged<Payments>) outcome).events());
            return new Outcome.Logged<>(List.copyOf(events));
        }

        private ShopCommand.OpenPayment opening() {
            return new ShopCommand.OpenPayment(
                    order.id().payment(),
                    new Payment.Buyer(order.payer().buyer(), order.payer().returnUrl()),
                    List.of(new Order.Wanted(
                            order.id().paymentId(),
                            order.payee().sellerId(),
                            order.money().format(order.amount()),
                            order.money().code())),
                    order.ticket().token(),
                    order.ticket().secret(),
                    order.ticket().isStripe());
        }

        /** The rejection number. An existing payment is a conflict, because its token differs. */
        private static int refusal(Outcome.Answered<Payments> answered) {
            if (answered.answer() instanceof Rejected rejected) {
                return rejected.rejection().number();
            }
            return answered.answer() instanceof Answer.Accepted
                    ? PaymentRejection.PAYMENT_EXISTS_DIFFERENT.number()
                    : PaymentRejection.AMOUNT_TOO_LARGE.number();
        }
    }

    /** Ends a payment that the same feature has ordered. */
    @Message(value = 0x0715, format = 2)
    record EndPayment(Arrival arrival, PaymentOrder.Back back, PaymentOrder.Id id, String refundId, long amount)
            implements OrderCommand {
        @Override
        public Outcome<Payments> decideNext(Payments state, Moment moment) {
            return Outcome.logged(new OrderEvent.PaymentEnded(this, given(state)));
        }

        private long given(Payments state) {
            return payment(state)
                    .filter(Payment::isPaid)
                    .map(paid -> Math.min(amount, state.books.standing(paid).refundable(paid, 0)))
                    .orElse(0L);
        }

        /** The payment, if the sender of this command ordered it. */
        Optional<Payment> payment(Payments state) {
            return id.orderedBy(arrival, state);
        }
    }

    /** Cancels a payment that the same feature has ordered, unless it has ended. */
    @Message(value = 0x072D, format = 3)
    record WithdrawPayment(Arrival arrival, PaymentOrder.Id id) implements OrderCommand {
        @Override
        public Outcome<Payments> decideNext(Payments state, Moment moment) {
            return Outcome.logged(new OrderEvent.PaymentWithdrawn(this));
        }
    }

    /** Makes the money of a payment that the same feature has ordered payable to its seller. */
    @Message(value = 0x072E, format = 3)
    record ReleasePayment(Arrival arrival, PaymentOrder.Id id) implements OrderCommand {
        @Override
        public Outcome<Payments> decideNext(Payments state, Moment moment) {
            return Outcome.logged(new OrderEvent.PaymentReleased(this));
        }
    }

    /** Opens a payment as {@link OrderPayment} does, unless a live tenant would get test money. */
    @Message(value = 0x0768, format = 4)
    record OrderCheckout(Arrival arrival, PaymentOrder order, String description, String email)
            implements OrderCommand {
        @Override
        public Outcome<Payments> decideNext(Payments state, Moment moment) {
            int tenant = order.id().tenant();
            IntFunction<OrderEvent> first = refusal -> new OrderEvent.CheckoutOrdered(this, refusal);
            Psp psp = state.stripe.psp(
                    tenant, Psp.ofSecret(order.ticket().secret()).orElse(Psp.NONE));
            if (state.books.main(tenant).isLive() && !psp.isLive()) {
                return Outcome.logged(first.apply(PaymentRejection.PROVIDER_NOT_LIVE.number()));
            }
            return state.risks
                            .rules
                            .find(tenant)
                            .filter(rules -> rules.blocks(email))
                            .isPresent()
                    ? Outcome.logged(first.apply(PaymentRejection.RISK_REJECTED.number()))
                    : new OrderPayment(arrival, order).open(state, moment, first);
        }
    }

    /** See {@link PaymentOrder.Settlement}. */
    @Message(value = 0x076B, format = 4)
    record SettleOrdered(Arrival arrival, PaymentOrder.Settlement order) implements OrderCommand {
        @Override
        public Outcome<Payments> decideNext(Payments state, Moment moment) {
            long refund = order.id()
                    .orderedBy(arrival, state)
                    .map(payment -> refund(state, payment))
                    .orElse(0L);
            return Outcome.logged(new OrderEvent.OrderedSettled(this, refund));
        }

        private long refund(Payments state, Payment payment) {
            PaymentOutcome.Standing standing =
                    state.orderers.find(payment.id()).orElseThrow().standing(state);
            long refundable = state.books.standing(payment).refundable(payment, 0);
            return standing.phase() == PaymentOutcome.Phase.PAID
                    ? Math.max(0, Math.min(order.total() - standing.gone(), refundable))
                    : 0;
        }
    }

    /** Erases the buyer of a payment that the same feature has ordered. */
    @Message(value = 0x076E, format = 4)
    record EraseBuyer(Arrival arrival, PaymentOrder.Id id) implements OrderCommand {
        @Override
        public Outcome<Payments> decideNext(Payments state, Moment moment) {
            return Outcome.logged(new OrderEvent.BuyerErased(this));
        }
    }
}
