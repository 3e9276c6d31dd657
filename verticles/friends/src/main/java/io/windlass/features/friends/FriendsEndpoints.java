package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Pair;
import io.windlass.features.friends.state.Precision;
import io.windlass.features.friends.state.UserId;
import io.windlass.features.friends.state.UserProfile;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;

/** The endpoints for users and friendships. */
final class FriendsEndpoints {
    static final String SAME_USER = "same-user";

    static final Preconditions CONDITIONS = new Preconditions(FriendsFeature.NAME, 0x040E);

    private static final String USER = "/v1/users/{user_id}";
    private static final String FRIEND = USER + "/friends/{friend_id}";

    static final List<Endpoint<Friends>> ALL = List.of(
            CONDITIONS.guard(RecordEndpoint.put(401, USER, Endpoint.Scope.WRITE, "Creates or replaces a user's profile")
                    .submits(
                            UserProfile.class,
                            UserProfile.class,
                            (profile, request) -> Read.good(PutUser.of(profile, request)),
                            Answer.Success.DONE,
                            Answer.Success.CREATED)),
            ListUsers.ENDPOINT,
            CountUsers.endpoint(),
            RecordEndpoint.get(402, USER, Endpoint.Scope.READ, "Reads a user's profile")
                    .reads(FindUser.class, RecordEndpoint.result(UserProfile.class), FindUser::asking),
            CONDITIONS.guard(withTerms(
                    RecordEndpoint.put(
                            403,
                            FRIEND,
                            Endpoint.Scope.WRITE,
                            "Creates a friendship, or changes the user's precision and expiry"),
                    Relate.Move.PUT,
                    Answer.Success.DONE,
                    Answer.Success.CREATED)),
            step(417, Relate.Move.INVITE, "Invites another user"),
            step(421, Relate.Move.ACCEPT, "Accepts an invitation"),
            step(425, Relate.Move.DECLINE, "Declines an invitation"),
            step(429, Relate.Move.SHARE, "Changes the user's precision and expiry, and nothing else"),
            step(433, Relate.Move.BLOCK, "Blocks another user"),
            step(437, Relate.Move.UNBLOCK, "Lifts the user's block"),
            RecordEndpoint.delete(404, FRIEND, Endpoint.Scope.WRITE, "Ends a friendship")
                    .serves(
                            FindFriend.class,
                            form -> new Verb.Submit<Friends>(
                                    RecordEndpoint.result(FindFriend.class),
                                    request -> form.read(request).intent(Unfriend.RemoveFriend::new))),
            RecordEndpoint.get(410, USER + "/friends", Endpoint.Scope.READ, "Lists a user's friendships")
                    .reads(
                            ListFriends.class,
                            RecordEndpoint.result(ListFriends.Page.class),
                            (list, request) -> Read.good(list.plan())),
            Preconditions.withIfMatch(RecordEndpoint.delete(
                            411, USER, Endpoint.Scope.WRITE, "Deletes a user's profile, friendships and locations")
                    .runs(
                            UserId.class,
                            RecordEndpoint.result(UserDeletion.Deleted.class),
                            Answer.Success.DONE,
                            (user, request) -> UserDeletion.of(user, request))),
            RecordEndpoint.get(412, FRIEND, Endpoint.Scope.READ, "Reads a user's side of a friendship")
                    .asks(FindFriend.class, FriendDocument.class));

    private FriendsEndpoints() {}

    /** The two users of a friendship, and its terms. */
    record FriendRequest(
            FindFriend users,

            @Property("The precision with which the friend sees the user's location.")
            Optional<Precision> precision,

            @Property(
                    value = "The time when the user stops sharing; null for never.",
                    example = "2027-03-01T00:00:00.000000000Z")
            Optional<Long> expiresAtNanos) {}

    /** Reads one friendship of a user. */
    record FindFriend(
            UserId user,
            @Property(value = "The friend.", example = "u2") String friendId) implements Question<Friends> {
        @Override
        public Finding<Friends> ask(Friends committed, Moment now) {
            return Finding.found(
                    FriendDocument.of(committed, pair(), user.userId()).ifKnown(), FriendsRejection.NOT_FRIENDS);
        }

        private Pair pair() {
            return Pair.of(user.tenant(), user.userId(), friendId);
        }

        /** Routes the command that is made of the pair, and of whether the user is its first. */
        Read<Verb.Intent<Friends>> intent(BiFunction<Pair, Boolean, FriendsCommand> command) {
            return user.userId().equals(friendId)
                    ? Read.bad(SAME_USER, "friend_id", "user_id and friend_id must be different users")
                    : Read.good(new Verb.Intent<>(
                            pair().toFirst(),
                            command.apply(pair(), pair().second().equals(friendId))));
        }
    }

    private static Endpoint<Friends> step(int number, Relate.Move move, String summary) {
        RecordEndpoint route = RecordEndpoint.post(
                number, FRIEND + "/" + move.name().toLowerCase(Locale.ROOT), Endpoint.Scope.WRITE, summary);
        return move.hasTerms()
                ? withTerms(route, move, Answer.Success.DONE)
                : route.serves(
                        FindFriend.class,
                        form -> new Verb.Submit<>(
                                RecordEndpoint.result(FriendDocument.FriendState.class),
                                request -> form.read(request)
                                        .intent((pair, isByFirst) -> Relate.of(move, pair, isByFirst))));
    }

    private static Endpoint<Friends> withTerms(RecordEndpoint route, Relate.Move move, Answer.Success... successes) {
        Result result = new Result(RecordEndpoint.result(FriendDocument.class).members().stream()
                .filter(member -> move != Relate.Move.ACCEPT || !member.name().equals("invited_by"))
                .toList());
        return route.serves(
                FriendRequest.class,
                form -> new Verb.Submit<>(
                        result,
                        List.of(successes),
                        request -> relate(move, form.read(request), request, !form.names(request, "expires_at"))));
    }

    private static Read<Verb.Intent<Friends>> relate(
            Relate.Move move, FriendRequest read, Request request, boolean keepsEnd) {
        // The PUT of a key speaks for both users; a token is in the hands of one of them.
        boolean isForBoth = move == Relate.Move.PUT && request.principal().kind() != Principal.Kind.TOKEN;
        return read.users.intent((pair, isByFirst) -> {
            Share terms = new Share(
                    new Befriend(pair, isByFirst, read.precision, read.expiresAtNanos.orElse(Long.MAX_VALUE)),
                    keepsEnd,
                    isForBoth);
            return new Relate(move, terms);
        });
    }
}
