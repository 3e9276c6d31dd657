package io.windlass.features.leaderboard.spread;

import io.windlass.base.wire.Decimals;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.season.ClosedSeason;
import io.windlass.kernel.feature.FinalFile;
import java.util.regex.Pattern;

/**
 * The final ranks of a season as tab-separated values, best first.
 *
 * <p>A spread leaderboard has one file per partition, which ranks that partition's members only.
 */
public final class FinalStandings implements FinalFile {
    private static final String HEAD = "rank\tuser\tscore\tsubscore\n";

    /** Lines per chunk; few enough not to stall the partition's loop. */
    private static final int LINES = 500;

    /** The estimated size of a line after compression. */
    private static final int LINE_BYTES = 16;

    /** A file name has at most 255 bytes. */
    private static final int ID_CHARS_MAX = 64;

    private static final Pattern NO_FILE_NAME = Pattern.compile("[^A-Za-z0-9._-]");

    private final Leaderboards state;
    private final ClosedSeason closed;
    private final Leaderboard leaderboard;
    private final String subject;

    /** The index of the next entry, or -1 until the header line is written. */
    private int place = -1;

    public FinalStandings(Leaderboards state, ClosedSeason closed) {
        this.state = state;
        this.closed = closed;
        this.leaderboard = state.leaderboard(closed.leaderboard()).in(closed.season(), Leaderboard.NEVER);
        this.subject = fileName();
    }

    @Override
    public long sequence() {
        return closed.changedAt();
    }

    @Override
    public String subject() {
        return subject;
    }

    /** The season number makes the file name unique within the partition. */
    private String fileName() {
        String id = NO_FILE_NAME.matcher(state.idOf(leaderboard)).replaceAll("_");
        String start = id.substring(0, Math.min(id.length(), ID_CHARS_MAX));
        int ordinal = state.season(closed.season()).ordinal();
        return closed.season() + "-" + start + "-" + ordinal + ".tsv";
    }

    @Override
    public long bytes() {
        return HEAD.length() + (long) state.standings(leaderboard).size(leaderboard) * LINE_BYTES;
    }

    @Override
    public String next() {
        if (place < 0) {
            place = 0;
            return HEAD;
        }
        if (state.numbered(leaderboard.number()).isEmpty()) {
            return "";
        }
        StringBuilder lines = new StringBuilder();
        for (Entry entry : state.standings(leaderboard).read(leaderboard, place, LINES)) {
            lines.append(entry.rank()).append('\t').append(entry.user()).append('\t');
            lines.append(Decimals.shortest(entry.points().first(), entry.decimals()))
                    .append('\t');
            lines.append(entry.points().second()).append('\n');
            place++;
        }
        return lines.toString();
    }
}
