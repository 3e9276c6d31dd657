package io.windlass.metrics.promql.syntax;

import io.windlass.metrics.promql.syntax.DurationParser.Written;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A part of a query. */
public sealed interface Expression {

    /** The value types, with their names in Prometheus. */
    enum Type {
        SCALAR("scalar"),
        VECTOR("instant vector"),
        MATRIX("range vector"),
        STRING("string");

        private final String described;

        Type(String described) {

            this.described = described;
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        public String described() {
            return described;
        }
    }

    /** The offset in the query, for the positions in errors and warnings. */
    int start();

    Type type();

    record Constant(double value, int start) implements Expression {
        @Override
        public Type type() {
            return Type.SCALAR;
        }
    }

    record Text(String value, int start) implements Expression {
        @Override
        public Type type() {
            return Type.STRING;
        }
    }

    record Selector(List<Matcher> matchers, Timing timing, int start) implements Expression {
        @Override
        public Type type() {
            return Type.VECTOR;
        }
    }

    /** The samples of a selector over a range of time. */
    record Range(Selector selector, Written length, int start) implements Expression {
        /** A range that the query does not spell out. */
        public Range(Selector selector, long millis, int start) {
            this(selector, new Written(millis, ""), start);
        }

        public long millis() {
            return length.millis();
        }

        @Override
        public Type type() {
            return Type.MATRIX;
        }
    }

    /**
     * The values of an expression over a range of time.
     *
     * @param step the resolution, 0 for the default
     */
    record Subquery(Expression of, Written length, Written step, Timing timing, int start) implements Expression {
        public long millis() {
            return length.millis();
        }

        public long stepMillis() {
            return step.millis();
        }

        @Override
        public Type type() {
            return Type.MATRIX;
        }
    }

    record Negation(Expression of, int start) implements Expression {
        @Override
        public Type type() {
            return of.type();
        }
    }

    record Binary(InfixOperator operator, Expression left, Expression right, boolean bool, Matching matching, int start)
            implements Expression {
        /** Whether it passes on samples or parts of them, which keep their metric name. */
        public boolean filters() {
            return !operator.isArithmetic() && !bool;
        }

        @Override
        public Type type() {
            boolean scalars = left.type() == Type.SCALAR && right.type() == Type.SCALAR;
            return scalars ? Type.SCALAR : Type.VECTOR;
        }
    }

    record Call(Function function, List<Expression> arguments, int start) implements Expression {
        @Override
        public Type type() {
            return function.result();
        }
    }

    record Aggregation(
            Aggregator aggregator,
            Optional<Expression> parameter,
            Expression of,
            boolean without,
            List<String> labels,
            int start)
            implements Expression {
        @Override
        public Type type() {
            return Type.VECTOR;
        }
    }
}
