package io.windlass.kernel.table;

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
}
