package io.windlass.features.leaderboard.core;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.DecidedId;
import io.windlass.kernel.rule.Differences;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.IdempotentCommand;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/**
 * Reports a score idempotently: an event id counts once per user and leaderboard.
 *
 * <pre>
 *   flags u8 (1 = id text) | id 16 | [id text] | report of a score
 * </pre>
 *
 * @param id the event id
 * @param score the report
 */
@Message(value = 0x0203, format = 1)
public record ReportEvent(CommandId id, ReportScore score)
        implements LeaderboardCommand, IdempotentCommand<Leaderboards> {
    private static final int ID_TEXT = 1;

    @Override
    public void write(Sink sink) {
        sink.u8(id.isUuid() ? 0 : ID_TEXT).u128(id.value());
        id.writeText(sink);
        score.write(sink);
    }

    @Override
    public long touch(Leaderboards state) {
        return state.touch(score.player(), Optional.of(id));
    }

    @Override
    public Growth growth(Leaderboards state) {
        return score.growth(state);
    }

    @Override
    public Optional<Holder> holder(Leaderboards state) {
        return score.holder(state);
    }

    @Override
    public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
        Optional<Leaderboard> found = state.find(score.player().leaderboardName());
        Optional<DecidedId> decided =
                found.isEmpty() ? Optional.empty() : state.decided(found.get(), score.player(), id.value());
        return decided.isPresent()
                ? new Outcome.Recalled<>(decided.get().sequence())
                : score.decide(state, found, Optional.of(id), moment);
    }

    @Override
    public Optional<Answer> mismatch(Leaderboards state, Event<Leaderboards> first, Moment moment) {
        if (!(first instanceof Scored event)) {
            throw new Invariant("the id of a score leads to another event");
        }
        Differences differs = score.report().differences(event.report());
        return differs.isEmpty()
                ? Optional.empty()
                : Optional.of(Answer.rejected(LeaderboardRejection.EVENT_EXISTS_DIFFERENT, out -> {
                    differs.write(out);
                    out.text("position", moment.position());
                }));
    }

    static ReportEvent read(Source source) {
        boolean hasText = source.u8() == ID_TEXT;
        CommandId id = CommandId.read(source.u128(), hasText, source);
        return new ReportEvent(id, ReportScore.read(source));
    }
}
