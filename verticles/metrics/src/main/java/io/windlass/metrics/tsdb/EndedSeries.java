package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.tsdb.block.Resolution;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

/**
 * Finds the series that have left memory in the {@link SeriesFile}, which has their labels. Guarded
 * by the lock of the store.
 *
 * <pre>
 *   entry       hash of the key u32 | id u32
 *               offset in the file u40 | hour of the newest sample u22 | kind u2
 *   signature   Bloom filter of the labels u44 | hash of the metric name u20
 * </pre>
 *
 * <p>Entries lie in buckets by their hash. A bucket is sorted by hour, so a query of recent samples
 * looks at recent entries only.
 */
final class EndedSeries {
    private static final int WIDTH = 3;
    private static final int BUCKETS = 1_024;
    private static final int KIND_BITS = 2;
    private static final int PLACE_SHIFT = 24;
    private static final int HOUR_MAX = (1 << (PLACE_SHIFT - KIND_BITS)) - 1;
    private static final int NAME_BITS = 20;
    private static final long NAME_MASK = (1L << NAME_BITS) - 1;
    private static final long MIXER = 0x9E3779B97F4A7C15L;
    private static final long[] EMPTY = {};
    private static final List<Downsampling.Kind> KINDS = List.of(Downsampling.Kind.values());

    private final long[][] buckets = new long[BUCKETS][];
    private final int[] lengths = new int[BUCKETS];
    private final Allowance memory;
    private volatile int size;

    EndedSeries(Allowance memory) {
        this.memory = memory;
        Arrays.fill(buckets, EMPTY);
    }

    /** An entry; its series has no sample behind {@code hour}. */
    record Ended(int id, long place, int hour, Downsampling.Kind kind) {}

    static int hourOf(long millis) {
        return (int) Math.max(0, Math.min(HOUR_MAX, millis / Resolution.HOUR.millis()));
    }

    /** The number of entries. Any thread. */
    int size() {
        return size;
    }

    private void resize(int bucket, int capacity) {
        memory.add((long) Long.BYTES * (capacity - buckets[bucket].length));
        buckets[bucket] = capacity == 0 ? EMPTY : Arrays.copyOf(buckets[bucket], capacity);
    }

    private void count(int change) {
        int before = size;
        size = before + change;
    }

    void add(SeriesKey key, Labels labels, Ended ended) {
        int bucket = key.hashCode() & (BUCKETS - 1);
        int length = lengths[bucket];
        if (length == buckets[bucket].length) {
            resize(bucket, length + WIDTH * (1 + length / WIDTH / 8));
        }
        long[] entries = buckets[bucket];
        int at = length;
        while (at > 0 && hour(entries, at - WIDTH) > ended.hour()) {
            at -= WIDTH;
        }
        System.arraycopy(entries, at, entries, at + WIDTH, length - at);
        entries[at] = (long) key.hashCode() << Integer.SIZE | ended.id();
        entries[at + 1] = ended.place() << PLACE_SHIFT | (long) ended.hour() << KIND_BITS | KINDS.indexOf(ended.kind());
        entries[at + 2] = 0;
        for (int i = 0; i < labels.size(); i++) {
            entries[at + 2] |= signature(labels.name(i), labels.value(i));
        }
        lengths[bucket] += WIDTH;
        count(1);
    }

    private static long signature(String name, String value) {
        long hash = ((name.hashCode() * MIXER + value.hashCode()) * MIXER) >>> NAME_BITS;
        if (name.equals(Labels.METRIC)) {
            return hash >>> NAME_BITS & NAME_MASK;
        }
        int bits = Long.SIZE - NAME_BITS;
        return (1L << (hash % bits) | 1L << (hash / bits % bits)) << NAME_BITS;
    }

    private static int hour(long[] entries, int at) {
        return (int) (entries[at + 1] >>> KIND_BITS) & HOUR_MAX;
    }

    private static Ended entry(long[] entries, int at) {
        Downsampling.Kind kind = KINDS.get((int) entries[at + 1] & ((1 << KIND_BITS) - 1));
        return new Ended((int) entries[at], entries[at + 1] >>> PLACE_SHIFT, hour(entries, at), kind);
    }

    /** Removes the entry of {@code key}, if {@code file} confirms one of those with its hash. */
    Optional<Ended> take(SeriesKey key, SeriesFile file) throws IOException {
        int bucket = key.hashCode() & (BUCKETS - 1);
        long[] entries = buckets[bucket];
        for (int at = lengths[bucket] - WIDTH; at >= 0; at -= WIDTH) {
            if ((int) (entries[at] >>> Integer.SIZE) != key.hashCode()) {
                continue;
            }
            Ended ended = entry(entries, at);
            if (file.read(ended.place()).filter(one -> one.key().equals(key)).isPresent()) {
                lengths[bucket] -= WIDTH;
                System.arraycopy(entries, at + WIDTH, entries, at, lengths[bucket] - at);
                count(-1);
                return Optional.of(ended);
            }
        }
        return Optional.empty();
    }

    /** Passes on the entries that may pass {@code matchers} and have samples from a time on. */
    void candidates(List<Matcher> matchers, long fromMillis, Consumer<Ended> reader) {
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
        for (int bucket = size == 0 ? BUCKETS : 0; bucket < BUCKETS; bucket++) {
            long[] entries = buckets[bucket];
            for (int at = lengths[bucket] - WIDTH; at >= 0 && hour(entries, at) >= from; at -= WIDTH) {
                if ((entries[at + 2] & mask) == wanted) {
                    reader.accept(entry(entries, at));
                }
            }
        }
    }

    void forEach(Consumer<Ended> reader) {
        candidates(List.of(), 0, reader);
    }

    /** Removes the entries whose ids {@code ids} lacks, and returns their memory. */
    void retain(BitSet ids) {
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            long[] entries = buckets[bucket];
            int kept = 0;
            for (int at = 0; at < lengths[bucket]; at += WIDTH) {
                if (ids.get((int) entries[at])) {
                    System.arraycopy(entries, at, entries, kept, WIDTH);
                    kept += WIDTH;
                }
            }
            count((kept - lengths[bucket]) / WIDTH);
            lengths[bucket] = kept;
            resize(bucket, kept);
        }
    }

    /** Gives each entry its offset in a new file. */
    void move(LongUnaryOperator moved) {
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            long[] entries = buckets[bucket];
            for (int at = 1; at < lengths[bucket]; at += WIDTH) {
                long place = entries[at] >>> PLACE_SHIFT;
                entries[at] += (moved.applyAsLong(place) - place) << PLACE_SHIFT;
            }
        }
    }
}
