package io.windlass.features.queue.transactions;

import io.windlass.features.queue.state.Enlistment;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.Transaction;
import io.windlass.features.queue.transactions.ParticipantCommand.WriteMarkers;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Aborts transactions without their producers. */
public final class Aborts {
    private Aborts() {}

    private record FindOpen() implements RowLookup<Topics, List<WriteMarkers>> {
        @Override
        public List<WriteMarkers> read(Topics rows, Moment now) {
            return rows.transactions.open().stream().map(WriteMarkers::aborting).toList();
        }
    }

    private record FindUnfinished(List<Enlistment.Id> producers) implements RowLookup<Topics, List<Transaction>> {
        @Override
        public List<Transaction> read(Topics rows, Moment now) {
            return producers.stream().flatMap(rows.transactions::unfinished).toList();
        }
    }

    private static Step<Topics, Stream<Transaction>> unfinished(int logs, List<Enlistment.Id> producers) {
        return Plan.readAll(logs, new FindUnfinished(producers))
                .map(found -> found.stream().flatMap(List::stream));
    }

    /** Aborts through the coordinator, as a successor of the producer would, so that no part can commit later. */
    public static Step<Topics, Answer> ofProducer(
            Logs logs, Transaction.Session session, Verb.Intent<Topics> numbering) {
        Enlistment.Id id = new Enlistment.Id(logs.tenant(), session.producer());
        return unfinished(logs.count(), List.of(id))
                .then(found -> found.filter(row -> !row.isEnding())
                        .findFirst()
                        .map(row -> TransactionPlans.init(
                                logs,
                                new CoordinatorCommand.InitTransactions(row.id(), row.timeoutMillis(), session, -1),
                                numbering))
                        .orElseGet(() -> ofOrphans(logs.count())
                                .map(aborted -> aborted.contains(id)
                                        ? Plan.OK
                                        : Answer.rejected(QueueRejection.TRANSACTION_NOT_OPEN))));
    }

    /**
     * Aborts the transactions that no coordinator knows, and ends with their producers. The coordinators are read last:
     * a transaction that has finished meanwhile has its markers, and ignores further ones.
     */
    public static Step<Topics, Set<Enlistment.Id>> ofOrphans(int logs) {
        return Plan.readAll(logs, new FindOpen()).then(open -> {
            Set<Enlistment.Id> orphans = new LinkedHashSet<>();
            open.forEach(ofLog -> ofLog.forEach(abort -> orphans.add(abort.id())));
            return unfinished(logs, List.copyOf(orphans)).then(known -> {
                List<Verb.Intent<Topics>> aborts = new ArrayList<>();
                Map<Enlistment.Id, Long> serials = known.map(WriteMarkers::of)
                        .collect(Collectors.toMap(WriteMarkers::id, WriteMarkers::serial, Math::min));
                for (int log = 0; log < logs; log++) {
                    for (WriteMarkers abort : open.get(log)) {
                        if (abort.serial() < serials.getOrDefault(abort.id(), Long.MAX_VALUE)) {
                            aborts.add(new Verb.Intent<>(Route.at(log), abort));
                        }
                    }
                }
                orphans.removeAll(serials.keySet());
                return Plan.each(aborts, abort -> Plan.submit(abort)).map(answers -> orphans);
            });
        });
    }
}
