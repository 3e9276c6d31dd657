package io.windlass.features.queue.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.Shop;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LiveTopicTest {
    private final Shop shop = new Shop();

    @BeforeEach
    void open() {
        shop.put("orders", "partitions", 2L);
        send(0, "old");
    }

    @Test
    void whoComesIsToldWhereItBeginsAndThenWhatIsNew() {
        LiveTopic live = live(Optional.empty(), Optional.empty());
        List<String> begin = shop.news(live);
        assertEquals(1, begin.size());
        assertTrue(begin.get(0).contains("begin"), begin::toString);
        assertEquals(List.of(), shop.news(live));
        send(0, "first");
        send(0, "second");
        List<String> news = shop.news(live);
        assertEquals(2, news.size(), news::toString);
        assertTrue(news.get(0).contains("first") && news.get(1).contains("second"));
        assertEquals(List.of(), shop.news(live), "something is told twice");
    }

    @Test
    void anOldOffsetIsToldFirstAndOtherPartitionsAreNotIfOneIsWanted() {
        send(1, "other");
        assertEquals(
                3, shop.news(live(Optional.empty(), Optional.of("earliest"))).size());
        List<String> one = shop.news(live(Optional.of(0), Optional.of("0")));
        assertEquals(2, one.size(), one::toString);
        assertTrue(one.get(1).contains("old"), one::toString);
    }

    @Test
    void aTopicThatIsMadeAgainIsAnotherOne() {
        LiveTopic live = live(Optional.empty(), Optional.of("earliest"));
        assertEquals(2, shop.news(live).size());
        shop.remove("orders");
        shop.put("orders", "partitions", 2L);
        send(0, "new");
        assertEquals(List.of(), shop.news(live));
    }

    private void send(long partition, String value) {
        shop.send("orders", "partition", partition, "value", value);
    }

    private static LiveTopic live(Optional<Integer> partition, Optional<String> offset) {
        Topic.Id orders = new Topic.Id(0, "orders");
        return new LiveTopic(
                new LivePosition.Asked(new LiveTopic.Wanted(orders, partition, offset), Optional.empty()),
                Unpacker.NONE,
                () -> Spreading.NONE);
    }
}
