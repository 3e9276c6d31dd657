package io.windlass.edge.external.kafka;

import io.vertx.core.Vertx;
import io.vertx.kafka.client.producer.KafkaProducer;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.ByteBufferDeserializer;

/** The clients of a {@link KafkaBackend}. They are made on workers, because they resolve names. */
final class KafkaClients {
    /** The time that one operation may take. */
    static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Vertx vertx;
    private final KafkaSettings settings;
    private final Deque<Consumer<ByteBuffer, ByteBuffer>> idle = new ConcurrentLinkedDeque<>();
    private volatile Optional<Admin> admin = Optional.empty();
    private volatile Optional<Producer<byte[], byte[]>> producer = Optional.empty();

    KafkaClients(Vertx vertx, KafkaSettings settings) {
        this.vertx = vertx;
        this.settings = settings;
    }

    /** Waits for a result; throws Kafka's own exception. */
    static <T> T await(Future<T> result) {
        try {
            return result.get();
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof KafkaException cause ? cause : new KafkaException(failed);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new KafkaException("the node is stopping", stopped);
        }
    }

    synchronized Admin admin() {
        if (admin.isEmpty()) {
            admin = Optional.of(Admin.create(common()));
        }
        return admin.get();
    }

    synchronized Producer<byte[], byte[]> producer() {
        if (producer.isEmpty()) {
            Map<String, String> config = new HashMap<>(settings.producer());
            config.put("max.request.size", Integer.toString(4 << 20));
            ByteArraySerializer bytes = new ByteArraySerializer();
            producer = Optional.of(
                    KafkaProducer.create(vertx, config, bytes, bytes).unwrap());
        }
        return producer.get();
    }

    /** Lends a consumer without a group. There is at most one for each worker. */
    <T> T withConsumer(Function<Consumer<ByteBuffer, ByteBuffer>, T> work) {
        var consumer = Optional.ofNullable(idle.poll()).orElseGet(this::newConsumer);
        try {
            return work.apply(consumer);
        } finally {
            consumer.unsubscribe();
            idle.push(consumer);
        }
    }

    void close() {
        admin.ifPresent(open -> open.close(Duration.ZERO));
        producer.ifPresent(open -> open.close(Duration.ZERO));
        for (var consumer = idle.poll(); consumer != null; consumer = idle.poll()) {
            consumer.close(Duration.ZERO);
        }
    }

    private Consumer<ByteBuffer, ByteBuffer> newConsumer() {
        Map<String, Object> config = common();
        config.put("isolation.level", "read_committed");
        config.put("allow.auto.create.topics", false);
        config.put("auto.offset.reset", "earliest");
        config.put("max.partition.fetch.bytes", 256 << 10);
        // A consumer fetches ahead, and a waiting fetch would delay the next request that borrows
        // it.
        config.put("fetch.max.wait.ms", 1);
        return new KafkaConsumer<>(config, new ByteBufferDeserializer(), new ByteBufferDeserializer());
    }

    private Map<String, Object> common() {
        String millis = Long.toString(PATIENCE.toMillis());
        return new HashMap<>(settings.client(Map.of("request.timeout.ms", millis, "default.api.timeout.ms", millis)));
    }
}
