package io.windlass.features.leaderboard.ranking;

import io.windlass.base.collect.RankTree;
import io.windlass.base.collect.RankTree.Order;
import io.windlass.features.leaderboard.board.Tie;
import java.util.Optional;

/**
 * The members of one season in rank order, identified by row number.
 *
 * <p>{@link Tie#DENSE} needs a second tree with the first member of each group of ties (a level).
 * That tree is built on first use.
 */
public final class Ranking {
    private final NewestLast order;
    private final RankTree all;
    private Optional<RankTree> levels = Optional.empty();

    /** Created only once a client watches a user's rank. */
    private Optional<RecentGains> rises = Optional.empty();

    /** See {@link #growth}. */
    private long counted;

    private int outside;
    private long changes;
    private int left = -1;
    private long leftScore;

    /** A callback that receives members with their ranks. */
    @FunctionalInterface
    public interface Reader {
        void read(long rank, int member);
    }

    public Ranking(Order order) {
        this.order = new NewestLast(order);
        this.all = new RankTree(this.order);
    }

    /** The newest sequence at which a member got its score, also one that has left. */
    public long newestSequence() {
        return order.newestReachedAt << 2 >>> 2;
    }

    /** The number of changes. */
    public long changes() {
        return changes;
    }

    /** Returns the recent score increases. Tracking starts with the first call. */
    public RecentGains rises() {
        if (rises.isEmpty()) {
            rises = Optional.of(new RecentGains());
        }
        return rises.get();
    }

    /** Returns the change in memory use since the last call, in bytes. */
    public long growth() {
        long before = counted;
        counted = all.memoryBytes() + (levels.isPresent() ? levels.get().memoryBytes() : 0);
        counted += rises.isPresent() ? RecentGains.BYTES : 0;
        return counted - before;
    }

    /** The sum of all results of {@link #growth}. */
    long countedBytes() {
        return counted;
    }

    /** The number of members, including externally ranked ones. */
    public int size() {
        return all.size() + outside;
    }

    /** Adjusts the count of externally ranked members. */
    public void countOutside(int change) {
        outside += change;
    }

    /** Adds a member; {@code second} and {@code reachedAt} are the words of its row that break ties. */
    public void add(long score, int member, long second, long reachedAt) {
        order.enter(member, second, reachedAt);
        changes++;
        if (rises.isPresent() && (member != left || score > leftScore)) {
            rises.get().add(member, member == left ? leftScore : Long.MIN_VALUE);
        }
        all.add(score, member);
        if (levels.isPresent()) {
            RankTree firsts = levels.get();
            int place = all.place(score, member);
            if (isFirst(score, member, place)) {
                next(member, place).ifPresent(next -> firsts.remove(score, next));
                firsts.add(score, member);
            }
        }
    }

    /** Gives a member that is not in the ranking another row number, which is no gain. */
    public void renumber(int from, int to) {
        left = left == from ? to : left;
        rises.ifPresent(some -> some.renumber(from, to));
    }

    /** See {@link RankTree#touch}. */
    public long touch(long score) {
        return all.touch(score);
    }

    /** Removes a member. An update is a removal immediately followed by {@link #add}. */
    public void remove(long score, int member) {
        changes++;
        left = member;
        leftScore = score;
        if (levels.isPresent()) {
            RankTree firsts = levels.get();
            int place = all.place(score, member);
            if (isFirst(score, member, place)) {
                firsts.remove(score, member);
                next(member, place).ifPresent(next -> firsts.add(score, next));
            }
        }
        all.remove(score, member);
    }

    /**
     * A member's zero-based index. Only {@link Tie#FIRST} guarantees that it is the rank minus 1.
     */
    public int place(long score, int member) {
        return all.place(score, member);
    }

    public int memberAt(int place) {
        return all.memberAt(place);
    }

    /** Counts the members with a higher score than {@code score}. */
    public int above(long score) {
        return all.above(score);
    }

    public long rank(Tie tie, long score, int member) {
        return switch (tie) {
            case FIRST -> all.place(score, member) + 1L;
            case SHARED -> all.levelPlace(score, member) + 1L;
            case DENSE -> levels().place(score, all.memberAt(all.levelPlace(score, member))) + 1L;
        };
    }

    /** Passes up to {@code limit} members to {@code reader}, starting at index {@code from}. */
    public void read(Tie tie, int from, int limit, Reader reader) {
        if (from >= all.size()) {
            return;
        }
        int first = all.memberAt(from);
        RankCount ranks = new RankCount(tie, order, from, rank(tie, all.scoreAt(from), first));
        all.read(
                from,
                limit,
                (place, score, member) ->
                        reader.read(place == from ? ranks.first(member) : ranks.next(member), member));
    }

    /** Builds the tree of levels now, so that no request waits for it. */
    public void prepareLevels() {
        if (all.size() > 0) {
            levels();
        }
    }

    private RankTree levels() {
        if (levels.isEmpty()) {
            RankTree firsts = new RankTree(order);
            int[] before = {-1};
            long[] scoreBefore = {0};
            all.read(0, all.size(), (place, score, member) -> {
                if (before[0] < 0
                        || score != scoreBefore[0]
                        || (order.hasSubScores && !order.isLevel(before[0], member))) {
                    firsts.add(score, member);
                }
                before[0] = member;
                scoreBefore[0] = score;
            });
            levels = Optional.of(firsts);
        }
        return levels.get();
    }

    private boolean isFirst(long score, int member, int place) {
        return all.levelPlace(score, member) == place;
    }

    /** Returns the member after {@code place} if it is tied with {@code member}. */
    private Optional<Integer> next(int member, int place) {
        if (place + 1 == all.size()) {
            return Optional.empty();
        }
        int next = all.memberAt(place + 1);
        return order.isLevel(member, next) ? Optional.of(next) : Optional.empty();
    }

    /**
     * The same order without reading the other member's row, which is a cache miss, in the usual case: without
     * sub-scores, the newest score loses every tie.
     */
    private static final class NewestLast implements Order {
        private final Order byRows;
        private boolean hasSubScores;
        private long newestReachedAt;
        private int newest = -1;

        NewestLast(Order byRows) {
            this.byRows = byRows;
        }

        void enter(int member, long second, long reachedAt) {
            hasSubScores |= second != 0;
            newest = !hasSubScores && reachedAt > newestReachedAt ? member : -1;
            newestReachedAt = Math.max(newestReachedAt, reachedAt);
        }

        @Override
        public boolean isBefore(int member, int other) {
            return member != newest && (other == newest || byRows.isBefore(member, other));
        }

        @Override
        public boolean isLevel(int member, int other) {
            return byRows.isLevel(member, other);
        }
    }
}
