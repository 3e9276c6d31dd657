package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.UserId;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.rule.Moment;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Lists a user's friendships, ordered by the friend's id. */
record ListFriends(
        UserId user,
        @Pages.Limit int limit,
        @Pages.Cursor Optional<String> cursor,

        @Property("The state to list; by default friends and invited.")
        Optional<FriendDocument.Relation> state)
        implements Question<Friends> {

    /** A page of the list. */
    record Page(
            @Property("The friendships, as the user has set them.")
            List<FriendDocument> friendships,

            @Pages.Next Optional<String> nextCursor)
            implements RecordDocument {}

    @Override
    public Finding<Friends> ask(Friends committed, Moment now) {
        String after = cursor.orElse("");
        List<FriendDocument> rest = committed
                .pairsOf(user)
                .map(pair -> FriendDocument.of(committed, pair, user.userId()))
                .filter(one -> state.map(one.state()::equals).orElse(one.state() != FriendDocument.Relation.BLOCKED))
                .filter(one -> one.friendId().compareTo(after) > 0)
                .sorted(Comparator.comparing(FriendDocument::friendId))
                .toList();
        Page page = new Page(rest.stream().limit(limit).toList(), Pages.next(rest, limit, FriendDocument::friendId));
        return new Finding.Found<>(Answer.done(page));
    }
}
