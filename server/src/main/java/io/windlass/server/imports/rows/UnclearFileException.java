package io.windlass.server.imports.rows;

import java.io.IOException;

/** Thrown for an ambiguous or unreadable file; the message says what to do. */
public final class UnclearFileException extends IOException {
    private static final long serialVersionUID = 1L;

    public UnclearFileException(String message) {
        super(message);
    }

    public UnclearFileException(long line, String message) {
        super("line " + line + ": " + message);
    }
}
