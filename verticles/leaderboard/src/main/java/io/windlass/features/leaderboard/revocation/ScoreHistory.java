package io.windlass.features.leaderboard.revocation;

import io.windlass.base.wire.Timestamps;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.core.BoardAnswers;
import io.windlass.features.leaderboard.core.LeaderboardDocuments;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.ScoreEvent;
import io.windlass.features.leaderboard.score.Held;
import io.windlass.features.leaderboard.score.Points;
import io.windlass.features.leaderboard.score.Units;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.NumberKey;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Finds a user's score before a given event by following the user's score events backwards through
 * the log.
 */
public final class ScoreHistory implements Question<Leaderboards> {
    private final Player player;
    private final Optional<Long> season;
    private final Moment from;
    private final String reason;
    private RevokeScores command;

    /**
     * @param season the ordinal of the season; empty for the current one
     * @param from the position of the first event to revoke; its time is ignored
     * @param reason the reason to record with the revocation
     */
    public ScoreHistory(Player player, Optional<Long> season, Moment from, String reason) {
        this.player = player;
        this.season = season;
        this.from = from;
        this.reason = reason;
    }

    /**
     * Asks for one page of the reports behind a user's score, newest first. The list ends where the log does, or at a
     * copy.
     *
     * @param season the ordinal of the season; empty for the current one
     * @param cursor its key has the season and the sequence of the last report
     */
    public record Page(Player player, Optional<Long> season, NumberKey cursor, boolean usesOffsets, int limit)
            implements Question<Leaderboards> {
        @Override
        public Finding<Leaderboards> ask(Leaderboards committed, Moment now) {
            return fromScore(
                    committed,
                    player,
                    season,
                    (row, held) -> cursor.isOffset() ? read(row, held, 0, new ArrayList<>()) : resume(row));
        }

        private Finding<Leaderboards> resume(Leaderboard row) {
            return new Finding.Logged<>(
                    cursor.numbers().get(cursor.numbers().size() - 1),
                    (state, event, moment) -> before(event, row, player)
                            .map(held -> read(row, held, 0, new ArrayList<>()))
                            .orElse(new Finding.Found<>(NumberKey.FOREIGN)));
        }

        private Finding<Leaderboards> read(Leaderboard row, Held held, long passed, List<Document> entries) {
            Supplier<Answer> end =
                    () -> Answer.done(LeaderboardDocuments.trail(entries, Optional.empty(), !held.isNothing()));
            if (held.isNothing()) {
                return new Finding.Found<>(end.get());
            }
            return new Finding.Logged<>(
                    held.since(),
                    (state, event, moment) -> {
                        long ordinal = state.freed.ordinal(row.season(), moment);
                        if (passed >= cursor.offset()) {
                            entries.add(report(held.points(), state.decimals(row), moment));
                        }
                        Optional<Held> before = before(event, row, player);
                        if (before.isEmpty()) {
                            return new Finding.Found<>(end.get());
                        }
                        if (entries.size() < limit || before.get().isNothing()) {
                            return read(row, before.get(), passed + 1, entries);
                        }

                        String next = usesOffsets
                                ? Long.toString(passed + 1)
                                : NumberKey.text(List.of(ordinal, held.since()));
                        return new Finding.Found<>(Answer.done(
                                LeaderboardDocuments.trail(entries, Optional.of(next), /* isTruncated= */ false)));
                    },
                    Optional.of(end));
        }
    }

    /** The score before the event that has set one; empty if that score is a copy. */
    private static Optional<Held> before(Event<Leaderboards> event, Leaderboard row, Player player) {
        return event instanceof ScoreEvent own && own.concerns(row, player)
                ? Optional.of(own.before(player))
                : Optional.empty();
    }

    /** A report in the history of a score. */
    private static Document report(Points points, int decimals, Moment moment) {
        return out -> {
            Units.write(out, "score", points.first(), decimals);
            out.number("subscore", points.second());
            out.text("position", moment.position());
            out.text("reported_at", Timestamps.format(moment.timeNanos()));
        };
    }

    /** The command that restores the score; null until the query has succeeded. */
    public RevokeScores command() {
        return command;
    }

    @Override
    public Finding<Leaderboards> ask(Leaderboards committed, Moment now) {
        if (!Lineage.descends(now.partition(), from.partition())) {
            String detail = "the leaderboard has positions like " + now.position();
            return new Finding.Found<>(
                    new Malformed(LeaderboardFields.INVALID_POSITION, LeaderboardFields.FROM.name(), detail));
        }
        return fromScore(committed, player, season, this::back);
    }

    private static Finding<Leaderboards> fromScore(
            Leaderboards committed,
            Player player,
            Optional<Long> season,
            BiFunction<Leaderboard, Held, Finding<Leaderboards>> follow) {
        return BoardAnswers.readSeason(
                committed,
                player.leaderboardName(),
                season,
                row -> committed
                        .past
                        .held(row, player)
                        .map(held -> follow.apply(row, held))
                        .orElse(new Finding.Found<>(Answer.rejected(LeaderboardRejection.USER_NOT_RANKED))));
    }

    private Finding<Leaderboards> back(Leaderboard leaderboard, Held held) {
        if (!held.isNothing() && held.since() >= from.sequence()) {
            return new Finding.Logged<>(
                    held.since(),
                    (state, event, moment) -> before(event, leaderboard, player)
                            .map(earlier -> back(leaderboard, earlier))
                            .orElse(new Finding.Found<>(Answer.rejected(LeaderboardRejection.SCORE_WAS_COPIED))));
        }
        command =
                new RevokeScores(player, leaderboard.season(), from.sequence(), reason, held, leaderboard.revokedAt());
        return new Finding.Found<>(Answer.done());
    }
}
