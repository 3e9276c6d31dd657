package io.windlass.metrics.promql.syntax;

import io.windlass.metrics.promql.series.Grid;
import io.windlass.metrics.promql.syntax.DurationParser.Written;

/**
 * The time that {@code offset} and {@code @} give to a selector or a subquery.
 *
 * @param atMillis the time of {@code @}, if it has one
 */
public record Timing(Written offset, At at, long atMillis) {

    static final Timing NOW = new Timing(Written.NONE, At.EVALUATION, 0);

    enum At {
        EVALUATION,
        TIME,
        START,
        END
    }

    Timing shifted(Written by) {
        return new Timing(by, at, atMillis);
    }

    public Timing at(At other, long millis) {
        return new Timing(offset, other, millis);
    }

    /** Applies {@code offset} and {@code @} to the steps of a grid. */
    public Grid of(Grid grid, Grid query) {
        long offsetMillis = offset.millis();
        return switch (at) {
            case EVALUATION -> new Grid(grid.start() - offsetMillis, grid.step(), grid.count());
            case TIME -> new Grid(atMillis - offsetMillis, 0, grid.count());
            case START -> new Grid(query.start() - offsetMillis, 0, grid.count());
            case END -> new Grid(query.end() - offsetMillis, 0, grid.count());
        };
    }
}
