package io.windlass.features.payment.sandbox;

import io.windlass.features.payment.state.CheckoutView;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payment.Status;
import io.windlass.features.payment.state.PaymentDetails;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.protocol.PageAnswer;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The page where a buyer pays at the sandbox: forms that work without scripts. */
public final class CheckoutPage {
    static final String CONFIRMED = "confirmed";
    static final String WRONG_CARD = "The sandbox does not know this card.";

    /**
     * Hides the token from the shop. With {@code no-referrer} browsers would also hide the form's
     * origin from this node.
     */
    private static final String REFERRER_POLICY = "same-origin";

    private static final String DECLINED = "The card was declined. Try another one.";

    private static final String CARD_FORM = "<form method=\"post\">"
            + "<label>Card number <input name=\"card_number\" inputmode=\"numeric\""
            + " autocomplete=\"cc-number\" required></label>"
            + "<button>Pay</button></form>"
            + "<p>4242 4242 4242 4242 pays, 4000 0000 0000 0002 is declined,"
            + " 4000 0027 6000 3184 asks you to confirm, 4000 0000 0000 0077 pays and"
            + " does not answer.</p>";
    private static final String CONFIRM_FORM = "<form method=\"post\"><input type=\"hidden\" name=\""
            + CONFIRMED
            + "\" value=\"yes\"><p>Your bank asks: is it you?</p>"
            + "<button>Yes, pay</button></form>";

    private CheckoutPage() {}

    /** The page as it is now, with a note for the buyer. */
    public static Optional<PageAnswer> of(Answer answer, String note) {
        return show(answer, view -> page(view, 200, note, CARD_FORM));
    }

    /** The confirmation form. */
    static Optional<PageAnswer> confirm(Answer answer) {
        return show(answer, view -> page(view, 200, "", CONFIRM_FORM));
    }

    /** The status page of a payment that takes no card any more. */
    public static PageAnswer state(CheckoutView view) {
        return page(view, 200, "", "");
    }

    /** The page while the risk service decides, or Stripe creates its own page. */
    public static PageAnswer waiting() {
        return html(200, true, "<p role=\"status\">One moment, please.</p>");
    }

    /** The answer to a buyer who has used a card. */
    static Optional<PageAnswer> paid(Answer answer, Card card) {
        return show(answer, view -> {
            Payment payment = view.payment();
            if (payment.status() == Status.REQUIRES_ACTION) {
                return page(view, 200, DECLINED, CARD_FORM);
            }
            return card == Card.TIMES_OUT
                    ? page(view, 504, "The bank has not answered in time.", "")
                    : new PageAnswer(
                            303,
                            PageAnswer.HTML,
                            Map.of("Location", payment.buyer().returnUrl()),
                            "");
        });
    }

    /** Renders an answer; empty for failures of the node, which keep their JSON form. */
    private static Optional<PageAnswer> show(Answer answer, Function<CheckoutView, PageAnswer> page) {
        if (answer instanceof Answer.Accepted accepted && accepted.document() instanceof CheckoutView view) {
            return Optional.of(view.isInReview() ? waiting() : page.apply(view));
        }
        return answer instanceof Rejected rejected ? Optional.of(refused(rejected.rejection())) : Optional.empty();
    }

    /** The page of a refusal. */
    public static PageAnswer refused(Rejection rejection) {
        return html(rejection.status(), false, "<p>" + rejection.title() + ".</p>");
    }

    /** The descriptions of the payment and its orders. */
    private static String goods(PaymentDetails details) {
        return Stream.concat(Stream.of(details.description()), details.orderDescriptions().stream())
                .filter(text -> !text.isEmpty())
                .map(text -> "<p>" + escaped(text) + "</p>")
                .collect(Collectors.joining());
    }

    private static PageAnswer page(CheckoutView view, int status, String note, String form) {
        Payment payment = view.payment();
        String amount =
                payment.money().format(payment.amount()) + " " + payment.money().code();
        boolean isOpen = payment.status() == Status.REQUIRES_ACTION;
        String cancelUrl = view.details().cancelUrl();
        boolean hasPaid = payment.isPaid() || payment.isAwaited();
        return html(
                status,
                payment.isAwaited(),
                "<h1>"
                        + amount
                        + "</h1>"
                        + goods(view.details())
                        + "<p>Payment "
                        + escaped(payment.id().paymentId())
                        + "</p><p role=\"status\">"
                        + note
                        + "</p>"
                        + (isOpen ? form : "<p>The state is " + payment.status().word() + ".</p>")
                        + "<p><a href=\""
                        + escaped(
                                hasPaid || cancelUrl.isEmpty() ? payment.buyer().returnUrl() : cancelUrl)
                        + "\">Back to the shop</a></p>");
    }

    private static PageAnswer html(int status, boolean reloads, String body) {
        return new PageAnswer(
                status,
                PageAnswer.HTML,
                reloads
                        ? Map.of("Referrer-Policy", REFERRER_POLICY, "Refresh", "2")
                        : Map.of("Referrer-Policy", REFERRER_POLICY),
                "<!doctype html><html lang=\"en\"><meta charset=\"utf-8\">"
                        + "<meta name=\"viewport\" content=\"width=device-width\">"
                        + "<title>Checkout</title><body>"
                        + body
                        + "</body></html>");
    }

    static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
