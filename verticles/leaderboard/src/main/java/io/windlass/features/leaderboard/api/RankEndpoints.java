package io.windlass.features.leaderboard.api;

import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.core.BoardAnswers;
import io.windlass.features.leaderboard.core.DropEmptyKeys;
import io.windlass.features.leaderboard.core.KeyHomes;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.SpreadNames;
import io.windlass.features.leaderboard.spread.SpreadFollower;
import io.windlass.features.leaderboard.spread.SpreadRanks;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.record.UserSettings;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The endpoints that read leaderboards. */
public final class RankEndpoints {
    public static final List<Endpoint<Leaderboards>> ALL = List.of(
            LeaderboardEndpoints.route(
                    204,
                    Endpoint.Method.GET,
                    "",
                    Endpoint.Scope.READ,
                    "Lists the members of a leaderboard, best first",
                    ranks(LeaderboardResults.TOP, LocalRanks::top, OutsideRanks::top, SpreadRanks::top),
                    LeaderboardFields.LIMIT,
                    LeaderboardFields.CURSOR,
                    LeaderboardFields.SEASON),
            LeaderboardEndpoints.route(
                    205,
                    Endpoint.Method.GET,
                    "/users/{user}",
                    Endpoint.Scope.READ,
                    "Reads the rank of a user",
                    ranks(
                            LeaderboardResults.STANDING,
                            LocalRanks::standing,
                            OutsideRanks::standing,
                            SpreadRanks::standing),
                    LeaderboardFields.USER_PATH,
                    LeaderboardFields.SEASON),
            LeaderboardEndpoints.route(
                    206,
                    Endpoint.Method.GET,
                    "/users/{user}/around",
                    Endpoint.Scope.READ,
                    "Reads the neighbours of a user",
                    ranks(LeaderboardResults.ENTRIES, LocalRanks::around, OutsideRanks::around, SpreadRanks::around),
                    LeaderboardFields.USER_PATH,
                    LeaderboardFields.SIDE,
                    LeaderboardFields.SEASON),
            LeaderboardEndpoints.route(
                    207,
                    Endpoint.Method.GET,
                    "/view",
                    Endpoint.Scope.READ,
                    "Reads the top entries and the entries around a user",
                    ranks(LeaderboardResults.VIEW, LocalRanks::view, OutsideRanks::view, SpreadRanks::view),
                    LeaderboardFields.USER_QUERY,
                    LeaderboardFields.TOP,
                    LeaderboardFields.AROUND,
                    LeaderboardFields.SEASON),
            LeaderboardEndpoints.route(
                    208,
                    Endpoint.Method.POST,
                    "/members",
                    Endpoint.Scope.READ,
                    "Ranks the given users relative to each other",
                    ranks(LeaderboardResults.ENTRIES, LocalRanks::among, OutsideRanks::among, SpreadRanks::among),
                    LeaderboardFields.USERS,
                    LeaderboardFields.SEASON),
            LeaderboardEndpoints.route(
                    209,
                    Endpoint.Method.GET,
                    "/live",
                    Endpoint.Scope.READ,
                    "Streams changes to the top ten and to a user's rank",
                    new Verb.Watch<>(LeaderboardResults.MESSAGES, RankEndpoints::watching),
                    LeaderboardFields.USER_QUERY),
            LeaderboardEndpoints.route(
                    210,
                    Endpoint.Method.GET,
                    "/seasons",
                    Endpoint.Scope.READ,
                    "Lists the seasons of a leaderboard, newest first",
                    new Verb.Ask<>(LeaderboardResults.SEASONS, RankEndpoints::seasons),
                    LeaderboardFields.LIMIT,
                    LeaderboardFields.SEASON_CURSOR));

    private RankEndpoints() {}

    /** A query that is answered in one of three ways, by where the leaderboard is ranked. */
    private static Verb<Leaderboards> ranks(
            Result result,
            Function<LocalRanks, Answer> local,
            Function<OutsideRanks, Finding<Leaderboards>> outside,
            Function<SpreadRanks, Plan.Step<Leaderboards, Document>> spread) {
        boolean isPaged = result.equals(LeaderboardResults.TOP);
        return new Verb.Ask<>(result, request -> {
            Optional<Long> season =
                    isPaged ? LeaderboardFields.listedSeason(request) : request.find(LeaderboardFields.SEASON);
            if (SpreadNames.has(request)) {
                return Read.good(SpreadRanks.plan(request, season, spread));
            }
            return Read.good(inquiry(
                    request,
                    season,
                    ranks -> ranks.leaderboard().rules().isOutside()
                            ? outside.apply(OutsideRanks.of(request, ranks.state(), ranks.leaderboard()))
                            : new Finding.Found<>(local.apply(ranks))));
        });
    }

    private static Read<? extends Verb.Asking<Leaderboards>> seasons(Request request) {
        Optional<Long> first = request.find(LeaderboardFields.SEASON_CURSOR);
        return SpreadNames.has(request)
                ? Read.good(SpreadRanks.plan(request, first, SpreadRanks::seasons))
                : Read.good(inquiry(request, first, ranks -> new Finding.Found<>(ranks.seasons())));
    }

    private static Verb.Inquiry<Leaderboards> inquiry(
            Request request, Optional<Long> season, Function<LocalRanks, Finding<Leaderboards>> query) {
        int tenant = request.tenant();
        String id = request.get(LeaderboardFields.ID);
        return new KeyHomes(request)
                .inquiry(
                        tenant,
                        id,
                        (state, now) ->
                                season.orElse(1L) == 1 && DropEmptyKeys.isDropped(state, BoardKeys.name(tenant, id))
                                        ? query.apply(new LocalRanks(request, state, DropEmptyKeys.EMPTY))
                                        : BoardAnswers.readAs(
                                                request,
                                                state,
                                                season,
                                                row -> query.apply(new LocalRanks(request, state, row))));
    }

    private static Read<Verb.Watching<Leaderboards>> watching(Request request) {
        int tenant = request.tenant();
        String id = request.get(LeaderboardFields.ID);
        Optional<Player> player = request.find(LeaderboardFields.USER_QUERY).map(user -> Player.of(tenant, id, user));
        return Read.good(new Verb.Watching<>(
                inquiry(request, Optional.empty(), ranks -> new Finding.Found<>(ranks.mayWatch())),
                SpreadNames.has(request)
                        ? new SpreadFollower(request)
                        : new LeaderboardWatcher(
                                BoardKeys.name(tenant, id), player, () -> UserSettings.ofToken(request))));
    }
}
