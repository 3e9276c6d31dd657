package io.windlass.features.payment.state;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/**
 * A payment for programs and for the buyer's page.
 *
 * @param payment the data of the page
 * @param shown the JSON answer
 * @param providerUrl the URL of Stripe's page; empty until it is known
 * @param isInReview whether the risk service has yet to decide
 * @param details the words for the page
 * @param isStripe whether the buyer pays at Stripe
 */
public record CheckoutView(
        Payment payment,
        Payment.Shown shown,
        String providerUrl,
        boolean isInReview,
        PaymentDetails details,
        boolean isStripe)
        implements Document {
    @Override
    public void write(DocumentWriter out) {
        shown.write(out);
    }

    public static CheckoutView of(Payments state, Payment payment, Moment moment) {
        Optional<StripeSession> session = state.sessions.find(payment.id());
        return new CheckoutView(
                payment,
                state.shown(payment, moment.position()),
                session.map(StripeSession::url).orElse(""),
                state.risks.reviews.contains(payment.id()),
                state.details(payment.id()),
                session.isPresent());
    }
}
