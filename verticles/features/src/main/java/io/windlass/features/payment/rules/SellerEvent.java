package io.windlass.features.payment.rules;

import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.PaymentEvent;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.Payouts;
import io.windlass.features.payment.state.PendingTransfer;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.payment.state.StripeTransfer;
import io.windlass.features.wallet.orders.AccountOrder;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.DeferringEvent;
import io.windlass.kernel.rule.Moment;
import java.util.function.BooleanSupplier;

/** Events of sellers and payouts. */
public sealed interface SellerEvent extends PaymentEvent {
    /**
     * A seller was added or changed.
     *
     * @param isNew whether the event creates it
     */
    @Message(value = 0x0781, version = 2, format = 2)
    record SellerPut(SellerCommand.PutSeller cause, boolean isNew) implements SellerEvent, DeferringEvent<Payments> {
        @Override
        public BooleanSupplier awaited(Payments committed, Moment moment) {
            return AccountOrder.opened(committed.channels(), moment.partition());
        }

        @Override
        public void evolve(Payments state, Moment moment) {
            if (!cause.stripeAccount().equals(StripeTransfer.destination(state, cause.id()))) {
                state.destinations.put(new StripeTransfer.Destination(cause.id(), cause.stripeAccount()));
            }
            Seller seller = cause.seller();
            if (isNew) {
                state.ledger.open(seller.id().tenant(), Ledger.accounts(seller), seller.money(), moment);
                state.sellers.put(seller);
            } else {
                Seller before = state.sellers.find(cause.id()).orElseThrow();
                state.sellers.put(seller.plus(before.pending(), before.payable(), before.paidOut()));
            }
        }

        @Override
        public Answer answer(Payments state, Moment moment) {
            Seller.Shown shown = cause.seller().shown(cause.stripeAccount(), state.closedSellers.contains(cause.id()));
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
            return Answer.done(state.sellers
                    .find(cause.id())
                    .orElseThrow()
                    .shown(StripeTransfer.destination(state, cause.id()), cause.isClosed()));
        }
    }

    /**
     * A payout began.
     *
     * @param amount minor units
     */
    @Message(value = 0x0789, version = 2, format = 2)
    record PayoutBegun(SellerCommand.PayOut cause, long amount) implements SellerEvent {
        private static final long BANK_NANOS = 1_000_000_000L;

        @Override
        public void evolve(Payments state, Moment moment) {
            new Payouts(state, moment).begin(payout(moment), cause.isStripe());
        }

        private Payout payout(Moment moment) {
            return new Payout(
                    cause.id(),
                    cause.sellerId(),
                    amount,
                    Payout.Status.PROCESSING,
                    moment.timeNanos() + BANK_NANOS,
                    moment.sequence());
        }

        @Override
        public Answer answer(Payments state, Moment moment) {
            return Answer.created(payout(moment).shown(state));
        }
    }

    /** The payout that the next event begins has a provider. */
    @Message(value = 0x07A8, format = 3)
    record PayoutRequested(SellerCommand.RequestPayout cause) implements SellerEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            state.books.open(cause.id().tenant(), cause.psp(state));
            new Payouts(state, moment).place(cause.id(), cause.psp(state), cause.isManual());
        }
    }

    /** A payout failed before it left, because the provider had taken its money back. */
    @Message(value = 0x07A9, format = 3)
    record PayoutStopped(SellerCommand.EndPayout cause) implements SellerEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            new Payouts(state, moment).stop(cause.id());
        }
    }

    /** A payout without a Stripe transfer was completed. */
    @Message(value = 0x078B, format = 2)
    record PayoutEnded(SellerCommand.EndPayout cause) implements SellerEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            new Payouts(state, moment).end(cause.id(), Payout.Status.PAID);
        }
    }

    /** A transfer that the wallet has refused is ordered again. */
    @Message(value = 0x078D, format = 2)
    record PostedAgain(SellerCommand.PostAgain cause) implements SellerEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            PendingTransfer posting = state.postings.find(cause.id()).orElseThrow();
            Retry waiting =
                    new Retry(posting.retry().attempts(), posting.retry().firstNanos(), Retry.NEVER);
            state.ledger.send(posting.with(waiting), moment);
        }
    }
}
