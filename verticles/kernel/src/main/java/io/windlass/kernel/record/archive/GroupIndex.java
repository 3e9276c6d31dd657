package io.windlass.kernel.record.archive;

import io.windlass.kernel.record.RecordFollower;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Deadlines;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * An index of committed rows in groups, such as tenants, each sorted by a number. Used on the
 * partition's loop, never by rules. Its functions see texts and lists as empty.
 *
 * @param <R> the row
 */
public final class GroupIndex<R> implements RecordFollower<R> {
    /** The group of rows that the index leaves out. */
    public static final long NONE = ArchivedIndex.NONE;

    private static final int ENTRY_BYTES = 72;

    private final Records<?, R> records;
    private final ToLongFunction<R> groupOf;
    private final ToLongFunction<R> orderOf;
    private final TreeSet<Slot> slots = new TreeSet<>();
    private Optional<ArchivedIndex<R>> archived = Optional.empty();

    private record Slot(long group, long order, int row) implements Comparable<Slot> {
        @Override
        public int compareTo(Slot other) {
            if (group != other.group) {
                return Long.compare(group, other.group);
            }
            return order != other.order ? Long.compare(order, other.order) : Integer.compare(row, other.row);
        }
    }

    /** An index of the rows in memory. */
    public GroupIndex(Records<?, R> records, ToLongFunction<R> groupOf, ToLongFunction<R> orderOf) {
        this.records = records;
        this.groupOf = groupOf;
        this.orderOf = orderOf;
        records.follow(this);
    }

    /** Extends the index to the rows in {@code archive}; see {@link RecordArchive#index}. */
    public void extendTo(RecordArchive archive) {
        archived = Optional.of(archive.index(records, groupOf, orderOf));
    }

    /** The first {@code limit} rows of a group from {@code from} to {@code to}, both included. */
    public List<R> between(long group, long from, long to, int limit) {
        List<R> rows = new ArrayList<>();
        for (Slot slot : range(group, from, to)) {
            if (rows.size() == limit) {
                break;
            }
            rows.add(records.at(slot.row));
        }
        archived.ifPresent(index -> rows.addAll(index.rows(new ArchivedIndex.Span(group, from, to, false), limit)));
        return rows.stream()
                .sorted(Comparator.comparingLong(orderOf))
                .limit(limit)
                .toList();
    }

    /** The first rows of a group whose number is a time that is due. The next later one in memory is a deadline. */
    public List<R> due(long group, Deadlines deadlines, int limit) {
        Slot next = slots.higher(new Slot(group, deadlines.nowNanos(), Integer.MAX_VALUE));
        if (next != null && next.group == group) {
            deadlines.timer().accept(next.order);
        }
        return between(group, 0, deadlines.nowNanos(), limit);
    }

    /** The last {@code limit} rows of a group up to {@code to}, and all that tie with them. */
    public List<R> descending(long group, long to, int limit) {
        List<R> rows = new ArrayList<>();
        long last = to;
        for (Slot slot : range(group, Long.MIN_VALUE, to).descendingSet()) {
            if (rows.size() >= limit && slot.order != last) {
                break;
            }
            rows.add(records.at(slot.row));
            last = slot.order;
        }
        ArchivedIndex.Span span = new ArchivedIndex.Span(group, Long.MIN_VALUE, to, true);
        archived.ifPresent(index -> rows.addAll(index.rows(span, limit)));
        rows.sort(Comparator.comparingLong(orderOf).reversed());
        long lowest = rows.size() > limit ? orderOf(rows.get(limit - 1)) : Long.MIN_VALUE;
        rows.removeIf(row -> orderOf(row) < lowest);
        return rows;
    }

    /**
     * The number of the {@code count}th row from {@code from} on; the highest one if it is missing.
     * It may be lower if archived rows have changed.
     */
    public long end(long group, long from, int count) {
        ArchivedIndex.Span span = new ArchivedIndex.Span(group, from, Long.MAX_VALUE, false);
        return Stream.concat(
                        range(group, from, Long.MAX_VALUE).stream().limit(count).map(Slot::order),
                        archived.stream().flatMap(index -> index.orders(span, count).stream()))
                .sorted()
                .skip(count - 1L)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    /** The lowest number in memory from {@code from} on; the highest possible one if there is none. */
    long next(long group, long from) {
        Slot slot = slots.ceiling(new Slot(group, from, 0));
        return slot != null && slot.group == group ? slot.order : Long.MAX_VALUE;
    }

    long groupOf(R row) {
        return groupOf.applyAsLong(row);
    }

    /** The number that a row is sorted by. */
    public long orderOf(R row) {
        return orderOf.applyAsLong(row);
    }

    /** One row in memory for each pair of group and number. */
    public List<R> distinct() {
        List<R> rows = new ArrayList<>();
        Slot slot = slots.higher(new Slot(NONE, 0, 0));
        while (slot != null) {
            rows.add(records.at(slot.row));
            slot = slots.higher(new Slot(slot.group, slot.order, Integer.MAX_VALUE));
        }
        return rows;
    }

    private NavigableSet<Slot> range(long group, long from, long to) {
        return slots.subSet(new Slot(group, from, 0), true, new Slot(group, to, Integer.MAX_VALUE), true);
    }

    @Override
    public void leaves(int row, R record) {
        slots.remove(slot(row, record));
    }

    @Override
    public void enters(int row, R record) {
        Slot slot = slot(row, record);
        if (slot.group != NONE) {
            slots.add(slot);
        }
    }

    private Slot slot(int row, R record) {
        return new Slot(groupOf.applyAsLong(record), orderOf.applyAsLong(record), row);
    }

    @Override
    public long memoryBytes() {
        return (long) slots.size() * ENTRY_BYTES;
    }
}
