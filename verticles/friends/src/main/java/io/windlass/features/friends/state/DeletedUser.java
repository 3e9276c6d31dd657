package io.windlass.features.friends.state;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.RecordTable;
import java.util.List;
import java.util.Optional;

/**
 * A tombstone for a user's last location. It stays until every earlier location is inactive, so
 * that a new leader erases it too.
 *
 * @param sequence the position of the deletion
 */
public record DeletedUser(Id128 key, UserId id, long atNanos, long sequence) {
    static final RecordTable<Id128, DeletedUser> ROWS = RecordTable.of("deleted-users", Id128.class, DeletedUser.class);

    /** The committed tombstones of a partition. Used on its loop. */
    public interface Source {
        /** The first ones after a position, in the order of the log. */
        List<DeletedUser> deletedAfter(long sequence, int countMax);

        Optional<DeletedUser> deleted(Id128 user);

        /** Whether the user's history has been erased up to this time. */
        boolean isErased(Id128 user, long timeNanos);
    }
}
