/**
 * The HTTP/1.1 server of a node: routes requests to feature endpoints, streams and the node's own
 * pages.
 *
 * <pre>
 *   request -- RequestRouter --> HttpHandler
 *                                |-- endpoint one request, one answer; lists of rows
 *                                |-- batch    many commands, one answer
 *                                |-- push     rows and signals for connected clients
 *                                |-- socket   requests over one WebSocket
 *                                \-- pages    health, info, metrics, problems, the manual
 * </pre>
 *
 * <p>There is no middleware between the server and the handler. From the request to {@code
 * Service.call} and from the reply to the socket there is no future, no JSON tree, no log line and
 * no regular expression of ours; a response is one write.
 *
 * <p>Every error is reported as a {@link io.windlass.edge.request.Problem}. A connection stays open
 * after an error, unless the rest of an oversized body would have to be read.
 */
package io.windlass.edge.http;
