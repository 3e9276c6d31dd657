package io.windlass.edge.external.kafka;

import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.Broker.NamedPartition;
import io.windlass.kernel.spi.queue.Broker.TopicTerms;
import io.windlass.kernel.spi.queue.RemoteBroker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;

/** The operations of one call to Kafka. Used on one worker. */
final class KafkaSession implements RemoteBroker.Session {
    private final KafkaClients clients;
    private final long queuedNanos = System.nanoTime();
    private boolean hasWritten;

    KafkaSession(KafkaClients clients) {
        this.clients = clients;
    }

    /** Returns this session, unless it has waited too long for a worker, as while Kafka is down. */
    KafkaSession inTime() {
        if (System.nanoTime() - queuedNanos > KafkaClients.PATIENCE.toNanos()) {
            throw new TimeoutException("earlier requests still wait for the brokers");
        }
        return this;
    }

    /** Whether Kafka may have executed a change. */
    boolean hasWritten() {
        return hasWritten;
    }

    @Override
    public List<String> names() {
        return List.copyOf(KafkaClients.await(clients.admin().listTopics().names()));
    }

    @Override
    public int partitions(String topic) {
        return topics().partitions(topic);
    }

    @Override
    public List<TopicTerms> describe(List<String> names) {
        return topics().describe(names);
    }

    @Override
    public void put(TopicTerms topic) {
        change(() -> topics().put(topic));
    }

    @Override
    public void delete(String topic) {
        change(() -> topics().delete(topic));
    }

    @Override
    public Map<Integer, Long> sizes(String topic) {
        return topics().sizes(topic);
    }

    @Override
    public List<Long> send(String topic, List<RemoteBroker.Outgoing> messages) {
        var producer = clients.producer();
        // Fails once if the topic is out of reach; each send would wait for it anew.
        producer.partitionsFor(topic);
        var sent = messages.stream()
                .map(one -> producer.send(KafkaRecords.record(topic, one)))
                .toList();
        // Kafka may store some messages and refuse others.
        hasWritten = messages.size() > 1;
        List<Long> offsets = new ArrayList<>();
        change(() -> sent.forEach(one -> offsets.add(KafkaClients.await(one).offset())));
        return offsets;
    }

    @Override
    public Map<NamedPartition, Long> offsets(List<NamedPartition> lanes, long timeMillis) {
        Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
        lanes.forEach(lane -> wanted.put(partition(lane), spec(timeMillis)));
        var options = new ListOffsetsOptions(IsolationLevel.READ_COMMITTED);
        return byLane(
                KafkaClients.await(clients.admin().listOffsets(wanted, options).all()), found -> found.offset());
    }

    @Override
    public RemoteBroker.Fetched read(NamedPartition lane, long from, long to, int limit) {
        return clients.withConsumer(consumer -> KafkaRecords.read(consumer, partition(lane), from, to, limit));
    }

    @Override
    public Map<NamedPartition, Long> committed(String group) {
        var offsets = clients.admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata();
        return byLane(KafkaClients.await(offsets), found -> found == null ? -1 : found.offset());
    }

    @Override
    public void commit(String group, Map<NamedPartition, Long> offsets) {
        Map<TopicPartition, OffsetAndMetadata> all = new HashMap<>();
        offsets.forEach((lane, offset) -> all.put(partition(lane), new OffsetAndMetadata(offset)));
        change(() -> KafkaClients.await(
                clients.admin().alterConsumerGroupOffsets(group, all).all()));
    }

    /** A change may have happened, unless Kafka refuses it for good. */
    private void change(Runnable change) {
        boolean hadWritten = hasWritten;
        hasWritten = true;
        try {
            change.run();
        } catch (ApiException failed) {
            hasWritten = hadWritten || failed instanceof RetriableException;
            throw failed;
        }
    }

    private TopicAdmin topics() {
        return new TopicAdmin(clients.admin());
    }

    private static OffsetSpec spec(long timeMillis) {
        if (timeMillis == Broker.EARLIEST) {
            return OffsetSpec.earliest();
        }
        return timeMillis == Broker.LATEST ? OffsetSpec.latest() : OffsetSpec.forTimestamp(timeMillis);
    }

    private static TopicPartition partition(NamedPartition lane) {
        return new TopicPartition(lane.topic(), lane.partition());
    }

    private static <T> Map<NamedPartition, Long> byLane(Map<TopicPartition, T> found, ToLongFunction<T> offset) {
        Map<NamedPartition, Long> offsets = new HashMap<>();
        found.forEach(
                (at, value) -> offsets.put(new NamedPartition(at.topic(), at.partition()), offset.applyAsLong(value)));
        return offsets;
    }
}
