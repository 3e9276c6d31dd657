package io.windlass.metrics.tsdb;

import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes one block from the samples of others. */
final class BlockMerge {
    /** The most samples of one series that are sorted in memory; further chunks are copied. */
    private static final int ORDERED_MAX = 2_000_000;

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
    }

    /**
     * Writes the block; empty if no sample is left for it.
     *
     * @param kinds of the series by their numbers
     */
    Optional<SampleBlock> write(Map<Integer, Downsampling.Kind> kinds) throws IOException {
        BitSet series = new BitSet();
        sources.forEach(source -> source.series(series::set));
        boolean isEmpty = true;
        try (BlockWriter writer = blocks.write(name)) {
            for (int id = series.nextSetBit(0); id >= 0; id = series.nextSetBit(id + 1)) {
                isEmpty &= !add(id, kinds.getOrDefault(id, Downsampling.Kind.OTHER), writer);
            }
            if (isEmpty) {
                return Optional.empty();
            }
            writer.finish();
        }
        return Optional.of(blocks.open(name));
    }

    private boolean add(int id, Downsampling.Kind kind, BlockWriter writer) throws IOException {
        samples.clear();
        long left = ORDERED_MAX;
        Bits rest = new Bits();
        for (SampleBlock source : sources) {
            byte[] chunks = source.chunks(id);
            for (int at = 0; at < chunks.length - Bits.SLACK; ) {
                Chunk.Head head = Chunk.Head.read(chunks, at);
                left -= head.count();
                if (left >= 0) {
                    read(id, chunks, head);
                } else {
                    copy(id, chunks, head, kind, rest);
                }
                at = head.end();
            }
        }
        samples.order();
        SampleList kept = thinning.map(one -> one.of(samples, kind)).orElse(samples);
        writer.add(id, kept, rest);
        return kept.size() > 0 || rest.length() > 0;
    }

    private void read(int id, byte[] chunks, Chunk.Head head) {
        int start = samples.size();
        Chunk.read(chunks, head, samples);
        if (erasure.series().get(id)) {
            samples.removeWithin(start, erasure.fromMillis(), erasure.toMillis());
        }
    }

    /** Filters and downsamples one chunk without sorting it among the others. */
    private void copy(int id, byte[] chunks, Chunk.Head head, Downsampling.Kind kind, Bits into) {
        SampleList one = new SampleList(head.count());
        Chunk.read(chunks, head, one);
        if (erasure.series().get(id)) {
            one.removeWithin(0, erasure.fromMillis(), erasure.toMillis());
        }
        SampleList kept = thinning.map(thin -> thin.of(one, kind)).orElse(one);
        if (kept.size() > 0) {
            Chunk.write(kept, 0, kept.size(), into);
        }
    }
}
