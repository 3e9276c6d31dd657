package io.windlass.kernel.backup;

import io.windlass.kernel.log.CommitHint;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;

/** Waits for the replica that a backup copies. */
@FunctionalInterface
public interface CatchUp {
    /** For a replica that is not compared with others. */
    CatchUp NONE = partition -> {};

    /** Returns when the replica has all that is committed in its partition at the call. */
    void await(int partition) throws IOException;

    /** The index of the last frame that a copy may have. */
    default long end(ReadableDisk disk, LogSettings log) throws IOException {
        return CommitHint.look(disk, log.directory());
    }
}
