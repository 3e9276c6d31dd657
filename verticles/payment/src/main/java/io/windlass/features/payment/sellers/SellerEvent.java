package io.windlass.features.payment.sellers;

import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.PaymentEvent;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.PayoutSchedule;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.payment.state.StripeTransfer;
import io.windlass.features.wallet.orders.AccountOrder;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.results.ComputedEvent;
import io.windlass.kernel.rule.DeferringEvent;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Events of sellers. */
public sealed interface SellerEvent extends PaymentEvent {
    /**
     * A seller was added or changed.
     *
     * @param isNew whether the event creates it
     */
    @Message(value = 0x0781, version = 2, format = 2)
    record SellerPut(SellerCommand.PutSeller cause, boolean isNew)
            implements SellerEvent, DeferringEvent<Payments>, ComputedEvent<Payments> {
        @Override
        public BooleanSupplier awaited(Payments committed, Moment moment) {
            return AccountOrder.opened(committed.channels(), moment.partition());
        }

        @Override
        public void compute(Payments state, Moment moment) {
            if (!cause.stripeAccount().equals(StripeTransfer.destination(state, cause.id()))) {
                state.destinations.put(new StripeTransfer.Destination(cause.id(), cause.stripeAccount()));
            }
            Seller seller = cause.seller();
            if (isNew) {
                state.ledger.open(seller.id().tenant(), Ledger.accounts(seller), seller.money(), moment);
                state.sellers.put(seller);
                if (state.ledger.isAtomic() && state.accounts.isBookable(seller)) {
                    state.accounts.adopt(seller, moment);
                }
            } else {
                Seller before = state.seller(cause.id());
                state.sellers.put(before.withTerms(
                        cause.name(),
                        cause.fee(),
                        Optional.of(before.frozenFee().orElse(before.fee()))));
            }
        }

        @Override
        public Answer answer(Payments state, Moment moment) {
            Seller.Shown shown = cause.seller()
                    .with(state.sellers.find(cause.id()).flatMap(Seller::schedule))
                    .withOlderTerms(state.sellers
                            .find(cause.id())
                            .filter(Seller::hasOlderTerms)
                            .isPresent())
                    .shown(cause.stripeAccount(), state.closedSellers.contains(cause.id()));
            return isNew ? Answer.created(shown) : Answer.done(shown);
        }
    }

    /** A seller was closed or opened again. */
    @Message(value = 0x07B5, format = 3)
    record SellerClosed(SellerCommand.CloseSeller cause) implements SellerEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            if (cause.isClosed()) {
                state.closedSellers.put(new Seller.Closed(cause.id()));
            } else {
                state.closedSellers.remove(cause.id());
            }
        }

        @Override
        public Answer answer(Payments state, Moment moment) {
            return Answer.done(
                    state.seller(cause.id()).shown(StripeTransfer.destination(state, cause.id()), cause.isClosed()));
        }
    }

    /** A seller has another schedule. Earlier deliveries keep their delay. */
    @Message(value = 0x07C3, format = 4)
    record PayoutsScheduled(SellerCommand.SchedulePayouts cause) implements SellerEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            Seller seller = state.seller(cause.id());
            List<PayoutSchedule.Delayed> delayed =
                    seller.schedule().map(PayoutSchedule::delayed).orElse(seller.paused());
            state.sellers.put(seller.with(delayed, seller.debtSinceNanos())
                    .with(
                            cause.wanted()
                                    .map(timing -> new PayoutSchedule(
                                            timing, timing.after(moment.timeNanos()), delayed, Optional.empty())),
                            0));
        }

        @Override
        public Answer answer(Payments state, Moment moment) {
            return Answer.done(Seller.find(state, cause.id()).orElseThrow());
        }
    }

    /** A seller has other terms. */
    @Message(value = 0x07E1, format = Ledger.FORMAT)
    record TermsSet(SellerCommand.SetTerms cause) implements SellerEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            state.sellers.put(state.seller(cause.id()).withOlderTerms(cause.isOlder()));
        }

        @Override
        public Answer answer(Payments state, Moment moment) {
            return Answer.done(Seller.find(state, cause.id()).orElseThrow());
        }
    }
}
