package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.tsdb.block.BlockName;
import io.windlass.metrics.tsdb.block.BlockWriter;
import io.windlass.metrics.tsdb.block.Blocks;
import io.windlass.metrics.tsdb.block.Resolution;
import io.windlass.metrics.tsdb.block.SampleBlock;
import io.windlass.metrics.tsdb.chunk.ChunkCursor;
import io.windlass.metrics.tsdb.chunk.SampleList;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/** Writes one block from the samples of others. */
final class BlockMerge {

    private final Blocks blocks;
    private final List<SampleBlock> sources;
    private final BlockName name;
    private final Optional<Downsampling> thinning;
    private final Erasure erasure;
    private final SampleList samples = new SampleList(0);
    private final List<SampleBlock> raw;
    private SampleList rollups = new SampleList(0);
    private Map<Integer, SampleList> winners = Map.of();

    /**
     * Prepares a merge.
     *
     * @param sources in the order in which their samples came
     * @param erasure what is left out
     */
    BlockMerge(Blocks blocks, List<SampleBlock> sources, BlockName name, Erasure erasure) {
        this.blocks = blocks;
        this.sources = sources;
        this.name = name;
        this.erasure = erasure;
        this.raw = sources(Resolution.RAW);
        long millis = name.resolution().millis();
        this.thinning = millis == 0 ? Optional.empty() : Optional.of(new Downsampling(millis));
    }

    /**
     * The samples that are to be deleted.
     *
     * @param series their numbers
     */
    record Erasure(BitSet series, long fromMillis, long toMillis) {
        static final Erasure NONE = new Erasure(new BitSet(), 0, 0);

        boolean touches(long firstMillis, long lastMillis) {
            return fromMillis <= lastMillis && toMillis >= firstMillis;
        }

        boolean covers(long day) {
            return fromMillis <= day * BlockName.DAY_MILLIS && toMillis >= (day + 1) * BlockName.DAY_MILLIS - 1;
        }
    }

    /** Lets the winners of {@link Conflicts} replace raw values. */
    BlockMerge with(Map<Integer, SampleList> winnersById) {
        winners = winnersById;
        return this;
    }

    /**
     * Writes the block; empty if no sample is left for it.
     *
     * @param kinds of the series by their numbers
     */
    Optional<SampleBlock> write(IntFunction<Downsampling.Kind> kinds) throws IOException {
        BitSet series = new BitSet();
        sources.forEach(source -> source.series(series::set));
        if (erasure.covers(name.day())) {
            series.andNot(erasure.series());
        }
        if (series.isEmpty()) {
            return Optional.empty();
        }
        if (thinning.isPresent()) {
            series.stream()
                    .filter(id -> kinds.apply(id) == Downsampling.Kind.COUNT)
                    .forEach(id -> thinning.get().noteResets(all(id, sources)));
        }
        try (BlockWriter writer = blocks.write(name)) {
            for (int id = series.nextSetBit(0); id >= 0; id = series.nextSetBit(id + 1)) {
                add(id, kinds.apply(id), writer);
            }
            if (writer.isEmpty()) {
                return Optional.empty();
            }
            writer.finish();
        }
        return Optional.of(blocks.open(name));
    }

    private SampleList all(int id, List<SampleBlock> of) {
        SampleBudget any = new SampleBudget(Long.MAX_VALUE);
        return new RollupMerge(of).read(id, of, List.of(), Long.MIN_VALUE, Long.MAX_VALUE, any);
    }

    private List<SampleBlock> sources(Resolution resolution) {
        return sources.stream()
                .filter(one -> one.name().resolution() == resolution)
                .toList();
    }

    private void add(int id, Downsampling.Kind kind, BlockWriter writer) throws IOException {
        rollups = new SampleList(0);
        if (name.resolution() != Resolution.RAW) {
            rollups = all(id, sources(name.resolution()));
        }
        if (name.resolution() == Resolution.HOUR) {
            thin(pooledByHour(all(id, sources(Resolution.MINUTE))), kind);
        }
        for (SampleBlock source : raw) {
            ChunkCursor chunks = source.chunks(id);
            while (chunks.read(Long.MIN_VALUE, Long.MAX_VALUE, samples)) {
                if (samples.size() >= BlockWriter.ORDERED_MAX) {
                    flush(id, kind, writer);
                }
            }
        }
        flush(id, kind, writer);
        writer.add(id, erasure.series().get(id) ? erased(rollups, erasure, name.resolution()) : rollups);
    }

    private void flush(int id, Downsampling.Kind kind, BlockWriter writer) throws IOException {
        if (erasure.series().get(id)) {
            samples.removeWithin(0, erasure.fromMillis(), erasure.toMillis());
        }
        samples.order();
        if (winners.containsKey(id)) {
            Conflicts.resolve(samples, winners.get(id));
        }
        if (thinning.isPresent()) {
            thin(samples, kind);
        } else {
            writer.add(id, samples);
        }
        samples.clear();
    }

    private void thin(SampleList finer, Downsampling.Kind kind) {
        if (finer.size() > 0) {
            RollupMerge merge = new RollupMerge(List.of()).add(name.day(), name.resolution());
            rollups = thinning.orElseThrow().of(merge.of(rollups, finer), rollups, kind);
        }
    }

    /** Pools the totals of each hour that has a pooled minute, which must not pass as placed. */
    private static SampleList pooledByHour(SampleList minutes) {
        for (int from = 0; from < minutes.size(); ) {
            RollupInterval hour = RollupInterval.at(minutes, from, Resolution.HOUR.millis());
            boolean isPooled = false;
            while (from < hour.to()) {
                RollupInterval minute = RollupInterval.at(minutes, from, Resolution.MINUTE.millis());
                isPooled |= minute.isPooled();
                from = minute.to();
            }
            if (isPooled) {
                double count = hour.count();
                double sum = hour.sum();
                int last = hour.indexes().filter(i -> !hour.isStale(i)).max().orElseThrow();
                hour.indexes().forEach(i -> minutes.total(i, 0, 0));
                minutes.total(last, count, sum);
            }
        }
        return minutes;
    }

    /** Leaves out the erased samples, and the totals that may count any of them. */
    static SampleList erased(SampleList all, Erasure erasure, Resolution resolution) {
        SampleList rest = new SampleList(0);
        long millis = Math.max(1, resolution.millis());
        for (int from = 0; from < all.size(); ) {
            RollupInterval interval = RollupInterval.at(all, from, millis);
            boolean isPooled = interval.isPooled();
            long start = RollupInterval.start(all.time(from), millis);
            for (int i = from; i < interval.to(); i++) {
                long first = isPooled || i == from ? start : all.time(i - 1) + 1;
                long last = isPooled ? start + millis - 1 : all.time(i);
                if (!erasure.touches(first, last)) {
                    rest.add(all, i);
                } else if (!erasure.touches(all.time(i), all.time(i))) {
                    rest.add(all.time(i), all.value(i));
                }
            }
            from = interval.to();
        }
        return rest;
    }
}
