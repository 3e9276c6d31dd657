package io.windlass.features.payment.orders;

import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.PaymentOutcome;
import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelCommand;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.function.IntFunction;

/** Commands that other features send over channels. */
public sealed interface OrderCommand extends PaymentCommand, ChannelCommand<Payments> {

    @Override
    default boolean isFreeing() {
        return true;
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

    /** Opens a payment unless a live tenant would get test money. */
    @Message(value = 0x0768, format = 4)
    record OrderCheckout(Arrival arrival, PaymentOrder order, String description, String email)
            implements OrderCommand {
        @Override
        public Outcome<Payments> decideNext(Payments state, Moment moment) {
            int tenant = order.id().tenant();
            IntFunction<Event<Payments>> first = refusal -> new OrderEvent.CheckoutOrdered(this, refusal);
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
                    : new OrderOpening(order).decide(state, moment, first);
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
            PaymentOutcome.Standing standing = state.orderers.get(payment.id()).standing(state);
            if (order.total() < 0) {
                return -Math.min(-order.total(), standing.owed());
            }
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
