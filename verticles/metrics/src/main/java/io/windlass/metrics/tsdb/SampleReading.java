package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.tsdb.block.Resolution;
import io.windlass.metrics.tsdb.block.SampleBlock;
import io.windlass.metrics.tsdb.chunk.ChunkCursor;
import io.windlass.metrics.tsdb.chunk.SampleList;
import java.util.List;
import java.util.Optional;

/** Reads the samples of series within a range of time. Used by one thread at a time. */
final class SampleReading {
    /** Covers the intervals around a time, which {@link RollupLinks} needs whole. */
    private static final long AROUND_MILLIS = 3 * Resolution.HOUR.millis();

    private final List<SampleBlock> source;
    private final List<SampleBlock> blocks;
    private final long fromMillis;
    private final long toMillis;
    private final long margin;
    private final SampleBudget budget;
    private final RollupMerge rollups;
    private final SampleList samples = new SampleList(0);

    /**
     * Prepares to read a time range.
     *
     * @param all the blocks of the store, in the order in which their samples came
     * @param budget counts samples before they are loaded
     */
    SampleReading(List<SampleBlock> all, long fromMillis, long toMillis, SampleBudget budget) {
        this.fromMillis = Math.max(fromMillis, Long.MIN_VALUE / 2);
        this.toMillis = Math.min(toMillis, Long.MAX_VALUE / 2);
        this.source = all;
        this.budget = budget;
        this.margin = new RollupMerge(touched(0)).hasRollups() ? AROUND_MILLIS : 0;
        this.blocks = touched(margin);
        this.rollups = new RollupMerge(blocks);
    }

    private List<SampleBlock> touched(long around) {
        return source.stream()
                .filter(block -> block.name().touches(fromMillis - around, toMillis + around))
                .toList();
    }

    /** Whether this reads {@code current}, the very list that it was prepared for. */
    @SuppressWarnings("ReferenceEquality")
    boolean isOf(List<SampleBlock> current) {
        return current == source;
    }

    /** Cursors over the samples in memory that {@link #read} needs. Called under the lock. */
    List<ChunkCursor> view(StoredSeries series) {
        List<ChunkCursor> cursors = series.view(fromMillis - margin, toMillis + margin);
        series.viewUnconfirmed(cursors);
        return cursors;
    }

    /** The samples of a series up to {@code lastMillis}; empty if it has none. */
    Optional<Series> read(StoredSeries series, List<ChunkCursor> head, long lastMillis) {
        long end = Math.min(lastMillis, toMillis + margin);
        if (margin > 0) {
            SampleList all = rollups.read(series.id, blocks, head, fromMillis - margin, end, budget);
            // The count of a native histogram decides which samples of the other parts are used.
            long around = series.isPart && !HistogramParts.isCount(series.labels) ? margin : 0;
            return new RollupLinks(all, rollups).within(series.labels, fromMillis - around, toMillis + around);
        }
        samples.clear();
        for (SampleBlock block : blocks) {
            block.chunks(series.id).readAll(fromMillis, end, budget, samples);
        }
        for (ChunkCursor chunks : head) {
            chunks.readAll(fromMillis, end, budget, samples);
        }
        samples.order();
        return samples.size() == 0 ? Optional.empty() : Optional.of(samples.toSeries(series.labels));
    }
}
