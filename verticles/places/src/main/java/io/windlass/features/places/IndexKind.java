package io.windlass.features.places;

import io.windlass.features.places.geo.GeohashRows;
import io.windlass.features.places.geo.PointIndex;
import io.windlass.features.places.geo.Quadtree;
import io.windlass.kernel.record.StoredCode;

/** The kinds of index that a search can use; all return the same results. */
enum IndexKind implements StoredCode {
    /** Cells that are split where businesses are dense. */
    @Code(1)
    QUADTREE,
    /** Rows in the order of their geohashes. */
    @Code(2)
    GEOHASH;

    PointIndex make() {
        return this == QUADTREE ? new Quadtree() : new GeohashRows();
    }
}
