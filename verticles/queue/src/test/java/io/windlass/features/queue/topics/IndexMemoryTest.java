package io.windlass.features.queue.topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.QueueFeature;
import io.windlass.features.queue.Shop;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.index.IndexPage;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.ports.memory.FreeMemory;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.kernel.ports.memory.SystemMemory;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The memory that the index of plain messages takes. */
class IndexMemoryTest {
    private static final int PARTITIONS = 200;
    private static final Topic.Id ORDERS = new Topic.Id(0, "orders");

    private final Shop shop = new Shop();

    @BeforeEach
    void send() {
        shop.put("orders", "partitions", (long) PARTITIONS);
        for (int i = 0; i < 250; i++) {
            shop.send("orders", "partition", 0L, "value", "v" + i);
        }
    }

    @Test
    void fullPagesLeaveAtOnceWhenMemoryIsShort() {
        String before = shop.read("orders", 0, "limit", "250");
        QueueFeature feature = new QueueFeature(Unpacker.NONE);
        Topics committed = feature.state(shop.live().tables().committed());

        feature.evictions(committed, Deadlines.at(0), tenant -> true).forEach(shop.live()::submit);
        shop.live().commitAll();

        assertEquals(250 % 64, batchesInMemory());
        assertEquals(before, shop.read("orders", 0, "limit", "250"));
    }

    @Test
    void aPurgeFreesTheNewestPageToo() {
        shop.live().submit(new DeleteMessages(ORDERS, 0, DeleteMessages.ALL, true, Optional.empty()));
        shop.live().commitAll();

        assertEquals(1, batchesInMemory());
        shop.send("orders", "partition", 0L, "value", "next");
        assertTrue(shop.read("orders", 0, "limit", "1").contains("next"));
    }

    @Test
    void aTopicWhoseIndexesFillTheMemoryIsRefusedByNameAndItsNeighbourIsNot() {
        shop.put("mail");
        SystemMemory memory = PartMemory.alone("queue", 1 << 20).of("queue");
        while (refusal(memory, ORDERS).isEmpty()) {
            memory.charge(ORDERS.holder(), 100);
        }

        Topic.Id mail = new Topic.Id(0, "mail");
        assertTrue(refusal(memory, ORDERS).orElseThrow().contains("orders"));
        assertEquals(Optional.empty(), refusal(memory, mail));
        assertEquals(
                Optional.empty(), memory.refusal(Optional.of(mail.holder()), Growth.NEW_ITEM, FreeMemory.UNLIMITED));
    }

    private Optional<String> refusal(SystemMemory memory, Topic.Id topic) {
        Send send = new Send(topic, List.of());
        return memory.refusal(send.holder(shop.state()), send.growth(shop.state()), FreeMemory.UNLIMITED);
    }

    private int batchesInMemory() {
        return IndexPage.ROWS.in(shop.live().tables().committed()).sample(0, PARTITIONS).stream()
                .mapToInt(page -> page.places().count())
                .sum();
    }
}
