package io.windlass.metrics.tsdb;

import io.windlass.metrics.tsdb.BlockMerge.Erasure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Compacts, downsamples and deletes blocks. Not thread-safe. */
final class Compactor {
    /** Limits the blocks that a query reads for one day. */
    private static final int DAY_BLOCKS_MAX = 8;

    /** The size limit of a compacted block, which is mapped as a whole. */
    static final long JOINED_BYTES_MAX = 1L << 30;

    private final Blocks blocks;
    private final SeriesIndex index;
    private final long joinedBytesMax;
    private volatile Retention retention;

    Compactor(Blocks blocks, SeriesIndex index, Retention retention, long joinedBytesMax) {
        this.joinedBytesMax = joinedBytesMax;
        this.blocks = blocks;
        this.index = index;
        this.retention = retention;
    }

    Retention retention() {
        return retention;
    }

    void retention(Retention next) {
        retention = next;
    }

    /** Compacts, downsamples or deletes the blocks of each day, according to its age. */
    void maintain(long nowMillis) throws IOException {
        long today = BlockName.dayOf(nowMillis);
        Map<Long, List<SampleBlock>> days =
                blocks.all().stream()
                        .collect(
                                Collectors.groupingBy(
                                        block -> block.name().day(),
                                        TreeMap::new,
                                        Collectors.toList()));
        Attempts attempts = new Attempts();
        days.forEach((day, all) -> attempts.attempt(() -> maintain(all, today - day)));
        attempts.finish();
    }

    private void maintain(List<SampleBlock> day, long age) throws IOException {
        Optional<Resolution> wanted = retention.after(age);
        if (wanted.isEmpty()) {
            blocks.replace(day, List.of());
            return;
        }
        for (List<SampleBlock> run : runs(day)) {
            if (isJoinDue(run, age, wanted.get())) {
                join(run, wanted.get());
            }
        }
    }

    /** Splits the blocks of a day into runs that each fit one block. */
    private List<List<SampleBlock>> runs(List<SampleBlock> day) {
        List<List<SampleBlock>> runs = new ArrayList<>();
        long bytes = Long.MAX_VALUE;
        for (SampleBlock block : day) {
            if (bytes > joinedBytesMax - block.length()) {
                runs.add(new ArrayList<>());
                bytes = 0;
            }
            bytes += block.length();
            runs.get(runs.size() - 1).add(block);
        }
        return runs;
    }

    /** A day becomes one block once late samples have had a further day to arrive. */
    private static boolean isJoinDue(List<SampleBlock> run, long age, Resolution wanted) {
        return run.size() > (age > 1 ? 1 : DAY_BLOCKS_MAX)
                || run.stream().anyMatch(block -> block.name().resolution().compareTo(wanted) < 0);
    }

    private void join(List<SampleBlock> day, Resolution wanted) throws IOException {
        Resolution resolution = wanted;
        long first = Long.MAX_VALUE;
        long last = 0;
        for (SampleBlock block : day) {
            BlockName name = block.name();
            resolution =
                    name.resolution().compareTo(resolution) > 0 ? name.resolution() : resolution;
            first = Math.min(first, name.first());
            last = Math.max(last, name.last());
        }
        BlockName name = new BlockName(day.get(0).name().day(), first, last, resolution);
        Optional<SampleBlock> joined =
                new BlockMerge(blocks, day, name, Erasure.NONE).write(kinds());
        blocks.replace(day, joined.stream().toList());
    }

    /** Rewrites the affected blocks without the erased samples. */
    void erase(Erasure erasure) throws IOException {
        for (SampleBlock block : blocks.all()) {
            BitSet touched = new BitSet();
            block.series(touched::set);
            if (block.name().touches(erasure.fromMillis(), erasure.toMillis())
                    && touched.intersects(erasure.series())) {
                Optional<SampleBlock> rest =
                        new BlockMerge(blocks, List.of(block), block.name(), erasure)
                                .write(kinds());
                blocks.replace(List.of(block), rest.stream().toList());
            }
        }
    }

    /** The series of which no block has a sample. */
    List<StoredSeries> unused() {
        BitSet used = new BitSet();
        blocks.all().forEach(block -> block.series(used::set));
        List<StoredSeries> unused = new ArrayList<>(index.all());
        unused.removeIf(series -> used.get(series.id));
        return unused;
    }

    private Map<Integer, Downsampling.Kind> kinds() {
        Map<Integer, Downsampling.Kind> kinds = new HashMap<>();
        for (StoredSeries series : index.all()) {
            kinds.put(series.id, Downsampling.Kind.of(series));
        }
        return kinds;
    }
}
