package io.windlass.metrics.promql.syntax;

import io.windlass.metrics.promql.series.Labels;

/** Checks the types of operands and arguments. */
final class TypeChecker {

    private final TokenStream words;
    private final boolean experimental;

    TypeChecker(TokenStream words, boolean experimental) {
        this.words = words;
        this.experimental = experimental;
    }

    void check(Expression expression, Expression.Type expected, String context) {
        if (expression.type() != expected) {
            String message = "expected type %s in %s, got %s";
            throw words.error(
                    message.formatted(
                            expected.described(), context, expression.type().described()),
                    expression.start());
        }
    }

    void checkEnabled(String name, boolean isNew, int position) {
        if (isNew && !experimental) {
            throw words.error("function " + Labels.quoted(name) + " is not enabled", position);
        }
    }

    void check(Expression.Call call) {
        Function function = call.function();
        String name = Labels.quoted(function.name());
        int given = call.arguments().size();
        if (given < function.least() || given > function.most()) {
            boolean few = given < function.least();
            int bound = few ? function.least() : function.most();
            String quantity = function.optional() == 0 ? "" : few ? "at least " : "at most ";
            String message = "expected %s%d argument(s) in call to %s, got %d";
            throw words.error(message.formatted(quantity, bound, name, given), call.start());
        }
        for (int i = 0; i < given; i++) {
            String context = "call to function " + name;
            check(call.arguments().get(i), function.argument(i), context);
        }
        checkEnabled(function.name(), function.experimental(), call.start());
    }

    void checkSigned(Expression operand, int position) {
        if (operand.type() != Expression.Type.SCALAR && operand.type() != Expression.Type.VECTOR) {
            String message =
                    "unary expression only allowed on expressions of type scalar or instant vector," + " got %s";
            throw words.error(message.formatted(Labels.quoted(operand.type().described())), position);
        }
    }

    void check(Expression.Binary operation, int position) {
        InfixOperator operator = operation.operator();
        if (operation.bool() && !operator.isComparison()) {
            throw words.error("bool modifier can only be used on comparison operators", position);
        }
        checkNumeric(operation.left());
        checkNumeric(operation.right());
        boolean scalars = operation.type() == Expression.Type.SCALAR;
        if (scalars && operator.isComparison() && !operation.bool()) {
            throw words.error("comparisons between scalars must use BOOL modifier", position);
        }
        if (scalars && operator.isTrim()) {
            throw words.error(
                    "operator " + Labels.quoted(operator.sign()) + " needs a native histogram on its left", position);
        }
        boolean vectors = operation.left().type() == Expression.Type.VECTOR
                && operation.right().type() == Expression.Type.VECTOR;
        if (operator.isSet() && !vectors) {
            throw words.error(
                    "set operator " + Labels.quoted(operator.sign()) + " not allowed in binary scalar expression",
                    position);
        }
        check(operation.matching(), operator, vectors, position);
    }

    private void checkNumeric(Expression operand) {
        if (operand.type() != Expression.Type.SCALAR && operand.type() != Expression.Type.VECTOR) {
            throw words.error("binary expression must contain only scalar and instant vector types", operand.start());
        }
    }

    private void check(Matching matching, InfixOperator operator, boolean vectors, int position) {
        if (!vectors && (matching.on() || !matching.labels().isEmpty())) {
            throw words.error("vector matching only allowed between instant vectors", position);
        }
        if (operator.isSet() && matching.many() != Matching.Side.NONE) {
            throw words.error("no grouping allowed for " + Labels.quoted(operator.sign()) + " operation", position);
        }
        for (String label : matching.included()) {
            if (matching.on() && matching.labels().contains(label)) {
                throw words.error(
                        "label " + Labels.quoted(label) + " must not occur in ON and GROUP clause at once", position);
            }
        }
    }
}
