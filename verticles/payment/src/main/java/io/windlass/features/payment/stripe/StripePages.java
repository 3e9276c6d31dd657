package io.windlass.features.payment.stripe;

import static io.windlass.features.payment.provider.StripeFeed.SECOND;

import io.windlass.base.wire.Hmac;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.queries.Home;
import io.windlass.features.payment.queries.ProviderView;
import io.windlass.features.payment.sandbox.CheckoutPage;
import io.windlass.features.payment.sandbox.PaymentPages;
import io.windlass.features.payment.sandbox.ProviderCommand;
import io.windlass.features.payment.state.CheckoutView;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint.Method;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.ports.MissingKeyException;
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
    private static final Result RESULT = RecordEndpoint.result(Payment.Shown.class);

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
                        ProviderView.WEBHOOKS,
                        new Page.About("Receives a webhook of Stripe", PaymentPages.JSON, PaymentPages.JSON, List.of()),
                        Optional.empty(),
                        this::notice),
                new Page<>(
                        Method.POST,
                        ProviderView.WEBHOOKS + "/{tenant}",
                        new Page.About(
                                "Receives a webhook of a tenant's own account at Stripe",
                                PaymentPages.JSON,
                                PaymentPages.JSON,
                                List.of()),
                        Optional.empty(),
                        this::ownNotice));
    }

    /** Redirects the buyer once Stripe has created the session. */
    private static Page.Reading<Payments> leave(PageRequest request) {
        return new Page.Reading<>(
                PaymentPages.ask(request.path().get(0)),
                answer -> answer instanceof Answer.Accepted accepted && accepted.document() instanceof CheckoutView view
                        ? Optional.of(way(view))
                        : CheckoutPage.of(answer, ""));
    }

    private static PageAnswer way(CheckoutView view) {
        if (view.payment().status() != Payment.Status.REQUIRES_ACTION) {
            return CheckoutPage.state(view);
        }
        if (!view.isStripe()) {
            return CheckoutPage.refused(PaymentRejection.SANDBOX_OFF);
        }
        return view.providerUrl().isEmpty()
                ? CheckoutPage.waiting()
                : new PageAnswer(303, PageAnswer.HTML, Map.of("Location", view.providerUrl()), "");
    }

    /** Reads a webhook; one with a wrong signature is refused. */
    private Page.Reading<Payments> notice(PageRequest request) {
        StripeWebhook webhook = new StripeWebhook(request.members(), settings, Optional.empty());
        if (!isSigned(request, settings.stripe().webhookSecret())) {
            return acknowledged(new Verb.Submit<>(RESULT, ignored -> Read.good(forged())));
        }
        return acknowledged(
                webhook.isOfSession()
                        ? new Verb.Submit<>(RESULT, ignored -> Read.good(webhook.ofSession()))
                        : new Verb.Run<>(
                                RESULT,
                                ignored -> Read.good(partitions -> webhook.find(partitions)
                                        .map(webhook::intent)
                                        .then(Plan::submit))));
    }

    /** Reads a webhook whose secret is in the tenant's partition. */
    private Page.Reading<Payments> ownNotice(PageRequest request) {
        String number = request.path().get(0);
        int tenant = number.matches("[0-9]{1,9}") ? Integer.parseInt(number) : 0;
        StripeWebhook webhook = new StripeWebhook(request.members(), settings, Optional.of(tenant));
        return acknowledged(new Verb.Run<>(
                RESULT,
                ignored -> Read.good(
                        partitions -> webhook.find(partitions).then(found -> ownNotice(request, webhook, found)))));
    }

    private Step<Payments, Answer> ownNotice(PageRequest request, StripeWebhook webhook, StripeWebhook.Found found) {
        try {
            return Plan.submit(isSigned(request, found.secret(settings.sealing())) ? webhook.intent(found) : forged());
        } catch (MissingKeyException locked) {
            return Plan.done(locked.answer());
        }
    }

    /** A command that is refused for its signature. */
    private static Verb.Intent<Payments> forged() {
        return Home.intent(0, new ProviderCommand.TakeNotice(new Payment.Id(0, ""), "", "", ""));
    }

    private static Page.Reading<Payments> acknowledged(Verb.Single<Payments> verb) {
        return new Page.Reading<>(
                verb,
                answer -> answer instanceof Answer.Accepted
                        ? Optional.of(new PageAnswer(200, PaymentPages.JSON, Map.of(), "{}"))
                        : Optional.empty());
    }

    /**
     * Checks {@code t=TIME,v1=HMAC,...} as Stripe's libraries do: any of several v1 may be right.
     */
    private static boolean isSigned(PageRequest request, String secret) {
        String header = request.header(SIGNATURE).orElse("");
        String body = request.text();
        long nowSeconds = request.systemNanos() / SECOND;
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
