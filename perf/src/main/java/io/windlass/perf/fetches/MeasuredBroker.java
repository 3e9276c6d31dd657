package io.windlass.perf.fetches;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.ByteBufferDeserializer;

/** A node or a Kafka on this machine, which Kafka's Java clients write and read. */
final class MeasuredBroker {
    static final List<TopicPartition> BUSY = IntStream.range(0, 12)
            .mapToObj(index -> new TopicPartition("busy", index))
            .toList();
    static final List<TopicPartition> QUIET = List.of(new TopicPartition("quiet", 0));

    private static final int VALUE_BYTES = 1_000;
    private static final long REST_MILLIS = 200;
    private static final long RESTING_NANOS_MAX = 6_000_000;
    private static final int RESTS_MAX = 10;

    private final Map<String, Object> settings;
    private final Path threads;
    private final Map<Path, Long> threadNanos = new HashMap<>();

    /** The offsets before and after the last write. */
    private final Map<TopicPartition, Long> starts = new HashMap<>();

    private final Map<TopicPartition, Long> ends = new HashMap<>();

    MeasuredBroker(int port, long pid) throws ExecutionException, InterruptedException {
        this.settings = Map.of("bootstrap.servers", "127.0.0.1:" + port);
        this.threads = Path.of("/proc/" + pid + "/task");
        try (Admin admin = Admin.create(settings)) {
            admin.createTopics(Stream.of(BUSY, QUIET)
                            .map(all -> new NewTopic(all.get(0).topic(), all.size(), (short) 1))
                            .toList())
                    .all()
                    .get();
        }
    }

    /** Writes {@code messages} to the busy topic, and one to the quiet topic for {@code every} of them. */
    void write(int messages, int every) throws ExecutionException, InterruptedException {
        starts.putAll(ends);
        byte[] value = new byte[VALUE_BYTES];
        new Random(1).nextBytes(value);
        // A small buffer, so that the quiet messages neither overtake the others nor gather in a few batches.
        Map<String, Object> paced = new HashMap<>(settings);
        paced.putAll(Map.of("buffer.memory", 1 << 20, "linger.ms", 5));
        List<Future<?>> answers = new ArrayList<>();
        try (var producer = new KafkaProducer<>(paced, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < messages + messages / every; i++) {
                TopicPartition target = i % (every + 1) == 0 ? QUIET.get(0) : BUSY.get(i % BUSY.size());
                answers.add(producer.send(new ProducerRecord<>(target.topic(), target.partition(), null, value)));
                ends.merge(target, 1L, Long::sum);
            }
        }
        for (Future<?> answer : answers) {
            answer.get();
        }
    }

    /** Reads the last write with a new consumer for each partition; returns the broker's milliseconds for a MB. */
    double read(List<TopicPartition> partitions) throws IOException {
        long before = processorNanos();
        long messages = partitions.parallelStream().mapToLong(this::consume).sum();
        return (double) (processorNanos() - before) / (messages * VALUE_BYTES);
    }

    private long consume(TopicPartition partition) {
        long start = starts.getOrDefault(partition, 0L);
        long wanted = ends.get(partition) - start;
        var consumer = new KafkaConsumer<>(settings, new ByteBufferDeserializer(), new ByteBufferDeserializer());
        try {
            consumer.assign(List.of(partition));
            consumer.seek(partition, start);
            for (long left = wanted; left > 0; ) {
                int count = consumer.poll(Duration.ofMinutes(1)).count();
                if (count == 0) {
                    throw new IllegalStateException(partition + " lacks " + left + " messages at " + settings);
                }
                left -= count;
            }
        } finally {
            // Its last fetch would wait for further messages.
            consumer.close(Duration.ZERO);
        }
        return wanted;
    }

    /** Waits for the end of the background work that follows a write or a read. */
    void rest() throws IOException, InterruptedException {
        for (int i = 0; i < RESTS_MAX; i++) {
            long before = processorNanos();
            Thread.sleep(REST_MILLIS);
            if (processorNanos() - before < RESTING_NANOS_MAX) {
                return;
            }
        }
    }

    /** The time of all threads but the compilers. That of the whole process comes in steps of 10 ms. */
    private long processorNanos() throws IOException {
        try (Stream<Path> all = Files.list(threads)) {
            for (Path thread : all.toList()) {
                note(thread);
            }
        }
        return threadNanos.values().stream().mapToLong(Long::longValue).sum();
    }

    private void note(Path thread) throws IOException {
        try {
            if (!Files.readString(thread.resolve("comm")).contains("Compiler")) {
                threadNanos.put(
                        thread,
                        Long.valueOf(
                                Files.readString(thread.resolve("schedstat")).split(" ", -1)[0]));
            }
        } catch (IOException e) {
            if (Files.exists(thread)) {
                throw e;
            }
        }
    }
}
