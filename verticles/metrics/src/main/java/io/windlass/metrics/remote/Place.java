package io.windlass.metrics.remote;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.metrics.tsdb.StorePage.Cursor;

/**
 * The progress of a request for missing samples, in the form of {@link SampleReplication}.
 *
 * @param fromMillis the time from which samples are missing
 * @param tenant the tenant whose samples come next
 */
record Place(long fromMillis, int tenant, Cursor cursor) {
    /** The length without the day and the time of the cursor. */
    static final int BYTES = Long.BYTES + 2 * Integer.BYTES;

    /** Follows the last page. */
    static final Place END = new Place(0, 0, behind(-1));

    /** The cursor of 14b101a8, which sends all days of a series at once. */
    static Cursor behind(int series) {
        return new Cursor(Cursor.FIRST.day(), series, 0);
    }

    static Place read(Source in, boolean hasDay) {
        long fromMillis = in.u64();
        int tenant = in.u32();
        int series = in.u32();
        return new Place(fromMillis, tenant, hasDay ? new Cursor(in.u64(), series, in.u32()) : behind(series));
    }

    Sink write(Sink out, boolean hasDay) {
        out.u64(fromMillis).u32(tenant).u32(cursor.series());
        return hasDay ? out.u64(cursor.day()).u32(cursor.offsetMillis()) : out;
    }

    boolean isEnd() {
        return cursor.equals(END.cursor);
    }
}
