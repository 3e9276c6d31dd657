package io.windlass.features.payment.reports;

import io.windlass.features.payment.state.FundsCheck;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.ProviderReport;
import io.windlass.features.payment.state.StripeNews;
import io.windlass.features.payment.state.StripeSession;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/** Commands that record Stripe's answers and webhooks. */
public sealed interface StripeCommand extends PaymentCommand {
    /** The attempt number that marks a webhook. */
    int MESSAGE = -1;

    /** The reason of a payment whose debit the bank has refused. */
    String DEBIT_FAILED = "the debit has failed";

    /**
     * Records an answer or a webhook about a session.
     *
     * @param attempt the number of the request; {@link #MESSAGE} for a webhook
     * @param isAnswered whether Stripe has answered
     * @param isRefused whether Stripe refused the request
     * @param reason why the request or the payment failed; empty otherwise
     */
    @Message(value = 0x0712, version = 2, format = 2)
    record NoteSession(
            Payment.Id id,
            int attempt,
            boolean isAnswered,
            boolean isRefused,
            StripeNews news,
            @Since(2) String reason) implements StripeCommand {
        /** The command for a webhook of a {@code type}. */
        public static NoteSession ofWebhook(Payment.Id id, String type, JsonMembers session) {
            StripeNews news = StripeNews.of(session);
            return type.equals("checkout.session.async_payment_failed")
                    ? new NoteSession(id, MESSAGE, true, false, news.failed(), DEBIT_FAILED)
                    : new NoteSession(id, MESSAGE, true, false, news.unconfirmed(), "");
        }

        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            Optional<StripeSession> session = state.sessions.find(id);
            if (session.isEmpty()) {
                return PaymentCommand.nothing();
            }
            Payment payment = state.payment(id);
            if (payment.isBooked()
                    && attempt == MESSAGE
                    && !reason.isEmpty()
                    && session.get().sessionId().equals(news.sessionId())) {
                ProviderReport failure =
                        ProviderReport.ofCharge(ProviderReport.Kind.CHARGE_FAILED, "", "the debit came back");
                return ReportCommand.NoteReports.of(state.stripe.feed(id), id, failure)
                        .decide(state, moment);
            }
            return isNews(session.get(), payment)
                            && !state.books.standing(payment).failure().isFailed()
                    ? Outcome.logged(new StripeEvent.SessionNoted(this))
                    : PaymentCommand.nothing();
        }

        private boolean isNews(StripeSession session, Payment payment) {
            if (payment.isBooked()) {
                return false;
            }
            if (attempt != MESSAGE) {
                return session.retry().attempts() == attempt;
            }
            // Another installation on the same Stripe account may use the same payment id.
            if (!session.sessionId().equals(news.sessionId())) {
                return false;
            }
            return news.isPaid()
                    || (news.isExpired() && payment.isOpen())
                    || ((news.isComplete() || !news.intent().isEmpty())
                            && payment.status() == Payment.Status.REQUIRES_ACTION);
        }
    }

    /**
     * Records an answer for a {@link FundsCheck}. Sent by the node.
     *
     * @param funds empty if the check ends
     * @param obstacle the reason why the account cannot make the transfer; empty if the payout goes on waiting
     */
    @Message(value = 0x075B, format = 5)
    record NoteFunds(FundsCheck check, Optional<FundsCheck.StripeFunds> funds, String obstacle)
            implements StripeCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            return state.stripe.fundsChecks.find(check.id()).equals(Optional.of(check))
                    ? Outcome.logged(new StripeEvent.FundsNoted(this))
                    : PaymentCommand.nothing();
        }
    }
}
