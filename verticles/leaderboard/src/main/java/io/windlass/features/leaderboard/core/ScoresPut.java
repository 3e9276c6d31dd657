package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.score.Held;
import io.windlass.features.leaderboard.score.ScoreChange;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.record.Width;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Notice;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A {@link PutScores} command changed scores.
 *
 * @param result the number to reply with
 * @param season the number of the season
 * @param cause the command
 * @param changes one per member whose score changed
 */
@Message(value = ScoresPut.NUMBER, format = 1)
record ScoresPut(long result, @Width(4) long season, PutScores cause, List<ScoreChange> changes)
        implements LeaderboardEvent, ScoreEvent, RecordEvent<Leaderboards> {
    static final int NUMBER = 0x0283;

    @Override
    public int type() {
        return NUMBER;
    }

    /** Writes the layout of the components, by which the event is read, without reflection. */
    @Override
    public void write(Sink sink) {
        cause.write(sink.u64(result).u32((int) season));
        sink.u32(changes.size());
        for (int i = 0; i < changes.size(); i++) {
            ScoreChange change = changes.get(i);
            change.before().write(sink.u32(change.entry()));
            sink.u64(change.after().first()).u64(change.after().second());
        }
    }

    @Override
    public void evolve(Leaderboards state, Moment moment) {
        Optional<Leaderboard> found = state.find(cause.name());
        Leaderboard board =
                found.isPresent() ? found.get() : state.openKey(cause.tenant(), cause.leaderboard(), moment);
        for (int i = 0; i < changes.size(); i++) {
            ScoreChange change = changes.get(i);
            Player player = player(change);
            state.place(board, board.member(player), Optional.of(player.user()), change.after(), moment.sequence());
        }
    }

    @Override
    public Answer answer(Leaderboards state, Moment moment) {
        return ScoreChanges.answer(cause, result);
    }

    @Override
    public void countBusinessEvents(Leaderboards state, Moment moment, Consumer<String> counter) {
        // A score is no business event.
    }

    @Override
    public Event<Leaderboards> moved(long first, int by) {
        return new ScoresPut(
                result,
                season,
                cause,
                changes.stream().map(one -> one.moved(first, by)).toList());
    }

    /** The player that a change is about. */
    Player player(ScoreChange change) {
        return cause.entries().get(change.entry()).player();
    }

    @Override
    public Held before(Player player) {
        return changes.stream()
                .filter(change -> player(change).equals(player))
                .findFirst()
                .orElseThrow()
                .before();
    }

    @Override
    public List<Notice> notices(Leaderboards committed, Moment moment) {
        return changes.stream()
                .map(change -> LeaderboardDocuments.notice(
                        player(change),
                        committed.freed.ordinal(season, moment),
                        Optional.of(change.after()),
                        cause.decimals()))
                .toList();
    }

    @Override
    public boolean concerns(Leaderboard board, Player player) {
        return season == board.season()
                && !cause.has(PutScores.COPIED)
                && changes.stream().map(this::player).anyMatch(player::equals);
    }

    @Override
    public Optional<Id128> entered(Leaderboards state) {
        return changes.get(0).before().isNothing() ? Optional.of(cause.name()) : Optional.empty();
    }
}
