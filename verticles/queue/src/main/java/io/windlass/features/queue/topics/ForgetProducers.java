package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Producer;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/** Forgets producers that have sent nothing for a day. Sent by the node, perhaps repeatedly. */
@Message(value = 0x080F, format = 2)
public record ForgetProducers(List<Producer.Id> ids) implements FreeingCommand {
    public static final long IDLE_NANOS = 86_400_000_000_000L;

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        long before = moment.timeNanos() - IDLE_NANOS;
        List<Producer.Id> idle = ids.stream()
                .filter(id -> state.producers
                        .find(id)
                        .filter(one -> one.usedAtNanos() <= before)
                        .isPresent())
                .toList();
        return idle.isEmpty() ? UNCHANGED : Outcome.logged(new ProducersForgotten(this, idle));
    }
}
