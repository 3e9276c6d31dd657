/**
 * Adds the businesses of a file to a node: {@code windlass import}.
 *
 * <pre>
 *   BusinessFile   CSV, GeoJSON or a JSON object in each line ---> Item: a business, or the trouble
 *   BusinessUpload sends businesses in batches, and tells which the node refuses
 * </pre>
 */
package io.windlass.server.imports.places;
