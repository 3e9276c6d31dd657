package io.windlass.edge.external.kafka;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The brokers and the topic for events.
 *
 * @param servers the bootstrap brokers, as comma-separated {@code host:port}
 * @param topic the topic name
 * @param properties further settings of Kafka's clients, such as those of TLS and SASL
 */
public record KafkaSettings(String servers, String topic, Map<String, String> properties) {
    private static final String TEXT = "org.apache.kafka.common.serialization.StringSerializer";

    /** Kafka's defaults, 32 MiB for a producer and 50 MiB for a fetch, would fill a small heap. */
    private static final Map<String, String> BUFFERS = Map.of("buffer.memory", "4194304", "fetch.max.bytes", "2097152");

    /** Returns a copy for another topic. */
    public KafkaSettings withTopic(String other) {
        return new KafkaSettings(servers, other, properties);
    }

    /** The settings of Kafka's producer; all times in milliseconds. */
    Map<String, String> producer() {
        return client(Map.of(
                "key.serializer",
                TEXT,
                "value.serializer",
                TEXT,
                "acks",
                "all",
                "enable.idempotence",
                "true",
                "linger.ms",
                "2",
                "max.block.ms",
                "5000",
                "request.timeout.ms",
                "5000",
                "delivery.timeout.ms",
                "10000"));
    }

    /**
     * The settings of a client that is about to be made. Blocks while it checks the protocol of the
     * brokers.
     *
     * @param own the settings that the client relies on, which {@link #properties} cannot change
     * @throws KafkaException if no broker is reachable, or one speaks another protocol
     */
    public Map<String, String> client(Map<String, String> own) {
        if (!properties
                .getOrDefault("security.protocol", "")
                .toUpperCase(Locale.ROOT)
                .endsWith("SSL")) {
            PlaintextCheck.run(servers);
        }
        Map<String, String> all = new HashMap<>(BUFFERS);
        all.putAll(properties);
        all.putAll(own);
        all.put("bootstrap.servers", servers);
        return all;
    }

    /** Omits the properties, which have passwords. */
    @Override
    public String toString() {
        return servers + "/" + topic;
    }
}
