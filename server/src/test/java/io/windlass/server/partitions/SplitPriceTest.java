package io.windlass.server.partitions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.split.Division;
import io.windlass.server.it.harness.ManualPages;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SplitPriceTest {
    @ParameterizedTest
    @CsvSource({"3,3,false", "3,4,true", "6,4,true", "6,6,false", "12,4,false", "9,5,false", "6,5,true"})
    void aSplitGainsRoomIfTheFullestNodesCanGiveSomeAway(int replicas, int nodes, boolean gains) {
        assertEquals(gains, SplitPrice.relievesFullest(replicas, nodes));
    }

    @ParameterizedTest
    @CsvSource({"0,0,true", "0,20,true", "0,50,false", "50,75,true", "75,88,true", "10,90,false"})
    void aSplitHelpsIfEachChildHasLessWorkThanItsParent(long crossingNow, long crossing, boolean helps) {
        List<Division.Traffic> traffic = List.of(new Division.Traffic(100, crossing, crossingNow));
        assertEquals(
                helps,
                SplitPrice.isAdvisedBy(Answer.done(new SplitPrice(out -> {}, List.of(50L, 50L), traffic, false))));
    }

    @Test
    void theCostOfASagaIsThatOfTheReport() throws IOException {
        assertEquals(ManualPages.sagaCost(), SplitPrice.SAGA_COST, SplitPrice.SAGA_COST / 5);
    }
}
