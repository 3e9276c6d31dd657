/**
 * The limits and timeouts of HTTP connections, and the two on which the server pushes messages:
 * {@link io.windlass.edge.http.connection.TextSocket} and {@link
 * io.windlass.edge.http.connection.EventStream}.
 */
package io.windlass.edge.http.connection;
