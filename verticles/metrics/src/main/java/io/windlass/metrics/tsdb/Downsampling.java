package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.tsdb.block.BlockName;
import io.windlass.metrics.tsdb.chunk.SampleList;
import java.util.BitSet;
import java.util.function.IntPredicate;

/**
 * Downsamples a series by its behaviour, whatever its name is. It keeps real samples, each with the
 * count and the sum of those that it replaces: see {@link RollupInterval}. Of each interval it
 * keeps
 *
 * <pre>
 *   the first and the last sample, and both sides of each gap and stale marker
 *   the smallest and the largest with their neighbours     peaks keep their height and width
 *   both sides of each change, if there are few            states such as up lose nothing
 *   both sides of each fall, if there are few              counters keep their resets
 *   both sides of each jump, if there are few              an incident keeps its start and end
 * </pre>
 *
 * <p>The parts of a native histogram have to keep the same times. They keep only the ends, the
 * gaps, and the seconds around the resets of any histogram.
 */
final class Downsampling {
    /** Up to this many samples take less room than a rollup of them. */
    private static final int WHOLE_MAX = 8;

    private static final int CHANGES_MAX = 16;
    private static final int JUMPS_MAX = 8;

    /** A counter falls at no more than one sample in this many; noise falls at every second one. */
    private static final int SAMPLES_PER_FALL = 8;

    /** A selector looks back this far, so every longer distance shows as a gap. */
    static final long GAP_MILLIS = 300_000;

    /** A distance of this many usual ones has a missed sample. */
    static final double GAP_DISTANCES = 1.75;

    private static final double ROUNDING = 1e-9;

    private final long millis;
    private final BitSet resetSeconds = new BitSet();
    private final BitSet kept = new BitSet();

    /** Downsamples the samples of one day to intervals of {@code millis}. */
    Downsampling(long millis) {
        this.millis = millis;
    }

    /** Series that are thinned out in different ways. */
    enum Kind {
        /** The part of a native histogram that counts its observations. */
        COUNT,
        PART,
        OTHER;

        static Kind of(Labels labels) {
            return HistogramParts.isCount(labels) ? COUNT : HistogramParts.isPart(labels) ? PART : OTHER;
        }
    }

    /** Notes the resets of a {@link Kind#COUNT}, before any part is downsampled. */
    void noteResets(SampleList counts) {
        for (int i = 1; i < counts.size(); i++) {
            if (counts.value(i) < counts.value(i - 1)) {
                resetSeconds.set(second(counts.time(i - 1)));
                resetSeconds.set(second(counts.time(i)));
            }
        }
    }

    private static int second(long time) {
        return (int) (Math.floorMod(time, BlockName.DAY_MILLIS) / 1_000);
    }

    /**
     * Downsamples the intervals that have gained samples since {@code done}, and copies the others.
     *
     * @param all sorted samples and rollups, with those of {@code done}
     */
    SampleList of(SampleList all, SampleList done, Kind kind) {
        SampleList thin = new SampleList(0);
        int next = 0;
        for (int from = 0; from < all.size(); ) {
            RollupInterval interval = RollupInterval.at(all, from, millis);
            long end = RollupInterval.start(all.time(from), millis) + millis;
            RollupInterval known = RollupInterval.before(done, next, end);
            if ((known.size() == interval.size() && known.count() == interval.count()) || isWhole(interval)) {
                interval.copyTo(thin);
            } else {
                select(interval, kind);
                total(interval, thin);
            }
            next = known.to();
            from = interval.to();
        }
        return thin;
    }

    /** Whether a rollup keeps all samples of an interval. */
    static boolean isWhole(RollupInterval interval) {
        return interval.count() <= WHOLE_MAX;
    }

    private void select(RollupInterval all, Kind kind) {
        SampleList samples = all.samples();
        kept.clear();
        kept.set(0);
        kept.set(all.size() - 1);
        boolean isPooled = all.isPooled();
        keepSteps(all, i -> !isPooled && isGap(all, i), Integer.MAX_VALUE);
        keepSteps(all, i -> all.isStale(i) || isNotFinite(samples, i), Integer.MAX_VALUE);
        if (kind != Kind.OTHER) {
            all.indexes().filter(i -> resetSeconds.get(second(samples.time(i)))).forEach(i -> kept.set(i - all.from()));
            return;
        }
        double range = keepPeak(all, 1, isPooled) + keepPeak(all, -1, isPooled);
        if (isPooled || hiddenAll(all, i -> isWithin(all, i, 0))) {
            keepSteps(all, i -> samples.value(i) != samples.value(i - 1), CHANGES_MAX);
        }
        if (isPooled || hiddenAll(all, i -> isRising(all, i))) {
            int most = Math.max(CHANGES_MAX, (int) all.count() / SAMPLES_PER_FALL);
            keepSteps(all, i -> samples.value(i) < samples.value(i - 1), most);
        }
        if (!isPooled && hiddenAll(all, i -> isWithin(all, i, range / 4))) {
            keepSteps(all, i -> Math.abs(samples.value(i) - samples.value(i - 1)) > range / 2, JUMPS_MAX);
        }
    }

