package io.windlass.metrics.promql.syntax;

import io.windlass.metrics.promql.series.Labels;
import java.util.List;
import java.util.function.Predicate;

/**
 * The vector matching clause of a binary operator.
 *
 * @param on true for {@code on}, false for {@code ignoring}
 * @param included the labels that the result copies from the "one" side
 */
public record Matching(boolean on, List<String> labels, Side many, List<String> included) {

    static final Matching ALL_LABELS = new Matching(false, List.of(), Side.NONE, List.of());

    /** The "many" side: {@code group_left}, {@code group_right} or neither. */
    public enum Side {
        NONE,
        LEFT,
        RIGHT
    }

    /** Tests whether a label takes part in the match. */
    public Predicate<String> decisive() {
        return on ? labels::contains : name -> !labels.contains(name) && !name.equals(Labels.METRIC);
    }
}
