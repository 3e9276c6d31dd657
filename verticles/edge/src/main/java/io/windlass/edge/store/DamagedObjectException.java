package io.windlass.edge.store;

import java.io.IOException;

/** An object is missing or differs from what was written. The message names it. */
public final class DamagedObjectException extends IOException {
    private static final long serialVersionUID = 1L;

    public DamagedObjectException(String message) {
        super(message);
    }
}
