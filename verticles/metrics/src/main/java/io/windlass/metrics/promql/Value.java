package io.windlass.metrics.promql;

import java.util.List;

/** The value of an expression at the times of a {@link Grid}. */
sealed interface Value {

    record Scalar(double[] values) implements Value {}

    record Vector(List<Column> columns) implements Value {}

    record Text(String value) implements Value {}
}
