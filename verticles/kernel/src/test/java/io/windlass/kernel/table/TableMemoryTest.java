package io.windlass.kernel.table;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.contract.ReachableHeap;
import io.windlass.kernel.feature.contract.Seeds;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Holds the counts of tables and cuts against the heap that they reach. */
class TableMemoryTest {
    private static final int ROWS = 100_000;

    private final Tables tables = new Tables(List.of(Cell.ROWS));
    private final Rows<Cell> rows = tables.committed().rows(Cell.ROWS);
    private final ByteStore texts = tables.committed().bytes();
    private final List<Long> references = new ArrayList<>();
    private final Random random = new Random(1);

    private record Held(Cut cut, ByteBuffer content) {}

    @Test
    void scatteredFreeRoomsAndFreeChunksLeave() {
        addTexts(40_000);
        long full = tables.memoryBytes();
        Collections.shuffle(references, random);

        references.subList(0, 20_000).forEach(texts::remove);
        assertEquals(1, (double) tables.memoryBytes() / measured(tables), 0.07);
        assertTrue(tables.memoryBytes() < 0.6 * full);

        references.subList(20_000, 40_000).forEach(texts::remove);
        Tables loaded = new Tables(List.of(Cell.ROWS));
        SavedTables.load(loaded, SavedTables.save(tables));
        assertTrue(measured(tables) < 2 * CommittedBytes.CHUNK);
        assertTrue(measured(loaded) < 2 * CommittedBytes.CHUNK);
        for (int i = 0; i < 2_000; i++) {
            byte[] text = text();
            assertEquals(texts.add(text), loaded.committed().bytes().add(text));
        }
        assertArrayEquals(SavedTables.save(tables), SavedTables.save(loaded));
    }

    @Test
    void anIdleTableFreesWhatItsLargestFramesNeeded() {
        rows.put(cell(-1));
        long before = measured(tables);
        Rows<Cell> decided = tables.decided().rows(Cell.ROWS);
        for (int key = 0; key < ROWS; key++) {
            decided.put(cell(key));
        }
        tables.seal();
        for (int key = 0; key < ROWS; key++) {
            decided.remove(cell(key).key());
        }
        tables.seal();
        tables.commit();
        tables.trim();
        tables.trim();
        tables.commit();

        tables.trim();
        tables.trim();

        assertEquals(1, rows.count());
        assertEquals(1, (double) measured(tables) / before, 0.05);
    }

    @Test
    void aSmallTableNeedsNoMoreMemoryAfterARestart() {
        fill(20);
        Tables loaded = new Tables(List.of(Cell.ROWS));

        loaded.reserve(Cell.ROWS.name(), 20);
        SavedTables.load(loaded, SavedTables.save(tables));

        assertEquals(tables.memoryBytes(), loaded.memoryBytes());
    }

    @Test
    void aCutHoldsOnlyTheChangedRowsUntilTheyAreWritten() {
        fill(ROWS);
        Cut cut = tables.cut();
        long before = measured(List.of(tables, cut));
        for (int i = 0; i < ROWS / 100; i++) {
            rows.put(cell(random.nextInt(ROWS)));
        }
        long held = tables.cutBytes();
        assertEquals(1, (double) (measured(List.of(tables, cut)) - before) / held, 0.05);
        assertTrue(held < tables.memoryBytes() / 20);

        var pieces =
                cut.drain().stream().flatMap(part -> part.pieces().stream()).toList();
        pieces.subList(0, pieces.size() / 2).forEach(piece -> assertTrue(piece.get().length > 0));
        assertEquals(0.5, (double) tables.cutBytes() / held, 0.15);

        cut.release();
        fill(ROWS);
        assertEquals(0, tables.cutBytes());
    }

    @Seeds(10)
    void overlappingCutsKeepTheirContentWhileTablesGrowAndEmpty(long seed) {
        random.setSeed(seed);
        ArrayDeque<Held> held = new ArrayDeque<>();
        for (int step = 0; step < 60; step++) {
            change(1 << random.nextInt(13), step / 10 % 2 == 0 ? 80 : 10);
            held.forEach(one -> assertEquals(one.content, ByteBuffer.wrap(SavedTables.save(one.cut))));
            held.add(new Held(tables.cut(), ByteBuffer.wrap(SavedTables.save(tables))));
            if (held.size() > 3) {
                held.remove().cut.release();
            }
        }
    }

    @Seeds(5)
    void textsOfAnyContentReadBackWhileTheirChunksEmptyAndFill(long seed) {
        random.setSeed(seed);
        Map<Long, byte[]> model = new HashMap<>();
        for (int round = 0; round < 6; round++) {
            while (references.size() < 4_000) {
                byte[] text = new byte[1 + random.nextInt(random.nextInt(100) == 0 ? 65_535 : 1 << random.nextInt(11))];
                random.ints(random.nextInt(3 * text.length), 0, text.length).forEach(at -> text[at] = (byte) at);
                long reference = texts.add(text);
                references.add(reference);
                model.put(reference, text);
            }
            Cut cut = tables.cut();
            Map<Long, byte[]> atCut = Map.copyOf(model);
            for (int left = 1_000 + random.nextInt(3_001); left > 0; left--) {
                long reference = references.remove(random.nextInt(references.size()));
                texts.remove(reference);
                model.remove(reference);
            }
            Tables loaded = new Tables(List.of(Cell.ROWS));
            SavedTables.load(loaded, SavedTables.save(tables));

            assertEquals(tables.digest(), loaded.digest());
            atCut.forEach((reference, text) -> assertArrayEquals(text, cut.bytes(reference)));
            for (ByteStore store : List.of(texts, loaded.committed().bytes())) {
                model.forEach((reference, text) -> assertArrayEquals(text, store.get(reference)));
            }
        }
    }

    @Test
    void anotherThreadReadsACutWhileItsRowsChange() {
        fill(ROWS / 4);
        addTexts(4_000);
        for (int round = 0; round < 50; round++) {
            byte[] content = SavedTables.save(tables);
            Cut cut = tables.cut();
            CompletableFuture<byte[]> read = CompletableFuture.supplyAsync(() -> SavedTables.save(cut));
            change(2_000, 50);
            assertArrayEquals(content, read.join());
            cut.release();
        }
    }

    private void change(int times, int addsPercent) {
        for (int i = 0; i < times; i++) {
            int count = (int) rows.count();
            if (references.isEmpty() || random.nextInt(100) < addsPercent) {
                addTexts(1);
                rows.put(cell(count));
                rows.put(cell(random.nextInt(count + 1)));
            } else {
                texts.remove(references.remove(random.nextInt(references.size())));
                rows.remove(cell(count - 1).key());
            }
        }
    }

    private void fill(int count) {
        for (int key = 0; key < count; key++) {
            rows.put(cell(key));
        }
    }

    private Cell cell(int key) {
        return new Cell(key, 0, random.nextLong());
    }

    private void addTexts(int count) {
        for (int i = 0; i < count; i++) {
            references.add(texts.add(text()));
        }
    }

    private byte[] text() {
        byte[] text = new byte[1 + random.nextInt(400)];
        random.nextBytes(text);
        return text;
    }

    private static long measured(Object root) {
        return new ReachableHeap(root, type -> false).bytes();
    }
}
