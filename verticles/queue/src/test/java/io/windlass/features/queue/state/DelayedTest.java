package io.windlass.features.queue.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.queue.Shop;
import io.windlass.kernel.table.Cut;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DelayedTest {
    @Test
    void theWordsOfARowAreReadAsItsTableReadsThem() {
        Shop shop = new Shop();
        shop.put("orders", "partitions", 8L);
        shop.sendAll("orders", Collections.nCopies(3, Map.of("partition", 7L, "deliver_at", "2100-01-01T00:00:00Z")));
        Cut cut = shop.live().tables().cut();
        List<Delayed> expected = new ArrayList<>();
        List<Delayed> direct = new ArrayList<>();

        Delayed.ROWS.forEach(cut, expected::add);
        Delayed.forEach(cut, direct::add);

        assertEquals(3, direct.size());
        assertEquals(expected, direct);
    }
}
