package io.windlass.kernel.ports.memory;

/** A replica has stopped because its node's heap cannot hold it. Its files are sound. */
public final class HeapTooSmallException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public HeapTooSmallException(String reason) {
        super(reason, null, false, false);
    }
}
