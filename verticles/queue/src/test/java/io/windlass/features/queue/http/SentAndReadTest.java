package io.windlass.features.queue.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.QueueFeature;
import io.windlass.features.queue.Shop;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.topics.ClaimMessageIds;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.spi.queue.Unpacker;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Readers get what was sent, and senders learn if they will not. */
class SentAndReadTest {
    private static final String SEND = "POST /v1/topics/{topic}/messages";

    private final Shop shop = new Shop();

    @BeforeEach
    void create() {
        shop.put("orders", "max_deliveries", 1L);
    }

    @Test
    void binaryRepeatedAndNullHeadersAreListed() {
        shop.send("orders", "headers", Map.of("a", "b"));
        assertFalse(shop.read("orders", 0).contains("header_list"));

        shop.send(
                "orders",
                "header_list",
                List.of(Map.of("name", "n", "value", "yA==", "encoding", "base64"), Map.of("name", "n")));

        assertTrue(shop.poll("m")
                .contains("[{\"name\":\"n\",\"value\":\"yA==\",\"encoding\":\"base64\"},"
                        + "{\"name\":\"n\",\"value\":null}]"));
    }

    @Test
    void aKnownIdWithOtherContentOrADeletedMessageIsReported() {
        String first = shop.send("orders", "message_id", "1", "value", "a").replace("}]", ",\"duplicate\":true}]");
        shop.pass(Duration.ofSeconds(5));
        assertEquals(first, shop.send("orders", "message_id", "1", "value", "a"));
        assertEquals(
                first.replace("}]", ",\"dropped\":\"other-content\"}]"),
                shop.send("orders", "message_id", "1", "value", "b"));
        shop.call("DELETE /v1/topics/{topic}/messages", "topic", "orders");
        assertTrue(shop.send("orders", "message_id", "1", "value", "a").contains("\"dropped\":\"deleted\""));
        shop.send("orders", "message_id", "2", "deliver_at", "2100-01-01T00:00:00Z");
        assertTrue(shop.send("orders", "message_id", "2", "key", "k").contains("other-content"));
    }

    @Test
    void delayedMessagesOfOneTimeKeepTheirOrderWhenOtherRowsGo() {
        String time = "2040-01-01T00:00:00Z";
        shop.put("other");
        shop.sendAll("other", Collections.nCopies(3, Map.of("deliver_at", time)));
        Stream.of("v1", "v2", "v3").forEach(value -> shop.send("orders", "value", value, "deliver_at", time));
        shop.remove("other");
        shop.tick(2);
        shop.sendAll("orders", Collections.nCopies(1_000, Map.of("deliver_at", "2039-01-01T00:00:00Z")));
        shop.pass(Duration.ofDays(36_500));
        shop.send("orders", "value", "v4", "deliver_at", time);
        shop.tick(1);

        assertTrue(shop.read("orders", 0, "offset", "1000").matches(".*v1.*v2.*v3.*v4.*"));
    }

    @Test
    void anIdThatAnotherRequestIsSendingElsewhereIsRefused() {
        CalledGroup<Topics> logs = spread();
        Topic.Id topic = new Topic.Id(0, "orders");
        logs.submit(new Verb.Intent<>(
                topic.route(),
                new ClaimMessageIds(
                        topic,
                        List.of(new ClaimMessageIds.Claim(CommandId.of("1").value(), 1)))));

        assertEquals("message-id-taken {\"partition\":1}", send(logs, 2));
        assertTrue(send(logs, 1).startsWith("DONE"));
    }

    @Seeds(20)
    void messagesBelowTheLimitOfTheirTopicAreTakenInAnyList(long seed) {
        Random random = new Random(seed);
        int limit = 100 + random.nextInt(10_000 >> random.nextInt(8));
        CalledGroup<Topics> logs = random.nextBoolean() ? spread() : whole();
        logs.call("PUT /v1/topics/{topic}", "topic", "orders", "config", Map.of("max.message.bytes", (long) limit));
        List<Map<String, Object>> messages = random.ints(60, 0, limit - 70)
                .mapToObj(bytes -> Map.<String, Object>of("value", "x".repeat(bytes), "partition", bytes % 3L))
                .toList();

        String answer = JsonText.of(logs.call(SEND, "topic", "orders", "messages", messages));

        assertEquals(61, answer.split("offset", -1).length, answer);
        List<?> tooLarge = List.of(Map.of(), Map.of("value", "x".repeat(limit)));
        assertTrue(JsonText.of(logs.call(SEND, "topic", "orders", "messages", tooLarge))
                .startsWith("batch-too-large"));
    }

    private static CalledGroup<Topics> whole() {
        CalledGroup<Topics> logs = CalledGroup.of(new QueueFeature(Unpacker.NONE), 1);
        logs.call("PUT /v1/topics/{topic}", "topic", "orders", "partitions", 3L);
        return logs;
    }

    private static CalledGroup<Topics> spread() {
        CalledGroup<Topics> logs =
                CalledGroup.of(new QueueFeature(Unpacker.NONE, true), 3).withSpreadPlans();
        logs.call("PUT /v1/topics/{topic}", "topic", "orders", "partitions", 3L);
        return logs;
    }

    private static String send(CalledGroup<Topics> logs, long partition) {
        return JsonText.of(logs.call(
                SEND, "topic", "orders", "messages", List.of(Map.of("message_id", "1", "partition", partition))));
    }
}
