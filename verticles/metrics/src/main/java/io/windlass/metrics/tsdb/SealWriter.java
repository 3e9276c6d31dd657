package io.windlass.metrics.tsdb;

import io.windlass.metrics.tsdb.block.BlockName;
import io.windlass.metrics.tsdb.block.BlockWriter;
import io.windlass.metrics.tsdb.block.Blocks;
import io.windlass.metrics.tsdb.block.Resolution;
import io.windlass.metrics.tsdb.block.SampleBlock;
import io.windlass.metrics.tsdb.chunk.ChunkCursor;
import io.windlass.metrics.tsdb.chunk.SampleList;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Writes the sealed samples of series to blocks, one for each day. */
final class SealWriter {
    private final Blocks blocks;
    private final List<StoredSeries> sealed;
    private final long seal;
    private final SampleList samples = new SampleList(0);

    /**
     * A writer of samples that nobody changes any more.
     *
     * @param sealed series in the order of their numbers
     */
    SealWriter(Blocks blocks, List<StoredSeries> sealed, long seal) {
        this.blocks = blocks;
        this.sealed = sealed;
        this.seal = seal;
    }

    /** Writes all blocks or none: those of a failed attempt would hold room that the next needs. */
    List<SampleBlock> write() throws IOException {
        List<SampleBlock> written = new ArrayList<>();
        try {
            for (long day : days()) {
                written.add(write(day));
            }
            return written;
        } catch (IOException failure) {
            blocks.replace(written, List.of());
            throw failure;
        }
    }

    private Set<Long> days() {
        Set<Long> days = new TreeSet<>();
        long day = Long.MIN_VALUE;
        for (StoredSeries series : sealed) {
            for (ChunkCursor chunks : cursors(series)) {
                while (chunks.read(Long.MIN_VALUE, Long.MAX_VALUE, samples)) {
                    for (int i = 0; i < samples.size(); i++) {
                        if (BlockName.dayOf(samples.time(i)) != day) {
                            day = BlockName.dayOf(samples.time(i));
                            days.add(day);
                        }
                    }
                    samples.clear();
                }
            }
        }
        return days;
    }

    private SampleBlock write(long day) throws IOException {
        BlockName name = new BlockName(day, seal, seal, Resolution.RAW);
        long from = day * BlockName.DAY_MILLIS;
        try (BlockWriter writer = blocks.write(name)) {
            for (StoredSeries series : sealed) {
                for (ChunkCursor chunks : cursors(series)) {
                    while (chunks.read(from, from + BlockName.DAY_MILLIS - 1, samples)) {
                        if (samples.size() >= BlockWriter.ORDERED_MAX) {
                            flush(series, writer);
                        }
                    }
                }
                flush(series, writer);
            }
            writer.finish();
        }
        return blocks.open(name);
    }

    private void flush(StoredSeries series, BlockWriter writer) throws IOException {
        samples.order();
        writer.add(series.id, samples);
        samples.clear();
    }

    private static List<ChunkCursor> cursors(StoredSeries series) {
        List<ChunkCursor> cursors = new ArrayList<>();
        series.sealed.view(cursors);
        return cursors;
    }
}
