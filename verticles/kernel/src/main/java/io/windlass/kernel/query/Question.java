package io.windlass.kernel.query;

import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/**
 * A read of committed rows of one partition.
 *
 * @param <S> the state of the feature
 */
@FunctionalInterface
public interface Question<S> {
    /**
     * Declares the rows that the question reads from ageing tables, see {@link
     * io.windlass.kernel.table.Rows#need}. Called before {@link #ask}, and again after each fetch.
     */
    default void need(S committed) {}

    /** Answers from rows by key, on the partition's loop. */
    Finding<S> ask(S committed, Moment now);

    /**
     * The form in which another node can answer it. Without one, a node that has no replica relays
     * the client's whole request, which must then need no other partition.
     */
    default Optional<BoundLookup<S>> asLookup() {
        return Optional.empty();
    }
}
