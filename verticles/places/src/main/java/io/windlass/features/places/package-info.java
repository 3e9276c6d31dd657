/**
 * Businesses and the search for those near a place.
 *
 * <pre>
 *   PutBusiness, RemoveBusiness --decide--> BusinessPut, BusinessRemoved --evolve--> rows
 *                                                                                     | committed
 *   searches, list   <--- BusinessIndexes: geohash rows and a quadtree, also by category
 * </pre>
 *
 * <p>A business lives in the partition of its id, wherever it is on the map. A search therefore
 * queries all partitions and merges their nearest results; every node answers from its own rows.
 */
package io.windlass.features.places;
