/**
 * Adds the businesses of a file to a node: {@code windlass import}.
 *
 * <pre>
 *   BusinessFile   CSV, GeoJSON, JSON or XML ---> Entry ---> Item: a business, or the trouble
 *   Repeats        holds back what would overwrite an earlier item
 *   BusinessImport sends businesses in batches, and tells which the node refuses
 * </pre>
 */
package io.windlass.server.imports.places;
