package io.windlass.kernel.log;

import java.io.IOException;

/** A {@link RaftJournal} cannot be emptied. Its logs may lack frames until it is replayed. */
public final class JournalFailedException extends IOException {
    private static final long serialVersionUID = 1L;

    JournalFailedException(Throwable cause) {
        super(cause.getMessage(), cause);
    }
}
