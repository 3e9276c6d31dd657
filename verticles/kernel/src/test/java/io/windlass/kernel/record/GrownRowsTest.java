package io.windlass.kernel.record;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.record.RecordMessageTest.Size;
import io.windlass.kernel.record.archive.ArchiveCommand;
import io.windlass.kernel.record.archive.ArchiveEvent;
import io.windlass.kernel.record.archive.ArchiveTables;
import io.windlass.kernel.record.archive.BundleName;
import io.windlass.kernel.record.archive.RecordArchive;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.SavedTables;
import io.windlass.kernel.table.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** One table as two builds declare it. */
class GrownRowsTest {
    private static final ArchiveTables ARCHIVE = new ArchiveTables("guests", 1);
    private static final RecordTable<Integer, Old> OLD = RecordTable.of("guests", Integer.class, Old.class);
    private static final RecordTable<Integer, Grown> GROWN = RecordTable.of("guests", Integer.class, Grown.class);

    private final Build<Old> older = new Build<>(OLD);
    private final Build<Grown> newer = new Build<>(GROWN);

    record Old(int id, String name, boolean isKnown) {}

    record Grown(
            int id,
            String name,
            boolean isKnown,
            @Since(4) int visits,
            @Since(4) Optional<Size> size,
            @Since(5) String note) {
        static Grown of(Old old) {
            return new Grown(old.id, old.name, old.isKnown, 0, Optional.empty(), "");
        }

        static Grown of(int id, int visits, String note) {
            return new Grown(id, "Ann", true, visits, Optional.empty(), note);
        }
    }

    record Inserted(int id, @Since(4) int visits, String name) {}

    record Nested(int id, Optional<List<Inserted>> inner) {}

    record Sized(int id, @Since(4) Size size) {}

    @Message(value = 1, format = 1)
    record Carrier(Grown row) {}

    private static final class Build<R> {
        final Tables tables;
        final RecordArchive archive;
        final Records<Integer, R> rows;

        Build(RecordTable<Integer, R> table) {
            List<RowType<?>> types = new ArrayList<>(ARCHIVE.all());
            types.add(table);
            tables = new Tables(types);
            archive = ARCHIVE.in(tables.committed());
            rows = table.in(archive.tables());
            archive.add(rows, 0, (row, now) -> true);
        }

        ArchiveEvent.Archived<?> pack(int id) {
            List<BundleName> names = List.of(BundleName.of(0, rows.table().key(id)));
            return (ArchiveEvent.Archived<?>)
                    archive.pack(new ArchiveCommand.Archive<>(1, names), 0).orElseThrow();
        }

        Build<R> loading(Build<?> other) {
            SavedTables.load(tables, SavedTables.save(other.tables));
            assertEquals(other.tables.digest(), tables.digest());
            return this;
        }
    }

    @Seeds(3)
    void bothBuildsHaveOneDigestAndSnapshotWhileNoAddedComponentIsSet(long seed) {
        Random random = new Random(seed);
        for (int i = 0; i < 5_000; i++) {
            Old row = new Old(random.nextInt(4_000), "n".repeat(random.nextInt(9)), random.nextBoolean());
            older.rows.put(row);
            newer.rows.put(Grown.of(row));
            if (random.nextInt(5) == 0) {
                older.rows.remove(row.id);
                newer.rows.remove(row.id);
            }
            assertEquals(older.tables.digest(), newer.tables.digest());
        }

        assertArrayEquals(SavedTables.save(older.tables), SavedTables.save(newer.tables));
        Build<Grown> upgraded = new Build<>(GROWN).loading(older);
        older.rows.forEach(row -> assertEquals(Optional.of(Grown.of(row)), upgraded.rows.find(row.id)));
    }

    @Test
    void aSnapshotKeepsAddedComponentsAndTheOlderBuildRefusesIt() {
        newer.rows.put(Grown.of(1, 0, ""));
        for (Grown row : List.of(Grown.of(2, 7, ""), Grown.of(3, 0, "late"))) {
            newer.rows.put(row);

            assertEquals(
                    Optional.of(row), new Build<>(GROWN).loading(newer).rows.find(row.id));
            assertRefused("saved rows are of another width", () -> older.loading(newer));
        }
    }

    @Test
    void aRemovedRowFreesItsAddedTexts() {
        newer.rows.put(Grown.of(1, 7, "late"));
        newer.rows.remove(1);

        assertEquals(older.tables.digest(), newer.tables.digest());
    }

    @Test
    void bothBuildsArchiveTheSameBytesWhileNoAddedComponentIsSet() {
        Old row = new Old(1, "Ann", true);
        older.rows.put(row);
        newer.rows.put(Grown.of(row));

        assertEquals(older.pack(1), newer.pack(1));
        newer.archive.apply(older.pack(1), 1);
        assertEquals(Optional.of(Grown.of(row)), newer.archive.read(() -> newer.rows.find(1)));
    }

    @Test
    void anArchivedRowKeepsItsAddedComponents() {
        for (Grown row : List.of(Grown.of(1, 7, ""), Grown.of(2, 0, "late"))) {
            newer.rows.put(row);
            newer.archive.apply(newer.pack(row.id), row.id);

            assertEquals(0, newer.rows.count());
            assertEquals(Optional.of(row), newer.archive.read(() -> newer.rows.find(row.id)));
        }
    }

    @Test
    void aLeaderSealsNoFrameWithAComponentThatAReplicaLacks() {
        decide(3, Grown.of(1, 0, ""));
        decide(4, Grown.of(1, 7, ""));

        assertRefused("an event sets a field of guests that format 4 lacks", () -> decide(4, Grown.of(1, 7, "late")));
    }

    @Test
    void aLeaderThatHasYetToLearnTheFormatChangesGrownRows() {
        decide(4, Grown.of(1, 7, ""));
        decide(3, Grown.of(1, 8, ""));

        assertEquals(Optional.of(Grown.of(1, 8, "")), newer.rows.find(1));
    }

    @Test
    void growthThatWouldMisreadOlderBytesIsRefusedByName() {
        assertRefused("Inserted.name follows a component of a later format", () -> declare(Inserted.class));
        assertRefused("Nested.inner has a @Since inside: append to the row itself", () -> declare(Nested.class));
        assertRefused("Sized.size has no value for older rows: make it Optional", () -> declare(Sized.class));
        assertRefused("Carrier holds a @Since beyond its version", () -> MessageTypes.of(Carrier.class));
    }

    private void decide(int format, Grown row) {

        GROWN.in(newer.tables.decided()).put(row);
        newer.tables.seal(format);
        newer.tables.commit();
    }

    private static void declare(Class<? extends Record> row) {
        RecordTable.of("guests", Integer.class, row);
    }

    private static void assertRefused(String message, Executable action) {
        assertEquals(message, assertThrows(Invariant.class, action).getMessage());
    }
}
