package io.windlass.metrics.tsdb;

import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The running queries of a store. Each ignores the batches that arrive after its start, so it sees a scrape whole or
 * not at all. As in Prometheus, samples that arrive out of order are not isolated. Guarded by the lock of the store.
 */
final class Snapshots {
    private final NavigableSet<Long> open = new TreeSet<>();
    private long newest;

    /**
     * The first sample that a series has got after the start of a snapshot.
     *
     * @param older the change after an earlier snapshot, or null
     */
    record Change(long snapshot, long timeMillis, Change older) {}

    long open() {
        open.add(++newest);
        return newest;
    }

    void close(long snapshot) {
        open.remove(snapshot);
    }

    /** Notes a sample that is the newest of its series. */
    void note(StoredSeries series, long timeMillis) {
        if (open.isEmpty()) {
            series.change = null;
        } else if (series.change == null || series.change.snapshot < open.last()) {
            series.change = new Change(newest, timeMillis, needed(series.change));
        }
    }

    /** The changes that are the first for some open snapshot. */
    private Change needed(Change change) {
        if (change == null) {
            return null;
        }
        Change older = needed(change.older);
        Long reader = open.floor(change.snapshot);
        return reader != null && (older == null || reader > older.snapshot)
                ? new Change(change.snapshot, change.timeMillis, older)
                : older;
    }

    /** The time up to which a snapshot sees a series. */
    static long lastMillis(StoredSeries series, long snapshot) {
        long last = Long.MAX_VALUE;
        for (Change change = series.change; change != null && change.snapshot >= snapshot; change = change.older) {
            last = change.timeMillis - 1;
        }
        return last;
    }
}
