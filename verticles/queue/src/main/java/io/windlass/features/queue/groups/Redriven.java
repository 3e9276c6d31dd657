package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Span;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Shapes;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Dead letters became deliverable again, with their delivery count reset. */
@Message(value = 0x0893, format = 2)
public record Redriven(Redrive cause, List<Delivery.Id> back) implements QueueEvent {
    public static final Result RESULT = Result.of(Result.Member.of("redriven", Shapes.whole(0, 1)));

    @Override
    public void evolve(Topics state, Moment moment) {
        Map<Progress.Id, Progress> changed = new LinkedHashMap<>();
        for (Delivery.Id id : back) {
            Progress before = state.readers.progress.find(id.progress()).orElseThrow();
            // After a reset the message may lie ahead of the group, and then comes in its turn.
            if (state.deliveries.isRevised() && id.offset() < before.next()) {
                state.deliveries.all.put(state.deliveries.dead(id).orElseThrow().waiting());
            } else {
                state.deliveries.all.remove(id);
            }
            Progress after = before.and(Span.of(id.offset(), id.offset() + 1, true));
            state.readers.progress.put(after);
            changed.put(after.id(), after);
        }
        changed.values().forEach(state.readers::advance);
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return Answer.done(out -> out.number("redriven", back.size()));
    }
}
