package io.windlass.kernel.table;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.feature.contract.Seeds;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Inserts and deletes rows with texts, and compares a leader with a map and with a replica. */
class EndingRowsTest {
    private static final int STEPS = 3_000;
    private static final List<RowType<?>> TYPES = List.of(Cell.ROWS, NumberedCell.ROWS);

    private final Tables leader = new Tables(TYPES);
    private final CellView view = new CellView();
    private final CellView late = new CellView();

    /** Texts by the key of their row, as decided. */
    private final Map<Key, byte[]> model = new HashMap<>();

    private Map<Key, byte[]> modelCommitted = Map.of();
    private final ArrayDeque<Frame> sealed = new ArrayDeque<>();
    private List<Consumer<TableSource>> open = new ArrayList<>();
    private Tables replica = new Tables(TYPES);

    private record Frame(List<Consumer<TableSource>> events, Map<Key, byte[]> after) {}

    @Seeds(40)
    void rowsReadLikeAMapAndStandAsOnAReplica(long seed) {
        Random random = new Random(seed);
        boolean isLong = random.nextInt(4) == 0;
        int keys = 1 + random.nextInt(isLong ? 60 : 3_000);
        int lengthMax = isLong ? 0xFFFF : 40;
        leader.committed().rows(Cell.ROWS).follow(view);
        for (int step = 0; step < STEPS; step++) {
            int dice = random.nextInt(100);
            Key key = Key.of(1 + random.nextInt(keys));
            if (dice < 45) {
                byte[] text = new byte[1 + random.nextInt(lengthMax)];
                random.nextBytes(text);
                decide(tables -> put(tables, key, text));
                model.put(key, text);
            } else if (dice < 75) {
                decide(tables -> remove(tables, key));
                model.remove(key);
            } else if (dice < 86) {
                seal();
            } else if (dice < 97) {
                commit();
            } else if (dice == 97) {
                drop();
            } else if (dice == 98) {
                replica = loaded(SavedTables.save(replica));
            }
            assertEquals(Optional.ofNullable(model.get(key)).isPresent(), has(key));
            assertEquals(model.size(), leader.decided().rows(Cell.ROWS).count());
        }
        leader.committed().rows(Cell.ROWS).follow(late);
        commit();
        compareAll();
    }

    @Test
    void numberOfARowThatEndedIsNotGivenAgain() {
        Rows<NumberedCell> rows = leader.decided().rows(NumberedCell.ROWS);
        for (int number = 1; number <= 3; number++) {
            rows.put(new NumberedCell(rows.nextNumber(), number));
        }
        rows.remove(Key.of(3));
        rows.remove(Key.of(1));
        assertEquals(4, rows.nextNumber());
        leader.seal();
        leader.commit();
        Tables loaded = loaded(SavedTables.save(leader));
        Rows<NumberedCell> down = loaded.decided().rows(NumberedCell.ROWS);
        List<NumberedCell> all = new ArrayList<>();
        down.forEach(all::add);
        assertEquals(List.of(new NumberedCell(2, 2)), all);
        assertEquals(1, down.count());
        assertEquals(4, down.nextNumber());
        assertFalse(down.contains(Key.of(3)));
        assertEquals(leader.digest(), loaded.digest());
        assertThrows(Invariant.class, () -> down.put(new NumberedCell(3, 3)));
    }

    @Test
    void cutKeepsRowsAndTextsThatEndLater() {
        TableSource committed = leader.committed();
        for (int key = 1; key <= 3_000; key++) {
            put(committed, Key.of(key), new byte[] {(byte) key, 1});
        }
        Cut cut = leader.cut();
        byte[] before = SavedTables.save(cut);
        for (int key = 1; key <= 2_500; key++) {
            remove(committed, Key.of(key));
            put(committed, Key.of(5_000 + key), new byte[] {1});
        }
        assertArrayEquals(before, SavedTables.save(cut));
    }

