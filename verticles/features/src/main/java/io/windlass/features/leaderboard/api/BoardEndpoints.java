package io.windlass.features.leaderboard.api;

import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.core.BoardAnswers;
import io.windlass.features.leaderboard.core.BoardCommand;
import io.windlass.features.leaderboard.core.LeaderboardCommand;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.OpenLeaderboard;
import io.windlass.features.leaderboard.core.PlayerCommand;
import io.windlass.features.leaderboard.core.Ranges;
import io.windlass.features.leaderboard.core.SpreadNames;
import io.windlass.features.leaderboard.keyrules.KeyCommand;
import io.windlass.features.leaderboard.keyrules.KeyEvent;
import io.windlass.features.leaderboard.resp.RunBatch;
import io.windlass.features.leaderboard.revocation.RevokeScores;
import io.windlass.features.leaderboard.spread.SpreadWrites;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The endpoints that list, change and delete leaderboards, remove players and end seasons. */
public final class BoardEndpoints {
    private static final Preconditions CONDITIONS = new Preconditions("leaderboard", 0x0216);

    /** The leaderboard's own path has its entries, which change with every score. */
    private static final String SETTINGS = "/settings";

    public static final List<Endpoint<Leaderboards>> ALL = List.of(
            RecordEndpoint.get(213, "/v1/leaderboards", Endpoint.Scope.READ, "Lists the leaderboards")
                    .serves(
                            BoardList.class,
                            form -> new Verb.Ask<>(
                                    LeaderboardResults.LEADERBOARDS,
                                    request -> Read.good(form.read(request).plan(request)))),
            LeaderboardEndpoints.route(
                    214,
                    Endpoint.Method.GET,
                    SETTINGS,
                    Endpoint.Scope.READ,
                    "Reads the settings of a leaderboard",
                    new Verb.Ask<>(LeaderboardResults.LEADERBOARD, BoardEndpoints::settings)),
            CONDITIONS.guard(LeaderboardEndpoints.route(
                    215,
                    Endpoint.Method.PUT,
                    SETTINGS,
                    Endpoint.Scope.OPERATE,
                    "Changes the settings of a leaderboard",
                    new Verb.Submit<>(LeaderboardResults.LEADERBOARD, BoardEndpoints::change),
                    LeaderboardFields.OPERATOR,
                    LeaderboardFields.TIE,
                    LeaderboardFields.RESET,
                    LeaderboardFields.TIME_ZONE)),
            LeaderboardEndpoints.route(
                    216,
                    Endpoint.Method.DELETE,
                    "",
                    Endpoint.Scope.OPERATE,
                    "Deletes a leaderboard with all its seasons",
                    new Verb.Submit<>(LeaderboardResults.DELETED, BoardEndpoints::delete)),
            LeaderboardEndpoints.route(
                    217,
                    Endpoint.Method.DELETE,
                    "/users/{user}",
                    Endpoint.Scope.OPERATE,
                    "Removes a user from a season",
                    new Verb.Submit<>(LeaderboardResults.REMOVED, BoardEndpoints::remove),
                    LeaderboardFields.USER_PATH,
                    LeaderboardFields.SEASON),
            LeaderboardEndpoints.route(
                    218,
                    Endpoint.Method.POST,
                    "/seasons/{season}/end",
                    Endpoint.Scope.OPERATE,
                    "Ends a season now and begins the next",
                    new Verb.Submit<>(LeaderboardResults.ENDED, BoardEndpoints::end),
                    LeaderboardFields.SEASON_PATH));

    private BoardEndpoints() {}

    /** The commands of leaderboards, and the one that gives them a precondition. */
    public static List<MessageType<Command<Leaderboards>>> commands() {
        List<MessageType<Command<Leaderboards>>> own =
                MessageTypes.of(LeaderboardCommand.class, RevokeScores.class, KeyCommand.class, RunBatch.class);
        return Stream.concat(own.stream(), Stream.of(CONDITIONS.command(own), Ranges.CHANNELS.<Leaderboards>command()))
                .toList();
    }

    public static List<MessageType<Event<Leaderboards>>> events() {
        return Stream.concat(KeyEvent.allTypes().stream(), Stream.of(Ranges.CHANNELS.<Leaderboards>event()))
                .toList();
    }

    /** Reads the partition that decides changes, so that the entity tags are the same. */
    private static Read<Verb.Inquiry<Leaderboards>> settings(Request request) {
        int tenant = request.tenant();
        String id = request.get(LeaderboardFields.ID);
        return Read.good(new Verb.Inquiry<>(
                SpreadNames.has(request) ? Route.lowest(tenant) : Route.of(tenant, id),
                (state, now) -> BoardAnswers.readSeason(
                        state,
                        BoardKeys.name(tenant, id),
                        Optional.empty(),
                        row -> new Finding.Found<>(Answer.done(BoardAnswers.Settings.of(state, row))))));
    }

    private static Read<Verb.Intent<Leaderboards>> change(Request request) {
        return intent(new BoardCommand.ChangeLeaderboard(
                request.tenant(),
                request.get(LeaderboardFields.ID),
                spread(request),
                request.find(LeaderboardFields.OPERATOR),
                request.find(LeaderboardFields.TIE),
                request.find(LeaderboardFields.RESET),
                request.find(LeaderboardFields.TIME_ZONE)));
    }

    private static Read<Verb.Intent<Leaderboards>> delete(Request request) {
        return intent(new BoardCommand.DeleteLeaderboard(
                request.tenant(), request.get(LeaderboardFields.ID), spread(request)));
    }

    private static Read<Verb.Intent<Leaderboards>> end(Request request) {
        return intent(new BoardCommand.EndSeason(
                request.tenant(),
                request.get(LeaderboardFields.ID),
                spread(request),
                request.get(LeaderboardFields.SEASON_PATH)));
    }

    private static Read<Verb.Intent<Leaderboards>> remove(Request request) {
        String user = request.get(LeaderboardFields.USER_PATH);
        Player player = Player.of(request.tenant(), request.get(LeaderboardFields.ID), user);
        return Read.good(SpreadWrites.intent(
                request,
                user,
                request.find(LeaderboardFields.SEASON),
                new PlayerCommand.RemovePlayer(
                        player, request.find(LeaderboardFields.SEASON), SpreadNames.has(request))));
    }

    private static long spread(Request request) {
        return SpreadNames.has(request) ? OpenLeaderboard.NEXT : 0;
    }

    private static Read<Verb.Intent<Leaderboards>> intent(BoardCommand command) {
        int tenant = command.tenant();
        return Read.good(new Verb.Intent<>(
                command.spread() == 0 ? Route.of(tenant, command.id()) : Route.shared(tenant), command));
    }
}
