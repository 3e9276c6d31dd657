package io.windlass.edge.http.handler;

import io.windlass.kernel.ports.MemoryPool;

/**
 * The limits of a request body.
 *
 * @param bytesMax its maximum size
 * @param room the memory budget shared by all bodies
 */
public record BodyLimit(int bytesMax, MemoryPool room) {
    private static final int NO_BODY = -1;

    /** For requests without a body. */
    public static final BodyLimit NONE = new BodyLimit(NO_BODY, new MemoryPool("requests", 0));

    /** A body that can never fit the budget is too large, and no retry helps. */
    public BodyLimit {
        bytesMax = (int) Math.min(bytesMax, room.limit());
    }

    boolean isNone() {
        return bytesMax == NO_BODY;
    }
}
