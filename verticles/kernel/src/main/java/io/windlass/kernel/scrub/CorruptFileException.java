package io.windlass.kernel.scrub;

import java.io.IOException;

/** The content of a file is not what was written. */
public class CorruptFileException extends IOException {
    private static final long serialVersionUID = 1L;

    public CorruptFileException(String path, long offset, String what) {
        this(what + " in file " + path + " at offset " + offset);
    }

    public CorruptFileException(String message) {
        super(message);
    }

    /** The damage with its file and offset, without advice. */
    public String damage() {
        return getMessage();
    }
}
