package io.windlass.features.payment.reports;

import io.windlass.features.payment.charges.SalePostings;
import io.windlass.features.payment.payouts.Payouts;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.provider.StripeRequest;
import io.windlass.features.payment.state.FeedProgress;
import io.windlass.features.payment.state.FundsCheck;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payment.Status;
import io.windlass.features.payment.state.PaymentEvent;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.StripeSession;
import io.windlass.features.payment.state.StripeSession.Step;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.results.ComputedEvent;
import io.windlass.kernel.rule.Moment;

/** Events of sessions and funds at Stripe. */
public sealed interface StripeEvent extends PaymentEvent {
    /**
     * A request or a webhook reported on a session. A charge is booked whatever the payment's
     * status.
     */
    @Message(value = 0x0792, version = 2, format = 2)
    record SessionNoted(StripeCommand.NoteSession cause) implements StripeEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            Payment payment = state.payment(cause.id());
            StripeSession session = state.sessions.get(cause.id()).with(cause.news());
            state.stripe.index(session, moment);
            if (cause.news().isPaid()) {
                state.sessions.put(session.with(Step.WATCH, session.retry().done()));
                SalePostings.of(state, payment, moment).take("paid");
                state.entries
                        .progress
                        .find(state.stripe.feed(cause.id()))
                        .ifPresent(one ->
                                state.entries.progress.put(one.withWebhooks(cause.attempt() == StripeCommand.MESSAGE)));
            } else if (cause.news().isExpired()) {
                state.sessions.put(session.with(Step.WATCH, session.retry().done()));
                state.fail(payment, reasonOr("not paid in time"), moment);
            } else if (cause.attempt() == StripeCommand.MESSAGE && !cause.news().isComplete()) {
                state.sessions.put(session);
                state.askStripe(cause.id(), Step.WATCH, moment);
            } else {
                ask(state, payment, moment, session);
            }
            new Matching(state, state.stripe.feed(cause.id()), moment).revisit(session);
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
            if (again.isOver() && cause.isAnswered() && !cause.news().intent().isEmpty() && state.ledger.isAtomic()) {
                // A voucher can be paid for days.
                again = StripeRequest.patiently(session.retry(), now);
            }
            long expiry = payment.checkout().expiresAtNanos();
            if (!session.sessionId().isEmpty()
                    && payment.isOpen()
                    && !isDebit
                    && again.nextNanos() < expiry
                    && isReported(state)) {
                again = new Retry(again.attempts(), again.firstNanos(), expiry);
            }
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
                state.tellStanding(payment.id(), moment);
            } else if (!cause.reason().isEmpty()) {
                state.payments.put(
                        payment.with(payment.status(), new Payment.Attempt(now, cause.reason(), next.nextNanos())));
            }
        }

        /** Whether a webhook will report the charge, or else the feed, so that an open page needs no polls. */
        private boolean isReported(Payments state) {
            StripeFeed.Id id = state.stripe.feed(cause.id());
            return state.entries
                            .progress
                            .find(id)
                            .filter(FeedProgress::hasWebhooks)
                            .isPresent()
                    && state.stripe.feeds.get(id).result().isEmpty()
                    && state.entries.linked(cause.id()).isEmpty();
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

    /** The account of a waiting payout was checked. An obstacle fails the payout, unless it has left meanwhile. */
    @Message(value = 0x07E5, format = 5)
    record FundsNoted(StripeCommand.NoteFunds cause) implements StripeEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            Payout.Id id = cause.check().id();
            if (cause.funds().isPresent()) {
                state.stripe.fundsChecks.put(new FundsCheck(id, moment.timeNanos(), cause.funds()));
                return;
            }
            state.stripe.fundsChecks.remove(id);
            if (!cause.obstacle().isEmpty() && state.payouts.get(id).isWaiting()) {
                Payouts.of(state, moment).stop(id, cause.obstacle());
            }
        }
    }
}
