package io.windlass.features.payment.sandbox;

import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.queries.Home;
import io.windlass.features.payment.queries.PaymentQuestion;
import io.windlass.features.payment.state.CheckoutView;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.endpoint.Endpoint.Method;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.protocol.Page;
import io.windlass.kernel.protocol.PageAnswer;
import io.windlass.kernel.protocol.PageRequest;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.record.RecordEndpoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The checkout page of the sandbox and the receiver of its webhooks. */
public final class PaymentPages {
    public static final String HTML = "text/html";
    public static final String JSON = "application/json";
    private static final String CHECKOUT = "/sandbox/checkout/{token}";
    private static final Pattern TOKEN = Pattern.compile("([0-9]{1,9})-[0-9a-f]{32}");
    private static final Pattern SIGNATURE = Pattern.compile("t=([0-9]{1,12}),v1=([0-9a-f]{64})");
    private static final int NOTICE_CHARS_MAX = 1_900;

    private PaymentPages() {}

    public static List<Page<Payments>> all(PaymentSettings settings) {
        boolean isOn = settings.psp() == Psp.SANDBOX;
        Page.Reader<Payments> refusing = request -> new Page.Reading<>(off(), answer -> CheckoutPage.of(answer, ""));
        return List.of(
                new Page<>(
                        Method.GET,
                        CHECKOUT,
                        Page.About.of("Shows the buyer's page of the sandbox", HTML),
                        Optional.empty(),
                        request -> show(request, isOn)),
                new Page<>(
                        Method.POST,
                        CHECKOUT,
                        Page.About.of("Pays in the sandbox: a form with card_number", HTML),
                        Optional.empty(),
                        isOn ? PaymentPages::pay : refusing),
                new Page<>(
                        Method.POST,
                        PaymentSettings.WEBHOOKS,
                        new Page.About("Receives a webhook of the sandbox", JSON, JSON, List.of()),
                        Optional.empty(),
                        isOn
                                ? PaymentPages::notice
                                : request -> new Page.Reading<>(off(), answer -> Optional.empty())));
    }

    private static int tenant(String token) {
        Matcher parts = TOKEN.matcher(token);
        return parts.matches() ? Integer.parseInt(parts.group(1)) : 0;
    }

    /** The verb of the sandbox's requests while the node has another provider. */
    public static Verb.Ask<Payments> off() {
        return new Verb.Ask<>(
                RecordEndpoint.result(Payment.Shown.class),
                request -> Read.good(Home.ask(
                        request.tenant(),
                        (committed, now) -> new Finding.Found<>(Answer.rejected(PaymentRejection.SANDBOX_OFF)))));
    }

    /** A hotel cannot know that its tenant has an account at Stripe, and sends its guests here. */
    private static Page.Reading<Payments> show(PageRequest request, boolean isOn) {
        return new Page.Reading<>(ask(request.path().get(0)), answer -> {
            if (answer instanceof Answer.Accepted accepted
                    && accepted.document() instanceof CheckoutView view
                    && view.isStripe()) {
                return Optional.of(new PageAnswer(
                        303, PageAnswer.HTML, Map.of("Location", view.shown().checkoutUrl()), ""));
            }
            return isOn ? CheckoutPage.of(answer, "") : Optional.of(CheckoutPage.refused(PaymentRejection.SANDBOX_OFF));
        });
    }

    public static Verb.Ask<Payments> ask(String token) {
        return new Verb.Ask<>(
                RecordEndpoint.result(Payment.Shown.class),
                request -> Read.good(Home.ask(tenant(token), new PaymentQuestion.ShowPage(token))));
    }

    /** The number of the card goes no further than this method. */
    private static Page.Reading<Payments> pay(PageRequest request) {
        String token = request.path().get(0);
        boolean isConfirmed = request.parameters().containsKey(CheckoutPage.CONFIRMED);
        Optional<Card> card = isConfirmed
                ? Optional.of(Card.ASKS)
                : request.parameters().values().stream()
                        .flatMap(value -> Card.of(value).stream())
                        .findFirst();
        if (card.isEmpty()) {
            return new Page.Reading<>(ask(token), answer -> CheckoutPage.of(answer, CheckoutPage.WRONG_CARD));
        }
        if (card.get() == Card.ASKS && !isConfirmed) {
            return new Page.Reading<>(ask(token), CheckoutPage::confirm);
        }
        return new Page.Reading<>(
                new Verb.Submit<>(
                        RecordEndpoint.result(Payment.Shown.class),
                        ignored -> Home.submit(tenant(token), new ProviderCommand.UseCard(token, card.get()))),
                answer -> CheckoutPage.paid(answer, card.get()));
    }

    /** Reads a webhook. The partition checks the signature, because it has the secret. */
    private static Page.Reading<Payments> notice(PageRequest request) {
        JsonMembers data = request.members().object("data");
        Matcher signature =
                SIGNATURE.matcher(request.header(PaymentEffects.SIGNATURE).orElse(""));
        Optional<String> id = data.text("payment_id");
        String body = request.text();
        return new Page.Reading<>(
                new Verb.Submit<>(RecordEndpoint.result(Payment.Shown.class), ignored -> {
                    int tenant = data.number("tenant").orElse(0L).intValue();
                    boolean isReadable = signature.matches() && id.isPresent() && body.length() < NOTICE_CHARS_MAX;
                    return Home.submit(
                            tenant,
                            new ProviderCommand.TakeNotice(
                                    new Payment.Id(tenant, isReadable ? id.get() : ""),
                                    isReadable ? request.members().text("type").orElse("") : "",
                                    isReadable ? signature.group(1) + "." + body : "",
                                    isReadable ? signature.group(2) : ""));
                }),
                answer -> answer instanceof Answer.Accepted
                        ? Optional.of(new PageAnswer(200, JSON, Map.of(), "{}"))
                        : Optional.empty());
    }
}
