package io.windlass.kernel.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class FileBoundariesTest {
    private static final long HOUR_NANOS = 3_600_000_000_000L;

    private final AgeingRun run = new AgeingRun(1, 10, 100);
    private final Ageing ageing = run.inUse().ageing();

    @Test
    void aTrickleWaitsForEnoughRows() {
        ageing.markEarly(1, 10_000);
        put(9_999);
        ageing.markEarly(HOUR_NANOS, 10_000);
        assertEquals(0, ageing.filesDue());
        put(1);
        ageing.markEarly(HOUR_NANOS, 10_000);
        assertEquals(1, ageing.filesDue());
    }

    @Test
    void aCutNamesALaterFileInPlaceOfItsRows() throws IOException {
        put(5_000);
        ageing.mark(100);
        put(30);
        Cut cut = run.inUse().cut();
        run.age();
        assertTrue(cut.referTo(ageing.holdings().get(0)));
        assertTrue(SavedTables.save(cut).length < 2_000);
        run.restart(cut);
        run.compareAll();
    }

    @Test
    void aCutNamesNoFileWithNewerRows() throws IOException {
        put(99);
        Cut cut = run.inUse().cut();
        put(1);
        run.age();
        assertFalse(cut.referTo(ageing.holdings().get(0)));
        assertTrue(cut.holdings().isEmpty());
    }

    private void put(int rows) {
        for (int i = 0; i < rows; i++) {
            run.put();
        }
        run.commitAll();
    }
}
