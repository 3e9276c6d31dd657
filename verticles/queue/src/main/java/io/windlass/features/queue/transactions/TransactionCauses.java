package io.windlass.features.queue.transactions;

import io.windlass.features.queue.state.Enlistment;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.Transaction;
import io.windlass.features.queue.topics.Sent;
import io.windlass.kernel.feature.Causes;
import io.windlass.kernel.rule.Event;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The causes of the steps of a transaction. Either all logs keep its commit, with all its messages, or none does. */
public final class TransactionCauses implements Causes<Topics> {
    private final List<Log<Topics>> group;
    private final int founded;
    private final Map<Enlistment.Id, Transaction.Id> names = new HashMap<>();
    private boolean hasReadRows;

    public TransactionCauses(List<Log<Topics>> group, int founded) {
        this.founded = founded;
        this.group = group;
    }

    @Override
    public IntStream missing(Event<Topics> event, int log) {
        if (!hasReadRows) {
            hasReadRows = true;
            group.forEach(one -> one.rows()
                    .transactions
                    .idsByDueTime
                    .between(0, Long.MAX_VALUE, Integer.MAX_VALUE)
                    .forEach(row -> names.put(producer(row), row.id())));
        }
        if (event instanceof ParticipantEvent.ProducerEnlisted enlisted) {
            return ofCoordinator(enlisted.cause().id(), enlisted.cause().serial(), log, false);
        }
        if (event instanceof ParticipantEvent.MarkersWritten written) {
            return ofCoordinator(written.cause().id(), written.cause().serial(), log, true);
        }
        if (!(event instanceof CoordinatorEvent step)) {
            return IntStream.empty();
        }
        Transaction row = step.after();
        names.put(producer(row), row.id());
        if (step instanceof CoordinatorEvent.MarkersConfirmed confirmed) {
            return unmarked(row, confirmed.cause().logs());
        }
        // Only the producer knows that it has sent all messages, so only a marker proves that a log has them.
        return row.phase() == Transaction.Phase.COMMITTED
                ? unmarked(row, row.logs()).filter(other -> !hasAllWrites(group.get(other), row))
                : IntStream.empty();
    }

    private IntStream ofCoordinator(Enlistment.Id producer, long serial, int log, boolean isEnd) {
        Transaction.Id id = names.get(producer);
        if (id == null) {
            return IntStream.range(0, group.get(log).rows().isCurrent(producer.producer()) ? group.size() : 0);
        }
        int home = id.route().partition(founded).orElseThrow();
        Transaction row = group.get(home).rows().transactions.ids.find(id).orElse(Transaction.unused(id));
        boolean hasStep = row.phase() != Transaction.Phase.ONGOING
                || (!isEnd && row.logs().contains(Transaction.place(log, home, founded)));
        return Causes.unless(row.serial() > serial || (row.serial() == serial && hasStep), home);
    }

    private IntStream unmarked(Transaction row, List<Integer> places) {
        return places.stream()
                .mapToInt(place -> row.route(place).partition(founded).orElseThrow())
                .filter(other -> group.get(other).wouldLog(ParticipantCommand.WriteMarkers.of(row)));
    }

    private static boolean hasAllWrites(Log<Topics> log, Transaction row) {
        return log.isPast(
                event -> isWrite(event, producer(row)),
                event -> event instanceof ParticipantEvent.MarkersWritten written
                        && written.cause().id().equals(producer(row))
                        && written.cause().serial() >= row.serial());
    }

    private static boolean isWrite(Event<Topics> event, Enlistment.Id producer) {
        if (event instanceof Sent sent) {
            return sent.cause().topic().tenant() == producer.tenant()
                    && sent.cause().parts().get(0).batch().producer() == producer.producer();
        }
        return event instanceof ParticipantEvent.OffsetsStaged staged
                && staged.cause().id().equals(producer);
    }

    private static Enlistment.Id producer(Transaction row) {
        return new Enlistment.Id(row.id().tenant(), row.session().producer());
    }
}
