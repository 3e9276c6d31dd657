package io.windlass.features.payment.sandbox;

import io.windlass.base.wire.Hmac;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.state.CheckoutView;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payment.Status;
import io.windlass.features.payment.state.PaymentAction;
import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.PendingTransfer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;

/** Commands of the sandbox's page, its webhooks and look-ups. */
public sealed interface ProviderCommand extends PaymentCommand {
    /** The webhook type of a successful charge. */
    String PAID = "payment.succeeded";

    /** A buyer has sent the form of the sandbox's page. */
    @Message(value = 0x0704, format = 2)
    record UseCard(String token, Card card) implements ProviderCommand {

        /** A declined card can be tried without end. */
        @Override
        public boolean isFreeing() {
            return card != Card.DECLINED;
        }

        public Optional<Payment> payment(Payments state) {
            return state.pages.find(token).flatMap(page -> state.payments.find(page.payment()));
        }

        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            Optional<Payment> found = payment(state);
            if (found.isEmpty()) {
                return Outcome.refused(PaymentRejection.CHECKOUT_NOT_FOUND);
            }
            Payment payment = found.get();
            if (!state.sessions.contains(payment.id())
                    && state.stripe.psp(payment.id().tenant(), Psp.SANDBOX) != Psp.SANDBOX) {
                return Outcome.refused(PaymentRejection.SANDBOX_OFF);
            }
            if (payment.checkout().isCharged()) {
                return PaymentCommand.done(CheckoutView.of(state, payment, moment));
            }
            if (state.risks.reviews.contains(payment.id())) {
                return Outcome.refused(PaymentRejection.PAYMENT_IN_REVIEW);
            }
            return payment.status() == Status.REQUIRES_ACTION
                            && !state.sessions.contains(payment.id())
                            && payment.checkout().expiresAtNanos() > moment.timeNanos()
                    ? Outcome.logged(new ProviderEvent.CardUsed(this))
                    : Outcome.refused(PaymentRejection.PAYMENT_NOT_OPEN);
        }
    }

    /** Pays at the sandbox as a buyer would: for the tests of shops. */
    @Message(value = 0x070F, format = 2)
    record PayForTest(
            Payment.Id id,
            @Property(value = "The card.", example = "pays") Card card) implements ProviderCommand, PaymentAction {

        @Override
        public boolean isFreeing() {
            return card != Card.DECLINED;
        }

        @Override
        public Outcome<Payments> decide(Payment payment, Payments state, Moment moment) {
            return new UseCard(payment.checkout().token(), card).decide(state, moment);
        }
    }

    /**
     * Receives a webhook of the sandbox.
     *
     * @param signed the signed text
     * @param signature in base 16
     */
    @Message(value = 0x0705, format = 2)
    record TakeNotice(
            Payment.Id id,
            String event,
            @Property(max = 2_000) String signed,
            String signature) implements ProviderCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            Optional<Payment> payment = state.payments.find(id);
            if (payment.isEmpty()
                    || !Hmac.isEqual(signature, sign(payment.get().checkout().secret(), signed))) {
                return Outcome.refused(PaymentRejection.INVALID_SIGNATURE);
            }
            return event.equals(PAID) && !payment.get().isBooked()
                    ? Outcome.logged(new ProviderEvent.NoticeTaken(this))
                    : PaymentCommand.nothing();
        }

        /** The signature of a text under the secret of a checkout. */
        static String sign(String secret, String text) {
            return HexFormat.of().formatHex(Hmac.of(secret.getBytes(StandardCharsets.UTF_8), text));
        }
    }

    /** Looks a payment up at the provider. Sent by the node when due. */
    @Message(value = 0x0706, format = 2)
    record LookUp(Payment.Id id, int attempt) implements ProviderCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            boolean isDue = state.payments
                    .find(id)
                    .filter(one -> one.retry().attempts() == attempt)
                    .filter(one -> one.retry().nextNanos() <= moment.timeNanos())
                    .isPresent();
            return isDue ? Outcome.logged(new ProviderEvent.LookedUp(this)) : PaymentCommand.nothing();
        }
    }

    /** Records the result of a webhook delivery. Sent by the node. */
    @Message(value = 0x070C, format = 2, name = "NoteParcel")
    record NoteWebhook(PendingTransfer.Id id, int attempt, boolean isDone) implements ProviderCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            return state.webhooks.awaits(id, attempt)
                    ? Outcome.logged(new ProviderEvent.WebhookNoted(this))
                    : PaymentCommand.nothing();
        }
    }

    /** Restarts the look-ups of a payment. */
    @Message(value = 0x070E, format = 2)
    record RetryPayment(
            Payment.Id id,

            @Property(value = "The reason.", example = "the provider is back", max = 200)
            String reason) implements ProviderCommand, PaymentAction {

        /** It can be repeated without end. */
        @Override
        public boolean isFreeing() {
            return false;
        }

        @Override
        public Outcome<Payments> decide(Payment payment, Payments state, Moment moment) {
            return payment.isAwaited()
                    ? Outcome.logged(new ProviderEvent.PaymentRetried(this))
                    : PaymentCommand.done(state.shown(payment, moment.position()));
        }
    }
}
