package io.windlass.metrics.tsdb;

import io.windlass.kernel.ports.MemoryPool;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.tsdb.BlockMerge.Erasure;
import io.windlass.metrics.tsdb.chunk.SampleList;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The values of other nodes that beat stored values, until {@link StoreEditor} has written them. Thread-safe.
 *
 * <p>A node keeps the first value that it gets for a timestamp, and sends only that one. Among the values of several
 * nodes the greatest wins. So the order of messages does not matter, and two readings of a counter make no reset.
 */
final class Conflicts {
    private static final long SAMPLE_BYTES = 110;
    private static final long SERIES_BYTES = 250;

    private final MemoryPool memory;
    private final Map<Integer, NavigableMap<Long, Double>> winners = new HashMap<>();
    private long bytes;

    Conflicts(MemoryPool memory) {
        this.memory = memory;
    }

    /** Whether a value replaces another. Numbers beat NaN, and NaN beats a stale marker. */
    static boolean beats(double value, double other) {
        if (Double.isNaN(value)) {
            return Series.isStale(other) && !Series.isStale(value);
        }
        return Double.isNaN(other) || Double.compare(value, other) > 0;
    }

    /** Replaces the values that the sorted {@code rivals} beat; false if they beat none. */
    static boolean resolve(SampleList samples, SampleList rivals) {
        boolean hasChanged = false;
        for (int i = 0; i < samples.size(); i++) {
            int rival = rivals.indexOf(samples.time(i));
            if (rival >= 0 && beats(rivals.value(rival), samples.value(i))) {
                samples.setValue(i, rivals.value(rival));
                hasChanged = true;
            }
        }
        return hasChanged;
    }

    synchronized void add(int series, long time, double value) {
        NavigableMap<Long, Double> values = winners.computeIfAbsent(series, first -> new TreeMap<>());
        long more = (values.isEmpty() ? SERIES_BYTES : 0) + (values.containsKey(time) ? 0 : SAMPLE_BYTES);
        values.merge(time, value, (known, next) -> beats(next, known) ? next : known);
        memory.acquire(more);
        bytes += more;
    }

    synchronized boolean isEmpty() {
        return winners.isEmpty();
    }

    /** Whether the winners have to be written before more are added. */
    synchronized boolean isFull() {
        return !winners.isEmpty() && memory.free() <= 0;
    }

    /** The sorted winners of a series. */
    synchronized SampleList of(int series) {
        SampleList samples = new SampleList(0);
        if (winners.containsKey(series)) {
            winners.get(series).forEach(samples::add);
        }
        return samples;
    }

    /** A copy of all winners, by the ids of their series. */
    synchronized Map<Integer, SampleList> all() {
        Map<Integer, SampleList> all = new HashMap<>();
        winners.keySet().forEach(series -> all.put(series, of(series)));
        return all;
    }

    /** Forgets the winners that {@link #all} has returned, but not those that have come since. */
    synchronized void forget(Map<Integer, SampleList> written) {
        winners.forEach((series, values) -> {
            SampleList samples = written.getOrDefault(series, new SampleList(0));
            for (int i = 0; i < samples.size(); i++) {
                values.remove(samples.time(i), samples.value(i));
            }
        });
        releaseMemory();
    }

    synchronized void forget(Erasure erasure) {
        winners.forEach((series, values) -> {
            if (erasure.series().get(series)) {
                values.keySet().removeIf(time -> erasure.touches(time, time));
            }
        });
        releaseMemory();
    }

    private void releaseMemory() {
        winners.values().removeIf(Map::isEmpty);
        long left = winners.values().stream()
                .mapToLong(values -> SERIES_BYTES + SAMPLE_BYTES * values.size())
                .sum();
        memory.release(bytes - left);
        bytes = left;
    }
}
