package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Receipt;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/**
 * A member has more time for messages.
 *
 * @param valid the receipts that were still valid
 */
@Message(value = 0x08B4, format = 3)
public record Extended(Extend cause, List<Receipt> valid) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        long untilNanos = moment.timeNanos() + cause.visibleNanos();
        for (Receipt receipt : valid) {
            Delivery.Id id = receipt.id(state, cause.group()).orElseThrow();
            state.deliveries
                    .open
                    .find(id)
                    .ifPresentOrElse(
                            row -> state.deliveries.open.put(extended(row, untilNanos)),
                            () -> state.readers.spans.extend(id, receipt.delivery(), untilNanos));
        }
    }

    /** A member that has left, and still works on a message, takes it back. */
    private static Delivery extended(Delivery row, long untilNanos) {
        Delivery.Stage stage = row.is(Delivery.Stage.DELAYED) ? Delivery.Stage.DELAYED : Delivery.Stage.OUT;
        return row.in(stage, Math.max(row.attempt().untilNanos(), untilNanos));
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return Acknowledged.answer(valid.size(), cause.receipts().size());
    }
}
