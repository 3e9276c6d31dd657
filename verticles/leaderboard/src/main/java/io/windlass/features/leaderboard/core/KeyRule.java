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
import io.windlass.kernel.format.Formats;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.split.Fork;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.Optional;

/**
 * The part of a key that chooses its slot. A stored rule never changes; {@link KeyHomes} says which one a group gets.
 *
 * <p>The rule is stored as the operator and order of a hidden spread leaderboard. So all partitions and edges get it,
 * and the first writer wins.
 */
public enum KeyRule {
    /** The text before the first colon, as in formats 1 to 3. */
    COLONS(Operator.SET),
    /** A {@link BoardKeys#tag} stands for the whole key, as in format 4. */
    TAGS(Operator.SET),
    /** No part: all keys of a tenant share a slot. Since format 5. */
    TOGETHER(Operator.INCR),
    /** As {@link #TAGS}, but no command or transaction may cross partitions. Since format 5. */
    SPREAD(Operator.BEST);

    /** The id of the hidden leaderboard. No client can write it, and it sorts before all others. */
    public static final String ID = "\0key-rule";

    static final int FORMAT = 5;

    private static final int TENANT = -1;
    static final Id128 NAME = BoardKeys.name(TENANT, ID);
    private static final List<String> NO_PART = List.of("");

    private final Operator operator;

    KeyRule(Operator operator) {
        this.operator = operator;
    }

    /** The rule that a partition has stored. Without one, no key lies elsewhere than {@link #COLONS} says. */
    public static Optional<KeyRule> of(Leaderboards state) {
        return state.find(NAME).map(row -> switch (row.rules().operator()) {
            case INCR -> TOGETHER;
            case BEST -> SPREAD;
            default -> row.isAscending() ? COLONS : TAGS;
        });
    }

    static Optional<KeyRule> of(SpreadNames table) {
        return table.names().contains(NAME)
                ? Optional.of(table.ascending().contains(NAME) ? COLONS : TAGS)
                : table.rule();
    }

    /** Whether format 4 lacks this rule. */
    boolean isNew() {
        return operator != Operator.SET;
    }

    /** Whether a key that an edge has routed by this rule may lie elsewhere. */
    public boolean isStale(Leaderboards state, String key) {
        return !agrees(of(state).orElse(this), key);
    }

    /** Whether a split has given a key to another partition. Its edge may have routed it before the split. */
    public static boolean isForeign(Leaderboards state, int tenant, String key) {
        return !state.forks.keeps(of(state).orElse(COLONS).route(tenant, key));
    }

    boolean agrees(KeyRule other, String key) {
        return routed(key).equals(other.routed(key));
    }

    /** The number of a group's partitions that may have keys of one tenant. */
    public int used(int partitions) {
        return this == TOGETHER ? 1 : partitions;
    }

    public int slot(int tenant, String key) {
        return Slots.of(tenant, routed(key));
    }

    public Route route(int tenant, String key) {
        return Route.of(tenant, routed(key));
    }

    public Route route(int tenant, List<String> keys) {
        return new Route(
                Route.Target.IDS,
                tenant,
                this == TOGETHER ? NO_PART : keys.stream().map(this::routed).toList());
    }

    private String routed(String key) {
        return switch (this) {
            case COLONS -> key;
            case TAGS, SPREAD -> BoardKeys.tag(key).orElse(key);
            case TOGETHER -> "";
        };
    }

    /** Stores the rule by which edges have routed to a lone partition, when it splits. */
    static void keepTogether(Leaderboards state, TableSource source, Fork fork) {
        if (fork.partitions() == 2
                && Formats.storedIn(source) >= FORMAT
                && of(state).isEmpty()) {
            Lifecycle lifecycle = state.lifecycle();
            lifecycle.open(
                    TOGETHER.opening(lifecycle.spreadCount() + 1), new Moment(fork.partition(), fork.sequence(), 0));
        }
    }

    /** Stores this rule, or tries the others if the group has one. Ends with the rule that all partitions have. */
    Plan.Step<Leaderboards, KeyRule> store() {
        var creation = new BoardCommand.CreateLeaderboard(opening(OpenLeaderboard.NEXT), this == COLONS, Cron.UTC);
        return Plan.submit(Route.shared(TENANT), creation)
                .then(
                        stored -> Plan.done(this),
                        why -> why instanceof Rejected no
                                        && no.rejection() == LeaderboardRejection.LEADERBOARD_EXISTS_DIFFERENT
                                ? next().store()
                                : Plan.refuse(why));
    }

    private KeyRule next() {
        return switch (this) {
            case COLONS -> TAGS;
            case TAGS -> TOGETHER;
            case TOGETHER -> SPREAD;
            case SPREAD -> COLONS;
        };
    }

    private OpenLeaderboard opening(long number) {
        Leaderboard.Rules rules = new Leaderboard.Rules(operator, Tie.SHARED, RankedBy.ALL_PARTITIONS);
        return new OpenLeaderboard(TENANT, rules, number, ID, "");
    }
}
