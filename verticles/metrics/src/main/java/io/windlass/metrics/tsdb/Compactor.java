package io.windlass.metrics.tsdb;

import io.windlass.edge.disk.LossMarks;
import io.windlass.metrics.tsdb.BlockMerge.Erasure;
import io.windlass.metrics.tsdb.block.BlockName;
import io.windlass.metrics.tsdb.block.Blocks;
import io.windlass.metrics.tsdb.block.Resolution;
import io.windlass.metrics.tsdb.block.SampleBlock;
import io.windlass.metrics.tsdb.chunk.ChunkCursor;
import io.windlass.metrics.tsdb.chunk.SampleList;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Compacts, downsamples and deletes blocks. Not thread-safe. */
final class Compactor {
    /** Limits the blocks that a query reads for one day. */
    private static final int DAY_BLOCKS_MAX = 8;

    /** The size limit of a compacted block, which is mapped as a whole. */
    static final long JOINED_BYTES_MAX = 1L << 30;

    private final Blocks blocks;
    private final Supplier<IntFunction<Downsampling.Kind>> kinds;
    private final long joinedBytesMax;

    Compactor(Blocks blocks, Supplier<IntFunction<Downsampling.Kind>> kinds, long joinedBytesMax) {
        this.joinedBytesMax = joinedBytesMax;
        this.blocks = blocks;
        this.kinds = kinds;
    }

    /**
     * Compacts, downsamples or deletes the blocks of each day, according to its age.
     *
     * @param hasDiskRoom false to rewrite only the blocks that shrink by it
     */
    void maintain(Retention retention, long nowMillis, boolean hasDiskRoom) throws IOException {
        long today = BlockName.dayOf(nowMillis);
        Map<Long, List<SampleBlock>> days = blocks.all().stream()
                .collect(Collectors.groupingBy(block -> block.name().day(), TreeMap::new, Collectors.toList()));
        Attempts attempts = new Attempts();
        days.forEach((day, all) ->
                attempts.attempt(() -> maintain(all, retention.after(today - day), today - day, hasDiskRoom)));
        attempts.finish();
    }

    private void maintain(List<SampleBlock> day, Optional<Resolution> wanted, long age, boolean hasDiskRoom)
            throws IOException {
        if (wanted.isEmpty()) {
            blocks.replace(day, List.of());
            return;
        }
        for (List<SampleBlock> run : runs(day)) {
            if (isFiner(run, wanted.get()) || (hasDiskRoom && isJoinDue(run, age))) {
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
    private static boolean isJoinDue(List<SampleBlock> run, long age) {
        return run.size() > (age > 1 ? 1 : DAY_BLOCKS_MAX);
    }

    private static boolean isFiner(List<SampleBlock> run, Resolution wanted) {
        return run.stream().anyMatch(block -> block.name().resolution().compareTo(wanted) < 0);
    }

    private void join(List<SampleBlock> day, Resolution wanted) throws IOException {
        Resolution resolution = wanted;
        long first = Long.MAX_VALUE;
        long last = 0;
        for (SampleBlock block : day) {
            BlockName name = block.name();
            resolution = name.resolution().compareTo(resolution) > 0 ? name.resolution() : resolution;
            first = Math.min(first, name.first());
            last = Math.max(last, name.last());
        }
        BlockName name = new BlockName(day.get(0).name().day(), first, last, resolution);
        Optional<SampleBlock> joined = new BlockMerge(blocks, day, name, Erasure.NONE).write(kinds.get());
        blocks.replace(day, joined.stream().toList());
    }

    /** Rewrites the affected blocks without the erased samples, also behind one that fails. */
    void erase(Erasure erasure) throws IOException {
        Attempts attempts = new Attempts();
        IntFunction<Downsampling.Kind> known = kinds.get();
        for (SampleBlock block : blocks.all()) {
            BitSet touched = new BitSet();
            block.series(touched::set);
            if (block.name().touches(erasure.fromMillis(), erasure.toMillis())
                    && touched.intersects(erasure.series())) {
                BlockMerge rest = new BlockMerge(blocks, List.of(block), block.name(), erasure);
                attempts.attempt(() -> blocks.replace(
                        List.of(block), rest.write(known).stream().toList()));
            }
        }
        attempts.finish();
    }

    /** Rewrites the raw blocks that have a value which loses to one of {@code winners}. */
    void resolve(Map<Integer, SampleList> winners) throws IOException {
        IntFunction<Downsampling.Kind> known = kinds.get();
        for (SampleBlock block : blocks.all()) {
            if (winners.entrySet().stream().anyMatch(series -> hasLoser(block, series.getKey(), series.getValue()))) {
                BlockMerge next = new BlockMerge(blocks, List.of(block), block.name(), Erasure.NONE).with(winners);
                blocks.replace(List.of(block), next.write(known).stream().toList());
            }
        }
    }

    private static boolean hasLoser(SampleBlock block, int series, SampleList winners) {
        if (!block.name().mayHaveRaw(winners)) {
            return false;
        }
        ChunkCursor chunks = block.chunks(series);
        long last = winners.time(winners.size() - 1);
        for (SampleList chunk = new SampleList(0); chunks.read(winners.time(0), last, chunk); chunk.clear()) {
            if (Conflicts.resolve(chunk, winners)) {
                return true;
            }
        }
        return false;
    }

    /** Rewrites the chosen blocks with their sound series. */
    void salvage(Predicate<SampleBlock> isDamaged) throws IOException {
        for (SampleBlock block : blocks.all().stream().filter(isDamaged).toList()) {
            LossMarks.add(block.file());
            Optional<SampleBlock> rest = block.hasSoundFrame()
                    ? new BlockMerge(blocks, List.of(block), block.name(), Erasure.NONE).write(kinds.get())
                    : Optional.empty();
            blocks.replace(List.of(block), rest.stream().toList());
        }
    }
}
