package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.UserId;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Shapes;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.signal.Conversation;
import io.windlass.kernel.signal.LiveClient;
import io.windlass.kernel.signal.SignalDesk;
import io.windlass.kernel.spi.locations.Trails;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The endpoints for locations and nearby friends. */
final class LocationEndpoints {
    private static final String LOCATIONS_OF_USER = "/v1/users/{user_id}/locations";

    /** The default radius of five miles, in thousandths of a mile. */
    private static final long USUAL_MILES = 5_000;

    private static final Result.Member OP = Result.Member.of("op", Shapes.text("moved"));
    private static final List<Result.Member> FRIEND = List.of(
            Result.Member.of("user", Shapes.text("u2")),
            Result.Member.of("latitude", number(-90, 90, "37.5")),
            Result.Member.of("longitude", number(-180, 180, "127.1")),
            Result.Member.of("updated_at", Shapes.time()),
            Result.Member.of(FriendMessages.DISTANCE, number(0, 20_100_000, "812.4")));
    private static final Result.Member FRIENDS = Result.Member.of("friends", Shapes.list(new Result(FRIEND)));

    /** The page size of the history; enough for a day at typical update rates. */
    private static final int POINTS_MAX = 10_000;

    /** Holds the most locations that a request may have, with long ids and indentation. */
    private static final int REPORTS_BYTES_MAX = 1 << 20;

    private LocationEndpoints() {}

    /**
     * Returns all location endpoints.
     *
     * @param trails the store of location history
     */
    static List<Endpoint<Friends>> all(Trails trails) {
        return List.of(live(), report(), nearby(), history(trails), erase());
    }

    private static Result.Shape number(int min, int max, String example) {
        return new Result.Value(new Scaled(7, min, max), example);
    }

    private static Endpoint<Friends> live() {
        List<Result.Member> moved = new ArrayList<>(List.of(OP));
        moved.addAll(FRIEND);
        Result left = Result.of(
                Result.Member.of("op", Shapes.text("left")),
                Result.Member.of("user", Shapes.text("u2")),
                Result.Member.of("reason", Shapes.words(List.of("far", "inactive", "ghost"))));
        return new Endpoint<>(
                405,
                Endpoint.Method.GET,
                "/v1/friends/live",
                Endpoint.Scope.READ,
                "Streams the locations of nearby friends and accepts the user's own",
                List.of(FriendsFields.WHO, FriendsFields.MILES),
                Optional.empty(),
                new Verb.Converse<>(
                        List.of(
                                Result.of(Result.Member.of("op", Shapes.text("snapshot")), FRIENDS),
                                new Result(moved),
                                left,
                                invitation("invited"),
                                invitation("accepted")),
                        LocationEndpoints::open));
    }

    private static Result invitation(String op) {
        return Result.of(Result.Member.of("op", Shapes.text(op)), Result.Member.of("user", Shapes.text("u2")));
    }

    private static Conversation open(SignalDesk desk, Request request, LiveClient client) {
        LiveDesk live = (LiveDesk) desk;
        String user = request.get(FriendsFields.WHO);
        LiveSession session = live.open(request.tenant(), user, metres(request), client);
        live.watchInvitations(session);
        return new LiveConversation(
                live, session, request.principal().may(FriendsFeature.NAME, Endpoint.Scope.WRITE, user));
    }

    private static double metres(Request request) {
        return FriendsFields.metres(request.find(FriendsFields.MILES).orElse(USUAL_MILES));
    }

    private static Endpoint<Friends> report() {
        return new Endpoint<Friends>(
                        406,
                        Endpoint.Method.POST,
                        "/v1/locations",
                        Endpoint.Scope.WRITE,
                        "Reports the locations of users",
                        List.of(LocationReport.LOCATIONS),
                        Optional.empty(),
                        new Verb.AtDesk<>(
                                Result.of(Result.Member.of("accepted", Shapes.whole(0, 1))), LocationEndpoints::report))
                .withBody(REPORTS_BYTES_MAX);
    }

    private static void report(SignalDesk desk, Request request, long nowNanos, Consumer<Answer> onAnswer) {
        ((LiveDesk) desk).report(request.tenant(), request.get(LocationReport.LOCATIONS), nowNanos, onAnswer);
    }

    private record HistoryRequest(
            UserId user,
            @Property(example = "2026-11-22T09:00:00Z") Optional<Long> fromNanos,
            @Property(example = "2026-11-23T09:00:00Z") Optional<Long> toNanos) {

        Verb.Inquiry<Friends> inquiry(Trails trails) {
            return new Verb.Inquiry<>(
                    user.route(),
                    new LocationHistory(
                            user, fromNanos.orElse(0L), toNanos.orElse(Long.MAX_VALUE), POINTS_MAX, trails));
        }
    }

    private static Endpoint<Friends> history(Trails trails) {
        return RecordEndpoint.get(408, LOCATIONS_OF_USER, Endpoint.Scope.READ, "Reads a user's location history")
                .reads(
                        HistoryRequest.class,
                        LocationHistory.RESULT,
                        (asked, request) -> Read.good(asked.inquiry(trails)));
    }

    private static Endpoint<Friends> erase() {
        return RecordEndpoint.delete(409, LOCATIONS_OF_USER, Endpoint.Scope.WRITE, "Deletes a user's location history")
                .submits(
                        EraseLocations.class,
                        RecordEndpoint.result(UserId.class),
                        (erase, request) -> Read.good(erase.intent()));
    }

    private static Endpoint<Friends> nearby() {
        Field<String> user = FriendsFields.USER_ID;
        return new Endpoint<>(
                407,
                Endpoint.Method.GET,
                "/v1/users/{user_id}/friends/nearby",
                Endpoint.Scope.READ,
                "Lists a user's nearby friends",
                List.of(user, FriendsFields.MILES),
                Optional.empty(),
                new Verb.AtDesk<>(
                        Result.of(FRIENDS),
                        (desk, request, nowNanos, onAnswer) -> ((LiveDesk) desk)
                                .ask(request.tenant(), request.get(user), metres(request), nowNanos, onAnswer),
                        Optional.of(Answer.rejected(FriendsRejection.LOCATION_UNKNOWN))));
    }
}
