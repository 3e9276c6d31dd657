package io.windlass.kernel.record;

import io.windlass.base.wire.Hashes;
import io.windlass.kernel.rule.Deadlines;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The committed rows of a table sorted by a numeric key. Used on the partition's loop only, never
 * by rules.
 *
 * @param <R> the row
 */
public final class SortedRecords<R> implements RecordFollower<R> {
    private static final int ENTRY_BYTES = 64;

    private final Records<?, R> records;
    private final ToLongFunction<R> by;
    private final Predicate<R> isListed;
    private final TreeSet<Entry> entries = new TreeSet<>();

    private record Entry(long number, int row) implements Comparable<Entry> {
        @Override
        public int compareTo(Entry other) {
            int byNumber = Long.compare(number, other.number);
            return byNumber != 0 ? byNumber : Integer.compare(row, other.row);
        }
    }

    SortedRecords(Records<?, R> records, ToLongFunction<R> by, Predicate<R> isListed) {
        this.isListed = isListed;
        this.records = records;
        this.by = by;
    }

    /**
     * The rows whose sort key is between {@code from} and {@code to}, inclusive.
     *
     * @param limit the maximum number of rows
     */
    public List<R> between(long from, long to, int limit) {
        records.checkCommitted();
        return from > to
                ? List.of()
                : entries.subSet(new Entry(from, 0), true, new Entry(to, Integer.MAX_VALUE), true).stream()
                        .limit(limit)
                        .map(entry -> records.at(entry.row))
                        .toList();
    }

    /** The rows whose sort key is a time that is due, the oldest first. The next later one is a deadline. */
    public List<R> due(Deadlines deadlines, int limit) {
        return due(0, deadlines, limit);
    }

    /** The same for the rows that are wanted. It looks at no more than twenty times the limit. */
    public List<R> due(Deadlines deadlines, int limit, Predicate<R> isWanted) {
        return due(deadlines, 20 * limit).stream().filter(isWanted).limit(limit).toList();
    }

    /**
     * The due rows, for a reader that may leave them due for long. If they exceed the limit, each turn gets a run from
     * another place, so that no row hides the later ones.
     */
    @SuppressWarnings("DistinctVarargsChecker")
    public List<R> dueInTurns(Deadlines deadlines, int limit) {
        Set<Entry> due = entries.headSet(new Entry(deadlines.nowNanos(), Integer.MAX_VALUE));
        int count = due.size();
        if (count <= limit) {
            return due(deadlines, limit);
        }
        records.checkCommitted();
        deadlines.again();
        return Stream.concat(due.stream(), due.stream())
                .skip(Math.floorMod(Hashes.mix(deadlines.nowNanos()), count))
                .limit(limit)
                .map(entry -> records.at(entry.row))
                .toList();
    }

    /** The due rows without those before {@code from}. */
    public List<R> due(long from, Deadlines deadlines, int limit) {
        Entry next = entries.higher(new Entry(deadlines.nowNanos(), Integer.MAX_VALUE));
        if (next != null) {
            deadlines.timer().accept(next.number);
        }
        return between(from, deadlines.nowNanos(), limit);
    }

    @Override
    public void leaves(int row, R record) {
        entries.remove(new Entry(by.applyAsLong(record), row));
    }

    @Override
    public void enters(int row, R record) {
        if (isListed.test(record)) {
            entries.add(new Entry(by.applyAsLong(record), row));
        }
    }

    @Override
    public long memoryBytes() {
        return (long) entries.size() * ENTRY_BYTES;
    }
}
