package io.windlass.kernel.table;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/**
 * Signals that {@link Rows#lookUp} needs a row from a file. The partition fetches the row, and then
 * repeats the decision or the question.
 */
public final class RowNotFetchedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Creates the signal, without the cost of a stack trace. */
    public RowNotFetchedException() {
        super("a row has to be fetched from a file", null, false, false);
    }

    /** Reads something for each item, so that one fetch brings the rows that all of them lack. */
    public static <I, T> List<T> readEach(Collection<I> items, Function<I, T> reader) {
        List<T> results = new ArrayList<>();
        boolean isComplete = true;
        for (I item : items) {
            try {
                results.add(reader.apply(item));
            } catch (RowNotFetchedException missing) {
                isComplete = false;
            }
        }
        if (!isComplete) {
            throw new RowNotFetchedException();
        }
        return results;
    }
}
