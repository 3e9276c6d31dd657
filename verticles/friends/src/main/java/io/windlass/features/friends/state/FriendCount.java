package io.windlass.features.friends.state;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.RecordTable;

/**
 * The number of a user's friendships in this partition. Only the count in the user's own partition
 * is complete.
 *
 * @param user the key of the user
 */
public record FriendCount(Id128 user, int count) {
    public static final RecordTable<Id128, FriendCount> ROWS =
            RecordTable.of("friend-counts", Id128.class, FriendCount.class);

    /** The maximum number of friends per user, which bounds the fan-out of a location update. */
    public static final int MAX = 5_000;
}
