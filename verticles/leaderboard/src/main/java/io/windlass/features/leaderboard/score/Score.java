package io.windlass.features.leaderboard.score;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.table.ByteStore;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.SampledRow;
import java.util.Arrays;

/**
 * The row of a member of a leaderboard.
 *
 * <pre>
 *   0-1 member   2 points   3 second points   4 reached at sequence
 *   5 season 24 | user reference 40
 * </pre>
 *
 * <p>The sequence is stored bitwise inverted for an externally ranked member, which the partition's
 * ranking leaves out. Otherwise its bit 62 says that the lowest score wins. If bit 61 is set, bits 44 to 60 have the
 * ordinal.
 *
 * @param member hash of leaderboard, season and user
 * @param points the score and sub-score
 * @param reachedAt the sequence of the event that set the points, or {@link #NEVER} after removal
 * @param season number of the season
 * @param userReference the user's id in the byte store
 * @param isOutside whether an external engine computes the rank
 * @param isAscending whether the lowest score wins
 * @param ordinal orders the copies of scores that one event has set; 0 for a score that is no copy
 */
public record Score(
        Id128 member,
        Points points,
        long reachedAt,
        long season,
        long userReference,
        boolean isOutside,
        boolean isAscending,
        int ordinal) {
    public static final RowType<Score> ROWS = new Layout();
    public static final int FIRST = 2;
    public static final int SECOND = 3;
    public static final int REACHED_AT = 4;
    public static final int OWNERS = 5;

    /** The maximum number of seasons that a partition has at a time, over all leaderboards. */
    public static final long SEASONS_MAX = (1 << 24) - 1;

    public static final int ORDINAL_MAX = (1 << 17) - 1;

    private static final long NEVER = 0;
    private static final int ORDINAL_SHIFT = 44;
    private static final long HAS_ORDINAL = 1L << 61;
    private static final long ASCENDING = 1L << 62;

    private static final int REFERENCE_BITS = 40;
    private static final long REFERENCE_MASK = (1L << REFERENCE_BITS) - 1;

    /** The ordinal in the stored word {@code reachedAt}. */
    public static int ordinal(long reachedAt) {
        return reachedAt > NEVER && (reachedAt & HAS_ORDINAL) != 0
                ? (int) (reachedAt >>> ORDINAL_SHIFT) & ORDINAL_MAX
                : 0;
    }

    /** The stored word {@code reachedAt} without its ordinal. */
    public static long withoutOrdinal(long reachedAt) {
        return reachedAt ^ ordinalBits(ordinal(reachedAt));
    }

    private static long ordinalBits(int ordinal) {
        return ordinal == 0 ? 0 : HAS_ORDINAL | (long) ordinal << ORDINAL_SHIFT;
    }

    /** Orders the scores that one event has set. */
    public long tieBreak() {
        return (long) ordinal << REFERENCE_BITS | userReference;
    }

    /** Whether the stored word {@code reachedAt} marks a score that this partition ranks. */
    public static boolean isRankedHere(long reachedAt) {
        return reachedAt > NEVER;
    }

    /** Whether the stored word {@code reachedAt} marks an externally ranked score. */
    public static boolean isRankedOutside(long reachedAt) {
        return reachedAt < ~NEVER;
    }

    /**
     * Maps a score of a member that is ranked here to a number of which the highest wins.
     *
     * @param reachedAt the member's stored word
     */
    public static long merit(long score, long reachedAt) {
        return score ^ (reachedAt << 1 >> 63);
    }

    /** Whether the stored word {@code reachedAt} marks a member that was removed. */
    public static boolean isTombstone(long reachedAt) {
        return !isRankedHere(reachedAt) && !isRankedOutside(reachedAt);
    }

    /** The committed row with a number, which takes no lookup. */
    public static Score at(Rows<Score> scores, int row) {
        long[] words = new long[ROWS.words()];
        Arrays.setAll(words, word -> scores.wordAt(row, word));
        return ROWS.read(words, 0);
    }

    /** Whether the member has a score. */
    public boolean isRanked() {
        return reachedAt != NEVER;
    }

    /** The member's score. */
    public Held held() {
        return new Held(points, reachedAt);
    }

    /** Returns a copy with the score {@code held}. */
    public Score having(Held held) {
        return new Score(member, held.points(), held.since(), season, userReference, isOutside, isAscending, 0);
    }

    /** Extracts the season from the {@link #OWNERS} word. */
    public static int season(long owners) {
        return (int) (owners >>> REFERENCE_BITS);
    }

    /** Extracts the user reference from the {@link #OWNERS} word. */
    public static long userReference(long owners) {
        return owners & REFERENCE_MASK;
    }

    private static final class Layout implements RowType<Score> {
        @Override
        public String name() {
            return "leaderboard-scores";
        }

        @Override
        public SampledRow sampled(Score row, ByteStore texts) {
            return new SampledRow(row, texts.get(row.userReference).length);
        }

        @Override
        public int keyWords() {
            return 2;
        }

        @Override
        public int words() {
            return 6;
        }

        @Override
        public void write(Score row, long[] words, int at) {
            words[at] = row.member.high();
            words[at + 1] = row.member.low();
            words[at + FIRST] = row.points.first();
            words[at + SECOND] = row.points.second();
            long order = row.isAscending && row.isRanked() ? ASCENDING : 0;
            words[at + REACHED_AT] = row.isOutside ? ~row.reachedAt : row.reachedAt | order | ordinalBits(row.ordinal);
            words[at + OWNERS] = row.season << REFERENCE_BITS | row.userReference;
        }

        @Override
        public Score read(long[] words, int at) {
            long reachedAt = words[at + REACHED_AT];
            return new Score(
                    new Id128(words[at], words[at + 1]),
                    new Points(words[at + FIRST], words[at + SECOND]),
                    reachedAt < 0 ? ~reachedAt : withoutOrdinal(reachedAt) & ~ASCENDING,
                    season(words[at + OWNERS]),
                    userReference(words[at + OWNERS]),
                    reachedAt < 0,
                    reachedAt >= ASCENDING,
                    ordinal(reachedAt));
        }
    }
}
