package io.windlass.metrics.tsdb;

import java.io.IOException;
import java.util.BitSet;
import java.util.List;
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

        boolean covers(long day) {
            return fromMillis <= day * BlockName.DAY_MILLIS
                    && toMillis >= (day + 1) * BlockName.DAY_MILLIS - 1;
        }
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

    private void add(int id, Downsampling.Kind kind, BlockWriter writer) throws IOException {
        for (SampleBlock source : sources) {
            ChunkCursor chunks = source.chunks(id);
            while (chunks.read(Long.MIN_VALUE, Long.MAX_VALUE, samples)) {
                if (samples.size() >= BlockWriter.ORDERED_MAX) {
                    flush(id, kind, writer);
                }
            }
        }
        flush(id, kind, writer);
    }

    private void flush(int id, Downsampling.Kind kind, BlockWriter writer) throws IOException {
        if (erasure.series().get(id)) {
            samples.removeWithin(0, erasure.fromMillis(), erasure.toMillis());
        }
        samples.order();
        writer.add(id, thinning.map(one -> one.of(samples, kind)).orElse(samples));
        samples.clear();
    }
}
