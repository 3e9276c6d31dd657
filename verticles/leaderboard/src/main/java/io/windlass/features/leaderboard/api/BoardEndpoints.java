package io.windlass.features.leaderboard.api;

import io.windlass.features.leaderboard.api.BoardRequests.Board;
import io.windlass.features.leaderboard.api.BoardRequests.NewSettings;
import io.windlass.features.leaderboard.api.BoardRequests.SeasonOfBoard;
import io.windlass.features.leaderboard.api.BoardRequests.UserOfBoard;
import io.windlass.features.leaderboard.core.BoardAnswers;
import io.windlass.features.leaderboard.core.BoardCommand;
import io.windlass.features.leaderboard.core.KeyHomes;
import io.windlass.features.leaderboard.core.LeaderboardCommand;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.OptionsCommand;
import io.windlass.features.leaderboard.core.PlayerCommand;
import io.windlass.features.leaderboard.core.Ranges;
import io.windlass.features.leaderboard.core.SpreadNames;
import io.windlass.features.leaderboard.keyrules.KeyCommand;
import io.windlass.features.leaderboard.keyrules.KeyEvent;
import io.windlass.features.leaderboard.keyrules.PublishScores;
import io.windlass.features.leaderboard.keyrules.StagingCommand;
import io.windlass.features.leaderboard.resp.RunBatch;
import io.windlass.features.leaderboard.revocation.RevokeScores;
import io.windlass.features.leaderboard.season.Cron;
import io.windlass.features.leaderboard.spread.SpreadWrites;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.ListSearch;
import io.windlass.kernel.endpoint.ListTotals;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.RecordRequest;
import io.windlass.kernel.record.UserSettings;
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
    private static final String SETTINGS = LeaderboardEndpoints.PATH + "/settings";

    public static final List<Endpoint<Leaderboards>> ALL = List.of(
            ListTotals.of(ListSearch.of(
                    RecordEndpoint.get(213, "/v1/leaderboards", Endpoint.Scope.READ, "Lists the leaderboards")
                            .reads(
                                    BoardList.class,
                                    LeaderboardResults.LEADERBOARDS,
                                    (list, request) -> Read.good(list.plan(request))),
                    "id")),
            RecordEndpoint.get(214, SETTINGS, Endpoint.Scope.READ, "Reads the settings of a leaderboard")
                    .reads(Board.class, LeaderboardResults.LEADERBOARD, BoardEndpoints::settings),
            CONDITIONS.guard(RecordEndpoint.put(
                            215, SETTINGS, Endpoint.Scope.OPERATE, "Changes the settings of a leaderboard")
                    .serves(
                            NewSettings.class,
                            form -> new Verb.Submit<>(
                                    LeaderboardResults.LEADERBOARD, request -> change(form, request)))),
            RecordEndpoint.delete(
                            216,
                            LeaderboardEndpoints.PATH,
                            Endpoint.Scope.OPERATE,
                            "Deletes a leaderboard with all its seasons")
                    .submits(Board.class, RecordEndpoint.result(Board.class), BoardEndpoints::delete),
            RecordEndpoint.delete(
                            217,
                            LeaderboardEndpoints.PATH + "/users/{user}",
                            Endpoint.Scope.OPERATE,
                            "Removes a user from a season")
                    .submits(UserOfBoard.class, LeaderboardResults.REMOVED, BoardEndpoints::remove),
            RecordEndpoint.post(
                            218,
                            LeaderboardEndpoints.PATH + "/seasons/{season}/end",
                            Endpoint.Scope.OPERATE,
                            "Ends a season now and begins the next")
                    .submits(SeasonOfBoard.class, RecordEndpoint.result(BoardAnswers.Ended.class), BoardEndpoints::end),
            RecordEndpoint.delete(
                            220,
                            LeaderboardEndpoints.PATH + "/seasons/{season}",
                            Endpoint.Scope.OPERATE,
                            "Deletes a past season with its scores")
                    .submits(
                            SeasonOfBoard.class,
                            RecordEndpoint.result(BoardAnswers.DeletedSeason.class),
                            BoardEndpoints::deleteSeason));

    private BoardEndpoints() {}

    /** The commands of leaderboards, and the one that gives them a precondition. */
    public static List<MessageType<Command<Leaderboards>>> commands() {
        List<MessageType<Command<Leaderboards>>> own = MessageTypes.of(
                LeaderboardCommand.class,
                RevokeScores.class,
                KeyCommand.class,
                RunBatch.class,
                StagingCommand.class,
                PublishScores.class,
                TagHandles.class);
        return Stream.concat(own.stream(), Stream.of(CONDITIONS.command(own), Ranges.CHANNELS.<Leaderboards>command()))
                .toList();
    }

    public static List<MessageType<Event<Leaderboards>>> events() {
        return Stream.of(
                        KeyEvent.allTypes(),
                        MessageTypes.<Event<Leaderboards>>of(TagHandles.HandlesTagged.class),
                        List.of(Ranges.CHANNELS.<Leaderboards>event()))
                .flatMap(List::stream)
                .toList();
    }

    /** Reads the partition that decides changes, so that the entity tags are the same. */
    private static Read<Verb.Inquiry<Leaderboards>> settings(Board board, Request request) {
        int tenant = board.tenant();
        String id = board.id();
        Question<Leaderboards> question = (state, now) -> BoardAnswers.readAs(
                request,
                state,
                Optional.empty(),
                row -> new Finding.Found<>(Answer.done(BoardAnswers.Settings.of(state, row))));
        return Read.good(
                SpreadNames.has(request)
                        ? new Verb.Inquiry<>(Route.lowest(tenant), question)
                        : new KeyHomes(request).inquiry(tenant, id, question));
    }

    /** A member that is null goes back to its default. */
    private static Read<Verb.Intent<Leaderboards>> change(RecordRequest<NewSettings> form, Request request) {
        NewSettings wanted = form.read(request);
        Board board = wanted.board();
        var change = new BoardCommand.ChangeLeaderboard(
                board.tenant(),
                board.id(),
                board.spread(request),
                wanted.operator(),
                wanted.tie(),
                Optional.of(wanted.reset().orElse("")).filter(any -> form.names(request, "reset")),
                Optional.of(wanted.timeZone().orElse(Cron.UTC)).filter(any -> form.names(request, "time_zone")));
        var whole = new OptionsCommand.ChangeSettings(
                change,
                Optional.of(wanted.graceSeconds().orElse(0)).filter(any -> form.names(request, "grace_seconds")),
                wanted.marks().asStored(),
                form.names(request, "members_are_users"),
                form.names(request, "readable_by_tokens"));
        boolean isWhole = request.writes(UserSettings.FORMAT) || whole.marks().areSet();
        return intent(request, change, isWhole ? whole : whole.unmarked());
    }

    private static Read<Verb.Intent<Leaderboards>> delete(Board board, Request request) {
        return intent(request, new BoardCommand.DeleteLeaderboard(board.tenant(), board.id(), board.spread(request)));
    }

    private static Read<Verb.Intent<Leaderboards>> end(SeasonOfBoard asked, Request request) {
        Board board = asked.board();
        return intent(
                request, new BoardCommand.EndSeason(board.tenant(), board.id(), board.spread(request), asked.season()));
    }

    private static Read<Verb.Intent<Leaderboards>> deleteSeason(SeasonOfBoard asked, Request request) {
        Board board = asked.board();
        return intent(
                request,
                new BoardCommand.DeleteSeason(board.tenant(), board.id(), board.spread(request), asked.season()));
    }

    private static Read<Verb.Intent<Leaderboards>> remove(UserOfBoard asked, Request request) {
        return Read.good(SpreadWrites.intent(
                request,
                asked.user(),
                asked.season(),
                new PlayerCommand.RemovePlayer(asked.player(), asked.season(), SpreadNames.has(request))));
    }

    private static Read<Verb.Intent<Leaderboards>> intent(Request request, BoardCommand command) {
        return intent(request, command, command);
    }

    private static Read<Verb.Intent<Leaderboards>> intent(
            Request request, BoardCommand routed, Command<Leaderboards> command) {
        int tenant = routed.tenant();
        return Read.good(
                routed.spread() == 0
                        ? new KeyHomes(request).intent(tenant, routed.id(), command)
                        : new Verb.Intent<>(Route.shared(tenant), command));
    }
}
