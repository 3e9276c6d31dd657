package io.windlass.edge.client;

/**
 * A request that awaits its answer. It is a node in the circular list of {@link Waiting}, which
 * alone changes its fields.
 */
abstract class Pending {
    long deadlineNanos;
    Pending before = this;
    Pending after = this;

    /** Whether the request is still pending: neither answered nor timed out. */
    @SuppressWarnings("ReferenceEquality")
    final boolean isOpen() {
        return after != this;
    }

    /** Fails the request with the reason {@code why}. */
    abstract void end(String why);
}
