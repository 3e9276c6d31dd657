package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Operator;
import io.windlass.features.leaderboard.board.RankedBy;
import io.windlass.features.leaderboard.board.Tie;
import io.windlass.features.leaderboard.season.Cron;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Slots;
import java.util.List;
import java.util.Optional;

/**
 * The part of a key that chooses its slot. The rules differ only for keys with a {@link BoardKeys#tag}. The first
 * write of such a key fixes the rule of the group for ever, see {@link KeyHomes}.
 *
 * <p>The rule is stored as the order of a hidden spread leaderboard. So all partitions and edges get it, the first
 * writer wins, and a cluster that still writes format 3 can store it.
 */
public enum KeyRule {
    /** The text before the first colon, as in formats 1 to 3. */
    COLONS,
    /** The tag stands for the whole key. */
    TAGS;

    /** The id of the hidden leaderboard. No client can write it, and it sorts before all others. */
    public static final String ID = "\0key-rule";

    private static final int TENANT = -1;
    private static final Id128 NAME = BoardKeys.name(TENANT, ID);

    /** The rule that a partition has stored. Without one, no key lies elsewhere than {@link #COLONS} says. */
    public static Optional<KeyRule> of(Leaderboards state) {
        return state.find(NAME).map(row -> row.isAscending() ? COLONS : TAGS);
    }

    static Optional<KeyRule> of(SpreadNames table) {
        return table.names().contains(NAME)
                ? Optional.of(table.ascending().contains(NAME) ? COLONS : TAGS)
                : Optional.empty();
    }

    /** Whether a key that an edge has routed by this rule may lie elsewhere. */
    public boolean isStale(Leaderboards state, String key) {
        return BoardKeys.tag(key).isPresent() && of(state).orElse(this) != this;
    }

    public int slot(int tenant, String key) {
        return Slots.of(tenant, routed(key));
    }

    public Route route(int tenant, String key) {
        return Route.of(tenant, routed(key));
    }

    public Route route(int tenant, List<String> keys) {
        return new Route(
                Route.Target.IDS, tenant, keys.stream().map(this::routed).toList());
    }

    private String routed(String key) {
        return this == TAGS ? BoardKeys.tag(key).orElse(key) : key;
    }

    /** Stores this rule, unless the group has the other one. Ends with the rule that all partitions have. */
    Plan.Step<Leaderboards, KeyRule> store() {
        Leaderboard.Rules rules = new Leaderboard.Rules(Operator.SET, Tie.SHARED, RankedBy.ALL_PARTITIONS);
        OpenLeaderboard opening = new OpenLeaderboard(TENANT, rules, OpenLeaderboard.NEXT, ID, "");
        return Plan.submit(Route.shared(TENANT), new BoardCommand.CreateLeaderboard(opening, this == COLONS, Cron.UTC))
                .then(
                        stored -> Plan.done(this),
                        why -> why instanceof Rejected no
                                        && no.rejection() == LeaderboardRejection.LEADERBOARD_EXISTS_DIFFERENT
                                ? (this == TAGS ? COLONS : TAGS).store()
                                : Plan.refuse(why));
    }
}
