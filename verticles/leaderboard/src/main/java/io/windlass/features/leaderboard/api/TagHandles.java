package io.windlass.features.leaderboard.api;

import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/** Gives later leaderboards other handles than those that a restore has lost. Sent by the node, possibly again. */
@Message(value = 0x0275, format = 6)
public record TagHandles(int incarnation) implements RecordCommand<Leaderboards>, FreesSpace {
    /** The commands that are due in a cluster of this incarnation. */
    public static List<Command<Leaderboards>> due(Leaderboards state, int incarnation) {
        return incarnation == 0 || incarnation == state.tags.incarnation()
                ? List.of()
                : List.of(new TagHandles(incarnation));
    }

    /** A node that is restored within a split opens only after this command. */
    @Override
    public boolean isContinuation() {
        return true;
    }

    @Override
    public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
        return due(state, incarnation).isEmpty()
                ? Outcome.answered(Answer.done())
                : Outcome.logged(new HandlesTagged(this));
    }

    /** The log goes on in a restored cluster. */
    @Message(value = 0x02F5, format = 6)
    public record HandlesTagged(TagHandles cause) implements RecordEvent<Leaderboards> {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            state.tags.begin(cause.incarnation, moment.timeNanos());
        }
    }
}
