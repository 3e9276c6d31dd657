/**
 * Batches: many commands in one HTTP request, as one JSON object or as a stream of lines.
 *
 * <pre>
 *   object --BatchExchange--> BatchReader --> ReadBatch --> Service --> BatchResults --> object
 *   lines  --LineExchange---> items, submitted together --> Service --> BatchResults --> lines
 * </pre>
 *
 * <p>A {@code ReadBatch} is packed or a list of records, see {@code edge.request}. Workers read and
 * write the JSON of large objects: that would block the event loop for milliseconds, and a
 * partition may run on the same loop.
 */
package io.windlass.edge.http.batch;
