package io.windlass.features.queue;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/** Removes the expired messages of a lane. Sent by the node, possibly more than once. */
@Message(value = 0x0804, format = 2)
record Trim(Lane.Id lane) implements QueueCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Optional<Lane> found = state.lane(lane);
        long start = found.map(one -> state.expiredBefore(one, moment.timeNanos())).orElse(0L);
        return found.isPresent() && start > found.get().start()
                ? Outcome.logged(new Trimmed(this, start))
                : Outcome.answered(Answer.done(out -> {}));
    }
}
