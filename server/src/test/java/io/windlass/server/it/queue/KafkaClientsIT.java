package io.windlass.server.it.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that are written for Kafka find their topics, messages and groups. */
class KafkaClientsIT {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final int MESSAGES = 500;

    @TempDir
    private Path directory;

    @Test
    void aGroupSharesPartitionsAndGoesOnWhereItWasAfterAKill() throws Exception {
        int port = Launch.freePort();
        Launch launch = Launch.on(directory).with("queue.port=" + port);
        try (RunningServer server = launch.asProcess().startReady()) {
            server.client().put("/v1/topics/orders", "{\"partitions\":4}").expect(201);
            produce(port, 0);
            try (KafkaConsumer<String, String> first = consumer(port);
                    KafkaConsumer<String, String> second = consumer(port)) {
                assertEquals(
                        MESSAGES,
                        read(List.of(first, second), MESSAGES, MESSAGES).size());
                assertEquals(4, first.assignment().size() + second.assignment().size());
                first.commitSync();
                second.commitSync();
            }
            server.kill();
        }
        try (RunningServer server = launch.startReady()) {
            produce(port, MESSAGES);
            try (KafkaConsumer<String, String> third = consumer(port)) {
                Set<String> after = read(List.of(third), MESSAGES, 2 * MESSAGES);
                assertEquals(MESSAGES, after.size());
                assertTrue(after.contains("message " + MESSAGES), after::toString);
                Set<TopicPartition> lanes = third.assignment();
                long end = third.endOffsets(lanes).values().stream()
                        .mapToLong(one -> one)
                        .sum();
                assertEquals(2 * MESSAGES, end);
            }
            server.client()
                    .get("/v1/topics/orders/partitions/0/messages?limit=1")
                    .expect(200)
                    .has("/messages/0/offset", "0");
        }
    }

    private static Map<String, Object> settings(int port) {
        Map<String, Object> settings = new HashMap<>();
        settings.put("bootstrap.servers", "127.0.0.1:" + port);
        return settings;
    }

    private static void produce(int port, int first) throws Exception {
        Map<String, Object> settings = settings(port);
        settings.put("compression.type", "lz4");
        StringSerializer texts = new StringSerializer();
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(settings, texts, texts)) {
            for (int i = first; i < first + MESSAGES; i++) {
                sent.add(producer.send(new ProducerRecord<>("orders", "key" + i % 50, "message " + i)));
            }
            for (Future<RecordMetadata> one : sent) {
                one.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            }
        }
    }

    private static KafkaConsumer<String, String> consumer(int port) {
        Map<String, Object> settings = settings(port);
        settings.put("group.id", "shipping");
        settings.put("auto.offset.reset", "earliest");
        settings.put("enable.auto.commit", "false");
        StringDeserializer texts = new StringDeserializer();
        KafkaConsumer<String, String> consumer = new KafkaConsumer<>(settings, texts, texts);
        consumer.subscribe(List.of("orders"));
        return consumer;
    }

    private static long position(KafkaConsumer<String, String> consumer) {
        return consumer.assignment().stream().mapToLong(consumer::position).sum();
    }

    /**
     * Polls until the expected messages have come, every consumer has partitions, and all are read
     * to their ends. A reassigned partition is read again.
     */
    private static Set<String> read(List<KafkaConsumer<String, String>> consumers, int count, long ends) {
        Set<String> values = new TreeSet<>();
        Await.until(() -> {
            for (KafkaConsumer<String, String> consumer : consumers) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            }
            return values.size() >= count
                    && consumers.stream().noneMatch(one -> one.assignment().isEmpty())
                    && consumers.stream().mapToLong(KafkaClientsIT::position).sum() >= ends;
        });
        return values;
    }
}
