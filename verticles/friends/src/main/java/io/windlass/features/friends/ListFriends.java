package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.UserId;
import io.windlass.features.friends.state.UserProfile;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.rule.Moment;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Lists a user's friendships, ordered by the friend's id. */
record ListFriends(
        UserId user,
        @Pages.Limit int limit,
        @Pages.Cursor Optional<String> cursor,

        @Property("The state to list; by default friends and invited.")
        Optional<FriendDocument.Relation> state)
        implements RowLookup<Friends, ListFriends.Listed> {

    /** A page of the list. */
    record Page(
            @Property("The friendships, as the user has set them.")
            List<NamedFriend> friendships,

            @Pages.Next Optional<String> nextCursor)
            implements RecordDocument {}

    record NamedFriend(
            FriendDocument friendship,

            @Property(
                    value = "The name of a friend, or of a user who invites this one.",
                    example = "Ben",
                    max = 256,
                    omitted = true)
            Optional<String> name) {}

    /** A page without names; {@code wholeFrom} helps to find the partitions of the friends. */
    record Listed(List<FriendDocument> friendships, Optional<String> nextCursor, int wholeFrom) {
        Answer with(Collection<List<UserProfile>> profiles) {
            Map<String, Optional<String>> names = profiles.stream()
                    .flatMap(List::stream)
                    .collect(Collectors.toMap(profile -> profile.id().userId(), UserProfile::name));
            List<NamedFriend> named = friendships.stream()
                    .map(one -> new NamedFriend(one, names.getOrDefault(one.friendId(), Optional.empty())))
                    .toList();
            return Answer.done(new Page(named, nextCursor));
        }
    }

    Plan<Friends> plan() {
        return partitions -> Plan.read(user.route(), this).then(page -> named(page, partitions));
    }

    private Plan.Step<Friends, Answer> named(Listed page, int partitions) {
        Map<Integer, FindUser.FindNames> lookups = page.friendships.stream()
                .filter(FriendDocument::showsName)
                .map(one -> new UserId(user.tenant(), one.friendId()))
                .collect(Collectors.groupingBy(
                        friend -> friend.home(partitions, page.wholeFrom),
                        Collectors.collectingAndThen(Collectors.toList(), FindUser.FindNames::new)));
        return Plan.readEach(lookups).map(found -> page.with(found.values()));
    }

    @Override
    public Listed read(Friends committed, Moment now) {
        String after = cursor.orElse("");
        List<FriendDocument> rest = committed
                .pairsOf(user)
                .map(pair -> FriendDocument.of(committed, pair, user.userId()))
                .filter(one -> state.map(one.state()::equals).orElse(one.state() != FriendDocument.Relation.BLOCKED))
                .filter(one -> one.friendId().compareTo(after) > 0)
                .sorted(Comparator.comparing(FriendDocument::friendId))
                .toList();
        return new Listed(
                rest.stream().limit(limit).toList(),
                Pages.next(rest, limit, FriendDocument::friendId),
                committed.forks.wholeFrom());
    }
}
