package io.windlass.edge.http.connection;

import java.time.Duration;

/**
 * The timeouts of an HTTP connection.
 *
 * @param header from the opening of a connection, or of TLS on it, to the end of the first
 *     request's header fields
 * @param body from there to the end of the body; extended by one second per KiB received
 * @param idle without traffic, and from an answer to the end of the next header fields
 */
public record HttpTimes(Duration header, Duration body, Duration idle) {
    /**
     * The default timeouts. Load balancers keep idle connections for 60 s; a server that closed
     * earlier could lose a request in transit.
     */
    public static final HttpTimes USUAL =
            new HttpTimes(Duration.ofSeconds(5), Duration.ofSeconds(20), Duration.ofSeconds(75));
}
