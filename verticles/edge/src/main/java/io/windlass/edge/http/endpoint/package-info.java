/**
 * Endpoints: one HTTP request, one answer. A list is returned as a JSON page or streamed as rows:
 * NDJSON, CSV, plain text, or server-sent events that continue with new rows.
 *
 * <pre>
 *   EndpointHandler --> Exchange: body -- RequestReader --> Service --> reply as JSON
 *        \--------> RowExchange: page after page, each row in its RowFormat
 *                        \--> EventFollower: pages until it has caught up, then pushed rows
 * </pre>
 */
package io.windlass.edge.http.endpoint;
