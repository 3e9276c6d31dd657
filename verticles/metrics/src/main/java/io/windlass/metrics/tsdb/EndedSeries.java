package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.tsdb.block.MappedLongs;
import io.windlass.metrics.tsdb.block.Resolution;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.LongUnaryOperator;

/**
 * Finds the series that have left memory in the {@link SeriesFile}, which has their labels. Guarded
 * by the lock of the store.
 *
 * <pre>
 *   key         hash of the key u32 | id u32                                   0 in a free slot
 *   place       offset in the file u40 | hour of the newest sample u22 | kind u2
 *   signature   Bloom filter of the labels u44 | hash of the metric name u20
 *   active      time of the newest sample, if the series has not ended i64
 *   next        the next slot of its bucket, or the next free slot             0 at the end
 * </pre>
 *
 * <p>The slots form a chained hash table outside the heap, which each start builds again. Each run of slots knows its
 * newest hour, so a query of recent samples skips the old runs.
 */
final class EndedSeries {
    private static final int KEY = 0;
    private static final int PLACE = 1;
    private static final int SIGNATURE = 2;
    private static final int ACTIVE = 3;
    private static final int NEXT = 4;
    private static final int WIDTH = 5;
    private static final int RUN_SLOTS = 256;
    private static final int KIND_BITS = 2;
    private static final int PLACE_SHIFT = 24;
    private static final int HOUR_MAX = (1 << (PLACE_SHIFT - KIND_BITS)) - 1;
    private static final int NAME_BITS = 20;
    private static final long NAME_MASK = (1L << NAME_BITS) - 1;
    private static final long MIXER = 0x9E3779B97F4A7C15L;
    private static final List<Downsampling.Kind> KINDS = List.of(Downsampling.Kind.values());

    private final MappedLongs slots;
    private final MappedLongs buckets;
    private final MappedLongs newestHours;
    private int bucketCount = 1;
    private int lastSlot;
    private int freeSlot;
    private boolean isClosed;
    private volatile int size;

    EndedSeries(Path directory, SeriesMemory memory) {
        this.slots = new MappedLongs(directory, memory::charge);
        this.buckets = new MappedLongs(directory, memory::charge);
        this.newestHours = new MappedLongs(directory, memory::charge);
    }

    /**
     * An entry; its series has no sample behind {@code hour}.
     *
     * @param activeAt the time of the newest sample of a series that left for lack of memory, or the smallest number
     */
    record Ended(int id, long place, int hour, Downsampling.Kind kind, long activeAt) {}

    static int hourOf(long millis) {
        return (int) Math.max(0, Math.min(HOUR_MAX, millis / Resolution.HOUR.millis()));
    }

    /** The number of entries. Any thread. */
    int size() {
        return size;
    }

    private long get(int slot, int word) {
        return slots.get((long) WIDTH * slot + word);
    }

    private void set(int slot, int word, long value) {
        slots.set((long) WIDTH * slot + word, value);
    }

    private void count(int change) {
        int before = size;
        size = before + change;
    }

    void add(SeriesKey key, Labels labels, Ended ended) {
        int slot = freeSlot;
        if (slot == 0) {
            slot = ++lastSlot;
        } else {
            freeSlot = (int) get(slot, NEXT);
        }
        long signature = 0;
        for (int i = 0; i < labels.size(); i++) {
            signature |= signature(labels.name(i), labels.value(i));
        }
        set(slot, KEY, (long) key.hashCode() << Integer.SIZE | ended.id());
        set(slot, PLACE, ended.place() << PLACE_SHIFT | (long) ended.hour() << KIND_BITS | KINDS.indexOf(ended.kind()));
        set(slot, SIGNATURE, signature);
        set(slot, ACTIVE, ended.activeAt());
        link(slot);
        count(1);
        if (size / 2 > bucketCount) {
            rebuild(id -> true);
        }
    }

    private void link(int slot) {
        int bucket = hash(slot) & (bucketCount - 1);
        set(slot, NEXT, buckets.get(bucket));
        buckets.set(bucket, slot);
        int run = slot / RUN_SLOTS;
        newestHours.set(run, Math.max(newestHours.get(run), hour(slot)));
    }

    private static long signature(String name, String value) {
        long hash = ((name.hashCode() * MIXER + value.hashCode()) * MIXER) >>> NAME_BITS;
        if (name.equals(Labels.METRIC)) {
            return hash >>> NAME_BITS & NAME_MASK;
        }
        int bits = Long.SIZE - NAME_BITS;
        return (1L << (hash % bits) | 1L << (hash / bits % bits)) << NAME_BITS;
    }

