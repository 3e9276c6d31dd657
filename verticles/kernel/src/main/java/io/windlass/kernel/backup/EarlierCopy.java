package io.windlass.kernel.backup;

import io.windlass.kernel.ports.ReadableDisk;

/** An earlier backup, whose files a new one can have without reading or writing them. */
public interface EarlierCopy {
    /** Its files. */
    ReadableDisk disk();

    /** Whether a file is still there in full. */
    boolean isWhole(String path);

    /** Makes a file a part of the new backup. */
    void adopt(String path);
}