    @Test
    void roomOfRowsAndTextsIsUsedAgain() {
        TableSource committed = leader.committed();
        Random random = new Random(1);
        for (int key = 0; key < 10_000; key++) {
            put(committed, Key.of(key), new byte[1 + random.nextInt(500)]);
        }
        long before = leader.memoryBytes();
        for (int key = 0; key < 200_000; key++) {
            remove(committed, Key.of(key));
            put(committed, Key.of(key + 10_000L), new byte[1 + random.nextInt(500)]);
        }
        long now = leader.memoryBytes();
        assertTrue(now < before + before / 4, now + " after " + before);
    }

    @Test
    void whatIsNotThereCannotBeRemoved() {
        TableSource decided = leader.decided();
        long reference = decided.bytes().add(new byte[5]);
        decided.bytes().remove(reference);
        assertThrows(Invariant.class, () -> decided.rows(Cell.ROWS).remove(Key.of(1)));
        assertThrows(RuntimeException.class, () -> decided.bytes().remove(reference));
    }

    private void decide(Consumer<TableSource> event) {
        event.accept(leader.decided());
        open.add(event);
    }

    private void seal() {
        leader.seal();
        sealed.add(new Frame(open, Map.copyOf(model)));
        open = new ArrayList<>();
    }

    private void commit() {
        if (sealed.isEmpty()) {
            return;
        }
        leader.commit();
        Frame frame = sealed.remove();
        frame.events.forEach(event -> event.accept(replica.committed()));
        modelCommitted = frame.after;
        assertEquals(replica.digest(), leader.digest());
    }

    private void drop() {
        leader.drop();
        sealed.clear();
        open.clear();
        model.clear();
        model.putAll(modelCommitted);
    }

    private boolean has(Key key) {
        Optional<Cell> row = leader.decided().rows(Cell.ROWS).find(key);
        row.ifPresent(cell ->
                assertArrayEquals(model.get(key), leader.decided().bytes().get(cell.value())));
        return row.isPresent();
    }

    private void compareAll() {
        drop();
        model.keySet().forEach(this::has);
        List<Cell> rows = new ArrayList<>();
        leader.committed().rows(Cell.ROWS).forEach(rows::add);
        assertEquals(rows, view.rows());
        assertEquals(rows, late.rows());
        assertEquals(model.size(), rows.size());
        byte[] saved = SavedTables.save(leader);
        assertArrayEquals(saved, SavedTables.save(replica));
        assertArrayEquals(saved, SavedTables.save(loaded(saved)));
    }

    private static Tables loaded(byte[] saved) {
        Tables loaded = new Tables(TYPES);
        SavedTables.load(loaded, saved);
        return loaded;
    }

    private static void put(TableSource tables, Key key, byte[] text) {
        Rows<Cell> rows = tables.rows(Cell.ROWS);
        long before = rows.word(key, 2, 0);
        long now = before == 0 ? tables.bytes().add(text) : tables.bytes().replace(before, text);
        rows.put(new Cell(key.first(), 0, now));
    }

    private static void remove(TableSource tables, Key key) {
        Rows<Cell> rows = tables.rows(Cell.ROWS);
        if (rows.contains(key)) {
            tables.bytes().remove(rows.word(key, 2, 0));
            rows.remove(key);
        }
    }

    /** Tracks the location of rows using only the notifications that a follower gets. */
    private static final class CellView implements RowFollower {
        private final Map<Integer, Cell> rows = new HashMap<>();

        List<Cell> rows() {
            return IntStream.range(0, rows.size()).mapToObj(rows::get).toList();
        }

        @Override
        public void leaves(int row, long[] words, int at) {
            assertEquals(Cell.ROWS.read(words, at), rows.remove(row));
        }

        @Override
        public void enters(int row, long[] words, int at) {
            assertEquals(null, rows.put(row, Cell.ROWS.read(words, at)));
        }
    }
}
