package io.windlass.features.leaderboard.archive;

import io.windlass.base.collect.RankTree;
import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.RecordFollower;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The committed gaps in the lists of archived seasons, by place. Used on the partition's loop. */
public final class Gaps implements RecordFollower<Gaps.Gap> {
    /** No two gaps of a list have the same place. */
    private static final RankTree.Order NO_TIES = new RankTree.Order() {
        @Override
        public boolean isBefore(int member, int other) {
            return false;
        }

        @Override
        public boolean isLevel(int member, int other) {
            return member == other;
        }
    };

    private final Records<Id128, Gap> rows;
    private final Map<Long, RankTree> bySeason = new HashMap<>();
    private final RankTree none = new RankTree(NO_TIES);
    private long memoryBytes;
    private long opened;

    /**
     * A place whose score has returned to memory, to be revoked or removed.
     *
     * @param levelStart the first place with its points
     * @param nextLevelStart the same for the next place; -1 if the list had none yet
     */
    public record Gap(Id128 member, long season, int place, int levelStart, int nextLevelStart) {
        static final RecordTable<Id128, Gap> ROWS = RecordTable.of("leaderboard-archive-gaps", Id128.class, Gap.class);
    }

    Gaps(Records<Id128, Gap> rows) {
        this.rows = rows;
    }

    public int count(long season) {
        return tree(season).size();
    }

    /** The number of gaps before a place. */
    public int before(long season, int place) {
        return tree(season).above(-(long) place);
    }

    /** The place of a gap, by its index from 0. */
    public int place(long season, int index) {
        return (int) -tree(season).scoreAt(index);
    }

    /** Up to {@code limit} gaps, from the first place on. */
    public List<Gap> first(long season, int limit) {
        return read(season, 0, limit);
    }

    /** The gaps from the place {@code from} up to, and without, {@code to}. */
    public List<Gap> between(long season, int from, int to) {
        return read(season, before(season, from), before(season, to) - before(season, from));
    }

    long opened() {
        return opened;
    }

    private List<Gap> read(long season, int from, int limit) {
        List<Gap> found = new ArrayList<>();
        tree(season).read(from, limit, (index, score, row) -> found.add(rows.at(row)));
        return found;
    }

    private RankTree tree(long season) {
        return bySeason.getOrDefault(season, none);
    }

    @Override
    public void leaves(int row, Gap gap) {
        RankTree tree = bySeason.get(gap.season);
        memoryBytes -= tree.memoryBytes();
        tree.remove(-(long) gap.place, row);
        if (tree.size() == 0) {
            bySeason.remove(gap.season);
        } else {
            memoryBytes += tree.memoryBytes();
        }
    }

    @Override
    public void enters(int row, Gap gap) {
        opened++;
        RankTree tree = bySeason.computeIfAbsent(gap.season, any -> new RankTree(NO_TIES));
        memoryBytes -= tree.size() == 0 ? 0 : tree.memoryBytes();
        tree.add(-(long) gap.place, row);
        memoryBytes += tree.memoryBytes();
    }

    @Override
    public long memoryBytes() {
        return memoryBytes;
    }
}
