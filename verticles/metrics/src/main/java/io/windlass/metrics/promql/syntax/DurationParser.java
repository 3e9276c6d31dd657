package io.windlass.metrics.promql.syntax;

import io.windlass.metrics.promql.series.Numbers;
import io.windlass.metrics.promql.syntax.Token.Kind;
import java.util.Locale;
import java.util.Optional;

/**
 * Reads the duration of a range, a step or an offset: {@code 5m}, {@code 300}, or arithmetic such
 * as {@code max_of(2 * step(), 1m)}.
 */
public final class DurationParser {
    private static final int DEPTH_MAX = 100;
    private static final int PARTS_MAX = 1_000;

    /** The longest duration, as Go counts them: 2^63 nanoseconds. */
    private static final double SECONDS_MAX = Long.MAX_VALUE / 1e9;

    /** The values of {@code step()} and {@code range()}, in seconds. */
    public record Scope(double step, double range) {
        public static final Scope INSTANT = new Scope(0, 0);

        /** For a query that is read and not evaluated. */
        static final Scope UNKNOWN = new Scope(Double.NaN, Double.NaN);
    }

    /**
     * A duration.
     *
     * @param text as a formatted query shows it
     */
    record Written(long millis, String text) {
        /** The default step of a subquery, or no offset. */
        static final Written NONE = new Written(0, "");
    }

    private record Term(double seconds, String text, boolean isLiteral) {
        Term(double seconds, String text) {
            this(seconds, text, false);
        }
    }

    private final TokenStream words;
    private final Scope scope;
    private final String context;
    private final int start;
    private int depth;
    private int parts;
    private boolean isUnknown;

    /** Prepares to read one duration; {@code context} names its place in errors. */
    DurationParser(TokenStream words, Scope scope, String context) {
        this.words = words;
        this.scope = scope;
        this.context = context;
        this.start = words.peek().start();
    }

    public Written range() {
        return positive(binary(0));
    }

    /** The step of a subquery; a plain 0 stands for the default. */
    public Written step() {
        Term term = binary(0);
        return term.isLiteral() && term.seconds() == 0 ? Written.NONE : positive(term);
    }

    /** An offset. Arithmetic needs parentheses: {@code x offset 1 + 2} adds 2 to the samples. */
    Written offset() {
        boolean isNegative = words.accept("-");
        if (!isNegative) {
            words.accept("+");
        }
        Term term = isNegative ? negated(primary()) : primary();
        return term.isLiteral() && term.seconds() == 0 ? Written.NONE : written(term);
    }

    private Written positive(Term term) {
        Written written = written(term);
        if (written.millis() <= 0) {
            throw words.error("duration must be greater than 0", start);
        }
        return written;
    }

    private Written written(Term term) {
        if (isUnknown) {
            return new Written(1, term.text());
        }
        if (!(Math.abs(term.seconds()) < SECONDS_MAX)) {
            throw words.error("duration out of range", start);
        }
        long millis = Math.round(term.seconds() * 1_000);
        String plain = (millis < 0 ? "-" : "") + Durations.text(Math.abs(millis));
        return new Written(millis, term.isLiteral() ? plain : term.text());
    }

    private Term binary(int binding) {
        if (++depth > DEPTH_MAX || ++parts > PARTS_MAX) {
            throw words.error("the duration has too many parts", start);
        }
        Term left = unary();
        Optional<InfixOperator> operator = operator(binding);
        while (operator.isPresent()) {
            left = operation(left, operator.get());
            operator = operator(binding);
        }
        depth--;
        return left;
    }

    private Optional<InfixOperator> operator(int binding) {
        return InfixOperator.of(words.peek())
                .filter(one -> one.isArithmetic() && one != InfixOperator.ATAN2)
                .filter(one -> one.binding() >= binding);
    }

    private Term operation(Term left, InfixOperator operator) {
        Token sign = words.next();
        Term right = binary(operator.binding() + (operator == InfixOperator.POWER ? 0 : 1));
        boolean isDivision = operator == InfixOperator.DIVIDE;
        if (right.seconds() == 0 && (isDivision || operator == InfixOperator.MODULO)) {
            throw words.error((isDivision ? "division" : "modulo") + " by zero", sign.start());
        }
        return new Term(
                operator.apply(left.seconds(), right.seconds()),
                left.text() + " " + operator.sign() + " " + right.text());
    }

    private Term unary() {
        if (words.accept("-")) {
            return negated(binary(InfixOperator.POWER.binding()));
        }
        return words.accept("+") ? binary(InfixOperator.POWER.binding()) : primary();
    }

    private static Term negated(Term term) {
        return new Term(-term.seconds(), "-" + term.text(), term.isLiteral());
    }

    private Term primary() {
        Token token = words.peek();
        if (token.kind() == Kind.DURATION) {
            long millis = Durations.millis(words.next().text());
            return new Term(millis / 1_000.0, Durations.text(millis), true);
        }
        if (token.kind() == Kind.NUMBER) {
            double seconds = Numbers.parse(words.next().text());
            return new Term(seconds, Numbers.text(seconds), true);
        }
        if (words.accept("(")) {
            Term inside = binary(0);
            words.expect(")", context);
            return new Term(inside.seconds(), "(" + inside.text() + ")");
        }
        if (token.isWord("step") || token.isWord("range")) {
            return ofQuery(token.isWord("step") ? scope.step() : scope.range());
        }
        if (token.isWord("min_of") || token.isWord("max_of")) {
            return extreme(token.isWord("min_of"));
        }
        throw words.unexpected(context, "number, duration, step() or range()");
    }

    private Term ofQuery(double seconds) {
        String name = words.next().text().toLowerCase(Locale.ROOT);
        words.expect("(", context);
        words.expect(")", context);
        isUnknown |= Double.isNaN(seconds);
        return new Term(seconds, name + "()");
    }

    private Term extreme(boolean isLeast) {
        String name = words.next().text().toLowerCase(Locale.ROOT);
        words.expect("(", context);
        Term one = binary(0);
        words.expect(",", context);
        Term other = binary(0);
        words.expect(")", context);
        return new Term(
                isLeast ? Math.min(one.seconds(), other.seconds()) : Math.max(one.seconds(), other.seconds()),
                name + "(" + one.text() + ", " + other.text() + ")");
    }
}
