package io.windlass.edge.external.kafka;

import io.windlass.kernel.spi.queue.Broker.TopicTerms;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Describes and changes the topics of a Kafka cluster. Blocks. */
record TopicAdmin(Admin admin) {
    private static final String MILLIS = "retention.ms";
    private static final String BYTES = "retention.bytes";
    private static final long PAUSE_NANOS = 10_000_000;

    /** Room for a value of 1 MiB with its key and headers. */
    private static final String MESSAGE_BYTES_MAX = Integer.toString(2 << 20);

    int partitions(String topic) {
        return partitions(admin.describeTopics(List.of(topic)).topicNameValues().get(topic));
    }

    private static int partitions(KafkaFuture<TopicDescription> description) {
        try {
            return KafkaClients.await(description).partitions().size();
        } catch (UnknownTopicOrPartitionException missing) {
            return 0;
        }
    }

    List<TopicTerms> describe(List<String> names) {
        var descriptions = admin.describeTopics(names).topicNameValues();
        var configs = admin.describeConfigs(
                        names.stream().map(TopicAdmin::resource).toList())
                .values();
        List<TopicTerms> found = new ArrayList<>();
        for (String name : names) {
            int partitions = partitions(descriptions.get(name));
            if (partitions > 0) {
                Config config = KafkaClients.await(configs.get(resource(name)));
                found.add(new TopicTerms(
                        name, partitions, limit(config, MILLIS).orElse(Long.MAX_VALUE), limit(config, BYTES)));
            }
        }
        return found;
    }

    private static Optional<Long> limit(Config config, String name) {
        return Optional.of(Long.parseLong(config.get(name).value())).filter(value -> value >= 0);
    }

    void put(TopicTerms topic) {
        Map<String, String> config = new HashMap<>();
        config.put(MILLIS, Long.toString(topic.retentionMillis()));
        config.put(BYTES, Long.toString(topic.retentionBytes().orElse(-1L)));
        int before = partitions(topic.name());
        if (before == 0) {
            config.put("max.message.bytes", MESSAGE_BYTES_MAX);
            NewTopic made = new NewTopic(topic.name(), Optional.of(topic.partitions()), Optional.empty());
            KafkaClients.await(admin.createTopics(List.of(made.configs(config))).all());
        } else {
            List<AlterConfigOp> changes = new ArrayList<>();
            config.forEach((name, value) ->
                    changes.add(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET)));
            KafkaClients.await(admin.incrementalAlterConfigs(Map.of(resource(topic.name()), changes))
                    .all());
        }
        if (before > 0 && before < topic.partitions()) {
            KafkaClients.await(
                    admin.createPartitions(Map.of(topic.name(), NewPartitions.increaseTo(topic.partitions())))
                            .all());
        }
        awaitVisible(topic.name(), topic.partitions());
    }

    void delete(String topic) {
        KafkaClients.await(admin.deleteTopics(List.of(topic)).all());
        awaitVisible(topic, 0);
    }

    /** Kafka's controller answers before the brokers know of a change. */
    private void awaitVisible(String topic, int partitions) {
        long end = System.nanoTime() + KafkaClients.PATIENCE.toNanos();
        while (partitions(topic) != partitions && System.nanoTime() - end < 0) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /** The size of the largest replica of each partition. */
    Map<Integer, Long> sizes(String topic) {
        List<Integer> brokers = KafkaClients.await(admin.describeCluster().nodes()).stream()
                .map(Node::id)
                .toList();
        Map<Integer, Long> sizes = new HashMap<>();
        KafkaClients.await(admin.describeLogDirs(brokers).allDescriptions()).values().stream()
                .flatMap(directories -> directories.values().stream())
                .flatMap(directory -> directory.replicaInfos().entrySet().stream())
                .filter(replica -> replica.getKey().topic().equals(topic))
                .forEach(one ->
                        sizes.merge(one.getKey().partition(), one.getValue().size(), Math::max));
        return sizes;
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }
}
