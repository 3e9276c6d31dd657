package io.windlass.edge.external.kafka;

import static io.windlass.edge.external.kafka.KafkaClients.await;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** One of the two clusters of a {@link KafkaMove}, as Kafka's own clients see it. Its methods block. */
final class MoveSide implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** A search for the last message begins so many offsets before the end, and goes back by this factor. */
    private static final int STRIDE = 4;

    final Admin admin;
    private final Consumer<byte[], byte[]> consumer;

    /** A message without its offset, which a copy changes. */
    record Message(long timestamp, String digest) {
        static Message of(ConsumerRecord<byte[], byte[]> record) {
            List<byte[]> parts = new ArrayList<>(Arrays.asList(record.key(), record.value()));
            for (Header header : record.headers()) {
                parts.add(header.key().getBytes(StandardCharsets.UTF_8));
                parts.add(header.value());
            }
            return new Message(
                    record.timestamp(), parts.stream().map(Message::digest).collect(Collectors.joining(" ")));
        }

        static String digest(byte[] bytes) {
            return bytes == null ? "null" : UUID.nameUUIDFromBytes(bytes).toString();
        }
    }

    MoveSide(Map<String, Object> client) {
        Map<String, Object> config = new HashMap<>(client);
        this.admin = Admin.create(config);
        config.remove("group.id");
        config.putAll(Map.of(
                "isolation.level",
                "read_committed",
                "enable.auto.commit",
                false,
                "allow.auto.create.topics",
                false,
                "auto.offset.reset",
                "earliest",
                "max.partition.fetch.bytes",
                1 << 18,
                "fetch.max.wait.ms",
                1));
        this.consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    /** The number of partitions, by topic. */
    Map<String, Integer> topics() {
        Map<String, Integer> sizes = new TreeMap<>();
        await(admin.describeTopics(await(admin.listTopics().names())).allTopicNames())
                .forEach((name, topic) -> sizes.put(name, topic.partitions().size()));
        return sizes;
    }

    /** The settings that are in effect, whether a topic or its broker has set them. */
    Map<String, Config> settings(Collection<String> topics) {
        Map<String, Config> all = new HashMap<>();
        await(admin.describeConfigs(topics.stream().map(MoveSide::resource).toList())
                        .all())
                .forEach((topic, config) -> all.put(topic.name(), config));
        return all;
    }

    static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    Map<TopicPartition, Long> offsets(Collection<TopicPartition> partitions, OffsetSpec which, IsolationLevel level) {
        Map<TopicPartition, OffsetSpec> asked = new HashMap<>();
        partitions.forEach(partition -> asked.put(partition, which));
        Map<TopicPartition, Long> found = new HashMap<>();
        await(admin.listOffsets(asked, new ListOffsetsOptions(level)).all())
                .forEach((partition, result) -> found.put(partition, result.offset()));
        return found;
    }

    Map<TopicPartition, Long> starts(Collection<TopicPartition> partitions) {
        return offsets(partitions, OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED);
    }

    /** The ends, or the offsets at which open transactions begin. */
    Map<TopicPartition, Long> stableEnds(Collection<TopicPartition> partitions) {
        return offsets(partitions, OffsetSpec.latest(), IsolationLevel.READ_COMMITTED);
    }

    Map<TopicPartition, Long> committed(String group) {
        Map<TopicPartition, Long> found = new HashMap<>();
        await(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                .forEach((partition, offset) -> {
                    if (offset != null) {
                        found.put(partition, offset.offset());
                    }
                });
        return found;
    }

    /** The last committed message of each partition that has one. */
    Map<TopicPartition, Message> last(Collection<TopicPartition> partitions) {
        Map<TopicPartition, Long> starts = starts(partitions);
        Map<TopicPartition, Long> ends = stableEnds(partitions);
        Map<TopicPartition, Message> found = new HashMap<>();
        for (long back = STRIDE; !ends.isEmpty(); back *= STRIDE) {
            Map<TopicPartition, Long> from = new HashMap<>();
            for (Map.Entry<TopicPartition, Long> end : ends.entrySet()) {
                from.put(end.getKey(), Math.max(starts.get(end.getKey()), end.getValue() - back));
            }
            found.putAll(read(from, ends, /* stopsAtFirst= */ false));
            ends.putAll(from);
            ends.entrySet()
                    .removeIf(end -> found.containsKey(end.getKey()) || end.getValue() <= starts.get(end.getKey()));
        }
        return found;
    }

    /** The message that a consumer would get next from each of these offsets, if there is one. */
    Map<TopicPartition, Message> next(Map<TopicPartition, Long> from) {
        return read(from, stableEnds(from.keySet()), /* stopsAtFirst= */ true);
    }

    /** The committed messages of a partition, read as they are needed. No other read may come between. */
    Stream<ConsumerRecord<byte[], byte[]>> all(TopicPartition partition) {
        List<TopicPartition> one = List.of(partition);
        long end = stableEnds(one).get(partition);
        consumer.assign(one);
        consumer.seekToBeginning(one);
        return Stream.iterate(poll(partition, end), some -> !some.isEmpty(), any -> poll(partition, end))
                .flatMap(List::stream)
                .filter(record -> record.offset() < end);
    }

    private List<ConsumerRecord<byte[], byte[]>> poll(TopicPartition partition, long end) {
        long startNanos = System.nanoTime();
        List<ConsumerRecord<byte[], byte[]>> found = List.of();
        while (found.isEmpty() && consumer.position(partition) < end) {
            if (System.nanoTime() - startNanos > PATIENCE.toNanos()) {
                throw new KafkaException("the messages of " + partition + " cannot be read");
            }
            found = consumer.poll(Duration.ofMillis(50)).records(partition);
        }
        return found;
    }

    private Map<TopicPartition, Message> read(
            Map<TopicPartition, Long> from, Map<TopicPartition, Long> ends, boolean stopsAtFirst) {
        Map<TopicPartition, Message> found = new HashMap<>();
        Set<TopicPartition> left = new HashSet<>(from.keySet());
        left.removeIf(partition -> from.get(partition) >= ends.get(partition));
        consumer.assign(left);
        left.forEach(partition -> consumer.seek(partition, from.get(partition)));
        long progressNanos = System.nanoTime();
        while (!left.isEmpty()) {
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(50))) {
                TopicPartition partition = new TopicPartition(record.topic(), record.partition());
                if (record.offset() < ends.get(partition) && !(stopsAtFirst && found.containsKey(partition))) {
                    found.put(partition, Message.of(record));
                }
                progressNanos = System.nanoTime();
            }
            if (left.removeIf(
                    one -> (stopsAtFirst && found.containsKey(one)) || consumer.position(one) >= ends.get(one))) {
                consumer.assign(left);
            } else if (System.nanoTime() - progressNanos > PATIENCE.toNanos()) {
                throw new KafkaException("the messages of " + left.iterator().next() + " cannot be read");
            }
        }
        return found;
    }

    @Override
    public void close() {
        consumer.close(Duration.ZERO);
        admin.close(Duration.ZERO);
    }
}
