package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.Histogram;
import io.windlass.metrics.promql.Labels;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Samples that are added to a store together. Each thread fills its own batch. */
public final class SampleBatch {
    private static final int SAMPLES_MAX = 1 << 21;

    private final SampleStore store;
    private StoredSeries[] series = new StoredSeries[256];
    private long[] times = new long[256];
    private double[] values = new double[256];
    private int size;
    private Optional<StoredSeries> current = Optional.empty();
    private int refused;

    SampleBatch(SampleStore store) {
        this.store = store;
    }

    /**
     * The samples of a batch, counted by outcome.
     *
     * @param stored samples that are new
     * @param repeated samples of a time that the series had already
     * @param outside samples that are too old to be kept, or lie in the future
     * @param refused samples of new series, of which there are too many
     */
    public record Outcome(int stored, int repeated, int outside, int refused) {}

    /**
     * Names the series of the next samples by its labels in the form of remote_write.
     *
     * @throws WireException if they are not in that form
     */
    public void series(byte[] bytes, int offset, int length) {
        SeriesKey key = new SeriesKey(bytes, offset, length);
        current = store.find(key);
        if (current.isEmpty()) {
            series(key.labels());
        }
    }

    /** Encodes labels for {@link #series(byte[], int, int)}. */
    public static byte[] key(Labels labels) {
        SeriesKey key = SeriesKey.of(labels);
        key.checkLength();
        return key.toBytes();
    }

    /** Names the series of the next samples. */
    public void series(Labels labels) {
        current = store.make(labels);
    }

    public void add(long timeMillis, double value) {
        if (current.isEmpty()) {
            refused++;
            return;
        }
        if (size == SAMPLES_MAX) {
            throw new WireException(
                    "a request may have " + SAMPLES_MAX + " samples: send fewer at a time");
        }
        if (size == times.length) {
            series = Arrays.copyOf(series, 2 * size);
            times = Arrays.copyOf(times, 2 * size);
            values = Arrays.copyOf(values, 2 * size);
        }
        series[size] = current.get();
        times[size] = timeMillis;
        values[size++] = value;
    }

    /** Adds a native histogram, whole or not at all. */
    void add(long timeMillis, Histogram histogram) {
        if (current.isEmpty()) {
            refused++;
            return;
        }
        Optional<StoredSeries> whole = current;
        Map<String, Double> numbers = HistogramParts.of(histogram);
        List<StoredSeries> parts = new ArrayList<>(numbers.size());
        numbers.keySet().forEach(name -> store.part(whole.get(), name).ifPresent(parts::add));
        if (parts.size() < numbers.size()) {
            refused++;
            return;
        }
        Iterator<Double> values = numbers.values().iterator();
        for (StoredSeries part : parts) {
            current = Optional.of(part);
            add(timeMillis, values.next());
        }
        current = whole;
    }

    /** Resets the size, so that the store can filter the batch in place. */
    void clear() {
        size = 0;
    }

    /** Adds a sample of a series; it may take the place of one that was read before. */
    void add(StoredSeries of, long timeMillis, double value) {
        series[size] = of;
        times[size] = timeMillis;
        values[size++] = value;
    }

    /** The number of samples; after {@link SampleStore#add}, the number stored. */
    public int size() {
        return size;
    }

    int refused() {
        return refused;
    }

    StoredSeries series(int index) {
        return series[index];
    }

    long time(int index) {
        return times[index];
    }

    double value(int index) {
        return values[index];
    }
}
