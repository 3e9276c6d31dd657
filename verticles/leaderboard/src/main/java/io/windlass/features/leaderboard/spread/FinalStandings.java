package io.windlass.features.leaderboard.spread;

import io.windlass.base.wire.Decimals;
import io.windlass.features.leaderboard.archive.RankKey;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Standings;
import io.windlass.features.leaderboard.season.ClosedSeason;
import io.windlass.kernel.feature.FinalFile;
import java.util.List;
import java.util.Optional;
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

    private boolean hasHead;
    private int next;

    /** The key of the last line. Places would shift when a player is erased meanwhile. */
    private Optional<RankKey> last = Optional.empty();

    public FinalStandings(Leaderboards state, ClosedSeason closed) {
        this.state = state;
        this.closed = closed;
        this.leaderboard = state.leaderboard(closed.leaderboard()).in(closed.season(), Leaderboard.NEVER);
        this.subject = fileName();
    }

    /** Whether a file's subject names a season that still exists. */
    public static boolean exist(Leaderboards state, String subject) {
        return Optional.of(subject.split("-", 2)[0])
                .filter(number -> number.matches("[0-9]{1,9}"))
                .flatMap(number -> state.past.closed(Long.parseLong(number)))
                .filter(season -> !state.leaderboard(season.leaderboard()).isDeleted())
                .filter(season -> new FinalStandings(state, season).subject.equals(subject))
                .isPresent();
    }

    @Override
    public long sequence() {
        return closed.changedAt();
    }

    @Override
    public String subject() {
        return subject;
    }

    /** The season number makes the file name unique within the partition. A later split changes its players. */
    private String fileName() {
        String id = NO_FILE_NAME.matcher(state.idOf(leaderboard)).replaceAll("_");
        String start = id.substring(0, Math.min(id.length(), ID_CHARS_MAX));
        int ordinal = state.season(closed.season()).ordinal();
        String split = state.forks
                .newest()
                .filter(fork -> leaderboard.rules().isSpread() && fork.sequence() > closed.changedAt())
                .map(fork -> "-split" + fork.sequence())
                .orElse("");
        return closed.season() + split + "-" + start + "-" + ordinal + ".tsv";
    }

    @Override
    public long bytes() {
        return HEAD.length() + (long) state.standings(leaderboard).size(leaderboard) * LINE_BYTES;
    }

    @Override
    public String next() {
        if (!hasHead) {
            hasHead = true;
            return HEAD;
        }
        if (!exist(state, subject)) {
            return "";
        }
        StringBuilder lines = new StringBuilder();
        Standings standings = state.standings(leaderboard);
        int from = last.map(key -> next <= standings.size(leaderboard)
                                && standings.keyAt(leaderboard, next - 1).equals(key)
                        ? next
                        : standings.placeAfter(leaderboard, key))
                .orElse(0);
        List<Entry> entries = standings.read(leaderboard, from, LINES);
        if (!entries.isEmpty()) {
            last = Optional.of(standings.keyAt(leaderboard, from + entries.size() - 1));
            next = from + entries.size();
        }
        for (Entry entry : entries) {
            lines.append(entry.rank()).append('\t').append(entry.user()).append('\t');
            lines.append(Decimals.shortest(entry.points().first(), entry.decimals()))
                    .append('\t');
            lines.append(entry.points().second()).append('\n');
        }
        return lines.toString();
    }
}
