package io.windlass.features.leaderboard.ranking;

import io.windlass.base.collect.RankTree.Order;
import io.windlass.features.leaderboard.board.Tie;

/** Assigns ranks to consecutive members according to a tie rule. */
public final class RankCount {
    private final Tie tie;
    private final Order order;
    private long place;
    private long rank;
    private int before;

    /**
     * @param place the zero-based index of the first member
     * @param rank the rank of the first member
     */
    public RankCount(Tie tie, Order order, long place, long rank) {
        this.tie = tie;
        this.order = order;
        this.place = place;
        this.rank = rank;
    }

    /** The rank of the first member. */
    public long first(int member) {
        before = member;
        return rank;
    }

    /** Advances to {@code member} and returns its rank. */
    public long next(int member) {
        place++;
        if (tie == Tie.FIRST || !order.isLevel(before, member)) {
            rank = tie == Tie.DENSE ? rank + 1 : place + 1;
        }
        before = member;
        return rank;
    }
}
