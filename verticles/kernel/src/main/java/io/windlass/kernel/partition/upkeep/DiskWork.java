package io.windlass.kernel.partition.upkeep;

import java.io.IOException;

/** Work on files, on the reader's loop. */
interface DiskWork {
    void run() throws IOException;
}
