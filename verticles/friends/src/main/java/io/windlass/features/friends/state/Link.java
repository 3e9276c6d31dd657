package io.windlass.features.friends.state;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.StoredCode;
import java.util.Optional;

/** The relation between the two users of a {@link Pair}. Only friends see each other. */
public enum Link implements StoredCode {
    FRIENDS(0),
    FIRST_INVITES(1),
    SECOND_INVITES(2),
    FIRST_BLOCKS(3),
    SECOND_BLOCKS(4),
    BOTH_BLOCK(5),
    NONE(6);

    private final int code;

    Link(int code) {
        this.code = code;
    }

    @Override
    public int code() {
        return code;
    }

    public static Link invitationBy(boolean isFirst) {
        return isFirst ? FIRST_INVITES : SECOND_INVITES;
    }

    public static Link blockBy(boolean isFirst) {
        return isFirst ? FIRST_BLOCKS : SECOND_BLOCKS;
    }

    public boolean isBlockBy(boolean isFirst) {
        return this == BOTH_BLOCK || this == blockBy(isFirst);
    }

    public boolean isInvitation() {
        return this == FIRST_INVITES || this == SECOND_INVITES;
    }

    public boolean isBlock() {
        return isBlockBy(true) || isBlockBy(false);
    }

    /** Whether this user can read it: a block is known only to the user who has set it. */
    public boolean isKnownTo(boolean isFirst) {
        return this != NONE && this != blockBy(!isFirst);
    }

    /**
     * The key of the {@link FriendCount} that it takes from this user. Received invitations have a count of their own,
     * so that strangers cannot use up a user's friends.
     */
    Optional<Id128> counter(Pair pair, boolean isFirst) {
        Id128 user = isFirst ? pair.firstKey() : pair.secondKey();
        return Optional.of(this == invitationBy(!isFirst) ? new Id128(~user.high(), user.low()) : user)
                .filter(any -> isKnownTo(isFirst));
    }
}
