package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.table.RowFollower;
import io.windlass.kernel.table.Rows;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** The committed rows of members that have no score. Used on the partition's loop. */
public final class Tombstones implements RowFollower {
    private static final int PER_COMMAND = 1_000;
    private static final int COMMANDS_MAX = 16;

    private final Rows<Score> scores;
    private final BitSet rows = new BitSet();
    private int count;

    Tombstones(Rows<Score> scores) {
        this.scores = scores;
        scores.follow(this);
    }

    @Override
    public void leaves(int row, long[] words, int at) {
        if (Score.isTombstone(words[at + Score.REACHED_AT])) {
            rows.clear(row);
            count--;
        }
    }

    @Override
    public void enters(int row, long[] words, int at) {
        if (Score.isTombstone(words[at + Score.REACHED_AT])) {
            rows.set(row);
            count++;
        }
    }

    /**
     * The commands that purge tombstones, if there are more than {@code kept}. The last rows come
     * first, because they leave without moving others.
     */
    public List<Command<Leaderboards>> due(int kept) {
        List<Command<Leaderboards>> due = new ArrayList<>();
        int row = count > kept ? rows.length() - 1 : -1;
        while (row >= 0 && due.size() < COMMANDS_MAX) {
            List<Id128> members = new ArrayList<>();
            for (; row >= 0 && members.size() < PER_COMMAND; row = rows.previousSetBit(row - 1)) {
                members.add(new Id128(scores.wordAt(row, 0), scores.wordAt(row, 1)));
            }
            due.add(new PurgeMembers(members));
        }
        return due;
    }
}
