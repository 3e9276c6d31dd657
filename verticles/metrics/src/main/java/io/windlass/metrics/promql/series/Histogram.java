package io.windlass.metrics.promql.series;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.DoubleBinaryOperator;

/**
 * A native histogram: observations counted by buckets.
 *
 * @param zeros the count of the zero bucket
 * @param isGauge whether its counts may fall without a counter reset
 */
public record Histogram(
        Shape shape,
        double count,
        double sum,
        double zeros,
        BucketCounts positive,
        BucketCounts negative,
        boolean isGauge) {

    public static final Histogram EMPTY =
            new Histogram(new Shape(0, 0, List.of()), 0, 0, 0, BucketCounts.NONE, BucketCounts.NONE, false);

    /**
     * The bounds of buckets.
     *
     * @param schema each power of two has {@code 2^schema} buckets; {@link #CUSTOM} for explicit
     *     bounds
     * @param threshold the largest absolute value in the zero bucket
     * @param bounds the ascending upper bounds; empty unless the schema is {@link #CUSTOM}
     */
    public record Shape(int schema, double threshold, List<Double> bounds) {
        public static final int CUSTOM = -53;

        /** Replaces a negative or NaN threshold with 0. */
        public Shape {
            threshold = threshold >= 0 ? threshold : 0;
        }

        public boolean isCustom() {
            return schema == CUSTOM;
        }

        /** The upper bound of a positive bucket, which is the lower one of the next. */
        public double bound(int index) {
            if (isCustom()) {
                return index < 0
                        ? Double.NEGATIVE_INFINITY
                        : index < bounds.size() ? bounds.get(index) : Double.POSITIVE_INFINITY;
            }
            return Math.pow(2, index * Math.pow(2, -schema));
        }
    }

    /** Its approximate memory. */
    public int bytes() {
        return 208
                + 12 * (positive.size() + negative.size())
                + 20 * shape.bounds().size();
    }

    public Histogram times(double factor) {
        return new Histogram(
                shape,
                count * factor,
                sum * factor,
                zeros * factor,
                positive.map(one -> one * factor),
                negative.map(one -> one * factor),
                isGauge || factor < 0);
    }

    /** A division by 0 leaves no buckets. */
    public Histogram dividedBy(double divisor) {
        return new Histogram(
                shape,
                count / divisor,
                sum / divisor,
                zeros / divisor,
                divisor == 0 ? BucketCounts.NONE : positive.map(one -> one / divisor),
                divisor == 0 ? BucketCounts.NONE : negative.map(one -> one / divisor),
                isGauge || divisor < 0);
    }

    public Histogram asGauge() {
        return new Histogram(shape, count, sum, zeros, positive, negative, true);
    }

    /** A histogram without observations that this one can be compared with. */
    public Histogram emptied() {
        return new Histogram(shape, 0, 0, 0, BucketCounts.NONE, BucketCounts.NONE, false);
    }

    /**
     * Returns {@code this + factor * other}.
     *
     * @return empty if only one of them has custom bounds
     */
    public Optional<Histogram> plus(Histogram other, double factor) {
        return combine(other, (own, added) -> own + factor * added).map(sum -> factor < 0 ? sum.asGauge() : sum);
    }

    /** Combines each number with that of {@code other}; empty as for {@link #plus}. */
    public Optional<Histogram> combine(Histogram other, DoubleBinaryOperator operator) {
        return aligned(this, other).map(both -> {
            Histogram one = both.get(0);
            Histogram two = both.get(1);
            return new Histogram(
                    one.shape,
                    operator.applyAsDouble(one.count, two.count),
                    operator.applyAsDouble(one.sum, two.sum),
                    operator.applyAsDouble(one.zeros, two.zeros),
                    one.positive.combine(two.positive, operator),
                    one.negative.combine(two.negative, operator),
                    isGauge || other.isGauge);
        });
    }

    /** Converts both histograms to the finest bucket layout that they have in common. */
    private static Optional<List<Histogram>> aligned(Histogram one, Histogram other) {
        if (one.shape.equals(other.shape)) {
            return Optional.of(List.of(one, other));
        }
        if (one.shape.isCustom() != other.shape.isCustom()) {
            return Optional.empty();
        }
        if (one.shape.isCustom()) {
            List<Double> common = new ArrayList<>(one.shape.bounds());
            common.retainAll(new HashSet<>(other.shape.bounds()));
            return Optional.of(List.of(one.within(common), other.within(common)));
        }
        int schema = Math.min(one.shape.schema(), other.shape.schema());
        Histogram first = one.coarser(schema);
        Histogram second = other.coarser(schema);
        while (first.shape.threshold() != second.shape.threshold()) {
            if (first.shape.threshold() < second.shape.threshold()) {
                first = first.widened(second.shape.threshold());
            } else {
                second = second.widened(first.shape.threshold());
            }
        }
        return Optional.of(List.of(first, second));
    }

    private Histogram in(Shape next, double near, BucketCounts above, BucketCounts below) {
        return new Histogram(next, count, sum, near, above, below, isGauge);
    }

    private Histogram within(List<Double> bounds) {
        Shape next = new Shape(Shape.CUSTOM, 0, List.copyOf(bounds));
        BucketCounts counts = positive.regroup(index -> {
            int at = Collections.binarySearch(bounds, shape.bound(index));
            return at < 0 ? -at - 1 : at;
        });
        return in(next, zeros, counts, negative);
    }

    private Histogram coarser(int schema) {
        int steps = shape.schema() - schema;
        if (steps == 0) {
            return this;
        }
        Shape next = new Shape(schema, shape.threshold(), List.of());
        return in(
                next,
                zeros,
                positive.regroup(index -> ((index - 1) >> steps) + 1),
                negative.regroup(index -> ((index - 1) >> steps) + 1));
    }

    /** Widens the zero bucket to a threshold, or to the end of the bucket that contains it. */
    private Histogram widened(double threshold) {
        double width = threshold;
        double before = 0;
        while (width != before) {
            before = width;
            width = Math.max(end(positive, width), end(negative, width));
        }
        double near = zeros + upTo(positive, width) + upTo(negative, width);
        Shape next = new Shape(shape.schema(), width, List.of());
        return in(next, near, beyond(positive, width), beyond(negative, width));
    }

    private double end(BucketCounts buckets, double width) {
        for (int i = 0; i < buckets.size(); i++) {
            int index = buckets.index(i);
            if (shape.bound(index - 1) < width && shape.bound(index) > width) {
                return shape.bound(index);
            }
        }
        return width;
    }

    private double upTo(BucketCounts buckets, double width) {
        double total = 0;
        for (int i = 0; i < buckets.size(); i++) {
            total += shape.bound(buckets.index(i)) <= width ? buckets.count(i) : 0;
        }
        return total;
    }

    private BucketCounts beyond(BucketCounts buckets, double width) {
        TreeMap<Integer, Double> left = new TreeMap<>();
        for (int i = 0; i < buckets.size(); i++) {
            if (shape.bound(buckets.index(i)) > width) {
                left.put(buckets.index(i), buckets.count(i));
            }
        }
        return BucketCounts.of(left);
    }

    /** Whether a counter reset happened since an earlier histogram: some count has fallen. */
    public boolean isResetAfter(Histogram before) {
        boolean isFiner = shape.schema() > before.shape.schema() || shape.threshold() < before.shape.threshold();
        if (count < before.count || (isFiner && !shape.isCustom())) {
            return true;
        }
        return plus(before, -1)
                .map(rise -> rise.zeros < 0 || rise.positive.isAnyNegative() || rise.negative.isAnyNegative())
                .orElse(true);
    }

    /** Whether both are equal, ignoring {@code isGauge}. */
    public boolean isSame(Histogram other) {
        return shape.equals(other.shape)
                && Double.compare(count, other.count) == 0
                && Double.compare(sum, other.sum) == 0
                && zeros == other.zeros
                && positive.equals(other.positive)
                && negative.equals(other.negative);
    }

    /** The buckets that are not empty, the lowest first. */
    public List<HistogramBucket> buckets() {
        List<HistogramBucket> all = new ArrayList<>();
        double near = shape.threshold();
        for (int i = negative.size() - 1; i >= 0; i--) {
            double upper = shape.bound(negative.index(i));
            double lower = Math.max(near, shape.bound(negative.index(i) - 1));
            all.add(new HistogramBucket(HistogramBucket.Kind.NEGATIVE, -upper, -lower, negative.count(i)));
        }
        if (zeros != 0) {
            all.add(new HistogramBucket(HistogramBucket.Kind.ZERO, -near, near, zeros));
        }
        for (int i = 0; i < positive.size(); i++) {
            double upper = shape.bound(positive.index(i));
            double below = shape.bound(positive.index(i) - 1);
            boolean isCustom = shape.isCustom();
            all.add(new HistogramBucket(
                    isCustom ? HistogramBucket.Kind.CUSTOM : HistogramBucket.Kind.POSITIVE,
                    isCustom ? below : Math.max(near, below),
                    upper,
                    positive.count(i)));
        }
        return all;
    }

    /** The histogram as Prometheus writes it. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("{count:" + Numbers.general(count));
        text.append(", sum:").append(Numbers.general(sum));
        buckets().forEach(bucket -> text.append(", ").append(bucket));
        return text.append('}').toString();
    }
}
