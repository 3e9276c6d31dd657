package io.windlass.kernel.snapshot;

import io.windlass.kernel.scrub.CorruptFileException;

/** A snapshot file is corrupt. The message gives its path. */
public final class DamagedSnapshotException extends CorruptFileException {
    private static final long serialVersionUID = 1L;

    DamagedSnapshotException(String path, String what) {
        super(what + " in file " + path + " at offset 0");
    }
}
