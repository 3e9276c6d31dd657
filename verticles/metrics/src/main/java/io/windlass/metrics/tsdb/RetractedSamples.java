package io.windlass.metrics.tsdb;

import io.windlass.kernel.ports.MemoryPool;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.tsdb.chunk.Bits;
import io.windlass.metrics.tsdb.chunk.ChunkCursor;
import io.windlass.metrics.tsdb.chunk.SampleList;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The retracted samples about targets that this node has reached. They wait in memory for the samples of the leader,
 * and return to the store if the leader has not reached those targets. Not thread-safe.
 */
final class RetractedSamples {
    private static final Logger LOG = LoggerFactory.getLogger(RetractedSamples.class);

    private final SampleStore store;
    private final StoreReader reader;
    private final SeriesCatalog catalog;
    private final MemoryPool memory;
    private final Queue<HeldSeries> held = new ArrayDeque<>();
    private long oldestMillis;

    /** A series with a stale marker in place of each sample from a time when one of its targets was down. */
    private record HeldSeries(Labels labels, SeriesHead packed, long bytes, List<Tombstone> deletions) {
        SampleList samples() {
            List<ChunkCursor> cursors = new ArrayList<>();
            packed.view(cursors);
            SampleList samples = new SampleList(0);
            cursors.forEach(chunks -> chunks.readAll(Long.MIN_VALUE, Long.MAX_VALUE, unlimited(), samples));
            deletions.forEach(one -> samples.removeWithin(0, one.fromMillis(), one.toMillis()));
            return samples;
        }
    }

    RetractedSamples(SampleStore store, StoreReader reader, SeriesCatalog catalog, MemoryPool memory) {
        this.store = store;
        this.reader = reader;
        this.catalog = catalog;
        this.memory = memory;
    }

    private static SampleBudget unlimited() {
        return new SampleBudget(Long.MAX_VALUE);
    }

    /** Copies the samples of series from a time on, before the store deletes them. */
    void hold(BitSet ids, long fromMillis) throws IOException {
        oldestMillis = held.isEmpty() ? fromMillis : Math.min(oldestMillis, fromMillis);
        Map<Labels, TargetHistory> histories = new HashMap<>();
        try (SelectedSeries selected = catalog.select(List.of(), fromMillis, 0, unlimited())) {
            if (!selected.forEachWhile(
                    series -> !ids.get(series.id) || tryHold(series, fromMillis, history(series.labels, histories)))) {
                LOG.warn("this node drops rule results from the time when it was cut off: {}", memory.shortage());
            }
        }
    }

    private TargetHistory history(Labels series, Map<Labels, TargetHistory> known) {
        return known.computeIfAbsent(
                TargetHistory.scope(series), scope -> new TargetHistory(store, scope, oldestMillis));
    }

    /** Holds a series if its targets were ever up; false if the memory is full. */
    private boolean tryHold(StoredSeries series, long fromMillis, TargetHistory targets) {
        SampleList samples = reader.stored(series, fromMillis, Long.MAX_VALUE, 0, unlimited());
        SeriesHead packed = new SeriesHead();
        Bits scratch = new Bits();
        boolean wasEverUp = false;
        for (int i = 0; i < samples.size(); i++) {
            boolean isUp = targets.areAllUp(samples.time(i));
            packed.add(samples.time(i), isUp ? samples.value(i) : Series.STALE_MARKER, scratch);
            wasEverUp |= isUp;
        }
        if (wasEverUp) {
            long bytes = packed.bytes() + SeriesIndex.bytesOf(series.key, series.labels);
            if (!memory.tryAcquire(bytes)) {
                return false;
            }
            held.add(new HeldSeries(series.labels, packed, bytes, new ArrayList<>()));
        }
        return true;
    }

    void delete(Tombstone deletion) {
        List<Matcher> matchers = deletion.matchers();
        for (HeldSeries series : held) {
            if (matchers.stream().allMatch(matcher -> matcher.matches(series.labels()))) {
                series.deletions().add(deletion);
            }
        }
    }

    /** Stores the samples about targets that the leader has not reached, and runs {@code onStored} for each series. */
    void restore(Runnable onStored) {
        // The histories come first, since the restored samples of up change them.
        Map<Labels, TargetHistory> histories = new HashMap<>();
        held.forEach(series -> history(series.labels(), histories));
        while (!held.isEmpty()) {
            HeldSeries series = held.element();
            SampleList missed = missedByLeader(series, history(series.labels(), histories));
            if (missed.size() > 0) {
                SampleBatch batch = store.batch().exempt();
                batch.series(series.labels());
                for (int i = 0; i < missed.size(); i++) {
                    batch.add(missed.time(i), missed.value(i));
                }
                store.addCopies(batch, true);
                onStored.run();
            }
            memory.release(held.remove().bytes());
        }
    }

    private SampleList missedByLeader(HeldSeries series, TargetHistory targets) {
        Labels labels = series.labels();
        SampleList own = series.samples();
        // All nodes scrape a target at the same timestamps, where a success beats a failure.
        boolean isReport = labels.metric().equals("up") || labels.metric().startsWith("scrape_");
        SampleList theirs = isReport ? new SampleList(0) : stored(labels);
        SampleList missed = new SampleList(0);
        boolean isRunning = false;
        for (int i = 0; i < own.size(); i++) {
            boolean isGap = !hasSampleNear(theirs, own, i);
            boolean isMissed = isGap && !Series.isStale(own.value(i)) && !targets.isAnyUp(own.time(i));
            if (isMissed) {
                missed.add(own.time(i), own.value(i));
            } else if (isGap && isRunning && !isReport && !HistogramParts.isPart(labels)) {
                missed.add(own.time(i), Series.STALE_MARKER);
            }
            isRunning = isMissed;
        }
        return missed;
    }

    /** The stored samples of a series; for a part of a native histogram those of its count, which is never left out. */
    private SampleList stored(Labels labels) {
        Labels wanted = HistogramParts.isPart(labels) ? HistogramParts.part(labels, HistogramParts.COUNT) : labels;
        StoredSeries series = catalog.make(wanted, true).orElseThrow();
        return reader.stored(series, oldestMillis - TargetHistory.LOOKBACK_MILLIS, Long.MAX_VALUE, 0, unlimited());
    }

    /** Whether the leader has a sample within one interval of a rule's result. Mixed results could fake a reset. */
    private static boolean hasSampleNear(SampleList theirs, SampleList own, int index) {
        long time = own.time(index);
        int neighbour = index > 0 ? index - 1 : 1;
        long interval = own.size() > 1 ? Math.abs(time - own.time(neighbour)) : TargetHistory.LOOKBACK_MILLIS;
        return theirs.countBefore(time + interval) > theirs.countBefore(time - interval + 1);
    }
}
