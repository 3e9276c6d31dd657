package io.windlass.features.queue.transactions;

import io.windlass.features.queue.state.Enlistment;
import io.windlass.features.queue.state.Group;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.Transaction;
import io.windlass.features.queue.state.Transaction.Session;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.endpoint.Plan;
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
import java.util.function.Supplier;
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
    public static Plan.Step<Topics> init(
            Logs logs, CoordinatorCommand.InitTransactions init, Verb.Intent<Topics> numbering) {
        return new Plan.Submit<>(logs.of(init.id().name()), init, answer -> {
            if (answer instanceof Answer.Accepted && AnswerNumbers.of(answer, "producer") < 0) {
                return new Plan.Execute<>(
                        numbering,
                        numbered -> numbered instanceof Answer.Accepted
                                ? init(
                                        logs,
                                        new CoordinatorCommand.InitTransactions(
                                                init.id(),
                                                init.timeoutMillis(),
                                                init.asker(),
                                                AnswerNumbers.of(numbered, "producer")),
                                        numbering)
                                : new Plan.Done<>(numbered));
            }
            boolean isUsable = AnswerNumbers.of(answer, "epoch") <= CoordinatorCommand.EPOCH_MAX;
            return whenMarked(logs, init.id(), answer, isUsable ? answer : ENDING, ENDING);
        });
    }

    /**
     * Ends a transaction. It answers after the markers, so that its producer reads what it wrote.
     */
    public static Plan.Step<Topics> end(Logs logs, CoordinatorCommand.EndTransaction end) {
        return new Plan.Submit<>(
                logs.of(end.id().name()), end, answer -> whenMarked(logs, end.id(), answer, answer, answer));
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
    private static Plan.Step<Topics> whenMarked(
            Logs logs, Transaction.Id id, Answer answer, Answer done, Answer otherwise) {
        if (AnswerNumbers.of(answer, "unmarked") <= 0) {
            return new Plan.Done<>(done);
        }
        return Plan.after(
                logs.lookUp(List.of(id), Transaction.Id::name, FindTransaction::new, found -> mark(logs, found.get(0))),
                last -> new Plan.Done<>(last instanceof Answer.Accepted ? done : otherwise));
    }

    private static Plan.Step<Topics> mark(Logs logs, Optional<Transaction> found) {
        Map<Integer, QueueCommand> commands = new LinkedHashMap<>();
        found.filter(Transaction::isEnding).ifPresent(row -> {
            int coordinator = logs.of(row.id().name());
            row.logs()
                    .forEach(log ->
                            commands.put((coordinator + log) % logs.count(), ParticipantCommand.WriteMarkers.of(row)));
            commands.put(coordinator, TransactionTimers.confirmation(row, row.logs()));
        });
        return Logs.submit(commands, answers -> new Plan.Done<>(Logs.DONE));
    }

    private record HasLane(int tenant, Broker.NamedPartition lane) implements RowLookup<Topics, Boolean> {
        @Override
        public Boolean read(Topics rows, Moment now) {
            return rows.lane(tenant, lane).isPresent();
        }
    }

    /**
     * Opens a transaction in the logs of {@code lanes}, and continues with {@code then}.
     *
     * @param missing takes the lanes that do not exist, in which case nothing is opened
     */
    public static Plan.Step<Topics> extend(
            Logs logs,
            Transaction.Id id,
            Session session,
            List<Broker.NamedPartition> lanes,
            Consumer<List<Broker.NamedPartition>> missing,
            Supplier<Plan.Step<Topics>> then) {
        return logs.lookUpLanes(lanes, lane -> lane, lane -> new HasLane(logs.tenant(), lane), exist -> {
            if (!exist.contains(false)) {
                return enlist(logs, id, session, logs.split(lanes, lane -> lane).keySet(), then);
            }
            missing.accept(IntStream.range(0, lanes.size())
                    .filter(i -> !exist.get(i))
                    .mapToObj(lanes::get)
                    .toList());
            return new Plan.Done<>(Answer.rejected(QueueRejection.PARTITION_NOT_FOUND));
        });
    }

    private static Plan.Step<Topics> enlist(
            Logs logs, Transaction.Id id, Session session, Set<Integer> wanted, Supplier<Plan.Step<Topics>> then) {
        int coordinator = logs.of(id.name());
        List<Integer> shifts = wanted.stream()
                .map(log -> Math.floorMod(log - coordinator, logs.count()))
                .toList();
        return new Plan.Submit<>(coordinator, new CoordinatorCommand.ExtendTransaction(id, session, shifts), answer -> {
            if (!(answer instanceof Answer.Accepted)) {
                return new Plan.Done<>(answer);
            }
            Map<Integer, QueueCommand> commands = new TreeMap<>();
            wanted.forEach(log -> commands.put(
                    log, ParticipantCommand.EnlistProducer.of(id, session, AnswerNumbers.of(answer, "serial"))));
            commands.remove(coordinator);
            return Logs.submit(commands, answers -> then.get());
        });
    }

    /**
     * Adds offsets to a transaction. The member is checked again afterwards: only then is it sure
     * that whoever gets its partitions next finds the offsets, and waits for them.
     */
    public static Plan.Step<Topics> stage(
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
        Supplier<Plan.Step<Topics>> staging =
                () -> Logs.submit(commands, answers -> asMember(logs, member, () -> new Plan.Done<>(Logs.DONE)));
        return asMember(logs, member, () -> extend(logs, id, session, lanes, missing -> {}, staging));
    }

    private record CheckMember(ReaderGroups.MemberId member) implements RowLookup<Topics, Optional<QueueRejection>> {
        @Override
        public Optional<QueueRejection> read(Topics rows, Moment now) {
            Group group = rows.readers.group(
                    new Group.Id(member.group().tenant(), member.group().group()));
            if (rows.readers.member(group, member.id()).isEmpty()) {
                return Optional.of(QueueRejection.MEMBER_UNKNOWN);
            }
            return group.state().generation() == member.generation()
                    ? Optional.empty()
                    : Optional.of(QueueRejection.GENERATION_OVER);
        }
    }

    /** A producer that names no member commits for any group, as in Kafka. */
    private static Plan.Step<Topics> asMember(
            Logs logs, ReaderGroups.MemberId member, Supplier<Plan.Step<Topics>> then) {
        if (member.id().isEmpty() && member.generation() < 0) {
            return then.get();
        }
        return logs.lookUp(
                List.of(member),
                one -> one.group().group(),
                CheckMember::new,
                found -> found.get(0)
                        .<Plan.Step<Topics>>map(why -> new Plan.Done<>(Answer.rejected(why)))
                        .orElseGet(then));
    }
}
