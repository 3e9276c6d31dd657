package io.windlass.features.webhooks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.wire.Urls;
import io.windlass.kernel.effect.Announcement;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.effect.JsonText;
import io.windlass.kernel.effect.NodeCall;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.feature.contract.CalledFeature;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.webhook.StandardWebhooks;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WebhooksTest {
    private static final CallResult OK = CallResult.of(204, JsonMembers.NONE);
    private static final CallResult BROKEN = CallResult.of(500, JsonMembers.NONE);

    private final WebhooksFeature feature = new WebhooksFeature(() -> 7, Sealing.NONE, Set.of(), Set.of());
    private final CalledFeature<Webhooks> called = new CalledFeature<>(feature);
    private final WebhookFeed feed = new WebhookFeed(0);
    private long now = 1_800_000_000_000_000_000L;

    private String put(String id, String... events) {
        return called.call(
                "PUT /v1/webhooks/{webhook_id}",
                "webhook_id",
                id,
                "url",
                "http://127.0.0.1:9/" + id,
                "events",
                List.of(events));
    }

    private String announce(String message, String event) {
        String answer = called.call(
                "POST /v1/webhooks/announcements",
                "message_id",
                message,
                "event",
                event,
                "data",
                Map.of("id", message));
        CursorsTest.feed(feed, List.of(called.live()), 0);
        return answer;
    }

    private String deliveries(String id) {
        return called.call("GET /v1/webhooks/{webhook_id}/deliveries", "webhook_id", id);
    }

    /** Advances time and answers the due deliveries; returns their addresses. */
    private List<String> send(Duration later, CallResult result) {
        now += later.toNanos();
        Webhooks committed = feature.state(called.live().tables().committed());
        List<Effect<Webhooks>> effects = feature.effects(committed, Deadlines.at(now));
        effects.forEach(effect -> called.live().submit(effect.then().apply(result)));
        called.live().commitAll();
        return effects.stream().map(effect -> ((HttpCall) effect.call()).url()).toList();
    }

    @Test
    void theSecretIsToldOnce() {
        assertTrue(put("w1", "payment.*").contains("\"secret\":\"whsec_"));
        assertFalse(put("w1", "payment.*").contains("secret"));
        assertFalse(put("w1", "alert.firing").contains("secret"));
        assertFalse(
                called.call("GET /v1/webhooks/{webhook_id}", "webhook_id", "w1").contains("whsec"));
    }

    @Test
    void whatASystemAnnouncesIsAnObjectAsTheEndpointWantsIt() {
        NodeCall call =
                WebhooksFeature.call(new Announcement(7, "m1", "payment.failed", out -> out.text("payment_id", "p1")));

        assertEquals(
                "{\"message_id\":\"m1\",\"event\":\"payment.failed\"," + "\"data\":{\"payment_id\":\"p1\"}}",
                JsonText.of(call.body()));
    }

    @Test
    void eachWebhookHearsOnceWhatItWants() {
        put("w1", "payment.*");
        put("w2", "alert.firing", "payment.failed");
        assertTrue(announce("m1", "payment.succeeded").endsWith("\"webhooks\":1}"));
        assertTrue(announce("m1", "payment.succeeded").endsWith("\"webhooks\":1}"));
        assertTrue(announce("m2", "payment.failed").endsWith("\"webhooks\":2}"));
        assertTrue(announce("m3", "hotel.full").endsWith("\"webhooks\":0}"));
        assertEquals(
                List.of("http://127.0.0.1:9/w1", "http://127.0.0.1:9/w1", "http://127.0.0.1:9/w2"),
                send(Duration.ofSeconds(1), OK));
        assertEquals(List.of(), send(Duration.ofDays(1), OK));
    }

    @Test
    void format3SendsMessagesAgainForThreeDays() {
        Retry retry = Retry.now(0);
        long last = 0;
        while (!retry.isOver()) {
            last = retry.nextNanos();
            retry = retry.again(last, WebhooksEvent.PLAN);
        }
        assertTrue(last > Duration.ofHours(68).toNanos()
                && last < Duration.ofDays(3).toNanos());
        assertTrue(retry.attempts() < 40);
    }

    @Test
    void aMessageIsSentAgainOnRequest() {
        put("w1", "a");
        announce("m1", "a");
        assertEquals(1, send(Duration.ofSeconds(1), BROKEN).size());
        assertTrue(deliveries("w1").contains("\"last_result\":\"status 500\""));
        assertEquals(List.of(), send(Duration.ofSeconds(1), BROKEN));
        called.call(
                "POST /v1/webhooks/{webhook_id}/deliveries/{delivery_id}/resend",
                "webhook_id",
                "w1",
                "delivery_id",
                "1");
        assertEquals(1, send(Duration.ZERO, OK).size());
        assertTrue(deliveries("w1").contains("\"status\":\"delivered\""), deliveries("w1"));
    }

    @Test
    void aWebhookThatIsGoneGetsNothing() {
        put("w1", "a");
        announce("m1", "a");
        called.call("DELETE /v1/webhooks/{webhook_id}", "webhook_id", "w1");
        put("w1", "a");
        assertEquals(List.of(), send(Duration.ofSeconds(1), OK));
        called.pass(Duration.ofSeconds(1));
        announce("m2", "a");
        assertEquals(1, send(Duration.ofSeconds(1), OK).size());
        assertTrue(deliveries("w1").contains("\"delivery_id\":2"), deliveries("w1"));
        assertFalse(deliveries("w1").contains("\"delivery_id\":1,"));
    }

    @Test
    void oneThatDoesNotAnswerKeepsNoOtherWaiting() {
        put("slow", "a");
        put("w1", "b");
        for (int i = 0; i < 500; i++) {
            announce("a" + i, "a");
        }
        announce("b", "b");
        List<String> sent = send(Duration.ofSeconds(2), BROKEN);
        assertTrue(sent.contains("http://127.0.0.1:9/w1"), sent.toString());
        assertTrue(sent.size() < 10, sent.toString());
    }

    @Test
    void aResendIsNotLostWhileTheMessageIsOnItsWay() {
        put("w1", "a");
        announce("m1", "a");
        Webhooks committed = feature.state(called.live().tables().committed());
        Effect<Webhooks> first =
                feature.effects(committed, Deadlines.at(now + 1_000_000_000L)).get(0);

        called.call(
                "POST /v1/webhooks/{webhook_id}/deliveries/{delivery_id}/resend",
                "webhook_id",
                "w1",
                "delivery_id",
                "1");
        called.live().submit(first.then().apply(OK));
        called.live().commitAll();

        assertEquals(1, send(Duration.ofSeconds(1), OK).size());
        assertTrue(deliveries("w1").contains("\"status\":\"delivered\",\"attempts\":2"), deliveries("w1"));
    }

    @Test
    void aPauseThatTheReceiverAsksForIsKept() {
        put("w1", "a");
        announce("m1", "a");

        assertEquals(
                1,
                send(Duration.ofSeconds(1), new CallResult(503, JsonMembers.NONE, "", 3_600))
                        .size());
        assertEquals(List.of(), send(Duration.ofMinutes(59), OK));
        assertEquals(1, send(Duration.ofMinutes(2), OK).size());
    }

    @Test
    void aReceiverThatIsGoneGetsNothingUntilTheWebhookIsPutAgain() {
        put("w1", "a");
        announce("m1", "a");

        send(Duration.ofSeconds(1), CallResult.of(410, JsonMembers.NONE));

        assertTrue(deliveries("w1").contains("\"status\":\"pending\""), deliveries("w1"));
        assertTrue(called.call("GET /v1/webhooks").contains("\"disabled\":true"));
        assertTrue(announce("m2", "a").endsWith("\"webhooks\":0}"));
        assertEquals(List.of(), send(Duration.ofDays(1), OK));
        put("w1", "a");
        assertTrue(announce("m3", "a").endsWith("\"webhooks\":1}"));
        assertEquals(3, send(Duration.ZERO, OK).size());
    }

    @Test
    void bothSecretsSignDuringTheOverlapOfARotation() {
        WebhooksFeature drawing = new WebhooksFeature(new Random(1)::nextLong, Sealing.NONE, Set.of(), Set.of());
        CalledFeature<Webhooks> node = new CalledFeature<>(drawing);
        String old = secret(node.call(
                "PUT /v1/webhooks/{webhook_id}", "webhook_id", "w", "url", "http://a/", "events", List.of("a")));
        String young = secret(node.call("POST /v1/webhooks/{webhook_id}/secret", "webhook_id", "w"));
        node.call("POST /v1/webhooks/announcements", "message_id", "m", "event", "a", "data", Map.of());
        CursorsTest.feed(feed, List.of(node.live()), 0);
        Webhooks committed = drawing.state(node.live().tables().committed());

        for (long hours : List.of(23L, 25L)) {
            long nanos = now + Duration.ofHours(hours).toNanos();
            HttpCall sent = (HttpCall)
                    drawing.effects(committed, Deadlines.at(nanos)).get(0).call();
            List<String> secrets = hours < 24 ? List.of(young, old) : List.of(young);

            assertEquals(
                    StandardWebhooks.post(
                            0,
                            "http://a/",
                            secrets,
                            sent.headers().get("webhook-id"),
                            nanos / 1_000_000_000,
                            sent.body()),
                    sent);
            assertEquals(secrets.size(), sent.headers().get("webhook-signature").split(" ", -1).length);
        }
    }

    private static String secret(String answer) {
        return answer.replaceAll(".*\"(whsec_[^\"]*)\".*", "$1");
    }

    @Test
    void aSequenceThatARestoreUsesAgainGivesAnotherMessageId() {
        Set<String> ids = new HashSet<>();
        for (long timeNanos : List.of(now, now + 1_000_000_000)) {
            CalledFeature<Webhooks> node = new CalledFeature<>(feature);
            node.call("PUT /v1/webhooks/{webhook_id}", "webhook_id", "w", "url", "http://a/", "events", List.of("a"));
            node.pass(Duration.ofNanos(timeNanos - now));
            node.call("POST /v1/webhooks/announcements", "message_id", "m", "event", "a", "data", Map.of());
            CursorsTest.feed(new WebhookFeed(0), List.of(node.live()), 0);
            ids.add(node.live()
                    .decided()
                    .deliveries
                    .find(new Delivery.Id(0, "w", 1))
                    .orElseThrow()
                    .messageId());
        }
        assertEquals(2, ids.size());
    }

    @Test
    void thePasswordOfAUrlIsSentAndNeverShown() {
        String put = "PUT /v1/webhooks/{webhook_id}";
        String url = "https://ann:made-up@shop.example/a";
        String shown = called.call(put, "webhook_id", "w1", "url", url, "events", List.of("a"))
                + called.call("GET /v1/webhooks");
        announce("m1", "a");

        assertEquals(List.of(url), send(Duration.ofSeconds(1), OK));
        assertFalse(shown.contains("made-up"), shown);
        String back = called.call(put, "webhook_id", "w1", "url", Urls.masked(url), "events", List.of("a"));
        assertTrue(back.contains("invalid-field"), back);
    }
}
