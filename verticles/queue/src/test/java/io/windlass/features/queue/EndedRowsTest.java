package io.windlass.features.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Purged and delivered messages leave memory, and take nothing else with them. */
class EndedRowsTest {
    private static final String FAR = "2100-01-01T00:00:00Z";

    private final Shop shop = new Shop();

    @BeforeEach
    void open() {
        shop.put("orders", "max_deliveries", 1L, "retention_hours", 10L);
    }

    @Test
    void aPurgeFreesTheDelayedMessagesBeforeItAndRemembersTheirIds() {
        shop.put("other");
        shop.send("other", "deliver_at", FAR);
        shop.send("orders", "message_id", "purged", "deliver_at", FAR);
        shop.sendAll("orders", Collections.nCopies(1_000, Map.of("deliver_at", FAR)));
        purge();
        shop.send("orders", "value", "later", "deliver_at", in(Duration.ofHours(1)));

        shop.tick(1);
        shop.live().age();

        assertEquals(0, shop.state().sentIds.count());
        assertTrue(
                shop.send("orders", "message_id", "purged", "deliver_at", FAR).contains("\"offset\":null"));
        assertEquals(2, shop.state().delayed.count());
        shop.pass(Duration.ofHours(2));
        assertTrue(shop.poll("m1").contains("later"));
    }

    /** The ids begin a new generation after the tenth hour, so the two delays end in different ones. */
    @ParameterizedTest
    @ValueSource(ints = {1, 7})
    void theIdOfADeliveredMessageLeavesMemoryAndExpiresWithTheRetention(int delayHours) {
        shop.send("orders", "message_id", "first");
        passHours(5);
        shop.send("orders", "message_id", "job", "deliver_at", in(Duration.ofHours(delayHours)));

        passHours(9);
        assertEquals(0, shop.state().sentIds.count());
        assertTrue(shop.send("orders", "message_id", "job").contains("\"offset\":1"));

        passHours(2);
        assertTrue(shop.send("orders", "message_id", "job").contains("\"offset\":2"));
    }

    @Test
    void aPurgeFreesOpenMessagesOnceNoMemberWorksOnThem() {
        shop.put("orders", "max_deliveries", 5L);
        shop.sendAll("orders", Collections.nCopies(3, Map.of("value", "job")));
        shop.poll("m1");
        shop.answer("nack", "receipts", List.of("orders-0-0-1"), "delay_seconds", 3_600L);
        purge("partition", "0", "before", "2");

        shop.tick(1);
        assertEquals(2, shop.state().deliveries.count());

        shop.pass(Duration.ofMinutes(1));
        assertEquals(1, shop.state().deliveries.count());
        assertTrue(shop.poll("m1").contains("orders-0-2-2"));
    }

    @Test
    void deadLettersAreListedByAgeWithoutThePurgedOnes() {
        shop.put("orders", "partitions", 2L);
        for (long i = 0; i < 4; i++) {
            shop.send("orders", "partition", i % 2, "value", "job" + i);
        }
        shop.poll("m1");
        shop.answer("nack", "receipts", List.of("orders-1-1-1", "orders-0-0-1", "orders-0-1-1", "orders-1-0-1"));
        purge("partition", "0", "before", "1");

        String letters = shop.call("GET /v1/topics/{topic}/dead-letters", "topic", "orders");
        assertTrue(letters.matches(".*job3.*job2.*job1.*") && !letters.contains("job0"), letters);
        shop.tick(1);
        assertEquals(3, shop.state().deliveries.count());
    }

    private void purge(Object... fields) {
        assertTrue(shop.call("DELETE /v1/topics/{topic}/messages", "topic", "orders", fields)
                .contains("start_offset"));
    }

    private void passHours(int hours) {
        IntStream.range(0, hours).forEach(hour -> shop.pass(Duration.ofHours(1)));
    }

    private String in(Duration delay) {
        var log = shop.live().log();
        return Instant.ofEpochSecond(0, log.get(log.size() - 1).moment().timeNanos())
                .plus(delay)
                .toString();
    }
}
