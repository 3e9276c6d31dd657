package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.archive.RankKey;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.profile.Profile;
import io.windlass.features.leaderboard.score.Held;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.features.leaderboard.season.Season;
import io.windlass.kernel.channel.ChannelAddress;
import io.windlass.kernel.channel.ChannelTables;
import io.windlass.kernel.channel.Channels;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The leaderboards that are partitioned by score. As with a hash, the user's partition decides each report and keeps
 * the score, so a player who changes ranges is never counted twice. It sends a copy to the partition of the score's
 * range, and pages read these copies. The lowest partition has the best range, and counts all members.
 *
 * <p>The copies of a season are the members of its <em>twin</em>, the {@code Season} with the number before it.
 */
public final class Ranges {
    private static final int SYSTEM = 2;
    public static final ChannelTables CHANNELS = new ChannelTables("leaderboard", SYSTEM, 4);

    /** A copy has the user's partition above its sequence, so that it ties as it does in reads of all partitions. */
    private static final int SEQUENCE_BITS = 48;

    final Channels channels;
    private final Leaderboards state;
    final Records<Long, RangedBoard> boards;
    private final Records<Long, SeasonTotal> totals;

    /**
     * The ranges of a leaderboard.
     *
     * @param bounds the lowest score of each range but the first, rising
     * @param lowest the number of the group's lowest partition at the opening
     * @param partitions their count at that time
     */
    public record Division(List<Long> bounds, int lowest, int partitions) {
        /**
         * The partition of a score, in the generation of {@code asking}. After a split it is a child of the one before.
         */
        int partition(long score, boolean isAscending, int asking) {
            int better = (int) bounds.stream()
                    .filter(bound -> (bound <= score) == isAscending)
                    .count();
            int ranges = bounds.size() + 1;
            return first(asking) + better * (Math.min(ranges, partitions) << splits(asking)) / ranges;
        }

        int first(int asking) {
            return Lineage.in(Lineage.generation(asking), lowest);
        }

        int splits(int asking) {
            return Lineage.generation(asking) - Lineage.generation(lowest);
        }
    }

    /** The ranges of a leaderboard with its {@link Lifecycle#opening}, and the number of this partition. */
    record RangedBoard(long leaderboard, long opening, int partition, Division division) {
        static final RecordTable<Long, RangedBoard> ROWS =
                RecordTable.of("leaderboard-ranges", Long.class, RangedBoard.class);
    }

    record SeasonTotal(long season, int members) {
        static final RecordTable<Long, SeasonTotal> ROWS =
                RecordTable.of("leaderboard-totals", Long.class, SeasonTotal.class);
    }

    Ranges(Leaderboards state, TableSource source) {
        this.state = state;
        this.channels = CHANNELS.in(source);
        this.boards = RangedBoard.ROWS.in(source);
        this.totals = SeasonTotal.ROWS.in(source);
    }

    Optional<Division> division(Leaderboard row) {
        return boards.find(row.number()).map(RangedBoard::division);
    }

    /** The number of a season's members in the lowest partition, and 0 in the others. */
    public int total(Leaderboard row) {
        return totals.find(row.season()).map(SeasonTotal::members).orElse(0);
    }

    /** The addresses to which the copies of a leaderboard may go. */
    public IntStream receivers(Leaderboard row) {
        return boards.find(row.number()).stream()
                .flatMapToInt(
                        board -> IntStream.range(0, board.division.partitions << board.division.splits(board.partition))
                                .map(index -> board.division.first(board.partition) + index))
                .map(partition -> ChannelAddress.of(partition, SYSTEM));
    }

    /** Sends a player's scores of all seasons again, because the name has changed. */
    void renamed(Leaderboard row, Player player) {
        for (Season season : state.seasons(state.leaderboard(row.number()), row.isRanged() ? Integer.MAX_VALUE : 0)) {
            Id128 member = Leaderboard.member(player.member(), season.number());
            state.score(member).ifPresent(score -> changed(row, member, Optional.of(score)));
        }
    }

