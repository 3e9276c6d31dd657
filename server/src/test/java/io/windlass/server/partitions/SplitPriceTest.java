package io.windlass.server.partitions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SplitPriceTest {
    @ParameterizedTest
    @CsvSource({"3,3,false", "3,4,true", "6,4,true", "6,6,false", "12,4,false", "9,5,false", "6,5,true"})
    void aSplitGainsRoomIfTheFullestNodesCanGiveSomeAway(int replicas, int nodes, boolean gains) {
        assertEquals(gains, SplitPrice.relievesFullest(replicas, nodes));
    }
}
