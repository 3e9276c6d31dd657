package io.windlass.features.payment.state;

import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.Since;

/**
 * A checkout session of Stripe, from an answer or a message. Members that are missing are empty.
 *
 * @param isPaid whether the buyer has paid
 * @param isExpired whether the session can no longer be paid
 * @param isComplete whether the buyer has left the page; a bank debit is paid days later
 */
public record StripeNews(
        String sessionId,
        @Property(value = "", max = StripeSession.URL_CHARS_MAX) String url,
        String intent,
        boolean isPaid,
        boolean isExpired,
        @Since(2) boolean isComplete) {
    private static final int ID_CHARS_MAX = 200;

    /** Reads a session object. */
    public static StripeNews of(JsonMembers session) {
        String url = session.text("url").orElse("");
        return new StripeNews(
                id(session, "id"),
                url.length() > StripeSession.URL_CHARS_MAX ? "" : url,
                id(session, "payment_intent"),
                session.text("payment_status").orElse("").equals("paid"),
                session.text("status").orElse("").equals("expired"),
                session.text("status").orElse("").equals("complete"));
    }

    /** The same session after its delayed payment has failed. */
    public StripeNews failed() {
        return new StripeNews(sessionId, url, intent, false, true, isComplete);
    }

    private static String id(JsonMembers session, String name) {
        return session.text(name).filter(id -> id.length() <= ID_CHARS_MAX).orElse("");
    }
}
