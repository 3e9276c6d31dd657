package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.BoundReceipt;
import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Receipt;
import io.windlass.features.queue.state.Span;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/** Lengthens the visibility timeout of messages for which it has not ended. */
@Message(value = 0x0834, format = 3)
public record Extend(Group.Id group, List<BoundReceipt> receipts, long visibleNanos) implements FreeingCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        if (Logs.areElsewhere(state, group.tenant(), receipts.stream().map(BoundReceipt::lane))) {
            return Outcome.answered(SharedTable.STALE);
        }
        List<Receipt> valid = BoundReceipt.current(receipts, state, group).stream()
                .distinct()
                .filter(one -> timeoutAtNanos(state, one) > moment.timeNanos())
                .toList();
        Extended event = new Extended(this, valid);
        return valid.isEmpty() ? Outcome.answered(event.answer(state, moment)) : Outcome.logged(event);
    }

    private long timeoutAtNanos(Topics state, Receipt receipt) {
        return receipt.row(state, group)
                .map(row -> row.attempt().untilNanos())
                .or(() -> receipt.span(state, group).map(Span::visibleAtNanos))
                .orElse(0L);
    }
}
