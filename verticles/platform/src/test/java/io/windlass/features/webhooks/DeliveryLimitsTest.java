package io.windlass.features.webhooks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.feature.contract.CalledFeature;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Deadlines;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DeliveryLimitsTest {
    private static final String HOOK = " /v1/webhooks/{webhook_id}";
    private final WebhooksFeature feature = new WebhooksFeature(() -> 7, Sealing.NONE, Set.of(), Set.of());
    private final CalledFeature<Webhooks> called = new CalledFeature<>(feature);
    private final LiveRun<Webhooks> live = called.live();
    private final Webhooks committed = feature.state(live.tables().committed());
    private int messages;

    private void put(String id) {
        called.call("PUT" + HOOK, "webhook_id", id, "url", "http://127.0.0.1:9/", "events", List.of("a"));
    }

    private void announce(int count) {
        for (int i = 0; i < count; i++) {
            live.submit(new WebhooksCommand.Announce(0, CommandId.of("m" + ++messages), "a", "{}"));
        }
        live.commitAll();
        WebhookFeed feed = new WebhookFeed(0);
        do {
            CursorsTest.feed(feed, List.of(live), 0);
        } while (feed.hasMore());
    }

    /** Answers the requests that are in flight together, and returns their number. */
    private int answer(int status) {
        var effects = feature.effects(committed, Deadlines.at(Long.MAX_VALUE - 1));
        effects.forEach(effect -> live.submit(effect.then().apply(CallResult.of(status, JsonMembers.NONE))));
        live.commitAll();
        return effects.size();
    }

    @Test
    void theWindowWidensWhileDeliveriesSucceedAndNarrowsAfterFailures() {
        put("w");
        announce(500);
        assertEquals(
                List.of(4, 8, 16, 32, 64, 128, 200, 4, 4),
                Stream.of(200, 200, 200, 200, 200, 200, 503, 200, 200)
                        .map(this::answer)
                        .toList());
    }

    @Test
    void theSettingBoundsTheWindowUntilItIsChanged() {
        String created = limit(1L);
        assertTrue(created.contains("\"max_concurrency\":1,\"secret\""), created);
        announce(60);
        assertEquals(
                List.of(1, 1, 1), Stream.of(200, 200, 200).map(this::answer).toList());

        limit(10L);
        put("w");
        called.call("POST" + HOOK + "/secret", "webhook_id", "w");
        assertTrue(called.call("GET" + HOOK, "webhook_id", "w").contains("\"max_concurrency\":10"));
        assertEquals(
                List.of(7, 10, 10), Stream.of(200, 200, 200).map(this::answer).toList());
        FeatureContract.checkReplay(feature, live, live.log().size() / 2);
    }

    @Test
    void aPutShowsTheSettingThatItKeepsAndNullRestoresTheDefault() {
        limit(1L);
        String kept =
                called.call("PUT" + HOOK, "webhook_id", "w", "url", "http://127.0.0.1:9/b", "events", List.of("a"));
        assertTrue(kept.contains("\"max_concurrency\":1,"), kept);

        assertTrue(limit(FieldType.NULL).contains("\"max_concurrency\":200,"));
        announce(10);
        assertEquals(4, answer(200));
    }

    private String limit(Object max) {
        return called.call(
                "PUT" + HOOK,
                "webhook_id",
                "w",
                "url",
                "http://127.0.0.1:9/",
                "events",
                List.of("a"),
                "max_concurrency",
                max);
    }

    @Test
    void anOverloadedReceiverGetsASlowStartAgain() {
        put("w");
        announce(200);
        assertEquals(
                List.of(4, 8, 16, 32, 4, 8, 16),
                Stream.of(200, 200, 200, 429, 200, 200, 200).map(this::answer).toList());
    }

    @Test
    void manyBusyWebhooksShareTheWideWindows() {
        for (int i = 0; i < 16; i++) {
            put("w" + i);
        }
        announce(100);
        assertEquals(
                List.of(64, 128, 256, 512, 512),
                Stream.of(200, 200, 200, 200, 200).map(this::answer).toList());
    }

    @Test
    void aTenantThatIsShortOfMemoryLosesOnlyOldFinishedDeliveries() {
        put("w");
        announce(40);
        Stream.of(200, 200, 200).forEach(this::answer);
        assertEquals(List.of(), feature.evictions(committed, Deadlines.at(0), tenant -> tenant == 1));
        feature.evictions(committed, Deadlines.at(0), tenant -> tenant == 0).forEach(live::submit);
        live.commitAll();
        assertEquals(20 + 12, committed.deliveries.count());
        assertEquals(12, answer(200));
    }

    @Test
    void removedWebhooksLeaveMemoryAndTheirDeliveryIdsNeverComeAgain() {
        for (int i = 0; i <= Webhooks.FORGOTTEN_AT_ONCE; i++) {
            put("w" + i);
            announce(1);
            answer(i % 2 == 0 ? 200 : 503);
            called.call("DELETE" + HOOK, "webhook_id", "w" + i);
            called.pass(Duration.ofMillis(1));
        }
        assertEquals(0, committed.deliveries.count());
        assertEquals(2, committed.lines.count());

        put("w0");
        announce(1);
        String list = called.call("GET" + HOOK + "/deliveries", "webhook_id", "w0");
        assertTrue(list.contains("\"delivery_id\":2,"), list);
        FeatureContract.checkReplay(feature, live, live.log().size() / 2);
    }
}
