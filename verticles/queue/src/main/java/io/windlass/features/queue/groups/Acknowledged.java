package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.ConsumerGroups;
import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Receipt;
import io.windlass.features.queue.state.Span;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Shapes;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/**
 * Messages were acked or nacked.
 *
 * @param valid the receipts that were still valid
 */
@Message(value = 0x0891, format = 2)
public record Acknowledged(Acknowledge cause, List<Receipt> valid) implements QueueEvent {
    public static final Result RESULT =
            Result.of(Result.Member.of("counted", Shapes.whole(0, 1)), Result.Member.of("expired", Shapes.whole(0, 0)));

    @Override
    public void evolve(Topics state, Moment moment) {
        ConsumerGroups readers = state.readers;
        Group group = readers.group(cause.group());
        for (Receipt receipt : valid) {
            Progress before = receipt.progress(state, group).orElseThrow();
            long offset = receipt.offset();
            Span span = before.open(offset, receipt.delivery()).orElseThrow();
            Span one = span.between(offset, offset + 1);
            boolean isDead = !cause.isDone() && span.isLast();
            if (isDead) {
                state.deliveries.add(before, List.of(one), cause.reason(), moment);
            } else if (cause.isDone()) {
                state.deliveries.close(before.id().at(offset));
            } else {
                state.deliveries
                        .open(before.id().at(offset))
                        .map(Delivery::waiting)
                        .ifPresent(state.deliveries.all::put);
            }
            Optional<Span> left = cause.isDone() || isDead
                    ? Optional.empty()
                    : Optional.of(one.visibleAt(moment.timeNanos() + cause.delayNanos()));
            readers.progress.put(before.replaced(offset, offset + 1, span, left));
        }
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return answer(valid.size(), cause.receipts().size());
    }

    static Answer answer(long counted, int receipts) {
        return Answer.done(out -> {
            out.number("counted", counted);
            out.number("expired", receipts - counted);
        });
    }
}
