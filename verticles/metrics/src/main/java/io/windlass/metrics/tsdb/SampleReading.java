package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.SampleBudget;
import io.windlass.metrics.promql.Series;
import java.util.List;
import java.util.Optional;

/** Reads the samples of series within a range of time. Used by one thread at a time. */
final class SampleReading {
    /** The samples around a time that {@link GapFilling} needs. */
    private static final long AROUND_MILLIS = 2 * Resolution.HOUR.millis();

    private final List<SampleBlock> source;
    private final List<SampleBlock> blocks;
    private final long fromMillis;
    private final long toMillis;
    private final SampleBudget budget;
    private final Optional<GapFilling> filling;
    private final SampleList samples = new SampleList(0);

    /**
     * Prepares to read a time range.
     *
     * @param all the blocks of the store, in the order in which their samples came
     * @param budget counts samples before they are loaded
     * @param isFilled whether the time between samples that {@link Downsampling} has left is filled
     */
    SampleReading(
            List<SampleBlock> all,
            long fromMillis,
            long toMillis,
            SampleBudget budget,
            boolean isFilled) {
        long end =
                all.stream()
                        .map(SampleBlock::name)
                        .filter(name -> name.resolution() == Resolution.HOUR)
                        .mapToLong(name -> (name.day() + 1) * BlockName.DAY_MILLIS)
                        .max()
                        .orElse(Long.MIN_VALUE);
        boolean isThin = isFilled && fromMillis < end;
        long margin = isThin ? AROUND_MILLIS : 0;
        this.fromMillis = Math.max(fromMillis, Long.MIN_VALUE + margin);
        this.toMillis = Math.min(toMillis, Long.MAX_VALUE - margin);
        this.source = all;
        this.budget = budget;
        this.filling = isThin ? Optional.of(new GapFilling(end, budget)) : Optional.empty();
        this.blocks =
                all.stream()
                        .filter(
                                block ->
                                        block.name()
                                                .touches(
                                                        this.fromMillis - margin,
                                                        this.toMillis + margin))
                        .toList();
    }

    /** Whether this reads {@code current}, the very list that it was prepared for. */
    @SuppressWarnings("ReferenceEquality")
    boolean isOf(List<SampleBlock> current) {
        return current == source;
    }

    /** Cursors over the samples in memory that {@link #read} needs. Called under the lock. */
    List<ChunkCursor> view(StoredSeries series) {
        long margin = filling.isPresent() ? AROUND_MILLIS : 0;
        return series.view(fromMillis - margin, toMillis + margin);
    }

    /** The samples of a series; empty if it has none. */
    Optional<Series> read(StoredSeries series, List<ChunkCursor> head) {
        long margin = filling.isPresent() ? AROUND_MILLIS : 0;
        samples.clear();
        for (SampleBlock block : blocks) {
            block.chunks(series.id)
                    .readAll(fromMillis - margin, toMillis + margin, budget, samples);
        }
        for (ChunkCursor chunks : head) {
            chunks.readAll(fromMillis - margin, toMillis + margin, budget, samples);
        }
        samples.order();
        SampleList all = samples;
        if (filling.isPresent() && !series.isPart) {
            all = filling.get().of(samples, Downsampling.isCounter(series.labels));
        }
        all.share();
        if (filling.isPresent()) {
            all.keepWithin(0, fromMillis, toMillis);
        }
        return all.size() == 0 ? Optional.empty() : Optional.of(all.toSeries(series.labels));
    }
}
