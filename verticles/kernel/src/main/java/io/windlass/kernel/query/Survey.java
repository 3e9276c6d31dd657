package io.windlass.kernel.query;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Cut;
import java.util.List;

/**
 * A read of all rows of all partitions of a group, each frozen at one sequence; runs on a worker.
 * Like a {@link Lookup} it is a record of plain data, and so are its parts.
 *
 * @param <P> what one partition contributes
 */
public interface Survey<P> {
    /** One partition's part; {@code moment} is the newest event in the cut. */
    P part(Cut cut, Moment moment);

    /** Combines the parts, ordered by partition number, into one answer. */
    Answer join(List<P> parts);
}
