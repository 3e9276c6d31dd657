package io.windlass.features.payment;

import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.JsonMembers;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The money at Stripe: sessions, refunds, transfers, and idempotency keys that last a day. */
public final class StripeModel {
    /** A connected account that refuses transfers. */
    static final String CLOSED = "acct_closed";

    private static final long SECOND = 1_000_000_000L;
    private static final long KEY_NANOS = 86_400 * SECOND;

    private final Map<String, Map<String, Object>> objects = new LinkedHashMap<>();
    private final Map<String, Saved> answers = new HashMap<>();

    private record Saved(long nanos, CallResult result) {}

    /** Executes a request of the node. */
    CallResult serve(HttpCall call, long nowNanos) {
        String path = call.url().substring(call.url().indexOf("/v1/") + "/v1/".length());
        if (call.method().equals("GET")) {
            return get(path, nowNanos);
        }
        return answers.compute(
                        call.headers().get("Idempotency-Key"),
                        (key, saved) ->
                                saved != null && nowNanos - saved.nanos < KEY_NANOS
                                        ? saved
                                        : new Saved(
                                                nowNanos, post(path, form(call.body()), nowNanos)))
                .result;
    }

    /** Charges a buyer if the session is open, and returns the object of the webhook. */
    JsonMembers pay(String sessionId, long nowNanos) {
        Map<String, Object> session = session(sessionId, nowNanos);
        if (session.replace("status", "open", "complete")) {
            session.put("payment_status", "paid");
            session.put("payment_intent", "pi_" + sessionId);
        }
        return ok(session).members();
    }

    /** The minor units that the buyer of a payment was charged and did not get back. */
    long kept(String paymentId) {
        long sum = 0;
        for (Map<String, Object> session :
                find("checkout.session", "client_reference_id", paymentId)) {
            if (session.get("payment_status").equals("paid")) {
                sum +=
                        (Long) session.get("amount")
                                - sum(
                                        find(
                                                "refund",
                                                "payment_intent",
                                                session.get("payment_intent")));
            }
        }
        return sum;
    }

    /** The minor units that were transferred for a payout. */
    long transferred(String payoutId) {
        return sum(find("transfer", "metadata[payout_id]", payoutId));
    }

    private CallResult get(String path, long nowNanos) {
        if (path.startsWith("checkout/")) {
            return ok(session(path.split("/", -1)[2], nowNanos));
        }
        Map<String, String> query = form(path.substring(path.indexOf('?') + 1));
        List<Map<String, Object>> found =
                path.startsWith("refunds")
                        ? find("refund", "payment_intent", query.get("payment_intent"))
                        : find("transfer", "transfer_group", query.get("transfer_group"));
        return ok(Map.of("data", found, "has_more", false));
    }

    private CallResult post(String path, Map<String, String> form, long nowNanos) {
        if (path.endsWith("/expire")) {
            Map<String, Object> session = session(path.split("/", -1)[2], nowNanos);
            return session.replace("status", "open", "expired") ? ok(session) : invalid();
        }
        if (path.equals("refunds")) {
            return ok(create("refund", "refund_id", form));
        }
        if (path.equals("transfers")) {
            return form.get("destination").equals(CLOSED)
                    ? invalid()
                    : ok(create("transfer", "payout_id", form));
        }
        Map<String, Object> session = create("checkout.session", "payment_id", form);
        session.putAll(
                Map.of(
                        "status",
                        "open",
                        "payment_status",
                        "unpaid",
                        "url",
                        "https://pay.example/"));
        return ok(session);
    }

    private Map<String, Object> create(String kind, String idName, Map<String, String> form) {
        String id = "id" + objects.size();
        Map<String, Object> object = new HashMap<>(form);
        long amount =
                form.keySet().stream()
                        .filter(name -> name.contains("amount"))
                        .mapToLong(name -> Long.parseLong(form.get(name)))
                        .sum();
        object.putAll(Map.of("id", id, "object", kind, "amount", amount));
        object.put("metadata", Map.of(idName, form.get("metadata[" + idName + "]")));
        objects.put(id, object);
        return object;
    }

    private Map<String, Object> session(String id, long nowNanos) {
        Map<String, Object> session = objects.get(id);
        if (Long.parseLong((String) session.get("expires_at")) <= nowNanos / SECOND) {
            session.replace("status", "open", "expired");
        }
        return session;
    }

    private List<Map<String, Object>> find(String kind, String name, Object value) {
        return objects.values().stream()
                .filter(one -> kind.equals(one.get("object")) && value.equals(one.get(name)))
                .toList();
    }

    private static long sum(List<Map<String, Object>> found) {
        return found.stream().mapToLong(one -> (Long) one.get("amount")).sum();
    }

    private static Map<String, String> form(String text) {
        Map<String, String> form = new HashMap<>();
        for (String pair : text.isEmpty() ? new String[0] : text.split("&", -1)) {
            String[] parts = URLDecoder.decode(pair, StandardCharsets.UTF_8).split("=", 2);
            form.put(parts[0], parts[1]);
        }
        return form;
    }

    public static CallResult ok(Map<String, Object> object) {
        return CallResult.of(200, new JsonMembers(Map.copyOf(object)));
    }

    private static CallResult invalid() {
        return CallResult.of(
                400, new JsonMembers(Map.of("error", Map.of("type", "invalid_request_error"))));
    }
}
