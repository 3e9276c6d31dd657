package io.windlass.features.queue.legacy;

import io.windlass.features.queue.state.OpenMessages;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Span;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** Messages were dead-lettered, so their group can advance past them. */
@Message(value = 0x0892, format = 2)
public record Buried(Bury cause, List<Span> dead) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        Progress before = state.readers.progress.find(cause.id()).orElseThrow();
        for (Span span : dead) {
            span.offsets()
                    .forEach(offset ->
                            state.deliveries.bury(before, offset, span.deliveries(), OpenMessages.SILENCE, moment));
        }
        state.readers.progress.put(before.without(dead));
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return Answer.done(out -> out.number("spans", dead.size()));
    }
}
