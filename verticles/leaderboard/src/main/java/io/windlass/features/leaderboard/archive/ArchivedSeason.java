package io.windlass.features.leaderboard.archive;

import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.StoredCode;

/**
 * The row of a past season whose scores leave memory or have left it.
 *
 * @param list names its list of scores: the sequence of the event that began the list
 * @param last the position of the list's last score
 * @param divided the number of scores that have left the list since a split
 */
public record ArchivedSeason(
        long season, long leaderboard, Stage stage, long list, ArchivedScore.Position last, int divided) {
    static final RecordTable<Long, ArchivedSeason> ROWS =
            RecordTable.of("leaderboard-archived-seasons", Long.class, ArchivedSeason.class);

    /** The work that a season waits for. */
    public enum Stage implements StoredCode {
        /** Its scores go to the list, the best first. */
        @Code(1)
        MOVING,
        /** None. */
        @Code(2)
        ARCHIVED,
        /** After a split, the scores of this partition's users return to memory, to move into a new list. */
        @Code(3)
        DIVIDING,
        /** No leaderboard has it any more, and its rows are freed. */
        @Code(4)
        DELETED
    }

    /** A season with an empty list. */
    public static ArchivedSeason begin(long season, long leaderboard, long sequence) {
        return new ArchivedSeason(season, leaderboard, Stage.MOVING, sequence, ArchivedScore.Position.BEFORE_ALL, 0);
    }

    /** The length of the list. */
    public int length() {
        return last.place() + 1;
    }

    public ArchivedSeason in(Stage other) {
        return new ArchivedSeason(season, leaderboard, other, list, last, divided);
    }

    public ArchivedSeason dividedTo(int place) {
        return new ArchivedSeason(season, leaderboard, stage, list, last, place);
    }

    ArchivedSeason with(RankKey next) {
        return new ArchivedSeason(season, leaderboard, stage, list, last.next(next), divided);
    }
}
