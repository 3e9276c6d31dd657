package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.tsdb.block.BlockName;
import io.windlass.metrics.tsdb.block.Resolution;
import io.windlass.metrics.tsdb.block.SampleBlock;
import io.windlass.metrics.tsdb.chunk.ChunkCursor;
import io.windlass.metrics.tsdb.chunk.SampleList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Joins the rollups of a series with each other and with late samples, so that no sample counts
 * twice. A late sample counts if it lies where the rollup has none.
 */
final class RollupMerge {
    private final Map<Long, Long> millisByDay = new HashMap<>();

    /** Takes the coarsest resolution of each day from its blocks. */
    RollupMerge(List<SampleBlock> blocks) {
        blocks.forEach(block -> add(block.name().day(), block.name().resolution()));
    }

    /** Notes that a day has samples of a resolution. */
    RollupMerge add(long day, Resolution resolution) {
        if (resolution != Resolution.RAW) {
            millisByDay.merge(day, resolution.millis(), Math::max);
        }
        return this;
    }

    boolean hasRollups() {
        return !millisByDay.isEmpty();
    }

    /** The resolution at a time; 0 for raw samples. */
    long resolutionMillis(long time) {
        return millisByDay.getOrDefault(BlockName.dayOf(time), 0L);
    }

    /** The length of the interval around a time; a day for raw samples. */
    long intervalMillis(long time) {
        return millisByDay.getOrDefault(BlockName.dayOf(time), BlockName.DAY_MILLIS);
    }

    /** The sorted samples of a series in blocks, which are in their order, and in the head. */
    SampleList read(
            int series,
            List<SampleBlock> blocks,
            List<ChunkCursor> head,
            long fromMillis,
            long toMillis,
            SampleBudget budget) {
        SampleList raw = new SampleList(0);
        SampleList rollups = new SampleList(0);
        SampleList next = new SampleList(0);
        for (SampleBlock block : blocks) {
            boolean isRaw = block.name().resolution() == Resolution.RAW;
            next.clear();
            block.chunks(series).readAll(fromMillis, toMillis, budget, isRaw ? raw : next);
            next.order();
            if (rollups.size() == 0
                    || BlockName.dayOf(rollups.time(rollups.size() - 1))
                            < block.name().day()) {
                new RollupInterval(next, 0, next.size()).copyTo(rollups);
            } else if (next.size() > 0) {
                rollups = of(rollups, next);
            }
        }
        head.forEach(chunks -> chunks.readAll(fromMillis, toMillis, budget, raw));
        raw.order();
        return of(rollups, raw);
    }

    /** Joins two sorted lists; may return one of them. Of equal samples the earlier list wins. */
    SampleList of(SampleList earlier, SampleList later) {
        if (earlier.size() == 0 || later.size() == 0) {
            return earlier.size() == 0 ? later : earlier;
        }
        SampleList all = new SampleList(earlier.size() + later.size());
        for (int i = 0, j = 0; i < earlier.size() || j < later.size(); ) {
            long time = Math.min(
                    i < earlier.size() ? earlier.time(i) : Long.MAX_VALUE,
                    j < later.size() ? later.time(j) : Long.MAX_VALUE);
            long end = RollupInterval.start(time, intervalMillis(time)) + intervalMillis(time);
            RollupInterval one = RollupInterval.before(earlier, i, end);
            RollupInterval other = RollupInterval.before(later, j, end);
            join(one, other, all);
            i = one.to();
            j = other.to();
        }
        return all;
    }

    /** Joins the samples that two lists have in the same interval. */
    static void join(RollupInterval one, RollupInterval other, SampleList into) {
        if (!other.hasHidden() && !one.isPooled()) {
            weave(one, other, into);
        } else if (!one.hasHidden() && !other.isPooled()) {
            weave(other, one, into);
        } else if (isBefore(one, other) || isBefore(other, one)) {
            boolean isInOrder = isBefore(one, other);
            (isInOrder ? one : other).copyTo(into);
            (isInOrder ? other : one).copyTo(into);
        } else {
            (other.count() > one.count() ? other : one).copyTo(into);
        }
    }

    private static boolean isBefore(RollupInterval one, RollupInterval other) {
        return one.size() == 0
                || (other.size() > 0
                        && !other.isPooled()
                        && one.samples().time(one.to() - 1) < other.samples().time(other.from()));
    }

    private static void weave(RollupInterval rollup, RollupInterval raw, SampleList into) {
        int at = rollup.from();
        for (int i = raw.from(); i < raw.to(); i++) {
            long time = raw.samples().time(i);
            while (at < rollup.to() && rollup.samples().time(at) < time) {
                into.add(rollup.samples(), at++);
            }
            if (!rollup.covers(time)) {
                into.add(raw.samples(), i);
            }
        }
        new RollupInterval(rollup.samples(), at, rollup.to()).copyTo(into);
    }
}
