package io.windlass.kernel.archive;

import io.windlass.kernel.scrub.CorruptFileException;

/** A sealed file is corrupt. The message gives its path and the offset of the damage. */
public final class DamagedArchiveException extends CorruptFileException {
    private static final long serialVersionUID = 1L;

    DamagedArchiveException(String path, long offset, String what) {
        super(what + " in file " + path + " at offset " + offset);
    }
}
