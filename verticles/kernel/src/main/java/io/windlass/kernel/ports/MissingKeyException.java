package io.windlass.kernel.ports;

import io.windlass.kernel.answer.Unavailable;

/** A secret cannot be sealed or opened on this node. The message names the key and the cure, and may go to clients. */
public final class MissingKeyException extends RuntimeException {
    private static final long serialVersionUID = 1;

    MissingKeyException(String message) {
        super(message, null, false, false);
    }

    /** The answer to a request that needs the key. */
    public Unavailable answer() {
        return new Unavailable(Unavailable.Reason.STARTING, getMessage());
    }
}
