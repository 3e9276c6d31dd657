package io.windlass.features.queue.kafka;

import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.batch.BatchException;
import io.windlass.features.queue.batch.RecordBatchReader;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.topics.AppendFragment;
import io.windlass.features.queue.topics.NumberProducer;
import io.windlass.features.queue.topics.Send;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.ports.MappingLease;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.TransactionCoordinator;
import io.windlass.kernel.spi.queue.Unpacker;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Topics as Kafka's clients see them. */
public final class KafkaBroker extends KafkaTopics implements Broker<Topics> {

    private final Unpacker unpacker;

    public KafkaBroker(Unpacker unpacker, SharedTable.Source tables) {
        this(unpacker, tables, Spreading.NONE);
    }

    /** Creates the broker; {@code spreads} tells whether new topics spread over the logs. */
    public KafkaBroker(Unpacker unpacker, SharedTable.Source tables, Spreading spreading) {
        super(tables, spreading);
        this.unpacker = unpacker;
    }

    @Override
    public Read<Verb.Intent<Topics>> append(int tenant, NamedPartition lane, ByteBuffer batch) {
        Batch sent = new Batch(batch.slice());
        if (sent.size() > Unpacker.BYTES_MAX) {
            return Read.bad(
                    Malformed.COMMAND_TOO_LARGE,
                    "",
                    "the batch has " + sent.size() + " bytes, at most " + Unpacker.BYTES_MAX + " fit");
        }
        if (!sent.isSound()) {
            return Read.bad(BatchException.UNSOUND, "", "the bytes are not a record batch of version 2");
        }
        try {
            sent.correctMaxTimestamp(RecordBatchReader.check(sent, unpacker));
        } catch (BatchException unreadable) {
            return new Read.Bad<>(unreadable.refusal());
        }
        Topic.Id topic = new Topic.Id(tenant, lane.topic());
        Function<Batch, Verb.Intent<Topics>> send = stored -> new Verb.Intent<>(
                route(tenant, lane),
                new Send(topic, List.of(new Send.Part(lane.partition(), Optional.empty(), 0, List.of(), stored))));
        Verb.Intent<Topics> whole = send.apply(sent);
        if (sent.size() <= Batch.BYTES_MAX) {
            return Read.good(whole);
        }
        Plan<Topics> plan = count -> AppendFragment.all(route(tenant, lane), topic, lane.partition(), sent)
                .then(stub -> Plan.submit(send.apply(stub)));
        return Read.good(
                new Verb.Intent<>(whole.route(), whole.command(), Optional.empty(), Optional.of(first -> plan)));
    }

    @Override
    public Plan<Topics> fetch(
            int tenant, List<Wanted> wanted, FetchLimits limits, MappingLease lease, Consumer<List<Found>> receiver) {
        return count -> FetchBatches.fromAll(new Logs(tenant, count, spread()), wanted, limits, lease, receiver);
    }

    @Override
    public Plan<Topics> offsets(int tenant, List<TimedOffset> wanted, Consumer<List<TimedOffset>> receiver) {
        return count -> FindOffsets.inAll(unpacker, new Logs(tenant, count, spread()), wanted, receiver);
    }

    @Override
    public Verb.Intent<Topics> numberProducer(int tenant) {
        // One log numbers all producers of a tenant.
        return new Verb.Intent<>(route(tenant, "queue"), new NumberProducer(tenant));
    }

    @Override
    public TransactionCoordinator<Topics> transactions() {
        return new KafkaTransactions(this);
    }

    @Override
    public Route route(int tenant, String name) {
        return Route.of(tenant, name);
    }

    @Override
    public Route route(int tenant, NamedPartition lane) {
        return spread().route(new Topic.Id(tenant, lane.topic()), lane.partition());
    }
}
