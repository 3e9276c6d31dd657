package io.windlass.kernel.partition.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class SiblingRowsTest {
    private final SiblingRows sibling = new SiblingRows(10_000, 0);

    @Test
    void freedBytesAreTheSiblingsAndNewOnesAreNot() {
        assertEquals(5_000, sibling.among(11_000, 1));
        assertEquals(3_000, sibling.among(9_000, SiblingRows.PERIOD_NANOS));
        assertEquals(0, sibling.among(0, SiblingRows.PERIOD_NANOS));
    }

    @Test
    void whatAChildDoesNotFreeIsItsOwn() {
        assertEquals(4_995, sibling.among(9_995, 1));
        assertEquals(0, sibling.among(9_990, SiblingRows.PERIOD_NANOS));
    }
}
