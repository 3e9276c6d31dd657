package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.archive.FreedRows;
import io.windlass.features.leaderboard.archive.HandleTags;
import io.windlass.features.leaderboard.archive.SeasonArchive;
import io.windlass.features.leaderboard.archive.SpreadLog;
import io.windlass.features.leaderboard.board.BoardOptions;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Spread;
import io.windlass.features.leaderboard.keyspace.KeyLock;
import io.windlass.features.leaderboard.keyspace.Keyspace;
import io.windlass.features.leaderboard.profile.Profiles;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.features.leaderboard.season.ClosedSeason;
import io.windlass.features.leaderboard.season.Grace;
import io.windlass.features.leaderboard.season.Season;
import io.windlass.features.leaderboard.staging.StagedSets;
import io.windlass.kernel.table.RowType;
import java.util.ArrayList;
import java.util.List;

/** Lists the tables of leaderboards. */
public final class BoardTables {
    private BoardTables() {}

    /** In the order of their formats. */
    public static List<RowType<?>> all() {
        List<RowType<?>> all = new ArrayList<>(Keyspace.tablesAfter(
                Leaderboard.ROWS,
                Leaderboards.NAMES,
                Spread.ROWS,
                Season.ROWS,
                ClosedSeason.ROWS,
                Score.ROWS,
                Leaderboards.EVENTS,
                Lifecycle.Successor.ROWS,
                Lifecycle.Zone.ROWS,
                SpreadLog.CHANGES,
                Remains.Rest.ROWS,
                Profiles.PlayerName.ROWS,
                Profiles.ScoreMetadata.ROWS,
                Winners.Tally.ROWS,
                Winners.Unsent.ROWS));
        all.addAll(List.of(
                Ranges.RangedBoard.ROWS, Ranges.SeasonTotal.ROWS, Lifecycle.SeasonTie.ROWS, Profiles.Erasure.ROWS));
        all.addAll(Ranges.CHANNELS.all());
        all.addAll(FreedRows.TABLES);
        all.addAll(SeasonArchive.TABLES);
        all.addAll(List.of(KeyLock.ROWS, BoardOptions.ROWS, Grace.ROWS));
        all.addAll(StagedSets.TABLES);
        all.add(HandleTags.ROWS);
        return all;
    }
}
