package io.windlass.kernel.record;

import io.windlass.kernel.rule.Deadlines;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Counts the open rows whose time has passed. It reads a row once after each change, so the time may come from other
 * tables. Used on the partition's loop, never by rules.
 *
 * @param <R> the row
 */
public final class OverdueCount<R> implements RecordFollower<R> {
    private static final int ENTRY_BYTES = 128;

    private final Records<?, R> records;
    private final Predicate<R> isOpen;
    private final ToLongFunction<R> timeOf;
    private final Set<Integer> unread = new HashSet<>();

    /** The times of the rows that are not due yet. */
    private final Map<Integer, Long> times = new HashMap<>();

    private final TreeSet<Integer> byTime =
            new TreeSet<>(Comparator.<Integer>comparingLong(times::get).thenComparingInt(row -> row));
    private long open;

    /** {@code isOpen} sees texts and lists as empty. */
    public OverdueCount(Records<?, R> records, Predicate<R> isOpen, ToLongFunction<R> timeOf) {
        this.records = records;
        this.isOpen = isOpen;
        this.timeOf = timeOf;
        records.follow(this);
    }

    /** The count; a row that was due at an earlier call stays due. */
    public long at(Deadlines deadlines) {
        for (int row : unread) {
            times.put(row, timeOf.applyAsLong(records.at(row)));
            byTime.add(row);
        }
        unread.clear();
        while (!byTime.isEmpty() && deadlines.isDue(times.get(byTime.first()))) {
            times.remove(byTime.pollFirst());
        }
        return open - times.size();
    }

    @Override
    public void leaves(int row, R record) {
        if (isOpen.test(record)) {
            open--;
            unread.remove(row);
        }
        if (times.containsKey(row)) {
            byTime.remove(row);
            times.remove(row);
        }
    }

    @Override
    public void enters(int row, R record) {
        if (isOpen.test(record)) {
            open++;
            unread.add(row);
        }
    }

    @Override
    public long memoryBytes() {
        return open * ENTRY_BYTES;
    }
}
