package io.windlass.features.leaderboard.keyspace;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.rule.Moment;

/**
 * The row of a hash, or of a leaderboard that expires.
 *
 * @param name the digest of tenant and id
 * @param contents {@link Contents#NONE} for a leaderboard
 * @param namedAt the sequence of the event that gave it this id; {@code SCAN} follows this order
 * @param changedAt the sequence of its latest change
 * @param expiresAtMillis milliseconds since 1970, or {@link #NEVER}
 */
public record KeyRow(
        Id128 name, int tenant, String id, Contents contents, long namedAt, long changedAt, long expiresAtMillis) {
    public static final long NEVER = Long.MAX_VALUE;

    static final RecordTable<Id128, KeyRow> ROWS = RecordTable.of("redis-keys", Id128.class, KeyRow.class);

    /**
     * The fields of a hash.
     *
     * @param hash the number that the fields refer to: the sequence of the creating event
     * @param size the number of fields
     * @param added the number of fields that were ever added
     */
    public record Contents(long hash, long size, long added) {
        public static final Contents NONE = new Contents(0, 0, 0);
    }

    /** The time of {@code moment} in the unit of expiries. */
    public static long millis(Moment moment) {
        return moment.timeNanos() / 1_000_000;
    }

    public boolean isHash() {
        return contents.hash != 0;
    }

    public boolean hasExpired(Moment moment) {
        return expiresAtMillis <= millis(moment);
    }

    /** Returns a copy that the event at {@code moment} has changed. */
    public KeyRow changed(Contents other, long otherExpiry, Moment moment) {
        return new KeyRow(name, tenant, id, other, namedAt, moment.sequence(), otherExpiry);
    }
}
