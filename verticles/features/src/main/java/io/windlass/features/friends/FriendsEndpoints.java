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
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The endpoints for users and friendships. */
final class FriendsEndpoints {
    static final String SAME_USER = "same-user";

    static final Preconditions CONDITIONS = new Preconditions(FriendsFeature.NAME, 0x040E);

    private static final String USER = "/v1/users/{user_id}";
    private static final String FRIEND = USER + "/friends/{friend_id}";
    private static final Result PROFILE = Result.of(
            Result.Member.of(FriendsFields.USER_ID),
            Result.Member.of(FriendsFields.PROFILE_NAME).orNull(),
            Result.Member.of(FriendsFields.METADATA));

    static final List<Endpoint<Friends>> ALL = List.of(
            CONDITIONS.guard(putUser()),
            ListUsers.endpoint(PROFILE),
            findUser(),
            befriend(),
            unfriend(),
            RecordEndpoint.get(410, USER + "/friends", Endpoint.Scope.READ, "Lists a user's friendships")
                    .asks(ListFriends.class, ListFriends.Page.class),
            Preconditions.withIfMatch(RecordEndpoint.delete(
                            411, USER, Endpoint.Scope.WRITE, "Deletes a user's profile, friendships and locations")
                    .runs(
                            UserId.class,
                            RecordEndpoint.result(UserDeletion.Deleted.class),
                            Answer.Success.DONE,
                            (user, request) ->
                                    Read.good(new UserDeletion(user, request.find(Preconditions.IF_MATCH))))),
            RecordEndpoint.get(412, FRIEND, Endpoint.Scope.READ, "Reads a user's side of a friendship")
                    .asks(FindFriend.class, FriendDocument.class));

    private FriendsEndpoints() {}

    /** The two users of a friendship, and its terms. */
    record FriendRequest(
            @Tenant int tenant,
            @Property(value = "The user.", example = "u1") String userId,
            @Property(value = "The friend.", example = "u2") String friendId,

            @Property("The precision with which the friend sees the user's location.")
            Optional<Precision> precision,

            @Property(
                    value = "The time when the user stops sharing; null for never.",
                    example = "2027-03-01T00:00:00.000000000Z")
            Optional<Long> expiresAtNanos) {}

    /** Reads a user's profile. */
    record FindUser(UserId id) implements Question<Friends> {
        @Override
        public Finding<Friends> ask(Friends committed, Moment now) {
            return Finding.found(committed.user(id), FriendsRejection.USER_NOT_FOUND);
        }
    }

    /** Reads one friendship of a user. */
    record FindFriend(
            UserId user,
            @Property(value = "The friend.", example = "u2") String friendId) implements Question<Friends> {
        @Override
        public Finding<Friends> ask(Friends committed, Moment now) {
            return Finding.found(
                    committed
                            .graph()
                            .find(user.key(), new UserId(user.tenant(), friendId).key())
                            .map(shown -> ListFriends.document(user, shown, friendId)),
                    FriendsRejection.NOT_FRIENDS);
        }
    }

    static UserId user(Request request) {
        return new UserId(request.tenant(), request.get(FriendsFields.USER_ID));
    }

    static Route route(Request request) {
        return Route.of(request.tenant(), request.get(FriendsFields.USER_ID));
    }

    private static Endpoint<Friends> putUser() {
        return new Endpoint<>(
                401,
                Endpoint.Method.PUT,
                USER,
                Endpoint.Scope.WRITE,
                "Creates or replaces a user's profile",
                List.of(FriendsFields.USER_ID, FriendsFields.PROFILE_NAME, FriendsFields.METADATA),
                Optional.empty(),
                new Verb.Submit<>(
                        PROFILE,
                        List.of(Answer.Success.DONE, Answer.Success.CREATED),
                        request -> Read.good(new Verb.Intent<>(route(request), new PutUser(profile(request))))));
    }

    private static UserProfile profile(Request request) {
        return new UserProfile(
                user(request),
                request.find(FriendsFields.PROFILE_NAME),
                UserProfile.texts(request.find(FriendsFields.METADATA).orElse(Map.of())));
    }

    private static Endpoint<Friends> findUser() {
        return new Endpoint<>(
                402,
                Endpoint.Method.GET,
                USER,
                Endpoint.Scope.READ,
                "Reads a user's profile",
                List.of(FriendsFields.USER_ID),
                Optional.empty(),
                new Verb.Ask<>(
                        PROFILE,
                        request -> Read.good(new Verb.Inquiry<>(route(request), new FindUser(user(request))))));
    }

    private static Endpoint<Friends> befriend() {
        return RecordEndpoint.put(
                        403,
                        FRIEND,
                        Endpoint.Scope.WRITE,
                        "Creates a friendship, or changes the user's precision and expiry")
                .serves(
                        FriendRequest.class,
                        form -> new Verb.Submit<>(
                                RecordEndpoint.result(FriendDocument.class),
                                List.of(Answer.Success.DONE, Answer.Success.CREATED),
                                request -> {
                                    FriendRequest read = form.read(request);
                                    return pair(read.tenant(), read.userId(), read.friendId())
                                            .then(pair -> Read.good(
                                                    befriend(pair, read, request, !form.names(request, "expires_at"))));
                                }));
    }

    private static Verb.Intent<Friends> befriend(Pair pair, FriendRequest read, Request request, boolean keepsEnd) {
        boolean isByFirst = read.userId().equals(pair.first());
        long endNanos = read.expiresAtNanos().orElse(Long.MAX_VALUE);
        Befriend wish = new Befriend(pair, isByFirst, read.precision(), endNanos);
        // A key speaks for both users; a token is in the hands of one of them.
        boolean isByKey = request.principal().kind() != Principal.Kind.TOKEN;
        return new Verb.Intent<>(pair.toFirst(), new Share(wish, keepsEnd, isByKey));
    }

    private static Endpoint<Friends> unfriend() {
        Field<String> user = FriendsFields.USER_ID;
        Field<String> friend = FriendsFields.FRIEND_ID;
        return new Endpoint<>(
                404,
                Endpoint.Method.DELETE,
                FRIEND,
                Endpoint.Scope.WRITE,
                "Ends a friendship",
                List.of(user, friend),
                Optional.empty(),
                new Verb.Submit<>(Result.of(Result.Member.of(user), Result.Member.of(friend)), request -> {
                    String by = request.get(user);
                    return pair(request.tenant(), by, request.get(friend)).then(pair -> Read.good(unfriend(pair, by)));
                }));
    }

    private static Verb.Intent<Friends> unfriend(Pair pair, String by) {
        return new Verb.Intent<>(pair.toFirst(), new Unfriend(pair, by.equals(pair.first())));
    }

    private static Read<Pair> pair(int tenant, String user, String friend) {
        return user.equals(friend)
                ? Read.bad(SAME_USER, FriendsFields.FRIEND_ID.name(), "user_id and friend_id must be different users")
                : Read.good(Pair.of(tenant, user, friend));
    }
}
