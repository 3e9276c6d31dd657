package io.windlass.metrics.tsdb;

/** Malformed input, with a message for the sender. */
public final class WireException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public WireException(String message) {
        super(message, null, false, false);
    }
}