    /** Keeps both sides of the steps that pass a test, unless there are more than {@code most}. */
    private void keepSteps(RollupInterval all, IntPredicate endsStep, int most) {
        BitSet ends = new BitSet();
        for (int i = all.from() + 1; i < all.to(); i++) {
            ends.set(i - all.from(), endsStep.test(i));
        }
        if (ends.cardinality() <= most) {
            ends.stream().forEach(end -> kept.set(end - 1, end + 1));
        }
    }

    private static boolean isGap(RollupInterval all, int index) {
        SampleList samples = all.samples();
        double distance = distance(samples, index);
        double before = index - 1 > all.from() ? distance(samples, index - 1) : distance;
        double after = index + 1 < all.to() ? distance(samples, index + 1) : distance;
        return distance > Math.min(GAP_MILLIS, GAP_DISTANCES * Math.min(before, after));
    }

    /** The mean distance of the raw samples in front of a placed sample. */
    static double distance(SampleList samples, int index) {
        return (samples.time(index) - samples.time(index - 1)) / Math.max(1, samples.count(index));
    }

    /** Whether a step begins or ends a run of NaN or infinity, which would spoil a sum. */
    private static boolean isNotFinite(SampleList samples, int index) {
        double before = samples.value(index - 1);
        double value = samples.value(index);
        return !Double.isFinite(value - before)
                && Double.doubleToRawLongBits(value) != Double.doubleToRawLongBits(before);
    }

    /** Keeps the largest value times {@code sign}, and returns that product. */
    private double keepPeak(RollupInterval all, int sign, boolean isPooled) {
        double most = Double.NEGATIVE_INFINITY;
        int peak = 0;
        for (int i = 0; i < all.size(); i++) {
            double value = sign * all.samples().value(all.from() + i);
            if (Double.isFinite(value) && value > most) {
                most = value;
                peak = i;
            }
        }
        kept.set(peak);
        if (!isPooled && peak > 0 && peak < all.size() - 1) {
            kept.set(peak - 1, peak + 2);
        }
        return most;
    }

    /** Whether the samples that an earlier downsampling has hidden all pass a test. */
    private static boolean hiddenAll(RollupInterval all, IntPredicate test) {
        return all.indexes().filter(i -> all.samples().count(i) > 1).allMatch(test);
    }

    private static boolean isWithin(RollupInterval all, int index, double distance) {
        double value = all.samples().value(index);
        double most = distance + ROUNDING * Math.abs(value);
        return !(Math.abs(value - all.samples().value(index - 1)) > most
                || Math.abs(value - all.hiddenMean(index)) > most);
    }

    private static boolean isRising(RollupInterval all, int index) {
        return isMonotonic(all, index, 1);
    }

    /** Whether the hidden samples before a placed one may all rise, or for -1 all fall. */
    static boolean isMonotonic(RollupInterval all, int index, int sign) {
        double first = sign * all.samples().value(index - 1);
        double last = sign * all.samples().value(index);
        double mean = sign * all.hiddenMean(index);
        double slack = ROUNDING * Math.abs(last);
        return !(mean < first - slack || mean > last + slack);
    }

    private void total(RollupInterval all, SampleList into) {
        SampleList samples = all.samples();
        boolean isPooled = all.isPooled();
        int last = all.indexes().filter(i -> !all.isStale(i)).max().orElse(all.from());
        double count = 0;
        double sum = 0;
        for (int i = all.from(); i < all.to(); i++) {
            count += samples.count(i);
            sum += samples.sum(i);
            if (isPooled && i < last && kept.get(i - all.from())) {
                into.add(samples.time(i), samples.value(i), 0, 0);
            } else if (kept.get(i - all.from())) {
                into.add(samples.time(i), samples.value(i), count, sum);
                count = 0;
                sum = 0;
            }
        }
    }
}
