package io.windlass.features.queue.kafka;

import io.windlass.features.queue.state.Enlistment;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.Transaction;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.transactions.Aborts;
import io.windlass.features.queue.transactions.CoordinatorCommand;
import io.windlass.features.queue.transactions.TransactionPlans;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.ReaderGroups;
import io.windlass.kernel.spi.queue.TransactionCoordinator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Transactions as Kafka's clients see them. */
record KafkaTransactions(KafkaBroker broker) implements TransactionCoordinator<Topics> {
    private Logs logs(int tenant, int count) {
        return new Logs(tenant, count, broker.spread());
    }

    private static Transaction.Id id(Transactor transactor) {
        return new Transaction.Id(transactor.tenant(), transactor.name());
    }

    private static Transaction.Session session(Transactor transactor) {
        return new Transaction.Session(transactor.producer(), transactor.epoch());
    }

    @Override
    public Plan<Topics> init(Transactor asker, int timeoutMillis) {
        return count -> TransactionPlans.init(
                logs(asker.tenant(), count),
                new CoordinatorCommand.InitTransactions(id(asker), timeoutMillis, session(asker), -1),
                broker.numberProducer(asker.tenant()));
    }

    @Override
    public Plan<Topics> extend(
            Transactor transactor, List<Broker.NamedPartition> lanes, Consumer<List<Broker.NamedPartition>> missing) {
        return count -> TransactionPlans.extend(
                logs(transactor.tenant(), count), id(transactor), session(transactor), lanes, missing);
    }

    @Override
    public Plan<Topics> stage(
            Transactor transactor, ReaderGroups.MemberId member, List<ReaderGroups.Committed> offsets) {
        return count -> TransactionPlans.stage(
                logs(transactor.tenant(), count), id(transactor), session(transactor), member, offsets);
    }

    @Override
    public Plan<Topics> end(Transactor transactor, boolean isCommit) {
        return count -> TransactionPlans.end(
                logs(transactor.tenant(), count),
                new CoordinatorCommand.EndTransaction(id(transactor), session(transactor), isCommit));
    }

    private record FindUnstable(Group.Id group) implements RowLookup<Topics, List<Broker.NamedPartition>> {
        @Override
        public List<Broker.NamedPartition> read(Topics rows, Moment now) {
            return rows.transactions.unstable(group);
        }
    }

    @Override
    public Plan<Topics> unstable(
            ReaderGroups.GroupId group,
            List<Broker.NamedPartition> lanes,
            Consumer<List<Broker.NamedPartition>> receiver) {
        FindUnstable find = new FindUnstable(new Group.Id(group.tenant(), group.group()));
        return count -> {
            Logs logs = logs(group.tenant(), count);
            if (lanes.isEmpty()) {
                return logs.readAll(find).then(found -> tell(receiver, found));
            }
            List<Broker.NamedPartition> onePerLog = logs.split(lanes, lane -> lane).values().stream()
                    .map(part -> part.get(0))
                    .toList();
            return logs.lookUpLanes(onePerLog, lane -> lane, lane -> find).then(found -> tell(receiver, found));
        };
    }

    private record FindIds(int tenant, Optional<String> name) implements RowLookup<Topics, List<TransactionState>> {
        @Override
        public List<TransactionState> read(Topics rows, Moment now) {
            Stream<Transaction> found = name.isPresent()
                    ? rows.transactions.ids.find(new Transaction.Id(tenant, name.get())).stream()
                    : rows.transactions.idsByDueTime.between(0, Long.MAX_VALUE, Integer.MAX_VALUE).stream()
                            .filter(row -> row.id().tenant() == tenant);
            return found.map(this::state).toList();
        }

        private TransactionState state(Transaction row) {
            return new TransactionState(
                    new Transactor(
                            tenant,
                            row.id().name(),
                            row.session().producer(),
                            row.session().epoch()),
                    row.told(),
                    row.timeoutMillis(),
                    row.phase() == Transaction.Phase.EMPTY ? -1 : row.beganAtNanos() / BatchLocation.NANOS_PER_MILLI);
        }
    }

    @Override
    public Plan<Topics> find(int tenant, List<String> names, Consumer<List<TransactionState>> receiver) {
        return count -> names.isEmpty()
                ? logs(tenant, count)
                        .readAll(new FindIds(tenant, Optional.empty()))
                        .then(found -> tell(receiver, found))
                : logs(tenant, count)
                        .lookUp(names, name -> name, name -> new FindIds(tenant, Optional.of(name)))
                        .then(found -> tell(receiver, found));
    }

    private record FindWritten(Enlistment.Id id) implements RowLookup<Topics, List<Broker.NamedPartition>> {
        @Override
        public List<Broker.NamedPartition> read(Topics rows, Moment now) {
            return rows.transactions.enlistments.find(id).stream()
                    .flatMap(row -> row.lanes().stream())
                    .flatMap(lane -> rows.name(lane).stream())
                    .toList();
        }
    }

    @Override
    public Plan<Topics> partitions(int tenant, long producer, Consumer<List<Broker.NamedPartition>> receiver) {
        return count -> logs(tenant, count)
                .readAll(new FindWritten(new Enlistment.Id(tenant, producer)))
                .then(found -> tell(receiver, found));
    }

    private record FindProducers(int tenant, List<Broker.NamedPartition> lanes)
            implements RowLookup<Topics, List<ProducerState>> {
        @Override
        public List<ProducerState> read(Topics rows, Moment now) {
            Map<TopicPartition.Id, Broker.NamedPartition> names = new HashMap<>();
            lanes.forEach(name -> rows.lane(tenant, name).ifPresent(lane -> names.put(lane.id(), name)));
            return IntStream.range(0, names.isEmpty() ? 0 : (int) rows.producers.count())
                    .mapToObj(rows.producers::at)
                    .filter(row -> names.containsKey(row.id().lane()))
                    .map(row -> new ProducerState(
                            names.get(row.id().lane()),
                            row.id().producer(),
                            row.epoch(),
                            row.lastNumber(),
                            row.usedAtNanos() / BatchLocation.NANOS_PER_MILLI,
                            rows.transactions.firstOpen(row.id()).orElse(-1L)))
                    .toList();
        }
    }

    @Override
    public Plan<Topics> producers(
            int tenant, List<Broker.NamedPartition> lanes, Consumer<List<ProducerState>> receiver) {
        return count -> Plan.readAll(count, new FindProducers(tenant, lanes)).then(found -> tell(receiver, found));
    }

    @Override
    public Plan<Topics> abort(int tenant, long producer, int epoch) {
        return count -> Aborts.ofProducer(
                logs(tenant, count), new Transaction.Session(producer, epoch), broker.numberProducer(tenant));
    }

    @Override
    public Plan<Topics> abortOrphans() {
        return count -> Aborts.ofOrphans(count).map(aborted -> Plan.OK);
    }

    private static <T> Step<Topics, Answer> tell(Consumer<List<T>> receiver, List<List<T>> parts) {
        return Logs.tell(receiver, parts.stream().flatMap(List::stream).toList());
    }
}
