package io.windlass.features.users;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.UserRoutes;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Shapes;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.EndUser;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.UserSettings;
import io.windlass.kernel.record.UserTable;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The endpoints of a user's record, export and erasure. */
final class UserEndpoints {
    static final Route HOME = Route.lowest(Principal.OWNER);
    private static final Result ACCESS = RecordEndpoint.result(UserCommand.UserAccess.class);
    private static final Result PART = Result.of(
            Result.Member.of("source", Shapes.text("GET /v1/users/u1/friends"))
                    .described("The route that has given the data."),
            Result.Member.of("data", Shapes.members("{}")).described("A page of that route."),
            Result.Member.of("next_part", Shapes.text("1.")).orNull().described("The next part; null after the last."));

    static final List<Endpoint<Users>> ALL = List.of(
            RecordEndpoint.get(
                            1_301,
                            EndUser.PATH + "/access",
                            Endpoint.Scope.READ,
                            "Reads a user's last sign-out and rate")
                    .<Users, EndUser>reads(
                            EndUser.class, UserCommand.UserAccess.class, (user, request) -> partitions -> show(user)),
            RecordEndpoint.post(
                            1_305,
                            EndUser.PATH + "/sign-out",
                            Endpoint.Scope.WRITE,
                            "Ends all tokens and JWTs of a user")
                    .runs(
                            EndUser.class,
                            ACCESS,
                            Answer.Success.DONE,
                            (user, request) -> Read.good(signOut(user, request))),
            RecordEndpoint.post(1_309, EndUser.PATH + "/rate", Endpoint.Scope.OPERATE, "Sets a user's rate limit")
                    .runs(
                            NewRate.class,
                            ACCESS,
                            Answer.Success.DONE,
                            (wish, request) -> Read.good(
                                    change(wish.user, new UserCommand.SetUserRate(key(wish.user), wish.rate)))),
            RecordEndpoint.get(
                            1_313,
                            EndUser.PATH + "/export",
                            Endpoint.Scope.READ,
                            "Exports a user's data of all systems")
                    .serves(
                            Export.class,
                            form -> new Verb.Ask<>(
                                    PART,
                                    request -> Read.good(form.read(request).plan(request)))),
            RecordEndpoint.post(1_317, EndUser.PATH + "/erase", Endpoint.Scope.OPERATE, "Erases a user in all systems")
                    .runs(
                            EndUser.class,
                            RecordEndpoint.result(Erased.class),
                            Answer.Success.DONE,
                            UserEndpoints::erase));

    private UserEndpoints() {}

    record NewRate(
            EndUser user,

            @Property(value = "Requests a second; 0 for http.rate.", example = "20", max = 1_000_000)
            int rate) {}

    /** The answer to an erasure, joined from those of all systems. */
    record Erased(
            EndUser user,

            @Property(value = "The leaderboards from which this request has removed the user.", example = "chess")
            List<String> changedLeaderboards,

            @Property(
                    value = "The leaderboards that keep a member with this id, which may be no user.",
                    example = "guilds")
            List<String> skippedLeaderboards)
            implements RecordDocument {}

    /** A part is the index of a route, a dot, and the cursor of that route. */
    record Export(
            EndUser user,

            @Property(
                    value = "The next_part of the previous answer.",
                    example = "1.u2",
                    max = 2_048,
                    pattern = "^[0-9]{1,2}[.].*$")
            Optional<String> part) {
        Plan<Users> plan(Request request) {
            String[] words = part.orElse("0.").split("[.]", 2);
            return partitions -> read(
                    request, Integer.parseInt(words[0]), Optional.of(words[1]).filter(text -> !text.isEmpty()));
        }

        private Plan.Step<Users, Answer> read(Request request, int index, Optional<String> cursor) {
            UserRoutes routes = request.routes();
            List<String> reads =
                    routes.all().stream().filter(UserEndpoints::isRead).toList();
            if (index >= reads.size()) {
                return Plan.done(answer("", out -> {}, Optional.empty()));
            }
            Optional<String> following = Optional.of((index + 1) + ".").filter(any -> index + 1 < reads.size());
            return routes.<Users>find(request.principal(), reads.get(index), user.userId(), cursor)
                    .then(page -> page.isEmpty()
                            ? read(request, index + 1, Optional.empty())
                            : Plan.done(answer(
                                    reads.get(index),
                                    page.get().document(),
                                    page.get()
                                            .next()
                                            .map(next -> index + "." + next)
                                            .or(() -> following))));
        }

        private Answer answer(String route, Document data, Optional<String> next) {
            return Answer.done(out -> {
                out.text("source", route.replace("{}", user.userId()));
                out.object("data", data);
                next.ifPresentOrElse(text -> out.text("next_part", text), () -> out.absent("next_part"));
            });
        }
    }

