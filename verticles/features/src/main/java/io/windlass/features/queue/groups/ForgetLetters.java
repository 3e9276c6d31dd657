package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.DeadLetter;
import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/** Forgets dead letters whose messages have expired. Sent by the node, perhaps repeatedly. */
@Message(value = 0x0814, format = 2)
public record ForgetLetters(List<DeadLetter.Id> ids) implements FreeingCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        List<DeadLetter.Id> over = ids.stream()
                .filter(id -> state.deadLetters
                        .all
                        .find(id)
                        .filter(one -> one.endsAtNanos() <= moment.timeNanos())
                        .isPresent())
                .toList();
        return over.isEmpty() ? UNCHANGED : Outcome.logged(new LettersForgotten(this, over));
    }
}
