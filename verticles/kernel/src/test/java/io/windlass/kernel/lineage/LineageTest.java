package io.windlass.kernel.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.endpoint.Slots;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LineageTest {
    @Test
    void childrenHaveTheSlotsOfTheirParentInEveryGroupOfAnySize() {
        for (int first : List.of(1, 1_001)) {
            for (int count = 1; count <= 7; count++) {
                for (int slot = 0; slot < Slots.COUNT; slot++) {
                    int parent = first + Slots.partitionIndex(slot, count);
                    for (int generation = 1; generation <= Lineage.GENERATIONS_MAX; generation++) {
                        int child = Lineage.in(generation, first) + Slots.partitionIndex(slot, count << generation);
                        assertEquals(parent, Lineage.parent(child));
                        assertTrue(child <= Short.MAX_VALUE);
                        parent = child;
                    }
                }
            }
        }
    }

    @Test
    void aPartitionDescendsFromItsAncestorsAlone() {
        assertEquals(
                List.of(8_005, 8_006, 8_007, 8_008),
                Lineage.descendants(2, 2).boxed().toList());
        assertEquals(
                List.of(2, 4_003, 8_006),
                IntStream.of(1, 2, 4_002, 4_003, 4_004, 8_005, 8_006, 12_011)
                        .filter(one -> Lineage.descends(8_006, one))
                        .boxed()
                        .toList());
    }

    @Test
    void anEventKeepsThePartitionThatHasLoggedIt() {
        Ancestry third = new Ancestry(8_003, List.of(10L, 20L));
        assertEquals(
                List.of(1, 4_002, 4_002, 8_003),
                LongStream.of(10, 11, 20, 21).mapToObj(third::partitionAt).toList());
    }

    @Test
    void oneDescendantPublishesEachInheritedEvent() {
        assertEquals(
                List.of(0L, 20L, 10L, 20L),
                Lineage.descendants(1, 2)
                        .mapToObj(one -> new Ancestry(one, List.of(10L, 20L)).publishedAfter())
                        .toList());
    }
}
