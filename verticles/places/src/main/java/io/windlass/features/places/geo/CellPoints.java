package io.windlass.features.places.geo;

import io.windlass.base.geo.Cell;
import java.util.List;

/** The points of an index that lie in one cell: the unit that a search visits. */
interface CellPoints {
    /** The cell of the points. */
    Cell cell();

    /** The number of points. */
    int size();

    /** The blocks of the subcells; empty if this block is small enough to scan. */
    List<? extends CellPoints> parts();

    /** Reads all points. */
    void read(Reader reader);

    /** Receives points one by one. */
    @FunctionalInterface
    interface Reader {
        /** Receives the location and the member of a point. */
        void read(long geohash, int member);
    }
}
