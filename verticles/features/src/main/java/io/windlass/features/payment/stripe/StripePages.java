package io.windlass.features.payment.stripe;

import io.windlass.base.wire.Hmac;
import io.windlass.features.payment.rules.StripeCommand;
import io.windlass.features.payment.sandbox.CheckoutPage;
import io.windlass.features.payment.sandbox.PaymentPages;
import io.windlass.features.payment.sandbox.ProviderCommand;
import io.windlass.features.payment.state.CheckoutView;
import io.windlass.features.payment.state.Home;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.PaymentSettings;
import io.windlass.features.payment.state.Payments;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.endpoint.Endpoint.Method;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.protocol.Page;
import io.windlass.kernel.protocol.PageAnswer;
import io.windlass.kernel.protocol.PageRequest;
import io.windlass.kernel.record.RecordEndpoint;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The redirect to Stripe Checkout and the receiver of Stripe's webhooks. */
public record StripePages(PaymentSettings settings) {
    private static final String SIGNATURE = "Stripe-Signature";
    private static final long TOLERANCE_SECONDS = 300;
    private static final long SECOND = 1_000_000_000L;

    public List<Page<Payments>> all() {
        return List.of(
                new Page<>(
                        Method.GET,
                        "/checkout/{token}",
                        Page.About.of("Redirects a buyer to Stripe Checkout", PaymentPages.HTML),
                        Optional.empty(),
                        StripePages::leave),
                new Page<>(
                        Method.POST,
                        "/v1/psp/stripe/webhooks",
                        new Page.About(
                                "Receives a webhook of Stripe",
                                PaymentPages.JSON,
                                PaymentPages.JSON,
                                List.of()),
                        Optional.empty(),
                        this::notice));
    }

    /** Redirects the buyer once Stripe has created the session. */
    private static Page.Reading<Payments> leave(PageRequest request) {
        return new Page.Reading<>(
                PaymentPages.ask(request.path().get(0)),
                answer ->
                        answer instanceof Answer.Accepted accepted
                                        && accepted.document() instanceof CheckoutView view
                                ? Optional.of(way(view))
                                : CheckoutPage.of(answer, ""));
    }

    private static PageAnswer way(CheckoutView view) {
        if (view.payment().status() != Payment.Status.REQUIRES_ACTION) {
            return CheckoutPage.state(view.payment());
        }
        return view.providerUrl().isEmpty()
                ? CheckoutPage.waiting()
                : new PageAnswer(303, PageAnswer.HTML, Map.of("Location", view.providerUrl()), "");
    }

    /** Reads a webhook; one with a wrong signature is refused. */
    private Page.Reading<Payments> notice(PageRequest request) {
        boolean isSigned =
                isSigned(
                        request.header(SIGNATURE).orElse(""),
                        request.text(),
                        request.timeNanos() / SECOND);
        JsonMembers session = request.members().object("data").object("object");
        JsonMembers metadata = session.object("metadata");
        String words = metadata.text("tenant").orElse("");
        int tenant = words.matches("[0-9]{1,9}") ? Integer.parseInt(words) : 0;
        Payment.Id id = new Payment.Id(tenant, metadata.text("payment_id").orElse(""));
        PaymentCommand command =
                isSigned
                        ? StripeCommand.NoteSession.ofWebhook(
                                id, request.members().text("type").orElse(""), session)
                        : new ProviderCommand.TakeNotice(new Payment.Id(0, ""), "", "", "");
        return new Page.Reading<>(
                new Verb.Submit<>(
                        RecordEndpoint.result(Payment.Shown.class),
                        ignored -> Home.submit(tenant, command)),
                answer ->
                        answer instanceof Answer.Accepted
                                ? Optional.of(
                                        new PageAnswer(200, "application/json", Map.of(), "{}"))
                                : Optional.empty());
    }

    /**
     * Checks {@code t=TIME,v1=HMAC,...} as Stripe's libraries do: any of several v1 may be right.
     */
    boolean isSigned(String header, String body, long nowSeconds) {
        String secret = settings.stripe().webhookSecret();
        String time = "";
        boolean isRight = false;
        for (String part : header.split(",", -1)) {
            if (part.startsWith("t=")) {
                time = part.substring(2);
            } else if (part.startsWith("v1=") && !secret.isEmpty()) {
                byte[] mac = Hmac.of(secret.getBytes(StandardCharsets.UTF_8), time + "." + body);
                isRight |= Hmac.isEqual(HexFormat.of().formatHex(mac), part.substring(3));
            }
        }
        return isRight
                && time.matches("[0-9]{1,12}")
                && Math.abs(Long.parseLong(time) - nowSeconds) <= TOLERANCE_SECONDS;
    }
}
