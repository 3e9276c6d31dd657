package io.windlass.features.payment.payouts;

import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.provider.StripeRequest;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.PaymentEvent;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.PayoutSchedule;
import io.windlass.features.payment.state.Purpose;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.payment.state.StripeAnswer;
import io.windlass.features.payment.state.StripeTransfer;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.results.ComputedEvent;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/** Events of payouts. */
public sealed interface PayoutEvent extends PaymentEvent {

    /** The payout that the next event begins has a provider. */
    @Message(value = 0x07A8, format = 3)
    record PayoutRequested(PayoutCommand.RequestPayout cause) implements PayoutEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            Psp psp = cause.psp(state);
            state.books.open(cause.id().tenant(), psp);
            Payouts.of(state, moment).place(cause.id(), psp, cause.isManual());
        }
    }

    /**
     * A payout began.
     *
     * @param amount minor units
     */
    @Message(value = 0x0789, version = 2, format = 2)
    record PayoutBegun(PayoutCommand.PayOut cause, long amount) implements PayoutEvent, ComputedEvent<Payments> {
        private static final long BANK_NANOS = 1_000_000_000L;

        @Override
        public void compute(Payments state, Moment moment) {
            Payouts.of(state, moment).begin(payout(moment), cause.isStripe());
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

    /** A payout failed before it left, because it had lost its cover or its destination. */
    @Message(value = 0x07A9, format = 3)
    record PayoutStopped(PayoutCommand.EndPayout cause) implements PayoutEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            String reason = state.payouts.get(cause.id()).obstacle(state).orElseThrow();
            Payouts.of(state, moment).cancel(cause.id(), reason);
            Payouts.of(state, moment).reschedule(cause.id(), reason, 0);
        }
    }

    /** A client has cancelled a payout that waited. */
    @Message(value = 0x07D9, format = 5)
    record PayoutCancelled(PayoutCommand.CancelPayout cause) implements PayoutEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            Payouts.of(state, moment).cancel(cause.id(), "cancelled");
        }

        @Override
        public Answer answer(Payments state, Moment moment) {
            return Answer.done(state.payouts.get(cause.id()).shown(state));
        }
    }

    /** A client has ended a payout with a reason; its money is payable again. */
    @Message(value = 0x07DD, format = Ledger.FORMAT)
    record PayoutReturned(PayoutCommand.ReturnPayout cause) implements PayoutEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            String step = state.payouts.get(cause.id()).isWaiting() ? "cancelled: " : "returned: ";
            Payouts.of(state, moment).cancel(cause.id(), step + cause.reason());
        }

        @Override
        public Answer answer(Payments state, Moment moment) {
            return Answer.done(state.payouts.get(cause.id()).shown(state));
        }
    }

    /** A payout without a Stripe transfer was completed. */
    @Message(value = 0x078B, format = 2)
    record PayoutEnded(PayoutCommand.EndPayout cause) implements PayoutEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            Payouts.of(state, moment).end(cause.id(), Payout.Status.PAID);
        }
    }

    /** The ledger has a payout, so Stripe is asked to transfer it. */
    @Message(value = 0x0799, format = 2)
    record TransferRequested(PayoutCommand.EndPayout cause) implements PayoutEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            Payouts.of(state, moment).send(state.payouts.get(cause.id()));
        }
    }

    /** Stripe made or refused a transfer, or is asked again. */
    @Message(value = 0x079A, format = 2)
    record PayoutNoted(PayoutCommand.NotePayout cause) implements PayoutEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            StripeTransfer transfer = state.transfers.get(cause.id());
            StripeAnswer answer = cause.answer();
            if (answer.isDone()) {
                Payouts.of(state, moment).transferred(cause.id());
            } else if (answer.isRefused()) {
                Payouts.of(state, moment).stop(cause.id(), answer.result());
            } else {
                state.transfers.put(
                        transfer.with(transfer.after(answer.isAbsent(), moment.timeNanos()), answer.result()));
            }
        }
    }

    /** Stripe lacks the available funds for a transfer, so its payout waits for an hour. */
    @Message(value = 0x07D6, format = 4)
    record PayoutDeferred(PayoutCommand.NotePayout cause) implements PayoutEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            state.stripe.checkFunds(cause.id(), moment);
            StripeTransfer transfer = state.transfers.get(cause.id());
            Payout payout = state.payouts.get(cause.id());
            state.transfers.put(new StripeTransfer(
                    cause.id(),
                    transfer.destination(),
                    transfer.retry().done(),
                    cause.answer().result(),
                    transfer.deferrals() + 1));
            state.payouts.put(new Payout(
                    cause.id(),
                    payout.sellerId(),
                    payout.amount(),
                    payout.status(),
                    moment.timeNanos() + StripeRequest.LATE_PAUSE_NANOS,
                    payout.sequence()));
        }
    }

    /** A client repeated a payout whose transfer was given up. */
    @Message(value = 0x079B, format = 2)
    record TransferResumed(PayoutCommand.ResumeTransfer cause) implements PayoutEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            StripeTransfer transfer = state.transfers.get(cause.id());
            state.transfers.put(transfer.with(transfer.resumed(moment.timeNanos()), transfer.result()));
        }

        @Override
        public Answer answer(Payments state, Moment moment) {
            return Answer.done(state.payouts.get(cause.id()).shown(state));
        }
    }

    /** A schedule has run; the next events begin its payout, if it has one. */
    @Message(value = 0x07C6, format = 4)
    record ScheduleRan(PayoutCommand.RunSchedule cause, Optional<String> refusal)
            implements PayoutEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            Seller seller = state.seller(cause.id());
            Optional<PayoutSchedule> next = seller.schedule().map(one -> one.ran(refusal, moment.timeNanos()));
            state.sellers.put(
                    cause.amount(state, seller, moment.timeNanos()) > 0
                            ? seller.with(next).unpaidSince(moment.timeNanos())
                            : seller.with(next, 0));
        }
    }

    /** The operator bears a seller's debt of {@code amount} minor units. */
    @Message(value = 0x07DC, format = 5)
    record DebtWrittenOff(PayoutCommand.WriteOffDebt cause, Psp psp, long amount)
            implements PayoutEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            state.books.balances.put(state.books.balance(cause.id(), psp).writtenOffAt(moment.timeNanos()));
            Payouts.of(state, moment)
                    .writeOff(cause.id(), psp, amount, Purpose.of("debt written off", "reason", cause.reason()));
        }

        @Override
        public Answer answer(Payments state, Moment moment) {
            return Answer.done(Seller.find(state, cause.id()).orElseThrow());
        }
    }
}
