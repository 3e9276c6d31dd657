package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.RankedBy;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.record.Since;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The set of spread leaderboards, which the edge uses to route requests.
 *
 * @param number the number of changes, plus {@link #FIRST}
 * @param names the hashed keys of the leaderboards
 * @param ascending those of them on which the lowest score wins
 * @param ranged those of them that have {@link Ranges}
 * @param rule the rule of the other keys, if format 4 lacks it
 * @param byWholeIds the leaderboards with {@link RankedBy#WHOLE_IDS}, which {@code names} leaves out
 * @param onlyForKeys the leaderboards that no token reads
 */
public record SpreadNames(
        long number,
        Set<Id128> names,
        Set<Id128> ascending,
        @Since(4) List<Id128> ranged,
        @Since(5) Optional<KeyRule> rule,
        @Since(5) List<Id128> byWholeIds,
        @Since(6) List<Id128> onlyForKeys)
        implements SharedTable {
    /** The version of the empty set. It is 1 because the empty set is already a valid table. */
    public static final int FIRST = 1;

    /** A copy in format 4 lacks the newer components. It then tells no route rather than a wrong one. */
    public SpreadNames {
        Set<Id128> older = new HashSet<>(names);
        rule.ifPresent(newer -> older.remove(KeyRule.NAME));
        byWholeIds.forEach(older::remove);
        names = Set.copyOf(older);
    }

    /** The table of a partition. */
    public static SpreadNames of(Leaderboards state) {
        return new SpreadNames(
                state.lifecycle().spreadCount() + FIRST,
                Set.copyOf(select(state, row -> true)),
                Set.copyOf(select(state, Leaderboard::isAscending)),
                select(state, Leaderboard::isRanged),
                KeyRule.of(state).filter(KeyRule::isNew),
                select(state, Leaderboard::hashesWholeIds),
                select(state, row -> !state.marksOf(row).readableByTokens().orElse(true)));
    }

    private static List<Id128> select(Leaderboards state, Predicate<Leaderboard> isWanted) {
        return state.lifecycle()
                .spread
                .openings()
                .map(opening -> state.leaderboard(opening.leaderboard()))
                .filter(row -> !row.isDeleted() && isWanted.test(row))
                .map(row -> BoardKeys.name(row.tenant(), state.idOf(row)))
                .toList();
    }

    /** Whether the lowest score wins on the request's spread leaderboard. */
    public static boolean isAscending(Request request) {

        return request.shared(SpreadNames.class).ascending().contains(name(request));
    }

    /** Whether the request's leaderboard is spread. */
    public static boolean has(Request request) {
        SpreadNames table = request.shared(SpreadNames.class);
        return table.names.contains(name(request)) || table.byWholeIds.contains(name(request));
    }

    /** The partition of a member of the request's spread leaderboard. */
    public static Route home(Request request, String user) {
        return (isByWholeIds(request) ? RankedBy.WHOLE_IDS : RankedBy.ALL_PARTITIONS).home(request.tenant(), user);
    }

    public static boolean isByWholeIds(Request request) {
        return request.shared(SpreadNames.class).byWholeIds.contains(name(request));
    }

    /** Whether a token asks for a spread leaderboard that only keys read. */
    public static boolean isHidden(Request request) {
        return request.principal().kind() == Principal.Kind.TOKEN
                && request.shared(SpreadNames.class).onlyForKeys.contains(name(request));
    }

    public static boolean isRanged(Request request) {
        return request.shared(SpreadNames.class).ranged().contains(name(request));
    }

    /** The key of the request's leaderboard. */
    public static Id128 name(Request request) {
        return BoardKeys.name(request.tenant(), request.get(LeaderboardFields.ID));
    }
}
