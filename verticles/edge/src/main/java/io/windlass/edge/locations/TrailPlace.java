package io.windlass.edge.locations;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;

/**
 * A catch-up cursor into a node's trail files.
 *
 * @param day days since 1970; negative after the last file
 * @param at a record offset, or {@link DayFile#NONE} for the first record
 */
record TrailPlace(int day, long at) {
    static final int BYTES = 12;
    static final TrailPlace START = new TrailPlace(0, DayFile.NONE);
    static final TrailPlace END = new TrailPlace(-1, DayFile.NONE);

    void write(Sink sink) {
        sink.u32(day).u64(at);
    }

    static TrailPlace read(Source source) {
        return new TrailPlace(source.u32(), source.u64());
    }
}
