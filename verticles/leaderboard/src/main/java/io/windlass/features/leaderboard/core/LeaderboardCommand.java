package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.rule.Event;

/** The commands of leaderboards. Numbers 0x0201 to 0x027F, never reused. */
public sealed interface LeaderboardCommand extends RecordCommand<Leaderboards>
        permits OpenLeaderboard,
                ReportScore,
                ReportEvent,
                MemberChange,
                GuardedChange,
                CloseSeason,
                PurgeMembers,
                BoardCommand,
                BoardCommand.CreateLeaderboard,
                BoardCommand.SkipChanges,
                PlayerCommand,
                Remains.ClearRemains,
                FreeLeaderboards,
                DropEmptyKeys,
                SeasonCommand,
                RangeCommand,
                OptionsCommand,
                WinnersCommand {
    /** The event that deletes a leaderboard which is not spread. */
    static Event<Leaderboards> deletion(Leaderboard row, String id) {
        return new BoardEvent.LeaderboardDeleted(row.number(), new BoardCommand.DeleteLeaderboard(row.tenant(), id, 0));
    }

    /** A spread leaderboard needs the plan of a write in a single partition too. */
    @Override
    default boolean isAlwaysPlanned() {
        return true;
    }
}