    private int hash(int slot) {
        return (int) (get(slot, KEY) >>> Integer.SIZE);
    }

    private int hour(int slot) {
        return (int) (get(slot, PLACE) >>> KIND_BITS) & HOUR_MAX;
    }

    private Ended entry(int slot) {
        long place = get(slot, PLACE);
        Downsampling.Kind kind = KINDS.get((int) place & ((1 << KIND_BITS) - 1));
        return new Ended((int) get(slot, KEY), place >>> PLACE_SHIFT, hour(slot), kind, get(slot, ACTIVE));
    }

    /** The entry of {@code key}, if {@code file} confirms one of those with its hash. */
    Optional<Ended> find(SeriesKey key, SeriesFile file) throws IOException {
        int bucket = key.hashCode() & (bucketCount - 1);
        for (int slot = (int) buckets.get(bucket); slot != 0; slot = (int) get(slot, NEXT)) {
            if (hash(slot) == key.hashCode()
                    && file.read(entry(slot).place())
                            .filter(one -> one.key().equals(key))
                            .isPresent()) {
                return Optional.of(entry(slot));
            }
        }
        return Optional.empty();
    }

    /** Removes the entry that {@link #find} has returned. */
    void remove(SeriesKey key, Ended found) {
        int bucket = key.hashCode() & (bucketCount - 1);
        int previous = 0;
        int slot = (int) buckets.get(bucket);
        while ((int) get(slot, KEY) != found.id()) {
            previous = slot;
            slot = (int) get(slot, NEXT);
        }
        if (previous == 0) {
            buckets.set(bucket, get(slot, NEXT));
        } else {
            set(previous, NEXT, get(slot, NEXT));
        }
        set(slot, KEY, 0);
        set(slot, NEXT, freeSlot);
        freeSlot = slot;
        count(-1);
    }

    /** Passes on the entries that may pass {@code matchers} and have samples from a time on. */
    void candidates(List<Matcher> matchers, long fromMillis, Consumer<Ended> reader) {
        checkOpen();
        long mask = 0;
        long wanted = 0;
        for (Matcher matcher : matchers) {
            if (matcher.isExact() && !matcher.value().isEmpty()) {
                long signature = signature(matcher.name(), matcher.value());
                wanted |= signature;
                mask |= matcher.name().equals(Labels.METRIC) ? NAME_MASK : signature;
            }
        }
        int from = hourOf(fromMillis);
        for (int run = 0; run <= lastSlot / RUN_SLOTS; run++) {
            if (newestHours.get(run) < from) {
                continue;
            }
            for (int slot = run * RUN_SLOTS; slot <= lastSlot && slot / RUN_SLOTS == run; slot++) {
                if ((get(slot, SIGNATURE) & mask) == wanted && get(slot, KEY) != 0 && hour(slot) >= from) {
                    reader.accept(entry(slot));
                }
            }
        }
    }

    void forEach(Consumer<Ended> reader) {
        candidates(List.of(), 0, reader);
    }

    /** Keeps only the entries whose ids pass, closes the gaps, and fits the buckets to their number. */
    void rebuild(IntPredicate isKept) {
        checkOpen();
        int kept = 0;
        for (int slot = 1; slot <= lastSlot; slot++) {
            if (get(slot, KEY) != 0 && isKept.test((int) get(slot, KEY))) {
                kept++;
                for (int word = 0; word < NEXT; word++) {
                    set(kept, word, get(slot, word));
                }
            }
        }
        keepFirst(kept);
    }

    private void keepFirst(int count) {
        size = count;
        lastSlot = count;
        freeSlot = 0;
        bucketCount = Integer.highestOneBit(Math.max(1, count));
        slots.trim(count == 0 ? 0 : WIDTH * (count + 1L));
        buckets.trim(0);
        newestHours.trim(0);
        for (int slot = 1; slot <= count; slot++) {
            link(slot);
        }
    }

    /** Removes all entries, and frees their files. */
    void close() {
        isClosed = true;
        keepFirst(0);
    }

    /** A query or a compaction that outlasts the store must not take the empty table for the truth. */
    private void checkOpen() {
        if (isClosed) {
            throw new UncheckedIOException(new IOException("the node is stopping"));
        }
    }

    /** Gives each entry its offset in a new file. */
    void move(LongUnaryOperator moved) {
        for (int slot = 1; slot <= lastSlot; slot++) {
            long place = get(slot, PLACE) >>> PLACE_SHIFT;
            set(slot, PLACE, get(slot, PLACE) + ((moved.applyAsLong(place) - place) << PLACE_SHIFT));
        }
    }
}
