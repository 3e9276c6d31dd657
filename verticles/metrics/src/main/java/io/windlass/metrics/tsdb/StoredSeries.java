package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.Labels;

/** A series of the store. What changes is guarded by the lock of the store. */
final class StoredSeries {
    final int id;
    final SeriesKey key;
    final Labels labels;

    /** Whether it is a part of a native histogram. */
    final boolean isPart;

    /** Samples that no file has yet. */
    SeriesHead head;

    /** Samples that are being written to a block. */
    SeriesHead sealed;

    /** Whether the series was removed from the index and must be looked up again. */
    boolean isGone;

    StoredSeries(int id, SeriesKey key, Labels labels) {
        this.id = id;
        this.key = key;
        this.labels = labels;
        this.isPart = HistogramParts.isPart(labels);
    }

    /** Whether it has samples that no block has. */
    boolean isHeld() {
        return head != null || sealed != null;
    }

    /** Whether it may have samples of a range of time in memory. */
    boolean isHeld(long fromMillis, long toMillis) {
        return (head != null && head.touches(fromMillis, toMillis))
                || (sealed != null && sealed.touches(fromMillis, toMillis));
    }
}
