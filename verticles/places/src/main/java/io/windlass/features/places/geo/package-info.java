/**
 * Two indexes that find the points in a circle, and the calendar of holidays.
 *
 * <pre>
 *   GeohashRows    sorted (geohash, member) rows, a cell is a range
 *   Quadtree       cells that are split where points are dense
 *   CircleSearch   the nearest points of either first, and how many there are
 * </pre>
 */
package io.windlass.features.places.geo;
