package io.windlass.features.queue.topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.Shop;
import io.windlass.features.queue.state.topic.TopicPartition;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TopicsTest {
    private final Shop shop = new Shop();

    @Test
    void messagesOfOneKeyAreReadInTheirOrder() {
        shop.put("orders", "partitions", 4L);
        String first = shop.send("orders", "key", "k1", "value", "one");
        assertEquals(first.replace("\"offset\":0", "\"offset\":1"), shop.send("orders", "key", "k1"));
        int partition = Integer.parseInt(first.replaceAll(".*partition\\D*(\\d+).*", "$1"));
        String all = shop.read("orders", partition);
        assertTrue(all.indexOf("one") > 0 && all.indexOf("one") < all.indexOf("null"), all);
        assertHas(all, "next_offset", 2);
        assertHas(shop.read("orders", partition, "offset", "latest"), "next_offset", 2);
    }

    @Test
    void aMessageWithAnIdIsThereOnce() {
        shop.put("orders");
        shop.send("orders", "value", "other");
        String first = shop.send("orders", "value", "paid", "message_id", "m-1");
        assertEquals(
                first.replace("}]", ",\"duplicate\":true}]"),
                shop.send("orders", "value", "paid", "message_id", "m-1"));
        List<Map<String, Object>> both = List.of(Map.of("message_id", "m-2"), Map.of("message_id", "m-2"));
        shop.sendAll("orders", both);
        assertHas(shop.read("orders", 0), "end_offset", 3);
        shop.pass(Duration.ofDays(15));
        shop.send("orders", "value", "paid", "message_id", "m-1");
        assertHas(shop.read("orders", 0, "offset", "3"), "end_offset", 4);
    }

    @Test
    void anIdCountsForTheRetentionTimeWheneverItWasSent() {
        shop.put("orders", "retention_hours", 10L, "retention_bytes", 1L);
        Map<String, Integer> sentAtHour = new HashMap<>();
        Map<String, String> answers = new HashMap<>();
        Random random = new Random(1);
        for (int hour = 0; hour < 100; hour++) {
            String id = "m" + random.nextInt(8);
            boolean isKnown = sentAtHour.getOrDefault(id, -10) > hour - 10;

            String answer = shop.send("orders", "message_id", id).replace(",\"dropped\":\"deleted\"", "");

            assertEquals(isKnown, answer.contains("duplicate"));
            String place = answer.replace(",\"duplicate\":true", "");
            assertEquals(isKnown, place.equals(answers.put(id, place)), id + " at " + hour);
            if (!isKnown) {
                sentAtHour.put(id, hour);
            }
            shop.pass(Duration.ofHours(1).plusSeconds(1));
        }
        assertEquals(0, shop.state().sentIds.count());
    }

    @Test
    void aPartitionThatRunsEmptyAtTheEndOfAPageGoesOn() {
        shop.put("orders", "retention_hours", 1L);
        for (int i = 0; i < 64; i++) {
            shop.send("orders", "value", "x".repeat(100));
        }
        shop.pass(Duration.ofHours(2));

        shop.send("orders", "value", "next");

        assertHas(shop.read("orders", 0), "offset", 64);
        shop.pass(Duration.ofHours(2));
        String partitions = shop.call("GET /v1/topics/{topic}/partitions", "topic", "orders");
        assertHas(partitions, "start_offset", 65);
        assertHas(partitions, "bytes", 0);
    }

    @Test
    void aDelayedMessageComesBehindThoseThatWereSentMeanwhile() {
        shop.put("orders");
        shop.send("orders", "value", "late", "deliver_at", "2027-01-20T00:00:00Z");
        shop.send("orders", "value", "early");
        assertHas(shop.read("orders", 0), "end_offset", 1);
        shop.pass(Duration.ofDays(10));
        String all = shop.read("orders", 0);
        assertTrue(all.indexOf("early") < all.indexOf("late"), all);
        assertHas(all, "end_offset", 2);
    }

    @Test
    void theLogIsKeptFromTheOldestMessageOn() {
        shop.put("orders", "retention_hours", 24L);
        long before = shop.needed();
        shop.send("orders", "value", "late", "deliver_at", "2027-01-20T00:00:00Z");
        shop.send("orders", "value", "early");
        long late = shop.needed();
        assertEquals(Long.MAX_VALUE, before);
        // when only the late one is left
        shop.pass(Duration.ofDays(10));
        // then
        assertTrue(shop.read("orders", 0).contains("late"));
        assertFalse(shop.read("orders", 0).contains("early"));
        assertEquals(late, shop.needed());
        // when it has expired as well
        shop.pass(Duration.ofHours(30));
        // then
        assertTrue(shop.needed() > late, "its log is kept");
        assertEquals(0, shop.state().delayed.count());
    }

    @Test
    void anExpiredOffsetNamesTheFirstThatIsKept() {
        shop.put("orders", "retention_hours", 24L);
        shop.send("orders", "value", "old");
        shop.pass(Duration.ofHours(20));
        shop.send("orders", "value", "new");
        shop.pass(Duration.ofHours(10));
        String refusal = shop.read("orders", 0, "offset", "0");
        assertTrue(refusal.contains("offset-expired"), refusal);
        assertHas(refusal, "first_offset", 1);
        assertTrue(shop.read("orders", 0).contains("new"));
    }

    @Test
    void aPartitionKeepsNoMoreBytesThanItMay() {
        shop.put("orders", "retention_bytes", 1_000L);
        for (int i = 0; i < 200; i++) {
            shop.send("orders", "value", "message " + i);
            shop.pass(Duration.ofMillis(1));
        }
        TopicPartition lane = shop.state().lane(new TopicPartition.Id(1, 0)).orElseThrow();
        assertTrue(lane.bytes() <= 1_000 && lane.bytes() > 800, lane.toString());
        assertEquals(200, lane.end());
    }

    @Test
    void aTopicThatIsMadeAgainIsEmpty() {
        shop.put("orders");
        shop.send("orders", "value", "old", "message_id", "m-1");
        shop.send("orders", "value", "later", "deliver_at", "2027-01-20T00:00:00Z");
        shop.remove("orders");
        assertTrue(shop.read("orders", 0).contains("topic-not-found"));
        shop.put("orders");
        shop.pass(Duration.ofDays(10));
        assertHas(shop.read("orders", 0), "end_offset", 0);
        assertEquals(0, shop.state().delayed.count());
        assertTrue(shop.state().lane(new TopicPartition.Id(1, 0)).isEmpty(), "its rows are gone");
    }

    @Test
    void partitionsAreNeverTakenAway() {
        shop.put("orders", "partitions", 3L);
        assertTrue(shop.put("orders", "partitions", 2L).contains("partitions-cannot-shrink"));
        assertHas(shop.put("orders", "retention_hours", 1L), "partitions", 3);
        assertTrue(shop.send("orders", "partition", 3L).contains("partition-not-found"));
    }

    private static void assertHas(String answer, String name, long value) {
        assertTrue(answer.matches("(?s).*\"?" + name + "\"?[:= ]+" + value + "\\b.*"), answer);
    }
}
