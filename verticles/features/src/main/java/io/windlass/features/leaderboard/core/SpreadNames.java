package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.SharedTable;
import java.util.Set;

/**
 * The set of spread leaderboards, which the edge uses to route requests.
 *
 * @param number the number of changes, plus {@link #FIRST}
 * @param names the hashed keys of the leaderboards
 * @param ascending those of them on which the lowest score wins
 */
public record SpreadNames(long number, Set<Id128> names, Set<Id128> ascending) implements SharedTable {
    /** The version of the empty set. It is 1 because the empty set is already a valid table. */
    public static final int FIRST = 1;

    /** Whether the lowest score wins on the request's spread leaderboard. */
    public static boolean isAscending(Request request) {
        String id = request.get(LeaderboardFields.ID);
        return request.shared(SpreadNames.class).ascending().contains(BoardKeys.name(request.tenant(), id));
    }

    /** Whether the request's leaderboard is spread. */
    public static boolean has(Request request) {
        String id = request.get(LeaderboardFields.ID);
        return request.shared(SpreadNames.class).names().contains(BoardKeys.name(request.tenant(), id));
    }

    /** Routes by {@code user} if the request's leaderboard is spread, otherwise by its id. */
    public static Route routeOf(Request request, String user) {
        return Route.of(request.tenant(), has(request) ? user : request.get(LeaderboardFields.ID));
    }
}
