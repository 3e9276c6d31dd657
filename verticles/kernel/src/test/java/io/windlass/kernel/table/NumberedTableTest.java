package io.windlass.kernel.table;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.windlass.kernel.feature.contract.Seeds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Compacts, saves and inherits a numbered table, and compares it with a map. */
class NumberedTableTest {
    private static final List<RowType<?>> TYPES = List.of(NumberedCell.ROWS);
    private static final int SLOTS = 4_096;

    private final Map<Long, NumberedCell> model = new LinkedHashMap<>();
    private final List<Long> keys = new ArrayList<>();
    private Tables tables = new Tables(TYPES);

    @Seeds(40)
    void rowsKeepTheirKeysAndNoNumberComesAgain(long seed) {
        Random random = new Random(seed);
        for (int round = 0; round < 5; round++) {
            append(random, random.nextInt(random.nextBoolean() ? 5 : 3_000));
            Cut cut = tables.cut();
            byte[] frozen = SavedTables.save(cut);
            drop(random, random.nextDouble() / 4).forEach(key -> committed().remove(Key.of(key)));
            drop(random, random.nextDouble() * 1.2);
            committed().retain(model::containsKey);
            compare();
            Tables loaded = new Tables(TYPES);
            SavedTables.load(loaded, SavedTables.save(tables));
            assertEquals(tables.digest(), loaded.digest());
            assertArrayEquals(frozen, SavedTables.save(cut));
            Tables heir = new Tables(TYPES);
            cut = tables.indexedCut();
            frozen = SavedTables.save(cut);
            heir.inherit(cut);
            assertEquals(tables.digest(), heir.digest());
            tables = List.of(tables, loaded, heir).get(random.nextInt(3));
            append(random, 1);
            assertArrayEquals(frozen, SavedTables.save(cut));
            compare();
        }
    }

    @Test
    void halfOfTheRowsTakeHalfOfTheMemory() {
        Random random = new Random(1);
        append(random, 100_000);
        long before = tables.memoryBytes();
        drop(random, 0.5);
        committed().retain(model::containsKey);
        assertEquals(0.5, (double) tables.memoryBytes() / before, 0.04);
    }

    private Rows<NumberedCell> committed() {
        return tables.committed().rows(NumberedCell.ROWS);
    }

    private void append(Random random, int count) {
        Rows<NumberedCell> decided = tables.decided().rows(NumberedCell.ROWS);
        model.replaceAll((key, row) -> new NumberedCell(key, row.value() + 1));
        model.values().forEach(decided::put);
        for (int i = 0; i < count; i++) {
            long key = (long) random.nextInt(SLOTS) << RowType.NUMBER_BITS | decided.nextNumber();
            keys.add(key);
            model.put(key, new NumberedCell(key, random.nextLong()));
            decided.put(model.get(key));
        }
        tables.seal();
        tables.commit();
    }

    /** Returns the keys that it has removed from the model. */
    private List<Long> drop(Random random, double share) {
        List<Long> dropped = model.keySet().stream()
                .filter(key -> random.nextDouble() < share)
                .toList();
        dropped.forEach(model::remove);
        return dropped;
    }

    private void compare() {
        Rows<NumberedCell> rows = committed();
        keys.forEach(key -> assertEquals(Optional.ofNullable(model.get(key)), rows.find(Key.of(key))));
        List<NumberedCell> all = new ArrayList<>();
        rows.forEach(all::add);
        assertEquals(List.copyOf(model.values()), all);
        assertEquals(model.size(), rows.count());
        assertEquals(keys.size() + 1, rows.nextNumber());
        assertFalse(rows.contains(Key.of(0)));
    }
}
