package io.windlass.kernel.table;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.feature.contract.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class InheritedTablesTest {
    private static final List<RowType<?>> TYPES = List.of(Cell.ROWS, OnceCell.ROWS);
    private static final int KEYS = 6_000;

    @Seeds(20)
    void parentAndChildrenChangeTheirRowsApart(long seed) {
        Random random = new Random(seed);
        Modelled parent = new Modelled(new HashMap<>(), new HashMap<>());
        parent.change(random);
        if (random.nextBoolean()) {
            parent.tables.decided().rows(OnceCell.ROWS).add(new OnceCell(KEYS, 1));
        }
        Cut cut = parent.tables.indexedCut();
        List<Modelled> all = List.of(parent, parent.child(), parent.child());
        parent.tables.drop();
        parent.change(random);
        for (Modelled child : all.subList(1, 3)) {
            child.tables.inherit(cut);
            assertEquals(cut.digest(), child.tables.digest());
            child.change(random);
        }
        all.forEach(Modelled::compare);
    }

    @Test
    void aViewOfAChildSeesTheInheritedRows() {
        Tables parent = new Tables(TYPES);
        parent.committed().rows(Cell.ROWS).put(new Cell(7, 0, 1));
        Tables child = new Tables(TYPES);
        List<Long> seen = new ArrayList<>();
        child.committed().rows(Cell.ROWS).follow(new RowFollower() {
            @Override
            public void leaves(int row, long[] words, int at) {
                seen.remove(words[at]);
            }

            @Override
            public void enters(int row, long[] words, int at) {
                seen.add(words[at]);
            }

            @Override
            public long memoryBytes() {
                return 0;
            }
        });
        child.inherit(parent.indexedCut());
        assertEquals(List.of(7L), seen);
    }

    /** Tables, and maps with the rows that they should hold. */
    private static final class Modelled {
        private final Tables tables = new Tables(TYPES);
        private final Map<Key, Cell> cells;
        private final Map<Long, OnceCell> once;

        Modelled(Map<Key, Cell> cells, Map<Long, OnceCell> once) {
            this.cells = cells;
            this.once = once;
        }

        Modelled child() {
            return new Modelled(new HashMap<>(cells), new HashMap<>(once));
        }

        void change(Random random) {
            Rows<Cell> rows = tables.committed().rows(Cell.ROWS);
            for (int step = random.nextInt(KEYS); step > 0; step--) {
                Cell cell = new Cell(random.nextInt(KEYS), 0, random.nextLong());
                if (random.nextBoolean() && cells.remove(cell.key()) != null) {
                    rows.remove(cell.key());
                } else {
                    cells.put(cell.key(), cell);
                    rows.put(cell);
                }
                OnceCell added = new OnceCell(cell.high(), cell.value());
                if (once.putIfAbsent(added.key(), added) == null) {
                    tables.committed().rows(OnceCell.ROWS).add(added);
                }
            }
        }

        void compare() {
            Rows<Cell> cellRows = tables.committed().rows(Cell.ROWS);
            Rows<OnceCell> onceRows = tables.decided().rows(OnceCell.ROWS);
            for (long key = 0; key <= KEYS; key++) {
                Key ofCell = new Cell(key, 0, 0).key();
                assertEquals(Optional.ofNullable(cells.get(ofCell)), cellRows.find(ofCell));
                assertEquals(Optional.ofNullable(once.get(key)), onceRows.find(OnceCell.key(key)));
            }
            Tables loaded = new Tables(TYPES);
            SavedTables.load(loaded, SavedTables.save(tables));
            assertEquals(loaded.digest(), tables.digest());
        }
    }
}
