package io.windlass.features.leaderboard.api;

import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Player;
import io.windlass.features.leaderboard.core.ScoreHistory;
import io.windlass.features.leaderboard.core.SpreadNames;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import java.util.List;
import java.util.Optional;

/** The endpoints that revoke a cheater's scores and list past revocations. */
public final class RevocationEndpoints {
    public static final List<Endpoint<Leaderboards>> ALL =
            List.of(
                    new Endpoint<>(
                            211,
                            Endpoint.Method.POST,
                            LeaderboardEndpoints.PATH + "/users/{user}/revoke",
                            Endpoint.Scope.OPERATE,
                            "Revokes a user's scores from a log position onwards",
                            List.of(
                                    LeaderboardFields.ID,
                                    LeaderboardFields.USER_PATH,
                                    LeaderboardFields.FROM,
                                    LeaderboardFields.REASON,
                                    LeaderboardFields.SEASON),
                            Optional.empty(),
                            new Verb.Prepare<>(
                                    LeaderboardResults.REVOKED, RevocationEndpoints::revoke)),
                    new Endpoint<>(
                            212,
                            Endpoint.Method.GET,
                            LeaderboardEndpoints.PATH + "/revocations",
                            Endpoint.Scope.OPERATE,
                            "Lists revocations with their reasons, newest first",
                            List.of(
                                    LeaderboardFields.ID,
                                    LeaderboardFields.LIMIT,
                                    LeaderboardFields.CURSOR),
                            Optional.empty(),
                            new Verb.Ask<>(
                                    LeaderboardResults.REVOCATIONS, RevocationEndpoints::list)));

    private RevocationEndpoints() {}

    private static Read<Verb.Preparation<Leaderboards>> revoke(Request request) {
        int tenant = request.tenant();
        String id = request.get(LeaderboardFields.ID);
        Route route = SpreadNames.routeOf(request, request.get(LeaderboardFields.USER_PATH));
        ScoreHistory history =
                new ScoreHistory(
                        Player.of(tenant, id, request.get(LeaderboardFields.USER_PATH)),
                        request.find(LeaderboardFields.SEASON),
                        request.get(LeaderboardFields.FROM),
                        request.get(LeaderboardFields.REASON));
        return Read.good(
                new Verb.Preparation<>(
                        new Verb.Inquiry<>(route, history),
                        () -> new Verb.Intent<>(route, history.command())));
    }

    private static Read<? extends Verb.Asking<Leaderboards>> list(Request request) {
        return Read.good(new RevocationTrail(request));
    }
}
