package io.windlass.features.queue.topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.Shop;
import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.batch.Batches;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.spi.queue.Broker;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeleteMessagesTest {
    private static final Broker.NamedPartition LANE = new Broker.NamedPartition("orders", 0);

    private final Shop shop = new Shop();

    /** The model is the end offset and the size of each batch. */
    @Seeds(6)
    void aPartitionBeginsExactlyWhereItWasCutAndKeepsWhatIsBehind(long seed) {
        Random random = new Random(seed);
        shop.put("orders");
        TreeMap<Long, Integer> sizes = new TreeMap<>();
        Map<Long, Long> sequences = new HashMap<>();
        long start = 0;
        long end = 0;
        for (int round = 0; round < 12; round++) {
            for (int left = 1 + random.nextInt(random.nextBoolean() ? 600 : 40); left > 0; left--) {
                int count = 1 + random.nextInt(3);
                Batch batch = Batches.of(count, 1, 0);
                shop.store("orders", batch);
                sequences.put(end + count, shop.state().indexes.sequenceNear(lane(), end));
                end += count;
                sizes.put(end, batch.size());
            }
            shop.tick(random.nextInt(3));
            start += random.nextInt(4) == 0 ? end - start : random.nextLong(end - start);

            purge("partition", "0", "before", Long.toString(start));
            shop.tick(random.nextInt(2));

            assertEquals(start, lane().start());
            assertTrue(lane().bytes()
                    <= sizes.tailMap(start, false).values().stream()
                            .mapToLong(size -> size)
                            .sum());
            if (start < end) {
                assertTrue(shop.read("orders", 0, "limit", "1").contains("\"offset\":" + start + ","));
                assertTrue(shop.needed() <= sequences.get(sizes.higherKey(start)));
            }
        }
        shop.pass(Duration.ofDays(15));
        shop.tick(3);
        assertEquals(end, lane().start());
    }

    @Test
    void theSizeCountsTheBatchesThatStay() {
        shop.put("orders");
        Batch batch = Batches.of(2, 1, 0);
        IntStream.range(0, 400).forEach(any -> shop.store("orders", batch));
        shop.tick(1);

        for (long start : List.of(1L, 101L, 103L, 600L, 799L)) {
            purge("partition", "0", "before", Long.toString(start));
            assertEquals((400 - start / 2) * batch.size(), lane().bytes(), "from " + start);
        }
    }

    @Test
    void aPurgeTakesDelayedAndUnacknowledgedMessagesAndTheOffsetsGoOn() {
        shop.put("orders", "partitions", 2L);
        shop.send("orders", "partition", 0L, "value", "polled");
        shop.send("orders", "partition", 1L, "value", "late", "deliver_at", "2027-01-15T09:00:00Z");
        shop.poll("m1");

        assertEquals(
                "DONE {\"partitions\":[{\"partition\":0,\"start_offset\":1},"
                        + "{\"partition\":1,\"start_offset\":0}]}",
                purge());
        shop.send("orders", "partition", 1L, "value", "after", "deliver_at", "2027-01-15T09:00:00Z");
        shop.pass(Duration.ofHours(2));

        String polled = shop.poll("m1");
        assertTrue(polled.contains("after") && !polled.contains("late") && !polled.contains("polled"), polled);
    }

    @Test
    void whatCannotBeDeletedIsRefused() {
        assertEquals("topic-not-found {}", purge());
        shop.put("orders");
        assertEquals("invalid-field before", purge("before", "1"));
        assertEquals("offset-ahead {}", purge("partition", "0", "before", "1"));
        assertEquals("partition-not-found {}", purge("partition", "1"));
        shop.put("orders", "config", Map.of("cleanup.policy", "compact"));
        assertEquals("topic-only-compacted {}", purge());
    }

    private String purge(Object... fields) {
        return shop.call("DELETE /v1/topics/{topic}/messages", "topic", "orders", fields);
    }

    private TopicPartition lane() {
        return shop.state().lane(0, LANE).orElseThrow();
    }
}
