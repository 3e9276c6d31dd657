package io.windlass.metrics.tsdb;

import java.util.BitSet;

/** The series whose samples this node may retract. Guarded by the lock of the store. */
final class DerivedSeries {
    /** The ids of the series with {@link SampleBatch#derived} samples since the last retraction. */
    private final BitSet derived = new BitSet();

    /** The ids of the series with samples of clients or targets, of which this node may have the only copy. */
    private final BitSet received = new BitSet();

    /** Notes a sample that is no copy from another node. */
    void note(StoredSeries series, boolean isDerived) {
        (isDerived ? derived : received).set(series.id);
    }

    /** Returns and forgets the series that have only derived samples. */
    BitSet take() {
        BitSet series = (BitSet) derived.clone();
        series.andNot(received);
        derived.clear();
        return series;
    }
}
