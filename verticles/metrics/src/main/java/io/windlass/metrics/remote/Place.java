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
    /** Follows the last page. */
    static final Place END = new Place(0, 0, new Cursor(Cursor.FIRST.day(), -1, 0));

    static Place read(Source in) {
        long fromMillis = in.u64();
        int tenant = in.u32();
        int series = in.u32();
        return new Place(fromMillis, tenant, new Cursor(in.u64(), series, in.u32()));
    }

    Sink write(Sink out) {
        return out.u64(fromMillis)
                .u32(tenant)
                .u32(cursor.series())
                .u64(cursor.day())
                .u32(cursor.offsetMillis());
    }
}
