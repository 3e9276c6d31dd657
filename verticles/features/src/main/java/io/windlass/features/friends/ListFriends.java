package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Shown;
import io.windlass.features.friends.state.UserId;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.rule.Moment;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Lists a user's friendships, ordered by the friend's id. */
record ListFriends(
        UserId user,

        @Property(
                value = "The maximum number of friendships.",
                example = "100",
                min = 1,
                max = 1_000,
                defaultValue = "100")
        int limit,

        @Property(value = "The next_cursor of the previous page.", example = "u1")
        Optional<String> cursor)
        implements Question<Friends> {

    /** A page of the list. */
    record Page(
            @Property("The friendships, as the user has set them.")
            List<FriendDocument> friendships,

            @Property(value = "The cursor of the next page; null on the last page.", example = "u2")
            Optional<String> nextCursor)
            implements RecordDocument {}

    @Override
    public Finding<Friends> ask(Friends committed, Moment now) {
        String after = cursor.orElse("");
        List<FriendDocument> rest = committed.graph().shownTo(user.key()).stream()
                .map(shown -> document(user, shown, committed.friendId(shown)))
                .filter(one -> one.friendId().compareTo(after) > 0)
                .sorted(Comparator.comparing(FriendDocument::friendId))
                .toList();
        Page page = rest.size() > limit
                ? new Page(
                        rest.subList(0, limit), Optional.of(rest.get(limit - 1).friendId()))
                : new Page(rest, Optional.empty());
        return new Finding.Found<>(Answer.done(page));
    }

    static FriendDocument document(UserId user, Shown shown, String friendId) {
        Optional<Long> end = Optional.of(shown.untilNanos()).filter(nanos -> nanos != Long.MAX_VALUE);
        return new FriendDocument(user.userId(), friendId, shown.precision(), end);
    }
}
