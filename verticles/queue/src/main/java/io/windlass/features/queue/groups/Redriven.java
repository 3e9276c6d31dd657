package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.Deliveries;
import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Shapes;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;

/** Dead letters became deliverable again, with their delivery count reset. */
@Message(value = 0x0893, format = 2)
public record Redriven(Redrive cause, List<Delivery.Id> back) implements QueueEvent {
    public static final Result RESULT = Result.of(Result.Member.of("redriven", Shapes.whole(0, 1)));

    @Override
    public void evolve(Topics state, Moment moment) {
        Deliveries rows = state.deliveries;
        List<Delivery.Id> inSpans = new ArrayList<>();
        for (Delivery.Id id : back) {
            if (!rows.open.isPolled(id.progress())) {
                inSpans.add(id);
            } else if (id.offset() < state.readers.progress.get(id.progress()).next()) {
                rows.open.put(Delivery.waiting(id, rows.key(id), /* isRedriven= */ true));
            } else {
                // After a reset the message lies ahead of the group, and comes in its turn.
                rows.remove(id);
            }
        }
        state.readers.spans.redrive(inSpans);
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return Answer.done(out -> out.number("redriven", back.size()));
    }
}
