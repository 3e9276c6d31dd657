package io.windlass.kernel.archive;

import java.util.Optional;

/** Decides what a rewritten sealed file keeps of each row. */
@FunctionalInterface
public interface RowSieve {
    /** The row with the same key that takes its place, which may be itself; empty to drop it. */
    Optional<long[]> sift(long[] row);
}
