package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.DeadLetter;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Span;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Shapes;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** Dead letters became deliverable again, with their delivery count reset. */
@Message(value = 0x0893, format = 2)
public record Redriven(Redrive cause, List<DeadLetter.Id> back) implements QueueEvent {
    public static final Result RESULT = Result.of(Result.Member.of("redriven", Shapes.whole(0, 1)));

    @Override
    public void evolve(Topics state, Moment moment) {
        for (DeadLetter.Id id : back) {
            state.deadLetters.all.remove(id);
            Progress before = state.readers.progress.find(id.progress()).orElseThrow();
            Span span = Span.of(id.offset(), id.offset() + 1, true);
            state.readers.progress.put(before.and(span));
        }
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return Answer.done(out -> out.number("redriven", back.size()));
    }
}
