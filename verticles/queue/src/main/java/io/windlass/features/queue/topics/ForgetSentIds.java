package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.SentId;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/** Deletes expired message ids. Sent by the node, possibly more than once. */
@Message(value = 0x0806, format = 2)
public record ForgetSentIds(List<SentId.Id> ids) implements FreeingCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        List<SentId.Id> over = ids.stream()
                .filter(id -> state.sentIds
                        .find(id)
                        .filter(one -> one.hasEnded(moment))
                        .isPresent())
                .toList();
        return over.isEmpty() ? UNCHANGED : Outcome.logged(new SentIdsForgotten(this, over));
    }
}
