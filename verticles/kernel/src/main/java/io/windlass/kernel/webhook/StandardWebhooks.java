package io.windlass.kernel.webhook;

import io.windlass.base.wire.Hmac;
import io.windlass.base.wire.Sink;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.ports.Entropy;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Secrets and signed requests according to Standard Webhooks 1.0. */
public final class StandardWebhooks {
    private static final String SECRET = "whsec_";

    private StandardWebhooks() {}

    /** A new secret of 32 random bytes. */
    public static String secret(Entropy entropy) {
        Sink bytes = new Sink(32);
        for (int i = 0; i < 4; i++) {
            bytes.u64(entropy.next());
        }
        return SECRET + Base64.getEncoder().encodeToString(bytes.toBytes());
    }

    /** Whether a text can sign: {@code whsec_} and base64. */
    public static boolean isSecret(String text) {
        try {
            return text.startsWith(SECRET) && key(text).length > 0;
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    /**
     * The request of one attempt.
     *
     * @param secrets one signature is made with each
     * @param id the same for every attempt
     * @param seconds the time of the attempt since 1970
     */
    public static HttpCall post(int tenant, String url, List<String> secrets, String id, long seconds, String json) {
        Map<String, String> headers = new TreeMap<>();
        headers.put("Content-Type", "application/json");
        headers.put("webhook-id", id);
        headers.put("webhook-timestamp", Long.toString(seconds));
        String signed = id + "." + seconds + "." + json;
        for (String secret : secrets) {
            String signature = "v1," + Base64.getEncoder().encodeToString(Hmac.of(key(secret), signed));
            headers.merge("webhook-signature", signature, (first, next) -> first + " " + next);
        }
        return new HttpCall("POST", url, headers, json, tenant);
    }

    private static byte[] key(String secret) {
        return Base64.getDecoder().decode(secret.substring(SECRET.length()));
    }
}
