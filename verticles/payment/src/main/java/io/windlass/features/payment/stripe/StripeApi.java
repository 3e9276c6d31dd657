package io.windlass.features.payment.stripe;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.kernel.effect.HttpCall;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Builds requests to the API of Stripe.
 *
 * @param secretKey as it is stored, perhaps sealed
 * @param openKey opens it, once a request is sent
 */
record StripeApi(String url, String secretKey, Supplier<String> openKey) {
    /** The version that the requests and their answers are written for. */
    static final String VERSION = "2026-07-29.dahlia";

    private static final int KEY_CHARS_MAX = 255;

    /** The idempotency key of an object of ours; a hash if the id is too long for Stripe. */
    static String key(String kind, int tenant, String id) {
        String key = encoded(kind + " " + tenant + " " + id);
        return key.length() <= KEY_CHARS_MAX ? key : kind + "-" + hash(tenant, id);
    }

    /** A short name for an id that needs no encoding. */
    static String hash(int tenant, String id) {
        Id128 hash = Hashes.ofTenantText(tenant, id);
        return HexFormat.of().toHexDigits(hash.high()) + HexFormat.of().toHexDigits(hash.low());
    }

    /** The transfer group of a payout, which is its idempotency key too. */
    static String group(int tenant, String payoutId) {
        return "payout-" + hash(tenant, payoutId);
    }

    /** Whether {@code text} is the {@link #group} of a payout of any tenant. */
    static boolean isGroup(String text) {
        return text.matches("payout-[0-9a-f]{32}");
    }

    /** Leaves out the key. */
    @Override
    public String toString() {
        return url;
    }

    HttpCall sessionsOf(String intent) {
        return get("/v1/checkout/sessions?payment_intent=" + encoded(intent));
    }

    HttpCall get(String path) {
        return call("GET", path, Map.of(), "");
    }

    HttpCall post(String path, String key, Map<String, String> form) {
        String body = form.entrySet().stream()
                .map(one -> encoded(one.getKey()) + "=" + encoded(one.getValue()))
                .collect(Collectors.joining("&"));
        return call("POST", path, Map.of("Idempotency-Key", key), body);
    }

    private HttpCall call(String method, String path, Map<String, String> headers, String body) {
        Map<String, String> all = new LinkedHashMap<>(headers);
        all.put("Authorization", "Bearer " + openKey.get());
        all.put("Stripe-Version", VERSION);
        all.put("Content-Type", "application/x-www-form-urlencoded");
        return new HttpCall(method, url + path, all, body, HttpCall.OF_SETTINGS);
    }

    /** Percent-encoding (RFC 3986), which is also valid in a header. */
    static String encoded(String text) {
        StringBuilder encoded = new StringBuilder();
        for (byte one : text.getBytes(StandardCharsets.UTF_8)) {
            boolean isPlain = one > 0 && (Character.isLetterOrDigit(one) || "-._".indexOf(one) >= 0);
            if (isPlain) {
                encoded.append((char) one);
            } else {
                encoded.append('%').append(HexFormat.of().withUpperCase().toHexDigits(one));
            }
        }
        return encoded.toString();
    }
}
