package io.windlass.features.friends.state;

import io.windlass.kernel.record.RecordTable;

/**
 * An unanswered invitation of format 3, which hides only the invited user. Format 4 turns it into a {@link Link}.
 *
 * @param isToFirst whether the first user of {@code pair} is the one who has not answered
 */
public record Invitation(Pair pair, boolean isToFirst) {
    public static final RecordTable<Pair, Invitation> ROWS =
            RecordTable.of("friend-invitations", Pair.class, Invitation.class);
}
