package io.windlass.features.queue.topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.Shop;
import io.windlass.features.queue.batch.Batches;
import io.windlass.features.queue.kafka.KafkaBroker;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.index.IndexNode;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.NoTables;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.ports.MappingLease;
import io.windlass.kernel.query.EventRange;
import io.windlass.kernel.query.NeededEvents;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.Unpacker;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Topics whose index has moved into the log, and the events that the log has to keep for them. */
class StoredIndexTest {
    private static final int PAGE = 1_000;

    private final Shop shop = new Shop();

    @BeforeEach
    void send() {
        shop.put("orders");
        shop.send("orders", "value", "late", "deliver_at", "2027-01-15T08:00:00.100Z");
        for (int page = 0; page < 3; page++) {
            shop.tick(1);
            // A time of delivery that has passed gives the messages their timestamp.
            String time = "2027-01-15T08:00:00." + (200 + 250 * page) + "Z";
            shop.sendAll(
                    "orders",
                    IntStream.range(page * PAGE, (page + 1) * PAGE)
                            .mapToObj(i ->
                                    Map.<String, Object>of("message_id", "m" + i, "value", "v" + i, "deliver_at", time))
                            .toList());
        }
        shop.tick(2);
    }

    @Test
    void everyWayToReadFindsOldMessages() {
        assertTrue(lane().fullPages() < IndexNode.PAGES);
        assertEquals(0, shop.state().delayed.count());

        assertTrue(shop.read("orders", 0, "limit", "1").contains("late"));
        assertTrue(shop.read("orders", 0, "offset", "1500", "limit", "1").contains("\"v1499\""));
        assertTrue(shop.read("orders", 0, "offset", "2001", "limit", "1000").contains("\"v2999\""));
        assertTrue(shop.read("orders", 0, "time", "2027-01-15T08:00:00.400Z", "limit", "1")
                .contains("\"v1000\""));
        shop.seek("700");
        assertTrue(shop.poll("m1", "limit", 600L).contains("orders-0-1299-1"));
    }

    @Test
    void aKafkaConsumerFetchesAllOfThemInOrder() {
        List<Broker.Found> found = new ArrayList<>();
        Broker.Wanted wanted = new Broker.Wanted(new Broker.NamedPartition("orders", 0), 5, 1 << 20);

        Plans.run(
                new KafkaBroker(Unpacker.NONE, new NoTables())
                        .fetch(
                                0,
                                List.of(wanted),
                                new Broker.FetchLimits(1, 1 << 20, 0, false),
                                new MappingLease(0),
                                found::addAll),
                List.of(shop.live()));

        ByteBuffer batches = Batches.joined(found.get(0).batches());
        long next = 5;
        for (int at = 0; at < batches.limit(); at += 12 + batches.getInt(at + 8)) {
            assertEquals(next++, batches.getLong(at));
        }
        assertEquals(lane().end(), next);
    }

    @Test
    void aShorterRetentionIsExactAndFreesTheOlderEvents() {
        List<String> before = needed();

        shop.put("orders", "retention_bytes", 50_000L);
        shop.tick(2);

        assertTrue(lane().bytes() <= 50_000 && lane().bytes() > 49_900, lane()::toString);
        assertTrue(shop.read("orders", 0, "limit", "1").contains("\"v" + (lane().start() - 1) + "\""));
        assertEquals(4, Collections.frequency(before, "Sent"));
        assertTrue(Collections.frequency(needed(), "Sent") <= 2);
        assertTrue(needed().size() < before.size() / 2);
    }

    @Test
    void aDelayedMessageKeepsItsEventAlthoughThatIsOlderThanTheOldestMessage() {
        shop.remove("orders");
        shop.put("orders");
        shop.send("orders", "value", "late", "deliver_at", "2027-01-15T09:00:00Z");
        shop.send("orders", "value", "first");
        shop.pass(Duration.ofHours(2));
        shop.remove("clock");
        shop.sendAll(
                "orders",
                IntStream.range(0, PAGE)
                        .mapToObj(i -> Map.<String, Object>of("message_id", "m" + i))
                        .toList());
        shop.tick(2);

        assertEquals(0, shop.state().delayed.count());
        assertEquals(3, Collections.frequency(needed(), "Sent"));
    }

    @Test
    void aTopicThatIsMadeAgainNeedsNothingOfTheFirst() {
        shop.remove("orders");
        shop.put("orders");
        shop.send("orders", "value", "new");

        assertEquals(List.of("Sent"), needed());
        shop.tick(3);
        assertTrue(shop.state().lane(new TopicPartition.Id(1, 0)).isEmpty());
        assertFalse(shop.state().indexes.hasStored());
    }

    private TopicPartition lane() {
        return shop.state().lane(new TopicPartition.Id(1, 0)).orElseThrow();
    }

    /** The types of the needed events. A range must cover each of them. */
    private List<String> needed() {
        NeededEvents<Topics> needed = RetainedEvents.in(shop.live().tables().cut());
        List<EventRange> ranges = new ArrayList<>();
        needed.forEachRange(ranges::add);
        List<String> types = new ArrayList<>();
        for (LiveRun.Entry entry : shop.live().log()) {
            long sequence = entry.moment().sequence();
            Event<Topics> event = shop.live().event(entry);
            if (needed.contains(event, sequence)) {
                assertTrue(ranges.stream().anyMatch(range -> range.first() <= sequence && sequence <= range.last()));
                types.add(event.getClass().getSimpleName());
            }
        }
        return types;
    }
}
