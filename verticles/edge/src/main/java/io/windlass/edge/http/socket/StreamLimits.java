package io.windlass.edge.http.socket;

import java.time.Duration;

/**
 * The limits of one WebSocket.
 *
 * @param requests the number of requests in flight at which reading pauses
 * @param messageBytes the maximum size of a message, over all its frames
 * @param queueBytes the size of the write queue at which reading pauses
 * @param slow how long a client may take no byte of a full write queue before the socket is closed
 */
public record StreamLimits(int requests, int messageBytes, int queueBytes, Duration slow) {
    private static final int KIB = 1_024;

    /** The default limits; a message fits a full request body plus its envelope. */
    public static final StreamLimits USUAL = new StreamLimits(256, 68 * KIB, 256 * KIB, Duration.ofSeconds(10));
}
