package io.windlass.features.payment.stripe;

import io.windlass.features.payment.rules.StripeAnswer;
import io.windlass.features.payment.rules.StripeCommand;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.StripeNews;
import io.windlass.features.payment.state.StripeSession;
import io.windlass.features.payment.state.StripeSession.Step;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.feature.Effect;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The due requests that create, read and expire Checkout sessions at Stripe. */
public record StripeSessionCalls(Payments committed, StripeApi api, long nowNanos) {
    private static final int AT_ONCE = 100;
    private static final int REFERENCE_CHARS_MAX = 200;
    private static final long SECOND = 1_000_000_000L;

    /** The status while the same request is under way. */
    private static final int IN_USE = 409;

    private static final String SESSIONS = "/v1/checkout/sessions";

    public List<Effect<Payments>> all() {
        return committed.sessionsByTime.between(0, nowNanos, AT_ONCE).stream()
                .map(this::session)
                .toList();
    }

    private Effect<Payments> session(StripeSession session) {
        int attempt = session.retry().attempts();
        return new Effect<>(
                "session " + session.id() + "/" + attempt,
                () -> call(session),
                result ->
                        new StripeCommand.NoteSession(
                                session.id(),
                                attempt,
                                result.isSuccess(),
                                result.isRefusal() && result.status() != IN_USE,
                                StripeNews.of(
                                        result.isSuccess() ? result.members() : JsonMembers.NONE),
                                result.isSuccess() ? "" : StripeAnswer.reasonOf(result)));
    }

    private HttpCall call(StripeSession session) {
        if (session.step() == Step.CREATE) {
            Payment payment = committed.payments.find(session.id()).orElseThrow();
            return api.post(SESSIONS, key("payment", session.id()), form(payment));
        }
        String path = SESSIONS + "/" + StripeApi.encoded(session.sessionId());
        return session.step() == Step.EXPIRE
                ? api.post(path + "/expire", key("expire", session.id()), Map.of())
                : api.get(path);
    }

    private static String key(String kind, Payment.Id id) {
        return StripeApi.key(kind, id.tenant(), id.paymentId());
    }

    private static Map<String, String> form(Payment payment) {
        Map<String, String> form = new LinkedHashMap<>();
        form.put("mode", "payment");
        if (payment.id().paymentId().length() <= REFERENCE_CHARS_MAX) {
            form.put("client_reference_id", payment.id().paymentId());
        }
        form.put("payment_intent_data[metadata][payment_id]", payment.id().paymentId());
        form.put("metadata[tenant]", Integer.toString(payment.id().tenant()));
        form.put("metadata[payment_id]", payment.id().paymentId());
        form.put("success_url", payment.buyer().returnUrl());
        form.put("cancel_url", payment.buyer().returnUrl());
        form.put("expires_at", Long.toString(payment.checkout().expiresAtNanos() / SECOND));
        for (int i = 0; i < payment.orders().size(); i++) {
            Order order = payment.orders().get(i);
            String item = "line_items[" + i + "]";
            form.put(item + "[quantity]", "1");
            form.put(
                    item + "[price_data][currency]",
                    payment.money().code().toLowerCase(Locale.ROOT));
            form.put(
                    item + "[price_data][unit_amount]",
                    StripeMoney.text(payment.money(), order.amount()));
            form.put(item + "[price_data][product_data][name]", "Order " + order.orderId());
        }
        return form;
    }
}
