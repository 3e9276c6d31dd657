package io.windlass.kernel.backup;

import java.io.IOException;

/** Waits for the replica that a backup copies. */
@FunctionalInterface
public interface CatchUp {
    /** For a replica that is not compared with others. */
    CatchUp NONE = partition -> {};

    /** Returns when the replica has all that is committed in its partition at the call. */
    void await(int partition) throws IOException;
}
