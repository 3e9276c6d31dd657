package io.windlass.metrics.tsdb;

import io.windlass.base.wire.Source;
import io.windlass.metrics.promql.Labels;
import io.windlass.metrics.promql.SampleBudget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * Takes from one {@link StorePage} the samples that a store lacks. In a day with rollups it takes
 * whole intervals in which a series has nothing, so no sample counts twice.
 */
final class PageMerge {
    private final StoreReader reader;
    private final SeriesCatalog catalog;
    private final SampleBatch raw;
    private final Map<Labels, SampleList> rollups = new HashMap<>();

    /** Prepares to put raw samples into {@code raw}, and to give rollups to the head. */
    PageMerge(StoreReader reader, SeriesCatalog catalog, SampleBatch raw) {
        this.reader = reader;
        this.catalog = catalog;
        this.raw = raw;
    }

    /** Reads a page from its day on. */
    void merge(Source page, StoreHead head) throws IOException {
        long day = page.u64();
        Resolution sent = Resolution.of(page.text()).orElseThrow();
        long interval = Math.max(1, Math.max(sent.millis(), reader.resolution(day).millis()));
        while (page.remaining() > 0) {
            byte[] key = page.raw(page.u32());
            SampleList theirs = new SampleList(0);
            new ChunkCursor(ByteBuffer.wrap(page.raw(page.u32())))
                    .readAll(
                            Long.MIN_VALUE,
                            Long.MAX_VALUE,
                            new SampleBudget(Long.MAX_VALUE),
                            theirs);
            merge(new SeriesKey(key, 0, key.length).labels(), theirs, interval);
        }
        if (!rollups.isEmpty()) {
            head.adopt(day, sent, rollups);
        }
    }

    private void merge(Labels labels, SampleList theirs, long interval) {
        StoredSeries series = catalog.copied(labels, theirs);
        long from = Math.floorDiv(theirs.time(0), interval) * interval;
        long to = (Math.floorDiv(theirs.time(theirs.size() - 1), interval) + 1) * interval - 1;
        SampleList ours = reader.stored(series, from, to, 0, new SampleBudget(Long.MAX_VALUE));
        raw.series(labels);
        int at = 0;
        for (int i = 0; i < theirs.size(); i++) {
            long start = Math.floorDiv(theirs.time(i), interval) * interval;
            while (at < ours.size() && ours.time(at) < start) {
                at++;
            }
            if (at < ours.size() && ours.time(at) < start + interval) {
                continue;
            }
            if (theirs.hasTotals()) {
                rollups.computeIfAbsent(labels, first -> new SampleList(0))
                        .add(theirs.time(i), theirs.value(i), theirs.count(i), theirs.sum(i));
            } else {
                raw.add(theirs.time(i), theirs.value(i));
            }
        }
    }
}
