package io.windlass.metrics.alerting.template;

import java.util.List;

/** A parsed part of a template. */
sealed interface TemplateNode {

    /** Literal text. */
    record Text(String text) implements TemplateNode {}

    /** A pipeline that is printed or assigned. */
    record Value(TemplateExpression expression) implements TemplateNode {}

    /** An {@code if}, {@code with} or {@code range}. */
    record Block(String kind, TemplateExpression of, List<TemplateNode> body, List<TemplateNode> otherwise)
            implements TemplateNode {}

    /** A call of the template that was defined under {@code name}. */
    record Call(String name, TemplateExpression argument) implements TemplateNode {}

    /** A {@code break} or {@code continue}. */
    record Jump(boolean isBreak) implements TemplateNode {}
}
