package io.windlass.metrics.tsdb.block;

import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.tsdb.chunk.ChunkCursor;
import io.windlass.metrics.tsdb.chunk.SampleList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Tells a store that opens when each series had its newest sample in a block. */
public final class NewestSamples {
    private static final int PAGE_BITS = 12;
    private static final int PAGE_MASK = (1 << PAGE_BITS) - 1;

    private final List<SampleBlock> blocks;

    /** The day behind the newest block of each id, or 0; in pages, as most old ids are unused. */
    private final Map<Integer, char[]> days = new HashMap<>();

    public NewestSamples(List<SampleBlock> blocks) {
        this.blocks = blocks;
        for (SampleBlock block : blocks) {
            char next = (char)
                    Math.max(1, Math.min(Character.MAX_VALUE, block.name().day() + 1));
            block.series(id ->
                    days.computeIfAbsent(id >>> PAGE_BITS, page -> new char[PAGE_MASK + 1])[id & PAGE_MASK] = next);
        }
    }

    /** The last millisecond of the newest day with samples of a series; negative if it has none. */
    public long endOfDay(int id) {
        char[] page = days.get(id >>> PAGE_BITS);
        return (page == null ? 0 : page[id & PAGE_MASK]) * BlockName.DAY_MILLIS - 1;
    }

    /**
     * The time of the newest sample, unless it is a stale marker or older than {@code fromMillis}.
     */
    public OptionalLong activeAt(int id, long fromMillis) {
        long newest = Long.MIN_VALUE;
        boolean isActive = false;
        SampleList samples = new SampleList(0);
        int first = endOfDay(id) < fromMillis ? -1 : blocks.size() - 1;
        for (int i = first; i >= 0 && blocks.get(i).name().touches(fromMillis, Long.MAX_VALUE); i--) {
            ChunkCursor chunks = blocks.get(i).chunks(id);
            for (; chunks.read(Math.max(fromMillis, newest), Long.MAX_VALUE, samples); samples.clear()) {
                if (samples.size() > 0) {
                    newest = samples.time(samples.size() - 1);
                    isActive = !Series.isStale(samples.value(samples.size() - 1));
                }
            }
        }
        return isActive ? OptionalLong.of(newest) : OptionalLong.empty();
    }
}
