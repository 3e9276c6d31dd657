package io.windlass.edge.http.handler;

import io.windlass.edge.listener.BodyRoom;

/**
 * The limits of a request body.
 *
 * @param bytesMax its maximum size
 * @param room the memory budget shared by all bodies
 */
public record BodyLimit(int bytesMax, BodyRoom room) {
    private static final int NO_BODY = -1;

    /** For requests without a body. */
    public static final BodyLimit NONE = new BodyLimit(NO_BODY, new BodyRoom(0));

    boolean isNone() {
        return bytesMax == NO_BODY;
    }
}