    /** Updates the copy of a member whose row was just written. Called by events only. */
    void changed(Leaderboard row, Id128 member, Optional<Score> before) {
        if (!row.isRanged()) {
            return;
        }
        RangedBoard board = boards.find(row.number()).orElseThrow();
        Score now = state.row(member).orElseThrow();
        if (state.past.isArchived(now.season())) {
            return;
        }
        Function<Score, Integer> range =
                score -> board.division.partition(score.points().first(), row.isAscending(), board.partition);
        Optional<Integer> owner = Optional.of(now).filter(Score::isRanked).map(range);
        Map<Integer, Integer> joined = new TreeMap<>();
        owner.ifPresent(to -> joined.put(to, 0));
        before.map(range).ifPresent(from -> joined.put(from, 0));
        if (before.isPresent() != owner.isPresent()) {
            joined.put(board.division.first(board.partition), owner.isPresent() ? 1 : -1);
        }
        Held held = copy(now, Lineage.index(board.partition));
        Profile profile = state.profiles().of(row.in(now.season(), Leaderboard.NEVER), member);
        joined.forEach((to, count) -> {
            boolean isOwner = owner.equals(Optional.of(to));
            channels.send(
                    new Moment(board.partition, 0, 0),
                    ChannelAddress.of(to, SYSTEM),
                    arrival -> new RangeCommand.CopyScore(
                            arrival,
                            board.opening,
                            state.season(now.season()).ordinal(),
                            state.userOf(now),
                            isOwner ? held : Held.NOTHING,
                            isOwner ? profile : Profile.NONE,
                            count));
        });
    }

    /** The version in the copy of a score whose user lives in the partition with this index. */
    static Held copy(Score score, long index) {
        return new Held(score.points(), index << SEQUENCE_BITS | (score.reachedAt() & ((1L << SEQUENCE_BITS) - 1)));
    }

    /**
     * Makes the {@link RankKey#numbers} of a score and of its copy the same, so that a cursor outlasts the copies. No
     * event sets two such scores, so the last number never breaks a tie.
     */
    static List<Long> sortKey(List<Long> key) {
        long index = key.get(2) % Lineage.PARTITIONS_MAX;
        return List.of(key.get(0), key.get(1), key.get(2) - index, key.get(3) | index << SEQUENCE_BITS, Long.MAX_VALUE);
    }

    /** Gives this partition its number after a split. */
    void moveTo(Leaderboard row, int partition) {
        boards.find(row.number())
                .ifPresent(old -> boards.put(new RangedBoard(old.leaderboard, old.opening, partition, old.division)));
    }

    /** Whether a score is in a range of this partition. */
    boolean holds(Leaderboard row, Score score) {
        RangedBoard board = boards.find(row.number()).orElseThrow();
        return board.division.partition(score.points().first(), row.isAscending(), board.partition) == board.partition;
    }

    void store(Leaderboard row, RangeCommand.CopyScore copy) {
        if (copy.joined() != 0) {
            totals.put(new SeasonTotal(row.season(), total(row) + copy.joined()));
        }
        Leaderboard twin = row.twin();
        Player player = Player.of(row.tenant(), state.idOf(row), copy.user());
        Id128 member = twin.member(player);
        if (copy.held().isNothing()) {
            state.row(member).ifPresent(state::purge);
        } else {
            state.place(
                    twin,
                    member,
                    Optional.of(copy.user()),
                    copy.held().points(),
                    copy.held().since());
        }
        state.profiles()
                .change(
                        twin,
                        player,
                        new Profile.Change(
                                Optional.of(copy.profile().name()),
                                Optional.of(copy.profile().metadata())));
    }

    /** Frees the rows of a deleted leaderboard that has one season left. */
    void free(Leaderboard row) {
        boards.removeIfPresent(row.number());
        totals.removeIfPresent(row.season());
    }
}
