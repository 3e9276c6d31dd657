package io.windlass.edge.kafkawire;

import io.windlass.kernel.spi.queue.TopicCatalog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;

/**
 * A setting of a topic or broker, as Kafka's clients see it.
 *
 * @param value empty if it has its default value
 */
record ShownConfig(TopicCatalog.Setting setting, Optional<String> value, boolean isReadOnly) {
    /** The settings of brokers that are the defaults of topics. */
    private static final Map<String, String> BROKER_NAMES = Map.of(
            "retention.ms", "log.retention.ms",
            "retention.bytes", "log.retention.bytes",
            "cleanup.policy", "log.cleanup.policy",
            "delete.retention.ms", "log.cleaner.delete.retention.ms",
            "min.compaction.lag.ms", "log.cleaner.min.compaction.lag.ms",
            "message.timestamp.type", "log.message.timestamp.type",
            "max.message.bytes", "message.max.bytes",
            "compression.type", "compression.type");

    static List<ShownConfig> ofTopic(TopicCatalog<?> catalog, TopicCatalog.TopicState topic) {
        return catalog.settings().stream()
                .map(one ->
                        new ShownConfig(one, Optional.ofNullable(topic.config().get(one.name())), false))
                .toList();
    }

    static List<ShownConfig> ofBroker(Desk<?> desk, String broker, Replication replication) {
        return Stream.concat(
                        desk.broker().settings().stream()
                                .filter(one -> BROKER_NAMES.containsKey(one.name()))
                                .map(one -> fixed(BROKER_NAMES.get(one.name()), one.usual(), one.type(), one.about())),
                        Stream.of(
                                fixed("broker.id", broker, "INT", "The number of the node."),
                                fixed(
                                        "num.partitions",
                                        1,
                                        "INT",
                                        "The partitions of a topic whose creator gives no number."),
                                fixed(
                                        "default.replication.factor",
                                        replication.replicas(),
                                        "INT",
                                        "The replicas of the queue's logs."),
                                fixed(
                                        TopicCatalog.MIN_IN_SYNC,
                                        replication.majority(),
                                        "INT",
                                        "The replicas that acknowledge a message."),
                                fixed(
                                        "auto.create.topics.enable",
                                        true,
                                        "BOOLEAN",
                                        "It needs a key with queue:operate."),
                                fixed("delete.topic.enable", true, "BOOLEAN", "Topics can be deleted."),
                                fixed(
                                        "transaction.max.timeout.ms",
                                        desk.transactionMillisMax(),
                                        "INT",
                                        "The setting queue.transaction.seconds."),
                                fixed(
                                        "socket.request.max.bytes",
                                        FrameBuffer.BYTES_MAX,
                                        "INT",
                                        "The size of the largest request.")))
                .toList();
    }

    private static ShownConfig fixed(String name, Object value, String type, String about) {
        return new ShownConfig(new TopicCatalog.Setting(name, value.toString(), type, about), Optional.empty(), true);
    }

    private byte source() {
        return (value.isPresent() ? ConfigSource.TOPIC_CONFIG : ConfigSource.DEFAULT_CONFIG).id();
    }

    CreatableTopicConfigs created() {
        return new CreatableTopicConfigs()
                .setName(setting.name())
                .setValue(value.orElse(setting.usual()))
                .setConfigSource(source());
    }

    DescribeConfigsResourceResult described(DescribeConfigsRequestData asked, short version) {
        var result = new DescribeConfigsResourceResult()
                .setName(setting.name())
                .setValue(value.orElse(setting.usual()))
                .setReadOnly(isReadOnly)
                .setIsDefault(version == 0 && value.isEmpty())
                .setConfigSource(source())
                .setConfigType(DescribeConfigsResponse.ConfigType.valueOf(setting.type())
                        .id())
                .setDocumentation(asked.includeDocumentation() ? setting.about() : null);
        if (asked.includeSynonyms()) {
            value.ifPresent(own -> result.synonyms().add(synonym(setting.name(), own, ConfigSource.TOPIC_CONFIG)));
            result.synonyms()
                    .add(synonym(
                            BROKER_NAMES.getOrDefault(setting.name(), setting.name()),
                            setting.usual(),
                            ConfigSource.DEFAULT_CONFIG));
        }
        return result;
    }

    private static DescribeConfigsSynonym synonym(String name, String value, ConfigSource source) {
        return new DescribeConfigsSynonym().setName(name).setValue(value).setSource(source.id());
    }
}
