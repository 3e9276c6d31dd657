package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Receipt;
import io.windlass.features.queue.state.Span;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/**
 * A member has more time for messages.
 *
 * @param valid the receipts that were still valid
 */
@Message(value = 0x08B4, format = 3)
public record Extended(Extend cause, List<Receipt> valid) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        Group group = state.readers.group(cause.group());
        for (Receipt receipt : valid) {
            Progress before = receipt.progress(state, group).orElseThrow();
            long offset = receipt.offset();
            Span span = before.open(offset, receipt.delivery()).orElseThrow();
            Span later = span.between(offset, offset + 1)
                    .visibleAt(Math.max(span.visibleAtNanos(), moment.timeNanos() + cause.visibleNanos()));
            state.readers.progress.put(before.replaced(offset, offset + 1, span, Optional.of(later)));
        }
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return Acknowledged.answer(valid.size(), cause.receipts().size());
    }
}
