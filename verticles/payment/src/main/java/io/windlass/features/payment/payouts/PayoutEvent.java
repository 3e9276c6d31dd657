package io.windlass.features.payment.payouts;

import io.windlass.features.payment.provider.StripeRequest;
import io.windlass.features.payment.state.PaymentEvent;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.payment.state.StripeAnswer;
import io.windlass.features.payment.state.StripeTransfer;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/** Events of payouts. */
public sealed interface PayoutEvent extends PaymentEvent {

    /** The payout that the next event begins has a provider. */
    @Message(value = 0x07A8, format = 3)
    record PayoutRequested(PayoutCommand.RequestPayout cause) implements PayoutEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            state.books.open(cause.id().tenant(), cause.psp(state));
            new Payouts(state, moment).place(cause.id(), cause.psp(state), cause.isManual());
        }
    }

    /**
     * A payout began.
     *
     * @param amount minor units
     */
    @Message(value = 0x0789, version = 2, format = 2)
    record PayoutBegun(PayoutCommand.PayOut cause, long amount) implements PayoutEvent {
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

    /** A payout failed before it left, because the provider had taken its money back. */
    @Message(value = 0x07A9, format = 3)
    record PayoutStopped(PayoutCommand.EndPayout cause) implements PayoutEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            new Payouts(state, moment).stop(cause.id(), "the provider has taken the money back meanwhile");
        }
    }

    /** A payout without a Stripe transfer was completed. */
    @Message(value = 0x078B, format = 2)
    record PayoutEnded(PayoutCommand.EndPayout cause) implements PayoutEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            new Payouts(state, moment).end(cause.id(), Payout.Status.PAID);
        }
    }

    /** The ledger has a payout, so Stripe is asked to transfer it. */
    @Message(value = 0x0799, format = 2)
    record TransferRequested(PayoutCommand.EndPayout cause) implements PayoutEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            state.payouts.put(state.payouts.find(cause.id()).orElseThrow().unscheduled(Payout.Status.PROCESSING));
            StripeTransfer transfer = state.transfers.find(cause.id()).orElseThrow();
            long now = moment.timeNanos();
            state.transfers.put(transfer.with(new Retry(transfer.retry().attempts(), now, now), ""));
        }
    }

    /** Stripe made or refused a transfer, or is asked again. */
    @Message(value = 0x079A, format = 2)
    record PayoutNoted(PayoutCommand.NotePayout cause) implements PayoutEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            StripeTransfer transfer = state.transfers.find(cause.id()).orElseThrow();
            StripeAnswer answer = cause.answer();
            if (answer.isDone()) {
                new Payouts(state, moment).transferred(cause.id());
            } else if (answer.isRefused()) {
                state.transfers.put(transfer.with(transfer.retry().done(), answer.result()));
                new Payouts(state, moment).end(cause.id(), Payout.Status.FAILED);
            } else {
                state.transfers.put(
                        transfer.with(transfer.after(answer.isAbsent(), moment.timeNanos()), answer.result()));
            }
        }
    }

    /** Stripe lacks the available funds for a transfer, so its payout waits for an hour. */
    @Message(value = 0x07D6, format = 4)
    record PayoutDeferred(PayoutCommand.NotePayout cause) implements PayoutEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            StripeTransfer transfer = state.transfers.find(cause.id()).orElseThrow();
            Payout payout = state.payouts.find(cause.id()).orElseThrow();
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
    record TransferResumed(PayoutCommand.ResumeTransfer cause) implements PayoutEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            StripeTransfer transfer = state.transfers.find(cause.id()).orElseThrow();
            state.transfers.put(transfer.with(transfer.resumed(moment.timeNanos()), transfer.result()));
        }

        @Override
        public Answer answer(Payments state, Moment moment) {
            return Answer.done(state.payouts.find(cause.id()).orElseThrow().shown(state));
        }
    }

    /** A schedule has run; the next events begin its payout, if it has one. */
    @Message(value = 0x07C6, format = 4)
    record ScheduleRan(PayoutCommand.RunSchedule cause, Optional<String> refusal) implements PayoutEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            Seller seller = state.sellers.find(cause.id()).orElseThrow();
            state.sellers.put(seller.with(seller.schedule().map(one -> one.ran(refusal, moment.timeNanos()))));
        }
    }
}
