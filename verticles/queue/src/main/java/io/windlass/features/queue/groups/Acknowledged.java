package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Receipt;
import io.windlass.features.queue.state.Spans;
import io.windlass.features.queue.state.Topics;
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
        for (Receipt receipt : valid) {
            Delivery.Id id = receipt.id(state, cause.group()).orElseThrow();
            Optional<Delivery> row = state.deliveries.open.find(id);
            if (row.isEmpty()) {
                settleSpan(state.readers.spans, id, receipt.delivery(), moment);
            } else if (cause.isDone()) {
                state.deliveries.remove(id);
            } else {
                state.deliveries.open.fail(row.get(), cause.delayNanos(), cause.reason(), moment);
            }
        }
    }

    private void settleSpan(Spans spans, Delivery.Id id, int deliveries, Moment moment) {
        if (cause.isDone()) {
            spans.ack(id, deliveries);
        } else {
            spans.nack(id, deliveries, cause.delayNanos(), cause.reason(), moment);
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
