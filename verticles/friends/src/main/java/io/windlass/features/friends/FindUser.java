package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Pair;
import io.windlass.features.friends.state.UserId;
import io.windlass.features.friends.state.UserProfile;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** Reads a user's profile. Another end user gets at most the name. */
record FindUser(UserId id) implements Question<Friends> {
    private static final Malformed NO_FRIEND = new Malformed(
            Malformed.FORBIDDEN,
            "user_id",
            "a token reads only its user, the user's friends, and those who invite the user");

    @Override
    public Finding<Friends> ask(Friends committed, Moment now) {
        return Finding.found(committed.user(id), FriendsRejection.USER_NOT_FOUND);
    }

    Read<? extends Verb.Asking<Friends>> asking(Request request) {
        String reader = request.principal().user().orElse(id.userId());
        if (reader.equals(id.userId())) {
            return Read.good(new Verb.Inquiry<>(id.route(), this));
        }
        return Read.good(nameFor(reader));
    }

    /** Asks the partition that decides the friendship, so that a block holds at once. */
    private Plan<Friends> nameFor(String reader) {
        Pair pair = Pair.of(id.tenant(), reader, id.userId());
        return partitions -> Plan.read(pair.toFirst(), new ShowsName(pair, reader))
                .then(isShown -> isShown
                        ? Plan.read(id.route(), new FindNames(List.of(id)))
                        : Plan.<Friends, List<UserProfile>>refuse(NO_FRIEND))
                .map(found ->
                        found.isEmpty() ? Answer.rejected(FriendsRejection.USER_NOT_FOUND) : Answer.done(found.get(0)));
    }

    private record ShowsName(Pair pair, String reader) implements RowLookup<Friends, Boolean> {
        @Override
        public Boolean read(Friends committed, Moment now) {
            return FriendDocument.of(committed, pair, reader).showsName();
        }
    }

    /** Finds profiles without their metadata, which is private. */
    record FindNames(List<UserId> users) implements RowLookup<Friends, List<UserProfile>> {
        @Override
        public List<UserProfile> read(Friends committed, Moment now) {
            return users.stream()
                    .flatMap(user -> committed.user(user).stream())
                    .map(profile -> new UserProfile(profile.id(), profile.name(), List.of()))
                    .toList();
        }
    }
}
