package io.windlass.edge.http.connection;

import io.windlass.edge.listener.ConnectionBounds;

/**
 * The limits of a server, in bytes unless a parameter says otherwise.
 *
 * @param body a request body with one JSON object
 * @param bodies the total of all multi-chunk bodies, over all servers of a node
 * @param header all header fields of a request together
 * @param line the request line
 * @param connections how many may be open at once, over all servers of a node
 * @param addressConnections how many of them one client address may have
 */
public record HttpSizes(int body, int bodies, int header, int line, int connections, int addressConnections) {
    private static final int KIB = 1_024;

    /** The default limits. */
    public static final HttpSizes USUAL = new HttpSizes(64 * KIB, 256 * KIB * KIB, 16 * KIB, 8 * KIB, 10_000, 5_000);

    /** The limits of open connections. */
    public ConnectionBounds bounds() {
        return new ConnectionBounds(connections, addressConnections);
    }
}
