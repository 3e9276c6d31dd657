package io.windlass.metrics.promql.syntax;

import java.util.Locale;
import java.util.Optional;

/** Binary operators, with their precedence. */
public enum InfixOperator {
    OR("or", 1),
    AND("and", 2),
    UNLESS("unless", 2),
    EQUAL("==", 3),
    NOT_EQUAL("!=", 3),
    LESS("<", 3),
    LESS_OR_EQUAL("<=", 3),
    GREATER(">", 3),
    GREATER_OR_EQUAL(">=", 3),
    TRIM_UPPER("</", 3),
    TRIM_LOWER(">/", 3),
    ADD("+", 4),
    SUBTRACT("-", 4),
    MULTIPLY("*", 5),
    DIVIDE("/", 5),
    MODULO("%", 5),
    ATAN2("atan2", 5),
    POWER("^", 6);

    private final String sign;
    private final int binding;

    InfixOperator(String sign, int binding) {
        this.sign = sign;
        this.binding = binding;
    }

    static Optional<InfixOperator> of(Token token) {
        if (token.kind() != Token.Kind.SIGN && token.kind() != Token.Kind.NAME) {
            return Optional.empty();
        }
        String word = token.text().toLowerCase(Locale.ROOT);
        for (InfixOperator operator : values()) {
            if (operator.sign.equals(word)) {
                return Optional.of(operator);
            }
        }
        return Optional.empty();
    }

    public String sign() {
        return sign;
    }

    int binding() {
        return binding;
    }

    public boolean isSet() {
        return this == OR || this == AND || this == UNLESS;
    }

    boolean isComparison() {
        return binding == EQUAL.binding && !isTrim();
    }

    public boolean isTrim() {
        return this == TRIM_UPPER || this == TRIM_LOWER;
    }

    public boolean isArithmetic() {
        return binding >= ADD.binding;
    }

    public boolean holds(double left, double right) {
        return switch (this) {
            case EQUAL -> left == right;
            case NOT_EQUAL -> left != right;
            case LESS -> left < right;
            case LESS_OR_EQUAL -> left <= right;
            case GREATER -> left > right;
            case GREATER_OR_EQUAL -> left >= right;
            default -> throw new IllegalStateException(sign + " compares nothing");
        };
    }

    /** The result for two numbers; 1 or 0 for a comparison. */
    public double apply(double left, double right) {
        return switch (this) {
            case ADD -> left + right;
            case SUBTRACT -> left - right;
            case MULTIPLY -> left * right;
            case DIVIDE -> left / right;
            case MODULO -> left % right;
            case ATAN2 -> Math.atan2(left, right);
            case POWER -> power(left, right);
            default -> holds(left, right) ? 1 : 0;
        };
    }

    /** The power as C and Go have it: one to any power is one, where Java has NaN. */
    private static double power(double base, double exponent) {
        boolean one = base == 1 || (base == -1 && Double.isInfinite(exponent));
        return one ? 1 : Math.pow(base, exponent);
    }
}
