package io.windlass.metrics.promql.series;

/**
 * The observations of a native histogram between two bounds.
 *
 * @param lower may be -Inf with custom bounds
 * @param upper may be +Inf with custom bounds
 */
public record HistogramBucket(Kind kind, double lower, double upper, double count) {
    /** Kinds of buckets, which differ in the bounds that they include. */
    public enum Kind {
        POSITIVE(0, '(', ']'),
        NEGATIVE(1, '[', ')'),
        ZERO(3, '[', ']'),
        CUSTOM(0, '(', ']');

        private final int rule;
        private final char opening;
        private final char closing;

        Kind(int rule, char opening, char closing) {
            this.rule = rule;
            this.opening = opening;
            this.closing = closing;
        }

        /** The number of the kind in the HTTP API of Prometheus. */
        public int rule() {
            return rule;
        }
    }

    private boolean isEven() {
        return kind == Kind.ZERO || kind == Kind.CUSTOM;
    }

    /** Interpolates the value below which the fraction {@code part} of its observations lies. */
    public double at(double part) {
        if (Double.isInfinite(upper)) {
            return lower;
        }
        if (Double.isInfinite(lower)) {
            return upper;
        }
        return isEven() ? lower + (upper - lower) * part : lower * Math.pow(upper / lower, part);
    }

    /**
     * The fraction of its observations below {@code value}. Those of a bucket without a bound are
     * taken to be infinite.
     */
    public double partBelow(double value) {
        if (value <= lower) {
            return 0;
        }
        if (value >= upper || Double.isInfinite(lower)) {
            return 1;
        }
        return isEven() ? (value - lower) / (upper - lower) : Math.log(value / lower) / Math.log(upper / lower);
    }

    /** The value that stands for its observations in a variance. */
    public double middle() {
        return isEven() ? (lower + upper) / 2 : Math.copySign(Math.sqrt(lower * upper), upper);
    }

    public HistogramBucket between(double from, double to) {
        return new HistogramBucket(kind, from, to, count);
    }

    @Override
    public String toString() {
        return kind.opening
                + Numbers.general(lower)
                + ","
                + Numbers.general(upper)
                + kind.closing
                + ":"
                + Numbers.general(count);
    }
}