    private record FindRecord(Users.UserKey user) implements RowLookup<Users, UserTable.User> {
        @Override
        public UserTable.User read(Users committed, Moment now) {
            return committed.get(user);
        }
    }

    private static boolean isRead(String route) {
        return route.startsWith("GET ");
    }

    private static Users.UserKey key(EndUser user) {
        return Users.UserKey.of(user.tenant(), user.userId());
    }

    private static Plan.Step<Users, Answer> show(EndUser user) {
        return Plan.read(HOME, new FindRecord(key(user))).map(UserCommand.UserAccess::of);
    }

    /** The read makes the change known to this node's ports before the answer. */
    private static Plan<Users> change(EndUser user, UserCommand command) {
        return partitions -> Plan.submit(HOME, command).then(() -> show(user));
    }

    private static Plan<Users> endTokens(EndUser user, Request request) {
        long nowMillis = Math.max(request.timeNanos(), request.systemNanos()) / Users.NANOS_PER_MILLI;
        long aheadMillis =
                request.routes().issuedAheadMillis(user.tenant(), user.userId()).orElse(0L);
        return change(user, new UserCommand.SignOutAhead(key(user), Math.max(nowMillis, aheadMillis)));
    }

    private static Plan<Users> signOut(EndUser user, Request request) {
        return partitions -> endTokens(user, request)
                .begin(partitions)
                .then(answer -> request.routes().afterSignOut(request.principal(), answer));
    }

    /** Erases after a sign-out, so that no device adds data meanwhile. Only a key resets the rate. */
    private static Read<Plan<Users>> erase(EndUser user, Request request) {
        Optional<Malformed> refusal = UserSettings.refusalToErase(request);
        if (refusal.isPresent()) {
            return new Read.Bad<>(refusal.get());
        }
        boolean isByUser = request.principal().user().isPresent();
        List<UserRoutes.Body> bodies = new ArrayList<>();
        return Read.good(partitions -> (isByUser
                        ? eraseWhileSignedIn(user, request, bodies)
                        : Plan.<Users, Answer>done(Plan.OK))
                .then(() -> endTokens(user, request).begin(partitions))
                .then(() -> eraseEverywhere(user, request, bodies))
                .then(() ->
                        isByUser ? Plan.done(Plan.OK) : Plan.submit(HOME, new UserCommand.SetUserRate(key(user), 0)))
                .then(() -> request.routes()
                        .afterSignOut(
                                request.principal(),
                                Answer.done(new Erased(
                                        user,
                                        leaderboards(bodies, "changed_leaderboards", request.principal()),
                                        leaderboards(bodies, "skipped_leaderboards", request.principal()))))));
    }

    /** Joins a list of all answers. A token hears only of leaderboards for which it has the grant. */
    private static List<String> leaderboards(List<UserRoutes.Body> bodies, String member, Principal caller) {
        return bodies.stream()
                .flatMap(body -> ((List<?>) body.members().getOrDefault(member, List.of())).stream())
                .map(String.class::cast)
                .filter(id -> caller.user().isEmpty() || caller.may("leaderboards", Endpoint.Scope.READ, id))
                .distinct()
                .sorted()
                .toList();
    }

    /** Stops at the first refusal, since the user needs the token to repeat it. */
    private static Plan.Step<Users, Answer> eraseWhileSignedIn(
            EndUser user, Request request, List<UserRoutes.Body> bodies) {
        List<String> routes = erasures(request).stream()
                .filter(route -> !route.equals(UserRoutes.SIGN_OUT))
                .sorted(Comparator.comparing(UserRoutes.DELETION::equals))
                .toList();
        return Plan.each(routes, route -> call(route, user, request).map(bodies::add))
                .map(all -> Plan.OK);
    }

    private static List<String> erasures(Request request) {
        return request.routes().all().stream().filter(route -> !isRead(route)).toList();
    }

    /** A system that refuses does not stop the others. */
    private static Plan.Step<Users, Answer> eraseEverywhere(
            EndUser user, Request request, List<UserRoutes.Body> bodies) {
        return Plan.each(
                        erasures(request),
                        route -> call(route, user, request)
                                .map(bodies::add)
                                .then(body -> Plan.done(Optional.<Answer>empty()), why -> Plan.done(Optional.of(why))))
                .map(refusals ->
                        refusals.stream().flatMap(Optional::stream).findFirst().orElse(Plan.OK));
    }

    /** Systems erase less for a token. The routes that sign out would make one wait for the next second. */
    private static Plan.Step<Users, UserRoutes.Body> call(String route, EndUser user, Request request) {
        boolean signsOut = route.equals(UserRoutes.DELETION) || route.equals(UserRoutes.SIGN_OUT);
        Principal.Kind kind =
                request.principal().user().isEmpty() || signsOut ? Principal.Kind.NODE : Principal.Kind.TOKEN;
        return request.routes().call(Principal.unrestricted(kind, user.tenant()), route, user.userId());
    }
}
