package io.windlass.metrics.alertstore;

import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The groups that were pushed as to a Pushgateway, as texts that {@code metrics.ingest.push} reads.
 * They are no entries, so a push does not change the version on which a round of alerts is based.
 */
public final class PushedGroups {
    public static final int GROUPS_MAX = 10_000;
    public static final int TENANT_CHARS_MAX = 16 << 20;

    private final Records<Id, Head> heads;
    private final Records<Piece.Key, Piece> pieces;
    private final Records<Integer, Total> totals;
    private final SortedRecords<Head> byPlace;

    /**
     * Names a group.
     *
     * @param key a hash of its grouping key
     */
    public record Id(@Tenant int tenant, String key) {}

    /**
     * A group as it is read.
     *
     * @param place its sort key, see {@link #firstPlace}
     * @param revision rises with each change, and never comes again
     */
    public record Stored(int tenant, long place, long revision, List<String> pieces) {}

    /**
     * A group without its text.
     *
     * @param number the lower half of its first revision
     */
    record Head(Id id, int number, long revision, int pieces, int chars) {
        static final RecordTable<Id, Head> ROWS = RecordTable.of("pushed-groups", Id.class, Head.class);

        long place() {
            return firstPlace(id.tenant()) | Integer.toUnsignedLong(number);
        }
    }

    /** A part of a text. */
    record Piece(
            Key key,

            @Property(value = "", max = Entry.TEXT_CHARS_MAX)
            String text) {
        static final RecordTable<Key, Piece> ROWS = RecordTable.of("pushed-pieces", Key.class, Piece.class);

        /** The place of a piece in the text of a group. */
        record Key(@Tenant int tenant, String group, int index) {}
    }

    /** What a tenant has pushed. */
    record Total(int tenant, long revision, int groups, int chars) {
        static final RecordTable<Integer, Total> ROWS = RecordTable.of("pushed-totals", Integer.class, Total.class);
    }

    PushedGroups(TableSource source) {
        this.heads = Head.ROWS.in(source);
        this.pieces = Piece.ROWS.in(source);
        this.totals = Total.ROWS.in(source);
        this.byPlace = heads.sortedBy(Head::place);
    }

    /** The groups of a tenant have the 2<sup>32</sup> places from this one, oldest first. */
    public static long firstPlace(int tenant) {
        return (long) tenant << Integer.SIZE;
    }

    /** The revision of a group; 0 if there is none. */
    long revision(Id id) {
        return heads.find(id).map(Head::revision).orElse(0L);
    }

    boolean hasRoom(Id id, List<String> text) {
        Total total = totalWith(id, text);
        return total.groups() <= GROUPS_MAX && total.chars() <= TENANT_CHARS_MAX;
    }

    private Total totalWith(Id id, List<String> text) {
        Total old = totals.find(id.tenant()).orElse(new Total(id.tenant(), 0, 0, 0));
        Optional<Head> head = heads.find(id);
        return new Total(
                id.tenant(),
                old.revision() + 1,
                old.groups() + (text.isEmpty() ? 0 : 1) - (head.isEmpty() ? 0 : 1),
                old.chars() + chars(text) - head.map(Head::chars).orElse(0));
    }

    private static int chars(List<String> text) {
        return text.stream().mapToInt(String::length).sum();
    }

    /** Replaces a group, or removes it if the text has no pieces. */
    void put(Id id, List<String> text) {
        Total total = totalWith(id, text);
        Optional<Head> old = heads.find(id);
        for (int i = text.size(); i < old.map(Head::pieces).orElse(0); i++) {
            pieces.remove(key(id, i));
        }
        for (int i = 0; i < text.size(); i++) {
            pieces.put(new Piece(key(id, i), text.get(i)));
        }
        if (!text.isEmpty()) {
            int number = old.map(Head::number).orElse((int) total.revision());
            heads.put(new Head(id, number, total.revision(), text.size(), chars(text)));
        } else if (old.isPresent()) {
            heads.remove(id);
        }
        totals.put(total);
    }

    private static Piece.Key key(Id id, int index) {
        return new Piece.Key(id.tenant(), id.key(), index);
    }

    Optional<Stored> find(Id id) {
        return heads.find(id).map(this::stored);
    }

    List<Head> between(long from, long to, int limit) {
        return byPlace.between(from, to, limit);
    }

    Stored stored(Head head) {
        return new Stored(
                head.id().tenant(),
                head.place(),
                head.revision(),
                IntStream.range(0, head.pieces())
                        .mapToObj(i ->
                                pieces.find(key(head.id(), i)).orElseThrow().text())
                        .toList());
    }
}
