package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Friendship;
import io.windlass.features.friends.state.Link;
import io.windlass.features.friends.state.Pair;
import io.windlass.features.friends.state.Precision;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.StoredCode;
import java.util.Optional;

/** A friendship from the perspective of one of its users. */
record FriendDocument(
        @Property(value = "The user.", example = "u1") String userId,
        @Property(value = "The friend.", example = "u2") String friendId,

        @Property("The precision with which the friend sees the user's location.")
        Precision precision,

        @Property(
                value = "The time when the user stops sharing with the friend.",
                example = "2027-03-01T00:00:00.000000000Z")
        Optional<Long> expiresAtNanos,

        @Property("The state; only friends see each other.") Relation state,

        @Property(value = "The user who has sent the open invitation.", example = "u1", omitted = true)
        Optional<String> invitedBy)
        implements RecordDocument {
    /** A {@link Link} as one of its users sees it. */
    enum Relation implements StoredCode {
        FRIENDS(0),
        INVITED(1),
        BLOCKED(2),
        NONE(3);

        private final int code;

        Relation(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    static FriendDocument of(Friends rows, Pair pair, String user) {
        boolean isFirst = pair.first().equals(user);
        Link link = rows.link(pair);
        if (link == Link.NONE || link.isBlock()) {
            Relation state = link.isKnownTo(isFirst) ? Relation.BLOCKED : Relation.NONE;
            return new FriendDocument(user, pair.other(user), Precision.OFF, Optional.empty(), state, Optional.empty());
        }
        Friendship row = rows.friendship(pair).orElseThrow();
        return new FriendDocument(
                user,
                pair.other(user),
                link == Link.invitationBy(!isFirst) ? Precision.OFF : row.shown(isFirst),
                Optional.of(rows.sides(pair).until(isFirst, row.endNanos())).filter(nanos -> nanos != Long.MAX_VALUE),
                link == Link.FRIENDS ? Relation.FRIENDS : Relation.INVITED,
                Optional.of(link == Link.FIRST_INVITES ? pair.first() : pair.second())
                        .filter(any -> link != Link.FRIENDS));
    }

    /** The answer to a step without terms. */
    record FriendState(
            @Property(example = "u1") String userId,
            @Property(example = "u2") String friendId,
            @Property("The state afterwards.") Relation state)
            implements RecordDocument {}

    /** Whether the other user has agreed to the friendship, so that this one may read the other's name. */
    boolean showsName() {
        return state == Relation.FRIENDS || invitedBy.equals(Optional.of(friendId));
    }

    FriendState withoutTerms() {
        return new FriendState(userId, friendId, state);
    }

    Optional<Document> ifKnown() {
        return state == Relation.NONE ? Optional.empty() : Optional.of(this);
    }
}
