package io.windlass.kernel.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.table.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecordTableTest {
    private static final RecordTable<Long, Place> PLACES = RecordTable.of("places", Long.class, Place.class);
    private static final RecordTable<Name, Named> NAMES = RecordTable.of("names", Name.class, Named.class);

    private final Tables tables = new Tables(List.of(PLACES, NAMES));
    private final Records<Long, Place> decided = PLACES.in(tables.decided());
    private final Records<Long, Place> committed = PLACES.in(tables.committed());

    record Place(long number, int left, int right, Optional<String> name, List<String> tags) {}

    record Long300(
            long number,

            @Property(value = "Words.", example = "a", max = 300)
            List<String> tags) {}

    record Name(int tenant, String text) {}

    record Named(Name name, boolean isOpen) {}

    @Test
    void aRowHasAWordForItsKeyAndSharesTheOthers() {
        // key | left, right | flag | name | tags
        assertEquals(5, PLACES.words());
        assertEquals(1, PLACES.keyWords());
        // hash, hash | tenant | text | flag
        assertEquals(5, NAMES.words());
        assertEquals(2, NAMES.keyWords());
    }

    @Test
    void aRowIsFoundAsItWasPut() {
        Place place = new Place(7, -1, 2, Optional.of("Caf\u00e9"), List.of("a", "b"));
        Records<Name, Named> names = NAMES.in(tables.committed());

        committed.put(place);
        names.put(new Named(new Name(3, "x"), true));

        assertEquals(Optional.of(place), committed.find(7L));
        assertEquals(Optional.empty(), committed.find(8L));
        assertEquals(Optional.of(new Named(new Name(3, "x"), true)), names.find(new Name(3, "x")));
        assertEquals(Optional.empty(), names.find(new Name(4, "x")));
    }

    @Test
    void aTextThatStaysTakesNoRoomAgain() {
        committed.put(new Place(7, 1, 1, Optional.of("x"), List.of()));
        long digest = tables.digest();

        committed.put(new Place(7, 2, 1, Optional.of("x"), List.of()));
        committed.put(new Place(7, 1, 1, Optional.of("x"), List.of()));

        assertEquals(digest, tables.digest());
    }

    @Test
    void aTextThatIsReplacedOrRemovedGivesItsRoomBack() {
        long empty = tables.digest();
        committed.put(new Place(7, 1, 1, Optional.of("long text"), List.of("a")));

        committed.put(new Place(7, 1, 1, Optional.empty(), List.of()));
        long without = tables.digest();
        committed.put(new Place(7, 1, 1, Optional.of("other text"), List.of("b")));
        committed.put(new Place(7, 1, 1, Optional.empty(), List.of()));
        assertEquals(without, tables.digest());
        committed.put(new Place(7, 1, 1, Optional.of("other text"), List.of("b")));
        committed.remove(7L);

        assertEquals(empty, tables.digest());
        assertEquals(Optional.empty(), committed.find(7L));
    }

    @Test
    void aListThatMayOutgrowARowIsRefusedByName() {
        Invariant tooLong = assertThrows(Invariant.class, () -> RecordTable.of("longs", Long.class, Long300.class));

        assertEquals("Long300.tags may have 76800 bytes, a row takes 65535", tooLong.getMessage());
    }

    @Test
    void anIndexForgetsWhatIsRemoved() {
        SortedRecords<Place> byLeft = committed.sortedBy(Place::left);
        committed.put(new Place(1, 10, 0, Optional.empty(), List.of()));
        committed.put(new Place(2, 20, 0, Optional.of("x"), List.of()));

        committed.remove(1L);

        assertEquals(List.of(2L), numbers(byLeft.between(0, 100, 10)));
    }

    @Test
    void anIndexHasCommittedRowsInOrder() {
        SortedRecords<Place> byLeft = committed.sortedBy(Place::left);
        SortedRecords<Place> byRight = committed.sortedBy(Place::right);
        decided.put(new Place(1, 30, 1, Optional.of("late"), List.of()));
        decided.put(new Place(2, 10, 2, Optional.of("early"), List.of()));
        decided.put(new Place(1, 20, 3, Optional.of("late"), List.of()));
        tables.seal();

        assertEquals(List.of(), numbers(byLeft.between(0, 100, 10)));
        tables.commit();

        assertEquals(List.of(2L, 1L), numbers(byLeft.between(0, 100, 10)));
        assertEquals(List.of(2L), numbers(byLeft.between(0, 100, 1)));
        assertEquals(List.of(1L), numbers(byRight.between(3, 3, 10)));
        assertEquals("late", byLeft.between(20, 20, 1).get(0).name().orElseThrow());
    }

    @Test
    void rowsThatStayDueAreReadInBoundedTurnsThatReachEachOfThem() {
        SortedRecords<Place> byLeft = committed.sortedBy(Place::left);
        for (int i = 0; i <= 20; i++) {
            committed.put(new Place(i, i < 20 ? i : Integer.MAX_VALUE, 0, Optional.empty(), List.of()));
        }
        List<Long> read = new ArrayList<>();

        for (long now = 1_000; now <= 40_000; now += 1_000) {
            List<Long> deadlines = new ArrayList<>();
            read.addAll(numbers(byLeft.dueInTurns(new Deadlines(now, deadlines::add), 5)));
            assertEquals(List.of(now), deadlines);
        }

        assertEquals(40 * 5, read.size());
        assertEquals(
                numbers(byLeft.dueInTurns(Deadlines.at(1_000), 20)),
                read.stream().distinct().sorted().toList());
    }

    @Test
    void rulesHaveNoIndex() {
        SortedRecords<Place> byLeft = decided.sortedBy(Place::left);

        assertThrows(Invariant.class, () -> byLeft.between(0, 100, 10));
    }

    @Test
    void aFrozenCopyHasTheRows() {
        Place place = new Place(7, -1, 2, Optional.of("x"), List.of("a"));
        committed.put(place);

        List<Place> rows = new ArrayList<>();
        PLACES.forEach(tables.cut(), rows::add);

        assertEquals(List.of(place), rows);
    }

    private static List<Long> numbers(List<Place> places) {
        return places.stream().map(Place::number).toList();
    }
}
