package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.BoundReceipt;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.Receipt;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/**
 * Acknowledges messages positively (ack) or negatively (nack).
 *
 * @param isDone true for an ack, false to request redelivery
 * @param delayNanos the delay before redelivery
 * @param reason the consumer's reason for a nack; may be empty
 */
@Message(value = 0x0811, format = 2)
public record Acknowledge(Group.Id group, List<Receipt> receipts, boolean isDone, long delayNanos, String reason)
        implements GroupCommand {
    /** A nack may add dead letters. */
    @Override
    public boolean isFreeing(Topics state, boolean hasReserve) {
        return hasReserve || isDone;
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        if (Logs.areElsewhere(state, group.tenant(), receipts.stream().map(Receipt::lane))) {
            return Outcome.answered(SharedTable.STALE);
        }
        List<Receipt> valid = receipts.stream()
                .distinct()
                .filter(one -> one.row(state, group).isPresent()
                        || one.span(state, group).isPresent())
                .toList();
        Acknowledged event = new Acknowledged(this, valid);
        return valid.isEmpty() ? Outcome.answered(event.answer(state, moment)) : Outcome.logged(event);
    }

    /** The same command for other receipts. */
    public QueueCommand of(List<BoundReceipt> others) {
        return new AcknowledgeBound(with(List.of()), others);
    }

    Acknowledge with(List<Receipt> others) {
        return new Acknowledge(group, others, isDone, delayNanos, reason);
    }
}
