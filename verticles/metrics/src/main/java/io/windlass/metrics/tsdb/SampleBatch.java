package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.series.Histogram;
import io.windlass.metrics.promql.series.Labels;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Samples that are added to a store together. Each thread fills its own batch. */
public final class SampleBatch {
    private static final int SAMPLES_MAX = 1 << 21;

    /** A sample in three arrays, and in the smaller ones that they replace. */
    private static final int SAMPLE_BYTES = 30;

    private final SampleStore store;
    private final Arrival arrival;
    private final boolean isOwn;
    private final BitSet late = new BitSet();
    private int exemptFrom;
    private boolean isDerived;
    private boolean hasRetired;
    private StoredSeries[] series = new StoredSeries[256];
    private long[] times = new long[256];
    private double[] values = new double[256];
    private int size;
    private Optional<StoredSeries> current = Optional.empty();
    private int refused;
    private long passingBytes;

    SampleBatch(SampleStore store, Arrival arrival, boolean isOwn) {
        this.store = store;
        this.arrival = arrival;
        this.isOwn = isOwn;
        this.exemptFrom = isOwn ? 0 : Integer.MAX_VALUE;
    }

    /**
     * The samples of a batch, counted by outcome.
     *
     * @param stored samples that are new
     * @param repeated samples of a time that the series had already
     * @param outside samples that are too old to be kept, or lie in the future
     * @param refused samples of new series, of which there are too many
     */
    public record Outcome(int stored, int repeated, int outside, int refused) {
        static final Outcome NONE = new Outcome(0, 0, 0, 0);

        /** The reason why samples were refused for their times, if any were. */
        public Optional<String> untimely() {
            return outside == 0
                    ? Optional.empty()
                    : Optional.of(outside + " samples are older than the retention, or more than an hour ahead:"
                            + " check the sender's clock");
        }

        Outcome plus(Outcome other) {
            return new Outcome(
                    stored + other.stored, repeated + other.repeated, outside + other.outside, refused + other.refused);
        }
    }

    /**
     * Names the series of the next samples by its labels in the form of remote_write.
     *
     * @throws WireException if they are not in that form
     */
    public void series(byte[] bytes, int offset, int length) {
        StoredSeries previous = current.orElse(null);
        StoredSeries expected = previous == null ? null : previous.successor;
        if (expected != null && !expected.isGone && expected.key.isAt(bytes, offset, length)) {
            current = Optional.of(expected);
            return;
        }
        SeriesKey key = new SeriesKey(bytes, offset, length);
        current = store.find(key);
        if (current.isEmpty()) {
            series(key.labels());
        }
        if (previous != null) {
            previous.successor = current.orElse(null);
        }
    }

    /** Whether the current series is known to have a later sample. */
    public boolean hasSampleAfter(long timeMillis) {
        return current.isPresent() && current.get().last > timeMillis;
    }

    /** Counts a series that cannot be stored as one refused sample. */
    public void refuse() {
        refused++;
    }

    /** Encodes labels for {@link #series(byte[], int, int)}. */
    public static byte[] key(Labels labels) {
        SeriesKey key = SeriesKey.of(labels);
        key.checkLength();
        return key.toBytes();
    }

    /** Names the series of the next samples. */
    public void series(Labels labels) {
        current = make(labels);
    }

    /** A series that lives only as long as this batch. */
    private StoredSeries passing(Labels labels) {
        SeriesKey key = SeriesKey.of(labels);
        key.checkLength();
        StoredSeries made = new StoredSeries(0, key, labels);
        made.isGone = true;
        countPassing(made);
        return made;
    }

    private void countPassing(StoredSeries made) {
        long bytes = SeriesIndex.bytesOf(made.key, made.labels) - SeriesHead.PREPAID_BYTES;
        arrival.take(bytes);
        passingBytes += bytes;
    }

    private Optional<StoredSeries> make(Labels labels) {
        if (!store.room.keepsSamples()) {
            return Optional.of(passing(labels));
        }
        if (isExempt(size)) {
            return store.make(labels, true);
        }
        Optional<StoredSeries> made = store.make(labels, false);
        if (made.isEmpty() && retireOnce()) {
            made = store.make(labels, false);
        }
        // No holder bounds these, and no seal frees them while the batch has them.
        made.filter(StoredSeries::isCached).ifPresent(this::countPassing);
        return made;
    }

