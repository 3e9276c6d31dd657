package io.windlass.metrics.promql.syntax;

import java.util.Locale;
import java.util.Optional;

/** The aggregation operators. */
public enum Aggregator {
    SUM,
    AVG,
    COUNT,
    MIN,
    MAX,
    GROUP,
    STDDEV,
    STDVAR,
    QUANTILE(Expression.Type.SCALAR),
    TOPK(Expression.Type.SCALAR),
    BOTTOMK(Expression.Type.SCALAR),
    COUNT_VALUES(Expression.Type.STRING),
    LIMITK(Expression.Type.SCALAR),
    LIMIT_RATIO(Expression.Type.SCALAR);

    private final Optional<Expression.Type> parameter;

    Aggregator() {
        this.parameter = Optional.empty();
    }

    Aggregator(Expression.Type parameter) {
        this.parameter = Optional.of(parameter);
    }

    static Optional<Aggregator> named(String word) {
        for (Aggregator aggregator : values()) {
            if (aggregator.word().equalsIgnoreCase(word)) {
                return Optional.of(aggregator);
            }
        }
        return Optional.empty();
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public Optional<Expression.Type> parameter() {
        return parameter;
    }

    /** Whether it chooses series by their values. */
    public boolean ranks() {
        return this == TOPK || this == BOTTOMK;
    }

    boolean experimental() {
        return this == LIMITK || this == LIMIT_RATIO;
    }
}
