package io.windlass.kernel.feature;

/**
 * A human-readable report of a final result, such as the standings of a season. Every replica
 * writes its own copy to a file. Used on the partition's loop.
 */
public interface FinalFile {
    /** The sequence of the event that made the result final. Files are written in this order. */
    long sequence();

    /**
     * Its subject, as the name of a file: ASCII letters, digits and {@code . _ -}. A newer file
     * with the same subject replaces this one.
     */
    String subject();

    /** Its approximate compressed size, in bytes. */
    long bytes();

    /** The next lines with their terminators; empty at the end. The call is repeated if it lacks an archived row. */
    String next();
}
