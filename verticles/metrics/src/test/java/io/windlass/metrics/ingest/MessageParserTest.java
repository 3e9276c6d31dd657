package io.windlass.metrics.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.SampleRoom;
import io.windlass.metrics.tsdb.WireException;
import org.junit.jupiter.api.Test;

class MessageParserTest {
    @Test
    void messagesShareTheirMemoryAndOneThatCouldOutgrowItIsNotParsed() {
        SampleRoom room = new SampleRoom(PartMemory.alone("series", 1 << 20), () -> true);
        try (Arrival arrival = room.arrival(0)) {
            MessageParser parser = new MessageParser(arrival, 64);
            for (int i = 0; i < 10_000; i++) {
                assertEquals("read", parser.parse(new Fields(new byte[100]), bytes -> "read"));
            }

            assertThrows(WireException.class, () -> parser.parse(new Fields(new byte[20_000]), bytes -> fail()));
        }
    }
}
