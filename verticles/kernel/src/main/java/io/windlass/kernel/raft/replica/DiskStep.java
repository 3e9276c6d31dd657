package io.windlass.kernel.raft.replica;

import java.io.IOException;

/** Work that waits for the disk, and fails if the disk does. */
public interface DiskStep {
    void run() throws IOException;
}
