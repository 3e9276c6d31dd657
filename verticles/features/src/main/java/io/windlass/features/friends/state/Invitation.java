package io.windlass.features.friends.state;

import io.windlass.kernel.record.RecordTable;

/**
 * Marks a friendship that one user has begun, and to which the other has not answered yet. Until
 * then the other is hidden.
 *
 * @param isToFirst whether the first user of {@code pair} is the one who has not answered
 */
public record Invitation(Pair pair, boolean isToFirst) {
    public static final RecordTable<Pair, Invitation> ROWS =
            RecordTable.of("friend-invitations", Pair.class, Invitation.class);
}