    private boolean retireOnce() {
        if (hasRetired) {
            return false;
        }
        hasRetired = true;
        store.retireEnded();
        return true;
    }

    /** Whether the store has a series or would make it now; {@code key} encodes {@code labels}. */
    public boolean admits(byte[] key, Labels labels) {
        SeriesKey wanted = new SeriesKey(key, 0, key.length);
        return isExempt(size) || store.admits(wanted, labels) || (retireOnce() && store.admits(wanted, labels));
    }

    /** Lets no limit refuse the series of all further samples. */
    public SampleBatch exempt() {
        exemptFrom = Math.min(exemptFrom, size);
        return this;
    }

    /** Marks the samples as this node's view, which only a leader publishes: results of rules, and failed scrapes. */
    public SampleBatch derived() {
        isDerived = !isOwn;
        return this;
    }

    boolean isDerived() {
        return isDerived;
    }

    boolean isExempt(int index) {
        return index >= exemptFrom;
    }

    /** Finds or makes the series of a part of a native histogram. */
    private Optional<StoredSeries> part(StoredSeries whole, String name) {
        Map<String, StoredSeries> known = whole.parts;
        StoredSeries part = known.get(name);
        if (part != null && !part.isGone) {
            return Optional.of(part);
        }
        Optional<StoredSeries> made = make(HistogramParts.part(whole.labels, name));
        if (made.isPresent()) {
            Map<String, StoredSeries> parts = known.isEmpty() ? new ConcurrentHashMap<>() : known;
            parts.put(name, made.get());
            whole.parts = parts;
        }
        return made;
    }

    public void add(long timeMillis, double value) {
        if (current.isEmpty()) {
            refused++;
            return;
        }
        if (size == SAMPLES_MAX) {
            throw new WireException("a request may have " + SAMPLES_MAX + " samples: send fewer at a time");
        }
        if (size == times.length) {
            arrival.take((long) SAMPLE_BYTES * size);
            series = Arrays.copyOf(series, 2 * size);
            times = Arrays.copyOf(times, 2 * size);
            values = Arrays.copyOf(values, 2 * size);
        }
        series[size] = current.get();
        times[size] = timeMillis;
        values[size++] = value;
    }

    /** Adds a native histogram, whole or not at all. */
    public void add(long timeMillis, Histogram histogram) {
        if (current.isEmpty()) {
            refused++;
            return;
        }
        Optional<StoredSeries> whole = current;
        Map<String, Double> numbers = HistogramParts.of(histogram);
        List<StoredSeries> parts = new ArrayList<>(numbers.size());
        numbers.keySet().forEach(name -> part(whole.get(), name).ifPresent(parts::add));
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
        late.clear();
        size = 0;
    }

    /** Adds a sample of a series; it may take the place of one that was read before. */
    void add(StoredSeries of, long timeMillis, double value, boolean isLate) {
        if (isLate) {
            late.set(size);
        }
        series[size] = of;
        times[size] = timeMillis;
        values[size++] = value;
    }

    /** The number of samples; after {@link SampleStore#add}, the number stored. */
    public int size() {
        return size;
    }

    /** Empties a batch that the store has taken; the current series stays. */
    void reset() {
        arrival.release(passingBytes);
        passingBytes = 0;
        size = 0;
        refused = 0;
        hasRetired = false;
    }

    /** Whether the samples are the node's own metrics. */
    public boolean isOwn() {
        return isOwn;
    }

    Arrival arrival() {
        return arrival;
    }

    int refused() {
        return refused;
    }

    StoredSeries series(int index) {
        return series[index];
    }

    /** Whether the series of a stored sample had one of the same or a later time before. */
    public boolean isLate(int index) {
        return late.get(index);
    }

    public long time(int index) {
        return times[index];
    }

    double value(int index) {
        return values[index];
    }

    /** The indexes of the stored samples whose timestamp had another value before. */
    public BitSet losers() {
        return store.catchUp().losers(this);
    }
}
