package io.windlass.metrics.tsdb;

import io.windlass.kernel.ports.memory.Holder;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.tsdb.chunk.ChunkCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A series of the store. What changes is guarded by the lock of the store. */
final class StoredSeries {
    final int id;
    final SeriesKey key;
    final Labels labels;

    /** Whether it is a part of a native histogram. */
    final boolean isPart;

    /** The owner of its memory. */
    Holder holder = SeriesMemory.CACHE;

    /** Samples that no file has yet. */
    SeriesHead head;

    /** Samples that are being written to a block. */
    SeriesHead sealed;

    /** Its {@link UnconfirmedSamples}, or null. */
    SeriesHead unconfirmed;

    /** The newest change that running queries must not see, or null. */
    Snapshots.Change change;

    /** Whether the series was removed from the index and must be looked up again. */
    boolean isGone;

    /** Whether its newest sample is old or a stale marker, so that it counts against no limit. */
    boolean isEnded;

    /** The offset of its record in the {@link SeriesFile}. */
    long place;

    /** The time of its newest sample since it came into memory. */
    long last = Long.MIN_VALUE;

    /** An hour since 1970 behind which it had no sample when it came into memory. */
    int hour;

    /** The series of its native histograms' parts by their names, as far as they are known. */
    volatile Map<String, StoredSeries> parts = Map.of();

    /** The series that followed it in the last request, or null. Senders repeat their order. A hint without a lock. */
    StoredSeries successor;

    StoredSeries(int id, SeriesKey key, Labels labels) {
        this.id = id;
        this.key = key;
        this.labels = labels;
        this.isPart = HistogramParts.isPart(labels);
    }

    /** Whether its holder had no room for it, so that it leaves memory with each seal. */
    boolean isCached() {
        return holder.equals(SeriesMemory.CACHE);
    }

    /** The time of the newest sample, also of its parts. */
    long newest() {
        long newest = last;
        for (StoredSeries part : parts.values()) {
            newest = Math.max(newest, part.last);
        }
        return newest;
    }

    /** Whether it has samples that no block has. */
    boolean isHeld() {
        return head != null || sealed != null || unconfirmed != null;
    }

    /** Whether it may have samples of a range of time in memory. */
    boolean isHeld(long fromMillis, long toMillis) {
        return (head != null && head.touches(fromMillis, toMillis))
                || (sealed != null && sealed.touches(fromMillis, toMillis))
                || (unconfirmed != null && unconfirmed.touches(fromMillis, toMillis));
    }

    /** Cursors over its samples in memory, which stay valid outside the lock. */
    List<ChunkCursor> view(long fromMillis, long toMillis) {
        List<ChunkCursor> cursors = new ArrayList<>(2);
        if (sealed != null && sealed.touches(fromMillis, toMillis)) {
            sealed.view(cursors);
        }
        if (head != null && head.touches(fromMillis, toMillis)) {
            head.view(cursors);
        }
        return cursors;
    }

    void viewUnconfirmed(List<ChunkCursor> cursors) {
        if (unconfirmed != null) {
            unconfirmed.view(cursors);
        }
    }
}
