package io.windlass.features.queue.transactions;

import io.windlass.features.queue.state.Enlistment;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.Transaction;
import io.windlass.features.queue.state.Transaction.Session;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.ReaderGroups;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The requests of a transactional producer, as steps through the logs. If a node stops on the way,
 * the producer asks again, and the coordinator's errands write the markers.
 */
public final class TransactionPlans {

    private static final Answer ENDING = Answer.rejected(QueueRejection.TRANSACTION_ENDING);

    private TransactionPlans() {}

    /**
     * Gives a transactional id to a producer. The answer comes when the last transaction of the id
     * has ended in all logs.
     *
     * @param numbering allocates a producer id
     */
    public static Step<Topics, Answer> init(
            Logs logs, CoordinatorCommand.InitTransactions init, Verb.Intent<Topics> numbering) {
        return Plan.submit(Route.at(logs.of(init.id().name())), init).transform(answer -> {
            if (answer instanceof Answer.Accepted && AnswerNumbers.of(answer, "producer") < 0) {
                return Plan.submit(numbering)
                        .then(numbered -> init(
                                logs,
                                new CoordinatorCommand.InitTransactions(
                                        init.id(),
                                        init.timeoutMillis(),
                                        init.asker(),
                                        AnswerNumbers.of(numbered, "producer")),
                                numbering));
            }
            boolean isUsable = AnswerNumbers.of(answer, "epoch") <= CoordinatorCommand.EPOCH_MAX;
            return whenMarked(logs, init.id(), answer, isUsable ? answer : ENDING, ENDING);
        });
    }

    /**
     * Ends a transaction. It answers after the markers, so that its producer reads what it wrote.
     */
    public static Step<Topics, Answer> end(Logs logs, CoordinatorCommand.EndTransaction end) {
        return Plan.submit(Route.at(logs.of(end.id().name())), end)
                .transform(answer -> whenMarked(logs, end.id(), answer, answer, answer));
    }

    private record FindTransaction(Transaction.Id id) implements RowLookup<Topics, Optional<Transaction>> {
        @Override
        public Optional<Transaction> read(Topics rows, Moment now) {
            return rows.transactions.ids.find(id);
        }
    }

    /**
     * Writes the markers that {@code answer} says are missing, and ends with {@code done} or {@code
     * otherwise}.
     */
    private static Step<Topics, Answer> whenMarked(
            Logs logs, Transaction.Id id, Answer answer, Answer done, Answer otherwise) {
        if (AnswerNumbers.of(answer, "unmarked") <= 0) {
            return Plan.done(done);
        }
        return Plan.read(Route.at(logs.of(id.name())), new FindTransaction(id))
                .then(found -> mark(logs, found))
                .then(marked -> Plan.done(done), refusal -> Plan.done(otherwise));
    }

    private static Step<Topics, Answer> mark(Logs logs, Optional<Transaction> found) {
        Map<Integer, QueueCommand> commands = new LinkedHashMap<>();
        found.filter(Transaction::isEnding).ifPresent(row -> {
            int coordinator = logs.of(row.id().name());
            row.logs()
                    .forEach(log -> commands.put(logs.index(row.route(log)), ParticipantCommand.WriteMarkers.of(row)));
            commands.put(coordinator, TransactionTimers.confirmation(row, row.logs()));
        });
        return Logs.submit(commands).map(answers -> Logs.DONE);
    }

    private record HasLane(int tenant, Broker.NamedPartition lane) implements RowLookup<Topics, Boolean> {
        @Override
        public Boolean read(Topics rows, Moment now) {
            return rows.lane(tenant, lane).isPresent();
        }
    }

    /**
     * Opens a transaction in the logs of {@code lanes}.
     *
     * @param missing takes the lanes that do not exist, in which case nothing is opened
     */
    public static Step<Topics, Answer> extend(
            Logs logs,
            Transaction.Id id,
            Session session,
            List<Broker.NamedPartition> lanes,
            Consumer<List<Broker.NamedPartition>> missing) {
        return logs.lookUpLanes(lanes, lane -> lane, lane -> new HasLane(logs.tenant(), lane))
                .then(exist -> {
                    if (!exist.contains(false)) {
                        return enlist(
                                logs,
                                id,
                                session,
                                logs.split(lanes, lane -> lane).keySet());
                    }
                    missing.accept(IntStream.range(0, lanes.size())
                            .filter(i -> !exist.get(i))
                            .mapToObj(lanes::get)
                            .toList());
                    return Plan.refuse(QueueRejection.PARTITION_NOT_FOUND);
                });
    }

    private static Step<Topics, Answer> enlist(Logs logs, Transaction.Id id, Session session, Set<Integer> wanted) {
        int coordinator = logs.of(id.name());
        List<Integer> shifts = wanted.stream()
                .map(log -> Transaction.place(log, coordinator, logs.spread().founded(logs.count())))
                .toList();
        return Plan.submit(Route.at(coordinator), new CoordinatorCommand.ExtendTransaction(id, session, shifts))
                .then(answer -> {
                    Map<Integer, QueueCommand> commands = new TreeMap<>();
                    wanted.forEach(log -> commands.put(
                            log,
                            ParticipantCommand.EnlistProducer.of(id, session, AnswerNumbers.of(answer, "serial"))));
                    commands.remove(coordinator);
                    return Logs.submit(commands).map(answers -> Plan.OK);
                });
    }

    /**
     * Adds offsets to a transaction. The member is checked again afterwards: only then is it sure
     * that whoever gets its partitions next finds the offsets, and waits for them.
     */
    public static Step<Topics, Answer> stage(
            Logs logs,
            Transaction.Id id,
            Session session,
            ReaderGroups.MemberId member,
            List<ReaderGroups.Committed> offsets) {
        Enlistment.Id producer = new Enlistment.Id(id.tenant(), session.producer());
        Map<Integer, QueueCommand> commands = new TreeMap<>();
        logs.split(offsets, ReaderGroups.Committed::lane)
                .forEach((log, part) -> commands.put(
                        log,
                        new ParticipantCommand.StageOffsets(
                                producer, session.epoch(), member.group().group(), part)));
        List<Broker.NamedPartition> lanes =
                offsets.stream().map(ReaderGroups.Committed::lane).toList();
        return checkMember(logs, member)
                .then(() -> extend(logs, id, session, lanes, missing -> {}))
                .then(() -> Logs.submit(commands))
                .then(() -> checkMember(logs, member));
    }

    private record CheckMember(ReaderGroups.MemberId member) implements RowLookup<Topics, Optional<QueueRejection>> {
        @Override
        public Optional<QueueRejection> read(Topics rows, Moment now) {
            Group group = rows.readers.group(
                    new Group.Id(member.group().tenant(), member.group().group()));
            if (rows.readers.member(group, member.id()).isEmpty()) {
                return Optional.of(rows.readers.stranger(group, member.id()));
            }
            return group.state().generation() == member.generation()
                    ? Optional.empty()
                    : Optional.of(QueueRejection.GENERATION_OVER);
        }
    }

    /** A producer that names no member commits for any group, as in Kafka. */
    private static Step<Topics, Answer> checkMember(Logs logs, ReaderGroups.MemberId member) {
        if (member.id().isEmpty() && member.generation() < 0) {
            return Plan.done(Plan.OK);
        }
        return Plan.read(Route.at(logs.of(member.group().group())), new CheckMember(member))
                .map(refusal -> refusal.map(Answer::rejected).orElse(Plan.OK));
    }
}
