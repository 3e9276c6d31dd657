package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Operator;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.profile.Profile;
import io.windlass.features.leaderboard.score.Held;
import io.windlass.features.leaderboard.score.Points;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.features.leaderboard.score.ScoreReport;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * Reports a user's score or delta: spread u8 (2 = by the whole id) | player | report.
 *
 * @param player the user and leaderboard
 * @param report the score or delta
 * @param isSpread whether the sender routed the command as for a spread leaderboard; on a mismatch
 *     it may be in the wrong partition and must be retried
 * @param isByWholeId the same for the whole id of the user
 */
@Message(value = 0x0202, format = 1)
public record ReportScore(
        Player player,
        ScoreReport report,
        boolean isSpread,
        @Since(5) boolean isByWholeId) implements LeaderboardCommand {
    private static final int BY_WHOLE_ID = 2;

    public ReportScore(Player player, ScoreReport report, boolean isSpread) {
        this(player, report, isSpread, false);
    }

    @Override
    public void write(Sink sink) {
        sink.u8(isByWholeId ? BY_WHOLE_ID : isSpread ? 1 : 0);
        player.write(sink);
        report.write(sink);
    }

    @Override
    public long touch(Leaderboards state) {
        return state.touch(player, Optional.empty());
    }

    @Override
    public Growth growth(Leaderboards state) {
        return BoardHolders.isKnown(state, player, report.season()) ? Growth.NONE : Growth.NEW_ITEM;
    }

    @Override
    public Optional<Holder> holder(Leaderboards state) {
        return Optional.of(BoardHolders.LEADERBOARD.of(player.tenant(), player.leaderboard()));
    }

    @Override
    public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
        return decide(state, state.find(player.leaderboardName()), Optional.empty(), moment);
    }

    /** Decides the report. The caller has checked that the id {@code event}, if any, is unused. */
    Outcome<Leaderboards> decide(
            Leaderboards state, Optional<Leaderboard> found, Optional<CommandId> event, Moment moment) {
        if (found.isEmpty()) {
            return Outcome.refused(LeaderboardRejection.LEADERBOARD_NOT_FOUND);
        }
        if (found.get().rules().isSpread() != isSpread) {
            return Outcome.answered(new Unavailable(Unavailable.Reason.STARTING, "the leaderboard is being opened"));
        }
        if (found.get().hashesWholeIds() != isByWholeId) {
            return Outcome.answered(SharedTable.STALE);
        }
        if (found.get().isRanged() && state.ranges.receivers(found.get()).anyMatch(state.channels()::isFull)) {
            return Outcome.answered(
                    new Unavailable(Unavailable.Reason.OVERLOADED, "the partition of a range is behind: retry later"));
        }
        if (report.season().isEmpty()) {
            return decideIn(state, found.get(), event);
        }
        Optional<Leaderboard> named = state.inSeason(found.get(), report.season());
        if (named.isEmpty()) {
            long end = found.get().endsAtNanos();
            return end != Leaderboard.NEVER && end <= moment.timeNanos()
                    ? Outcome.answered(
                            new Unavailable(Unavailable.Reason.STARTING, "the next season is about to begin"))
                    : Outcome.refused(LeaderboardRejection.SEASON_NOT_FOUND);
        }
        return named.get().season() == found.get().season()
                        || state.past.takesLateScores(named.get().season(), moment)
                ? decideIn(state, named.get(), event)
                : Outcome.refused(LeaderboardRejection.SEASON_CLOSED);
    }

    private Outcome<Leaderboards> decideIn(Leaderboards state, Leaderboard board, Optional<CommandId> event) {
        int decimals = state.decimals(board);
        if (report.decimals() > decimals) {
            return Outcome.answered(new Malformed(
                    FieldType.INVALID_FIELD,
                    report.field(),
                    report.field() + " has too many decimals: the leaderboard was created with decimals " + decimals));
        }
        Optional<ScoreReport> scaled = decimals == 0 ? Optional.of(report) : report.withDecimals(decimals);
        Optional<Score> before = state.score(board, player);
        Optional<Points> after = scaled.isEmpty()
                ? Optional.empty()
                : scaled.get().after(board.rules().operator(), board.isAscending(), before.map(Score::points));
        if (after.isEmpty()) {
            return Outcome.refused(LeaderboardRejection.SCORE_OUT_OF_RANGE);
        }
        if (board.rules().isOutside() && !after.equals(before.map(Score::points))) {
            Optional<Malformed> misfit = misfitInRedis(after.get().first());
            if (misfit.isPresent()) {
                return Outcome.answered(misfit.get());
            }
        }
        Scored scored = new Scored(
                board.number(),
                board.member(player),
                Optional.of(player.user()),
                scaled.get(),
                before.map(Score::held).orElse(Held.NOTHING),
                after.get(),
                event);
        boolean outdatesMetadata = board.rules().operator() == Operator.BEST
                && !scored.after().equals(scored.before().points())
                && state.profiles().hasMetadata(scored.member());
        var logged = new Outcome.Logged<Leaderboards>(List.of(scored));
        return outdatesMetadata
                ? logged.behind(PlayerCommand.texts(scored, player, Profile.Change.NO_METADATA))
                : logged;
    }

    /** Redis ranks a member by one {@code double}. */
    private Optional<Malformed> misfitInRedis(long score) {
        if (report.second().orElse(0L) != 0) {
            return Optional.of(new Malformed(
                    FieldType.INVALID_FIELD, "subscore", "a leaderboard with backend redis has no subscores"));
        }
        return (long) (double) score == score
                ? Optional.empty()
                : Optional.of(new Malformed(
                        FieldType.INVALID_FIELD,
                        report.field(),
                        "backend redis would round the score " + score + ", which is beyond 2^53"));
    }

    static ReportScore read(Source source) {
        int spread = source.u8();
        return new ReportScore(Player.read(source), ScoreReport.read(source), spread != 0, spread == BY_WHOLE_ID);
    }
}
