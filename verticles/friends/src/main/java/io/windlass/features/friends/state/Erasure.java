package io.windlass.features.friends.state;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.spi.locations.Trails;
import io.windlass.kernel.table.RowFollower;

/**
 * A tombstone for a user's location history up to {@code untilNanos}. Each node erases its own
 * files when it applies the row.
 *
 * @param user the key of the user
 */
public record Erasure(Id128 user, long untilNanos) {
    public static final RecordTable<Id128, Erasure> ROWS =
            RecordTable.of("erased-locations", Id128.class, Erasure.class);

    /** Erases the history when a tombstone arrives, including on a node that catches up later. */
    public record Follower(Trails trails) implements RowFollower {
        @Override
        public void enters(int row, long[] words, int at) {
            trails.erase(new Id128(words[at], words[at + 1]), words[at + 2]);
        }

        @Override
        public void leaves(int row, long[] words, int at) {}
    }
}
