package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.Counter;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/** Allocates an id for an idempotent producer. */
@Message(value = 0x080E, format = 2)
public record NumberProducer(@Tenant int tenant) implements QueueCommand {
    @Override
    public Growth growth(Topics state) {
        return Growth.NONE;
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        return Outcome.logged(new ProducerNumbered(this, state.next(Counter.PRODUCERS)));
    }
}
