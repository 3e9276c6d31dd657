package io.windlass.features.payment.rules;

import io.windlass.features.payment.state.Income;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payment.Status;
import io.windlass.features.payment.state.PaymentEvent;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.Payouts;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.payment.state.Refunds;
import io.windlass.features.payment.state.StripeRequest;
import io.windlass.features.payment.state.StripeSession;
import io.windlass.features.payment.state.StripeSession.Refunding;
import io.windlass.features.payment.state.StripeSession.Step;
import io.windlass.features.payment.state.StripeTransfer;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/** Events of sessions, refunds and transfers at Stripe. */
public sealed interface StripeEvent extends PaymentEvent {
    /**
     * A request or a webhook reported on a session. A charge is booked whatever the payment's
     * status.
     */
    @Message(value = 0x0792, version = 2, format = 2)
    record SessionNoted(StripeCommand.NoteSession cause) implements StripeEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            Payment payment = state.payments.find(cause.id()).orElseThrow();
            StripeSession session =
                    state.sessions.find(cause.id()).orElseThrow().with(cause.news());
            state.stripe.index(session, moment);
            if (cause.news().isPaid()) {
                state.sessions.put(session.with(Step.WATCH, session.retry().done()));
                new Income(state, payment, moment).take("paid");
            } else if (cause.news().isExpired()) {
                state.sessions.put(session.with(Step.WATCH, session.retry().done()));
                state.fail(payment, reasonOr("not paid in time"), moment);
            } else {
                ask(state, payment, moment, session);
            }
        }

        /**
         * Schedules the next request. A refused creation fails the payment: no buyer saw its page.
         */
        private void ask(Payments state, Payment payment, Moment moment, StripeSession session) {
            long now = moment.timeNanos();
            boolean isNone = cause.isRefused() && session.sessionId().isEmpty();
            // The debit of a payment that has ended may still succeed, and must then be refunded.
            boolean isLate = !payment.isOpen() && !session.intent().isEmpty();
            boolean isDebit = state.books.isOpen(payment.id().tenant())
                    && (cause.news().isComplete() || payment.status() == Status.PROCESSING || isLate);
            Retry again = isDebit ? StripeRequest.patiently(session.retry(), now) : session.again(payment, now);
            Retry next = isNone ? session.retry().done() : again;
            state.sessions.put(session.with(nextStep(session, payment), next));
            if (isNone) {
                state.fail(payment, reasonOr("Stripe has refused it"), moment);
            } else if (next.isOver() && payment.isOpen()) {
                state.payments.put(payment.with(
                        Status.UNKNOWN,
                        now,
                        reasonOr("Stripe does not explain it"),
                        payment.retry().done()));
            } else if (cause.news().isComplete()
                    && (payment.status() == Status.REQUIRES_ACTION
                            || (isDebit && payment.status() == Status.UNKNOWN))) {
                state.payments.put(
                        payment.with(Status.PROCESSING, new Payment.Attempt(now, "debit started", next.nextNanos())));
            } else if (!cause.reason().isEmpty()) {
                state.payments.put(
                        payment.with(payment.status(), new Payment.Attempt(now, cause.reason(), next.nextNanos())));
            }
        }

        private String reasonOr(String usual) {
            return cause.reason().isEmpty() ? usual : cause.reason();
        }

        /** Expires the session of an ended payment, or reads it if Stripe refused the expiry. */
        private Step nextStep(StripeSession session, Payment payment) {
            if (session.sessionId().isEmpty()) {
                return Step.CREATE;
            }
            boolean hasRefusedEnd = session.step() == Step.EXPIRE && cause.isRefused();
            return payment.isOpen() || hasRefusedEnd ? Step.WATCH : Step.EXPIRE;
        }
    }

    /** Stripe made a refund, or is asked again. */
    @Message(value = 0x0793, version = 2, format = 2)
    record RefundNoted(StripeCommand.NoteRefund cause) implements StripeEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            Refund refund = state.refunds.find(cause.id()).orElseThrow();
            if (cause.isDone()) {
                new Refunds(state, moment).succeed(refund);
                return;
            }
            Refunding open = state.refunding.find(cause.id()).orElseThrow();
            Retry next = state.books.standing(refund).providerId().isEmpty()
                    ? open.after(cause.isAbsent(), moment.timeNanos())
                    : StripeRequest.patiently(open.retry(), moment.timeNanos());
            state.refunding.put(new Refunding(cause.id(), next, cause.result()));
        }
    }

    /**
     * Stripe is asked again for a refund that was given up.
     *
     * @param amount minor units
     */
    @Message(value = 0x0794, format = 2)
    record RefundAskedAgain(RefundOrder cause, long amount) implements StripeEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            Refunding refunding = state.refunding.find(cause.id()).orElseThrow();
            state.refunding.put(new Refunding(cause.id(), refunding.resumed(moment.timeNanos()), refunding.result()));
        }

        @Override
        public Answer answer(Payments state, Moment moment) {
            return Answer.done(state.refunds.find(cause.id()).orElseThrow().shown(state));
        }
    }

    /** The ledger has a payout, so Stripe is asked to transfer it. */
    @Message(value = 0x0799, format = 2)
    record TransferRequested(SellerCommand.EndPayout cause) implements StripeEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            state.payouts.put(state.payouts.find(cause.id()).orElseThrow().unscheduled(Payout.Status.PROCESSING));
            state.transfers.put(state.transfers.find(cause.id()).orElseThrow().with(Retry.now(moment.timeNanos()), ""));
        }
    }

    /** Stripe made or refused a transfer, or is asked again. */
    @Message(value = 0x079A, format = 2)
    record PayoutNoted(StripeCommand.NotePayout cause) implements StripeEvent {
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

    /** A client repeated a payout whose transfer was given up. */
    @Message(value = 0x079B, format = 2)
    record TransferResumed(StripeCommand.ResumeTransfer cause) implements StripeEvent {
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
}
