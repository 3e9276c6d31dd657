/**
 * Places on the globe: distances, time zones and geohashes. A geohash has 64 bits, longitude and latitude interleaved,
 * the highest bit first, and its first bits name a {@link io.windlass.base.geo.Cell}.
 *
 * <p>Floating point is used for angles and distances only, with operations that give the same bits
 * on every machine.
 */
package io.windlass.base.geo;
