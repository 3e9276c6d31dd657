package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.SampleBudget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Writes the sealed samples of series to blocks, one for each day. */
final class SealWriter {
    private final Blocks blocks;
    private final List<StoredSeries> sealed;
    private final long seal;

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

    List<SampleBlock> write() throws IOException {
        TreeSet<Long> days = new TreeSet<>();
        SampleList samples = new SampleList(0);
        for (StoredSeries series : sealed) {
            read(series, Long.MIN_VALUE, Long.MAX_VALUE, samples);
            long day = Long.MIN_VALUE;
            for (int i = 0; i < samples.size(); i++) {
                if (BlockName.dayOf(samples.time(i)) != day) {
                    day = BlockName.dayOf(samples.time(i));
                    days.add(day);
                }
            }
        }
        List<SampleBlock> written = new ArrayList<>();
        for (long day : days) {
            written.add(write(day, samples));
        }
        return written;
    }

    private SampleBlock write(long day, SampleList samples) throws IOException {
        BlockName name = new BlockName(day, seal, seal, Resolution.RAW);
        long from = day * BlockName.DAY_MILLIS;
        try (BlockWriter writer = blocks.write(name)) {
            for (StoredSeries series : sealed) {
                read(series, from, from + BlockName.DAY_MILLIS - 1, samples);
                if (samples.size() > 0) {
                    writer.add(series.id, samples);
                }
            }
            writer.finish();
        }
        return blocks.open(name);
    }

    private static void read(StoredSeries series, long from, long to, SampleList into) {
        into.clear();
        HeadView.ofSealed(series).read(from, to, new SampleBudget(Long.MAX_VALUE), into);
        into.order();
    }
}
