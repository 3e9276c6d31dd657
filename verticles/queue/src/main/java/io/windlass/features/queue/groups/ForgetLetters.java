package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/** Forgets dead letters whose messages or groups are gone. Sent by the node, perhaps repeatedly. */
@Message(value = 0x0814, format = 2)
public record ForgetLetters(List<Delivery.Id> ids) implements FreeingCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        List<Delivery.Id> over = ids.stream()
                .filter(id -> state.deliveries
                        .dead(id)
                        .filter(one -> one.endsAtNanos() <= moment.timeNanos()
                                || (state.deliveries.isRevised() && state.deliveries.isObsolete(id)))
                        .isPresent())
                .toList();
        return over.isEmpty() ? UNCHANGED : Outcome.logged(new LettersForgotten(this, over));
    }
}
