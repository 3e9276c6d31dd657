package io.windlass.features.places.geo;

import java.util.List;

/** A spatial index of members, queried by {@link CircleSearch}. Not thread-safe. */
public sealed interface PointIndex permits GeohashRows, Quadtree {
    /** Adds {@code member}, which must be non-negative and not yet in the index. */
    void add(long geohash, int member);

    /** Removes {@code member}, which must be present at {@code geohash}. */
    void remove(long geohash, int member);

    /** The number of members. */
    int size();

    /** The approximate memory use, in bytes. */
    long memoryBytes();

    /**
     * Disjoint blocks that contain all points of {@code circle}, and possibly points outside it.
     */
    List<? extends CellPoints> blocks(Circle circle);
}
