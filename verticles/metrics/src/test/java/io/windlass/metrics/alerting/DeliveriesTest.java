package io.windlass.metrics.alerting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.HttpOptions.Secret;
import io.windlass.metrics.alerting.notify.AlertGroup;
import io.windlass.metrics.alerting.notify.GroupedAlert;
import io.windlass.metrics.alerting.notify.Notification;
import io.windlass.metrics.alerting.notify.Notification.Way;
import io.windlass.metrics.alerting.notify.NotificationSender;
import io.windlass.metrics.alerting.notify.NotifierSettings;
import io.windlass.metrics.alertstore.AlertsCommand.Change;
import io.windlass.metrics.alertstore.Entry;
import io.windlass.metrics.alertstore.Entry.Kind;
import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.config.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two nodes that share a log send each message once, unless its delivery was never logged. */
class DeliveriesTest {
    private static final long START = 1_800_000_000_000L;
    private static final String URL = "http://127.0.0.1:9/";

    private final Vertx vertx = Vertx.vertx();
    private final FakeNode node = new FakeNode();
    private final Entries entries = node.entries(vertx);
    private final Deliveries first = leader();
    private final Deliveries second = leader();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private Deliveries leader() {
        NotifierSettings ways = new NotifierSettings(
                Optional.empty(), "", new NotifierSettings.Phone(URL, "", Secret.of("token"), "+1000"), "");
        return new Deliveries(vertx, entries, new NotificationSender(node, ways));
    }

    private void log(String id, Way way, String to, String secret) {
        Notification message = new Notification(id, way, "", "ops", to, secret, "", "Full", 0, START, START);
        entries.change(0, new Change(Kind.MESSAGE, id, Json.write(message)));
    }

    private AlertState board() {
        return new AlertState(entries.load(0));
    }

    private void round(Deliveries leader, int seconds) {
        long now = START + seconds * 1_000L;
        entries.load(0);
        entries.update(0, board -> leader.send(0, board, now));
        entries.flush(0);
    }

    private void call() {
        log("m1", Way.PHONE, "+1555", "");
        round(first, 0);
    }

    @Test
    void aNewLeaderWaitsForTheAttemptOfTheOldOne() {
        call();
        round(second, 9);
        node.requests.get(0).answer(200);
        round(second, 100);

        assertEquals(1, node.requests.size());
    }

    @Test
    void anEntryThatNoRowCanHoldIsRefusedBeforeItReachesTheLog() {
        for (Change change : List.of(
                new Change(Kind.ROUTE, "n".repeat(201), "{}"),
                new Change(Kind.ROUTE, "n", "x".repeat(Entry.TEXT_CHARS_MAX + 1)),
                new Change(Kind.ROUTE, "\ud800", "{}"))) {
            assertEquals(
                    400,
                    assertThrows(AlertingException.class, () -> entries.change(0, change))
                            .status());
        }
        assertEquals(0, board().snapshot().version());
    }

    @Test
    void aReplacedLeaderSendsNothing() {
        log("m1", Way.PHONE, "+1555", "");
        AlertState stale = board();
        round(second, 0);
        first.send(0, stale, START);

        assertEquals(1, node.requests.size());
    }

    @Test
    void anAttemptOfANodeThatDiedIsRepeatedUnderItsId() {
        call();
        round(second, 10);

        assertEquals(2, node.requests.size());
        HttpCall again = node.requests.get(1).call();
        assertEquals("m1", again.headers().get("Idempotency-Key"));
        assertEquals("Bearer token", again.headers().get("Authorization"));
        assertEquals(Map.of("to", "+1555", "from", "+1000", "text", "Full"), Json.texts(Json.tree(again.body())));
    }

    @Test
    void aLateFailureDoesNotBringBackADeliveredMessage() {
        call();
        round(second, 10);
        node.requests.get(1).answer(200);
        node.requests.get(0).answer(504);

        assertEquals(Set.of(), board().messages.keySet());
    }

    @Test
    void aDeliveryIsLoggedOnceThereIsALeaderAgain() throws InterruptedException {
        call();
        node.isLeaderless = true;
        node.requests.get(0).answer(200);
        assertTrue(node.refusals.tryAcquire(30, TimeUnit.SECONDS));
        node.isLeaderless = false;
        round(first, 100);
        first.drain().await();

        assertEquals(1, node.requests.size());
        assertEquals(Set.of(), board().messages.keySet());
    }

