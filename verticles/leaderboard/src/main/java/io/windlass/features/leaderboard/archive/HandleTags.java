package io.windlass.features.leaderboard.archive;

import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.kernel.log.RestoreGap;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.table.TableSource;

/** The restores of a partition. The handle of a leaderboard has the tag of the last one before its opening. */
public final class HandleTags {
    public static final RecordTable<Integer, Restore> ROWS =
            RecordTable.of("leaderboard-restores", Integer.class, Restore.class);

    private final Records<Integer, Restore> rows;

    /** @param number counts from 1 */
    public record Restore(int number, int incarnation, long timeNanos) {}

    public HandleTags(TableSource source) {
        this.rows = ROWS.in(source);
    }

    /** The {@link RestoreGap#HANDLE_TAG} of a leaderboard. */
    public long of(Leaderboard board) {
        for (int number = (int) rows.count(); number > 0; number--) {
            Restore restore = rows.find(number).orElseThrow();
            if (restore.timeNanos <= board.openedAtNanos()) {
                return RestoreGap.handleTag(restore.incarnation);
            }
        }
        return 0;
    }

    /** The incarnation of the newest restore; 0 without one. */
    public int incarnation() {
        return rows.find((int) rows.count()).map(Restore::incarnation).orElse(0);
    }

    /** Called by events only. */
    public void begin(int incarnation, long timeNanos) {
        rows.put(new Restore((int) rows.count() + 1, incarnation, timeNanos));
    }
}
