package io.windlass.features.queue;

import io.windlass.features.queue.outbox.OutboxCommand;
import io.windlass.features.queue.outbox.OutboxEvent;
import io.windlass.features.queue.outbox.OutboxTimers;
import io.windlass.features.queue.state.Counter;
import io.windlass.features.queue.state.SendOutbox;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.topics.CopiesConfirmed;
import io.windlass.features.queue.topics.CopyRanges;
import io.windlass.features.queue.topics.CopyTopics;
import io.windlass.features.queue.topics.TopicsCopied;
import io.windlass.features.queue.transactions.TransactionCauses;
import io.windlass.kernel.feature.Causes;
import io.windlass.kernel.rule.Event;
import java.util.List;
import java.util.stream.IntStream;

/** The causes of the copies of topics, of sends for several logs, and of transactions. */
record QueueCauses(List<Causes.Log<Topics>> group, TransactionCauses transactions) implements Causes<Topics> {
    @Override
    public IntStream missing(Event<Topics> event, int log) {
        if (event instanceof TopicsCopied copied) {
            return ofHome(copied.cause());
        }
        if (event instanceof CopyRanges.RangesCopied copied) {
            return ofHome(copied.cause().copy());
        }
        if (event instanceof CopiesConfirmed confirmed) {
            int other = confirmed.cause().log();
            return Causes.unless(
                    rows(other).spreads.copiedFrom(log) >= confirmed.cause().number(), other);
        }
        if (event instanceof OutboxEvent.ParcelsStaged staged) {
            return staged.cause().parcels().stream()
                    .filter(parcel -> rows(parcel.log()).next(Counter.TOPICS) <= parcel.topicNumber())
                    .mapToInt(OutboxCommand.Checked::log);
        }
        if (event instanceof OutboxEvent.ParcelReceived received) {
            SendOutbox.Serial serial = received.cause().serial();
            return Causes.unless(rows(serial.log()).outbox.to(log).last() >= serial.number(), serial.log());
        }
        if (event instanceof OutboxEvent.ParcelsConfirmed confirmed) {
            return confirmed.cause().serials().stream()
                    .filter(serial ->
                            OutboxTimers.delivery(rows(log), serial).anyMatch(group.get(serial.log())::wouldLog))
                    .mapToInt(SendOutbox.Serial::log);
        }
        return transactions.missing(event, log);
    }

    private IntStream ofHome(CopyTopics copy) {
        int last = rows(copy.home()).spreads.lastChange();
        return Causes.unless(copy.changes().stream().allMatch(one -> one.number() <= last), copy.home());
    }

    private Topics rows(int log) {
        return group.get(log).rows();
    }
}
