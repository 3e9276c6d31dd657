package io.windlass.kernel.table;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * The committed rows of a table in the order of their names, for the pages of lists. It is derived,
 * and in no snapshot or digest. Used on the partition's loop only, never by rules.
 *
 * @param <R> the row
 */
public final class NameIndex<R> implements RowFollower {
    private static final int ENTRY_BYTES = 112;
    private static final Comparator<Entry> ORDER =
            Comparator.comparingInt(Entry::tenant).thenComparing(Entry::name).thenComparingInt(Entry::row);

    private final IntFunction<Optional<R>> reader;
    private final ToIntFunction<R> tenantOf;
    private final Function<R, String> nameOf;
    private final TreeSet<Entry> sorted = new TreeSet<>(ORDER);

    /** Has null for a row that is not listed. */
    private final ArrayList<Entry> byRow = new ArrayList<>();

    private final BitSet present = new BitSet();
    private final BitSet changed = new BitSet();
    private final Map<Integer, Long> counts = new HashMap<>();
    private long memoryBytes;

    private record Entry(int tenant, String name, int row) {
        long bytes() {
            return ENTRY_BYTES + 2L * name.length();
        }
    }

    /** {@code reader} reads the row at a position, unless lists leave it out. */
    public NameIndex(IntFunction<Optional<R>> reader, ToIntFunction<R> tenantOf, Function<R, String> nameOf) {
        this.reader = reader;
        this.tenantOf = tenantOf;
        this.nameOf = nameOf;
    }

    /** The rows of a tenant whose names have {@code prefix} and follow {@code cursor}, read on demand. */
    public Stream<R> after(int tenant, Optional<String> prefix, Optional<String> cursor) {
        settled();
        String start = prefix.orElse("");
        Entry before = cursor.filter(last -> last.compareTo(start) >= 0)
                .map(last -> new Entry(tenant, last, Integer.MAX_VALUE))
                .orElse(new Entry(tenant, start, -1));
        return Stream.iterate(
                        sorted.higher(before),
                        entry -> entry != null && entry.tenant == tenant && entry.name.startsWith(start),
                        sorted::higher)
                .map(entry -> reader.apply(entry.row).orElseThrow());
    }

    /** The number of a tenant's rows. */
    public long count(int tenant) {
        settled();
        return counts.getOrDefault(tenant, 0L);
    }

    /** The rows of all tenants, in no order, read on demand. */
    public Stream<R> all() {
        return present.stream().mapToObj(reader).flatMap(Optional::stream);
    }

    @Override
    public void leaves(int row, long[] words, int at) {
        present.clear(row);
        changed.set(row);
    }

    @Override
    public void enters(int row, long[] words, int at) {
        present.set(row);
        changed.set(row);
        while (byRow.size() <= row) {
            byRow.add(null);
        }
    }

    @Override
    public void settled() {
        for (int row = changed.nextSetBit(0); row >= 0; row = changed.nextSetBit(row + 1)) {
            update(row);
        }
        changed.clear();
        if (present.length() < byRow.size() / 2) {
            byRow.subList(present.length(), byRow.size()).clear();
            byRow.trimToSize();
        }
    }

    private void update(int row) {
        Optional<R> listed = present.get(row) ? reader.apply(row) : Optional.empty();
        Entry entry = listed.map(one -> new Entry(tenantOf.applyAsInt(one), nameOf.apply(one), row))
                .orElse(null);
        Entry old = byRow.get(row);
        if (Objects.equals(old, entry)) {
            return;
        }
        byRow.set(row, entry);
        if (old != null) {
            sorted.remove(old);
            counts.computeIfPresent(old.tenant, (tenant, count) -> count == 1 ? null : count - 1);
            memoryBytes -= old.bytes();
        }
        if (entry != null) {
            sorted.add(entry);
            counts.merge(entry.tenant, 1L, Long::sum);
            memoryBytes += entry.bytes();
        }
    }

    @Override
    public long memoryBytes() {
        return memoryBytes;
    }
}
