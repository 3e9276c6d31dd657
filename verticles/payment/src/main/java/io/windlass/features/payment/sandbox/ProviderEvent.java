package io.windlass.features.payment.sandbox;

import io.windlass.features.payment.charges.SalePostings;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.state.CheckoutView;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payment.Status;
import io.windlass.features.payment.state.PaymentAction.ActionTaken;
import io.windlass.features.payment.state.PaymentEvent;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.PendingTransfer;
import io.windlass.features.payment.state.PendingWebhook;
import io.windlass.features.payment.state.StripeSession;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.results.ComputedEvent;
import io.windlass.kernel.rule.Moment;

/** Events of the sandbox's page, its webhooks and look-ups. */
public sealed interface ProviderEvent extends PaymentEvent {
    /** A card was used at the sandbox, which charges a payment once. */
    @Message(value = 0x0784, format = 2)
    record CardUsed(ProviderCommand.UseCard cause) implements ProviderEvent, ComputedEvent<Payments> {
        private static final long FIRST_LOOK_NANOS = 2_000_000_000L;

        @Override
        public void compute(Payments state, Moment moment) {
            Payment payment = cause.payment(state).orElseThrow();
            long now = moment.timeNanos();
            if (cause.card() == Card.DECLINED) {
                state.payments.put(payment.with(payment.status(), now, "declined", payment.retry()));
                return;
            }
            boolean isSilent = cause.card() == Card.TIMES_OUT;
            state.payments.put(payment.with(payment.checkout().charged(now))
                    .with(
                            isSilent ? Status.UNKNOWN : Status.PROCESSING,
                            now,
                            isSilent ? "no answer in time" : "card accepted",
                            new Retry(0, now, now + FIRST_LOOK_NANOS)));
            state.sandbox.put(payment.charge(now));
            if (!isSilent
                    && state.serials.isRevised()
                    && payment.checkout().secret().endsWith(PaymentSettings.PROMPT)) {
                SalePostings.of(state, state.payment(payment.id()), moment).take("paid");
            } else if (!isSilent) {
                tell(state, 1, payment.id(), "payment.processing", moment);
                tell(state, 2, payment.id(), ProviderCommand.PAID, moment);
            }
        }

        private static void tell(Payments state, int index, Payment.Id id, String event, Moment moment) {
            state.webhooks.put(new PendingWebhook(
                    new PendingTransfer.Id(moment.sequence(), index),
                    true,
                    id.tenant(),
                    id.paymentId(),
                    event,
                    Retry.now(moment.timeNanos())));
        }

        @Override
        public Answer answer(Payments state, Moment moment) {
            return Answer.done(CheckoutView.of(state, cause.payment(state).orElseThrow(), moment));
        }
    }

    /** A webhook confirmed a charge. */
    @Message(value = 0x0785, format = 2)
    record NoticeTaken(ProviderCommand.TakeNotice cause) implements ProviderEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            SalePostings.of(state, state.payment(cause.id()), moment).take("paid");
        }
    }

    /** A payment was looked up and takes the provider's status. */
    @Message(value = 0x0786, format = 2)
    record LookedUp(ProviderCommand.LookUp cause) implements ProviderEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            Payment payment = state.payment(cause.id());
            long now = moment.timeNanos();
            if (state.sessions.contains(cause.id())) {
                state.payments.put(payment.with(
                        payment.status(), now, "asked", payment.retry().done()));
                state.askStripe(cause.id(), StripeSession.Step.WATCH, moment);
            } else if (!state.sandboxCharge(cause.id()).queued().isEmpty()) {
                state.payments.put(payment.with(
                        payment.status(),
                        now,
                        "the debit is running",
                        payment.retry().done()));
            } else if (payment.checkout().isCharged()) {
                SalePostings.of(state, payment, moment).take("paid, as the provider says when asked");
            } else {
                state.fail(payment, "not paid in time", moment);
            }
        }
    }

    /** A webhook was delivered, or is retried. */
    @Message(value = 0x078C, format = 2, name = "ParcelNoted")
    record WebhookNoted(ProviderCommand.NoteWebhook cause) implements ProviderEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            state.webhooks.attempted(cause.id(), cause.isDone(), moment.timeNanos());
        }
    }

    /** An operator restarted the look-ups of a payment. */
    @Message(value = 0x078E, format = 2)
    record PaymentRetried(ProviderCommand.RetryPayment cause) implements ProviderEvent, ActionTaken {
        @Override
        public void compute(Payments state, Moment moment) {
            Payment payment = state.payment(cause.id());
            state.payments.put(payment.with(
                    payment.status(),
                    moment.timeNanos(),
                    "asked again: " + cause.reason(),
                    Retry.now(moment.timeNanos())));
        }
    }
}
