package io.windlass.features.payment.state;

import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.Since;
import java.util.List;
import java.util.Optional;

/**
 * A checkout session of Stripe, from an answer or a message. Members that are missing are empty.
 *
 * @param isPaid whether the buyer has paid
 * @param isExpired whether the session can no longer be paid
 * @param isComplete whether the buyer has left the page and has nothing more to do, such as paying a voucher; a
 *     bank debit is paid days later
 */
public record StripeNews(
        String sessionId,

        @Property(max = StripeSession.URL_CHARS_MAX) String url,

        String intent,
        boolean isPaid,
        boolean isExpired,
        @Since(2) boolean isComplete) {
    private static final int ID_CHARS_MAX = 200;

    /** Reads a session object. */
    public static StripeNews of(JsonMembers session) {
        String url = session.text("url").orElse("");
        JsonMembers intent = session.object("payment_intent");
        String status = session.text("status").orElse("");
        // The session of a failed debit stays complete and unpaid; only its intent tells.
        boolean hasFailed = status.equals("complete") && isFailed(intent);
        return new StripeNews(
                id(session, "id"),
                url.length() > StripeSession.URL_CHARS_MAX ? "" : url,
                id(session, "payment_intent") + id(intent, "id"),
                session.text("payment_status").orElse("").equals("paid"),
                status.equals("expired") || hasFailed,
                status.equals("complete") && !intent.text("status").equals(Optional.of("requires_action")));
    }

    /** Whether a payment intent that the buyer has confirmed has failed. */
    public static boolean isFailed(JsonMembers intent) {
        return List.of("requires_payment_method", "canceled")
                .contains(intent.text("status").orElse(""));
    }

    /** The same session in a webhook, where only a look-up of its intent tells a debit from an unpaid voucher. */
    public StripeNews unconfirmed() {
        return new StripeNews(sessionId, url, intent, isPaid, isExpired, isComplete && (isPaid || intent.isEmpty()));
    }

    /** The same session after its delayed payment has failed. */
    public StripeNews failed() {
        return new StripeNews(sessionId, url, intent, false, true, isComplete);
    }

    private static String id(JsonMembers session, String name) {
        return session.text(name).filter(id -> id.length() <= ID_CHARS_MAX).orElse("");
    }
}
