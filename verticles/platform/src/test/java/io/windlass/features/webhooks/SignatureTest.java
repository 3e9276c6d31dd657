package io.windlass.features.webhooks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.ports.MissingKeyException;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.webhook.StandardWebhooks;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SignatureTest {
    private static final String SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
    private static final Delivery NEWS = new Delivery(
            new Delivery.Id(0, "w1", 1),
            1,
            new Delivery.News(7, 0, "a", "{\"x\":1}"),
            Delivery.Status.PENDING,
            "",
            Retry.now(0),
            Optional.empty(),
            0,
            0,
            0);

    /** The example of the specification's own libraries. */
    @Test
    void theSignatureIsThatOfStandardWebhooks() {
        HttpCall call = StandardWebhooks.post(
                0,
                "http://127.0.0.1/",
                List.of(SECRET),
                "msg_p5jXN8AQM9LWM0D4loKWxJek",
                1_614_265_330,
                "{\"test\": 2432232314}");
        assertEquals(
                "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=",
                call.headers().get("webhook-signature"));
    }

    @Test
    void eachAttemptIsSignedForItsTime() {
        Webhook webhook =
                new Webhook(new Webhook.Id(0, "w1"), new Webhook.Wish("http://127.0.0.1/", List.of("a")), 1, SECRET);
        HttpCall first = webhook.request(
                NEWS, new Standing(webhook.id(), false, "", 0, Optional.empty()), Sealing.NONE, 5_000_000_000L);
        HttpCall second = webhook.request(
                NEWS, new Standing(webhook.id(), false, "", 0, Optional.empty()), Sealing.NONE, 6_000_000_000L);
        assertEquals(
                "{\"type\":\"a\",\"timestamp\":\"1970-01-01T00:00:00.000000000Z\"," + "\"data\":{\"x\":1}}",
                first.body());
        assertEquals("5", first.headers().get("webhook-timestamp"));
        assertEquals("msg_7", second.headers().get("webhook-id"));
        assertNotEquals(
                first.headers().get("webhook-signature"), second.headers().get("webhook-signature"));
    }

    @Test
    void anOverlappingSecretWithoutItsKeyIsLeftOut() {
        Webhook.Id id = new Webhook.Id(0, "w1");
        Webhook.Wish wish = new Webhook.Wish("http://127.0.0.1/", List.of("a"));
        Sealing lost = new Sealing(List.of("lost"), Optional::empty);
        String locked = lost.seal(lost.firstKey(), 0, "webhook secret", SECRET);
        Standing overlap = new Standing(id, false, locked, 9, Optional.empty());
        Webhook rotated = new Webhook(id, wish, 1, SECRET);

        assertEquals(
                rotated.request(NEWS, overlap, Sealing.NONE, 9).headers(),
                rotated.request(NEWS, overlap, Sealing.NONE, 8).headers());
        assertThrows(
                MissingKeyException.class,
                () -> new Webhook(id, wish, 1, locked).request(NEWS, overlap, Sealing.NONE, 8));
    }
}
