package io.windlass.features.leaderboard.api;

import io.windlass.features.leaderboard.board.BoardMarks;
import io.windlass.features.leaderboard.board.BoardOptions;
import io.windlass.features.leaderboard.board.Operator;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.board.Tie;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.OpenLeaderboard;
import io.windlass.features.leaderboard.core.SpreadNames;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.Tenant;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Optional;

/** The requests that create, change and delete leaderboards, their seasons and their players. */
interface BoardRequests {
    /** The id of a leaderboard. */
    @Retention(RetentionPolicy.RUNTIME)
    @Property(
            example = "chess",
            code = LeaderboardFields.INVALID_ID,
            missingCode = FieldType.INVALID_FIELD,
            sought = true)
    @interface BoardId {}

    /** The number of a season. */
    @Retention(RetentionPolicy.RUNTIME)
    @Property(example = "1", min = 1, max = LeaderboardFields.SEASONS_MAX)
    @interface SeasonNumber {}

    /** A cron expression. */
    @Retention(RetentionPolicy.RUNTIME)
    @Property(type = LeaderboardFields.ResetType.class, example = "0 0 1 * *")
    @interface Reset {}

    /** The time zone of the resets. */
    @Retention(RetentionPolicy.RUNTIME)
    @Property(type = LeaderboardFields.ZoneType.class, example = "Europe/Berlin")
    @interface Zone {}

    /** The time for late scores. */
    @Retention(RetentionPolicy.RUNTIME)
    @Property(example = "600", max = BoardOptions.GRACE_SECONDS_MAX)
    @interface GraceSeconds {}

    /** The leaderboard of a path. */
    record Board(@Tenant int tenant, @BoardId String id) {
        /** The number that a command for this leaderboard has among the shared changes; 0 if it is not spread. */
        long spread(Request request) {
            return SpreadNames.has(request) ? OpenLeaderboard.NEXT : 0;
        }
    }

    record NewSettings(
            Board board,
            @Property Optional<Operator> operator,
            @Property Optional<Tie> tie,
            @Reset Optional<String> reset,
            @Zone Optional<String> timeZone,
            @GraceSeconds Optional<Integer> graceSeconds,
            Marks marks) {}

    /** The rules for end users. */
    record Marks(
            @Property Optional<Boolean> membersAreUsers,
            @Property Optional<Boolean> readableByTokens) {
        BoardMarks asStored() {
            return new BoardMarks(membersAreUsers, readableByTokens, false);
        }
    }

    record SeasonOfBoard(Board board, @SeasonNumber long season) {}

    record UserOfBoard(
            Board board,

            @Property(example = "u1", code = LeaderboardFields.INVALID_ID)
            String user,

            @SeasonNumber Optional<Long> season) {

        Player player() {
            return Player.of(board.tenant, board.id, user);
        }
    }
}
