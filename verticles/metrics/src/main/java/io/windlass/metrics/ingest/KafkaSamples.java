package io.windlass.metrics.ingest;

import io.windlass.edge.external.kafka.KafkaSettings;
import io.windlass.metrics.tsdb.SampleTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Reads samples from a Kafka topic. Connects at the first poll, so a node starts without Kafka. */
public final class KafkaSamples implements SampleTopic {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final KafkaSettings settings;
    private Optional<KafkaConsumer<byte[], byte[]>> consumer = Optional.empty();

    /** A reader of the topic that {@code settings} name. */
    public KafkaSamples(KafkaSettings settings) {
        this.settings = settings;
    }

    @Override
    public String name() {
        return settings.topic();
    }

    @Override
    public List<Message> poll() {
        List<Message> messages = new ArrayList<>();
        for (ConsumerRecord<byte[], byte[]> record : connected().poll(Duration.ofMillis(WAIT_MILLIS))) {
            messages.add(new Message(record.value() == null ? new byte[0] : record.value(), record.timestamp()));
        }
        return messages;
    }

    @Override
    public void commit() {
        connected().commitSync(TIMEOUT);
    }

    @Override
    public void close() {
        consumer.ifPresent(open -> open.close(TIMEOUT));
    }

    private KafkaConsumer<byte[], byte[]> connected() {
        if (consumer.isEmpty()) {
            Map<String, Object> options = new HashMap<>(settings.client(Map.of(
                    "group.id",
                    GROUP,
                    "auto.offset.reset",
                    "earliest",
                    "enable.auto.commit",
                    "false",
                    "session.timeout.ms",
                    "10000")));
            consumer =
                    Optional.of(new KafkaConsumer<>(options, new ByteArrayDeserializer(), new ByteArrayDeserializer()));
            consumer.get().subscribe(List.of(settings.topic()));
        }
        return consumer.get();
    }
}
