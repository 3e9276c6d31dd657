package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.series.Totals;
import io.windlass.metrics.promql.series.Totals.Link;
import io.windlass.metrics.tsdb.chunk.SampleList;
import java.util.Arrays;
import java.util.Optional;

/**
 * Tells a query what lies between the samples that rollups have kept of one series. Pooled totals
 * are placed only if their count shows that the interval had no gap.
 */
final class RollupLinks {
    /** Samples of this distance follow each other, at the resolution of a minute. */
    private static final long NEXT_MILLIS = 90_000;

    private final SampleList samples;
    private final RollupMerge days;
    private final Link[] links;

    /** Takes sorted samples of whole intervals, and changes their totals. */
    RollupLinks(SampleList samples, RollupMerge days) {
        this.samples = samples;
        this.days = days;
        this.links = new Link[samples.size()];
        Arrays.fill(links, Link.NONE);
    }

    /** The samples of a range of time, and the one on either side that is linked with them. */
    Optional<Series> within(Labels labels, long fromMillis, long toMillis) {
        double before = 0;
        for (int from = 0; from < samples.size(); ) {
            RollupInterval interval = at(from);
            double count = interval.count();
            if (days.resolutionMillis(samples.time(from)) > 0) {
                double after =
                        interval.to() < samples.size() ? at(interval.to()).count() : 0;
                boolean isLastDay = after > 0 && !isSameResolution(from, interval.to());
                boolean isFirstDay = from > 0 && !isSameResolution(from, from - 1);
                link(interval, Math.max(isFirstDay ? 0 : before, isLastDay ? 0 : after));
            }
            before = count;
            from = interval.to();
        }
        int from = RollupInterval.before(samples, 0, fromMillis).to();
        int to = RollupInterval.before(samples, from, toMillis + 1).to();
        return series(labels, isLinked(from) ? from - 1 : from, isLinked(to) ? to + 1 : to);
    }

    private RollupInterval at(int index) {
        return RollupInterval.at(samples, index, days.intervalMillis(samples.time(index)));
    }

    private boolean isSameResolution(int one, int other) {
        return days.resolutionMillis(samples.time(one)) == days.resolutionMillis(samples.time(other));
    }

    private boolean isLinked(int index) {
        return index < links.length && links[index] != Link.NONE;
    }

    private void link(RollupInterval all, double neighbourCount) {
        Link hidden;
        if (!all.isPooled()) {
            hidden = isMonotonic(all, 1) || isMonotonic(all, -1) ? Link.LINE : Link.LEVEL;
        } else if (place(all, Math.max(neighbourCount, all.count()))) {
            hidden = isLine(all) ? Link.LINE : Link.LEVEL;
        } else {
            share(all);
            return;
        }
        for (int i = Math.max(1, all.from()); i < all.to(); i++) {
            if (samples.count(i) > 1) {
                links[i] = hidden;
            } else if (!all.isStale(i) && !all.isStale(i - 1) && isNext(i)) {
                links[i] = Link.NEXT;
            }
        }
    }

    private boolean isNext(int index) {
        double usual = links[index - 1].hasHidden() ? Downsampling.distance(samples, index - 1) : 0;
        return samples.time(index) - samples.time(index - 1)
                <= Math.max(NEXT_MILLIS, Downsampling.GAP_DISTANCES * usual);
    }

    private boolean isMonotonic(RollupInterval all, int sign) {
        return all.indexes().filter(i -> samples.count(i) > 1).allMatch(i -> Downsampling.isMonotonic(all, i, sign));
    }

    /**
     * Spreads pooled totals over the time from the sample before the interval, if they fill it.
     *
     * @param fullCount the samples of an interval without a gap, as far as is known
     */
    private boolean place(RollupInterval all, double fullCount) {
        long millis = days.resolutionMillis(samples.time(all.from()));
        double distance = millis / fullCount;
        long start = RollupInterval.start(samples.time(all.from()), millis);
        double[] room = new double[all.size()];
        double hidden = all.count();
        double sum = all.sum();
        for (int i = all.from(); i < all.to(); i++) {
            if (!all.isStale(i)) {
                hidden--;
                sum -= samples.value(i);
                if (i > 0 && !all.isStale(i - 1) && samples.time(i - 1) >= start - 2 * distance) {
                    long length = samples.time(i) - samples.time(i - 1);
                    room[i - all.from()] = Math.max(0, Math.rint(length / distance) - 1);
                }
            }
        }
        double allRoom = Arrays.stream(room).sum();
        boolean isFull = Math.abs(allRoom - hidden) * distance < Downsampling.GAP_MILLIS;
        if (!isFull || !Double.isFinite(sum) || (allRoom == 0 && hidden > 0)) {
            return false;
        }
        double passed = 0;
        double placed = 0;
        for (int i = all.from(); i < all.to(); i++) {
            passed += room[i - all.from()];
            double own = hidden == 0 ? 0 : Math.rint(hidden * passed / allRoom) - placed;
            placed += own;
            if (!all.isStale(i)) {
                samples.total(i, 1 + own, samples.value(i) + (own == 0 ? 0 : sum * own / hidden));
            }
        }
        return true;
    }

    /** Whether lines that all rise or all fall explain the sum of totals that were pooled. */
    private boolean isLine(RollupInterval all) {
        double rise = 0;
        double fall = 0;
        double error = 0;
        for (int i = all.from(); i < all.to(); i++) {
            if (samples.count(i) > 1) {
                double change = samples.value(i) - samples.value(i - 1);
                rise += Math.max(0, change);
                fall += Math.max(0, -change);
                error += (samples.count(i) - 1) * (samples.value(i) - change / 2 - all.hiddenMean(i));
            }
        }
        return Math.min(rise, fall) == 0 && Math.abs(error) / all.count() <= (rise + fall) / 4;
    }

    /** Gives each kept sample its share of totals that cannot be placed. */
    private void share(RollupInterval all) {
        long sharers = all.indexes().filter(i -> !all.isStale(i)).count();
        double count = all.count() / sharers;
        double sum = all.sum() / sharers;
        all.indexes().filter(i -> !all.isStale(i)).forEach(i -> samples.total(i, count, sum));
    }

    private Optional<Series> series(Labels labels, int from, int to) {
        if (from == to) {
            return Optional.empty();
        }
        RollupInterval all = new RollupInterval(samples, from, to);
        Series series = new Series(
                labels,
                all.indexes().mapToLong(samples::time).toArray(),
                all.indexes().mapToDouble(samples::value).toArray());
        long resolution = all.indexes()
                .mapToLong(i -> days.resolutionMillis(samples.time(i)))
                .max()
                .orElse(0);
        Link[] own = Arrays.copyOfRange(links, from, to);
        own[0] = Link.NONE;
        Totals totals = new Totals(
                all.indexes().mapToDouble(samples::count).toArray(),
                all.indexes().mapToDouble(samples::sum).toArray(),
                own,
                resolution);
        return Optional.of(resolution == 0 ? series : series.with(totals));
    }
}
