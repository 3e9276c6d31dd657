package io.windlass.edge.external.kafka;

import java.util.Map;

/**
 * The brokers and the topic for events.
 *
 * @param servers the bootstrap brokers, as comma-separated {@code host:port}
 * @param topic the topic name
 */
public record KafkaSettings(String servers, String topic) {
    private static final String TEXT = "org.apache.kafka.common.serialization.StringSerializer";

    /** Returns a copy for another topic. */
    public KafkaSettings withTopic(String other) {
        return new KafkaSettings(servers, other);
    }

    /** The settings of Kafka's producer; all times in milliseconds. */
    Map<String, String> producer() {
        return Map.of(
                "bootstrap.servers", servers,
                "key.serializer", TEXT,
                "value.serializer", TEXT,
                "acks", "all",
                "enable.idempotence", "true",
                "linger.ms", "2",
                "max.block.ms", "5000",
                "request.timeout.ms", "5000",
                "delivery.timeout.ms", "10000");
    }
}