    @Test
    void aStopWaitsForTheAttemptInFlight() {
        call();
        Future<Void> stopped = first.drain();
        assertFalse(stopped.isComplete());
        node.requests.get(0).answer(200);
        stopped.await();

        assertEquals(Set.of(), board().messages.keySet());
    }

    @Test
    void failuresAreRetriedAfterGrowingPausesUntilTheReceiverRefuses() {
        call();
        for (int due : List.of(10, 30, 70)) {
            int before = node.requests.size();
            node.requests.get(before - 1).answer(503);
            round(first, due - 1);
            assertEquals(before, node.requests.size());
            round(first, due);
        }
        node.requests.get(3).answer(400);

        assertEquals(Set.of(), board().messages.keySet());
    }

    /** Logs what the receiver "ops" makes of alerts on {@code hosts} hosts. */
    private void tell(String definition, int hosts, boolean isFiring, int seconds) {
        entries.change(0, new Change(Kind.RECEIVER, "ops", definition));
        long now = START + seconds * 1_000L;
        List<GroupedAlert> alerts = IntStream.range(0, hosts)
                .mapToObj(i -> Map.of("alertname", "Down", "instance", "h" + i))
                .map(labels -> new GroupedAlert(labels, Map.of(), isFiring, START, now, "", ""))
                .toList();
        AlertGroup group = new AlertGroup("ops", "g", "{}:{}", Map.of(), alerts, "" + seconds, "", now);
        for (Notification one :
                board().receivers.get("ops").integrations().get(0).notifications(group)) {
            entries.change(0, new Change(Kind.MESSAGE, one.id(), Json.write(one)));
        }
    }

    private static String pager(String key) {
        return "{\"pagerduty_configs\":[{\"url\":\"%s\",\"routing_key\":\"%s\"}]}".formatted(URL, key);
    }

    private List<String> posted(String member) {
        return node.requests.stream()
                .map(one -> Json.tree(one.call().body()).path(member).asText())
                .toList();
    }

    @Test
    void aResolutionWaitsForTheTriggerThatIsRetriedWithTheKeyOfThatTime() {
        tell(pager("wrong"), 1, true, 0);
        round(first, 0);
        node.requests.get(0).answer(503);
        tell(pager("right"), 1, false, 5);
        round(first, 5);
        round(first, 10);
        round(first, 11);
        node.requests.get(1).answer(202);
        round(first, 12);

        assertEquals(List.of("trigger", "trigger", "resolve"), posted("event_action"));
        assertEquals(List.of("wrong", "right", "right"), posted("routing_key"));
    }

    @Test
    void twoThousandAlertsAreOnePostOfAnotherLeaderAndLeaveNothingBehind() {
        tell("{\"webhook\":{\"url\":\"" + URL + "\"}}", 2_000, true, 0);
        round(first, 0);
        round(second, 10);
        node.requests.get(1).answer(200);
        round(second, 11);

        assertEquals(2, node.requests.size());
        assertEquals(
                2_000,
                Json.tree(node.requests.get(1).call().body()).path("alerts").size());
        assertEquals(Set.of(), board().messages.keySet());
    }

    @Test
    void failedAndAbandonedMessagesAreCountedByIntegration() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        first.meters().register(registry);
        tell(pager("key"), 1, true, 0);
        round(first, 0);
        node.requests.get(0).answer(500);
        entries.change(0, new Change(Kind.RECEIVER, "ops", ""));
        round(first, 10);
        call();
        node.requests.get(1).answer(200);

        Map<String, List<Integer>> counts =
                Map.of("pagerduty", List.of(2, 2, 1), "phone", List.of(1, 0, 0), "slack", List.of(0, 0, 0));
        counts.forEach((integration, expected) -> assertEquals(
                expected,
                Stream.of("", ".failed", ".dropped")
                        .map(end -> registry.get("windlass.notifications" + end).tag("integration", integration))
                        .map(meter -> (int) meter.functionCounter().count())
                        .toList()));
    }

    @Test
    void manyWebhooksGoInOneRoundAndAreSigned() {
        for (int i = 10; i < 60; i++) {
            log("m" + i, Way.WEBHOOK, URL, "whsec_a2V5");
        }
        round(first, 0);

        assertEquals(50, node.requests.size());
        // printf m10.1800000000.Full | openssl dgst -sha256 -hmac key -binary | base64
        assertEquals(
                "v1,uu/0qnqkml2x51b4+APcJpvEp+kEuOXDpASjtiUf+7I=",
                node.requests.get(0).call().headers().get("webhook-signature"));
    }
}
