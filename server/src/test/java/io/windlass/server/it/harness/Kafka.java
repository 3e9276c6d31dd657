package io.windlass.server.it.harness;

import io.windlass.base.client.Await;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A real broker, started from its Maven artifacts as a process of its own. */
public final class Kafka implements AutoCloseable {

    private final Path directory;
    private final int port;
    private Process process;

    /** Starts a broker with all its files in {@code directory}. */
    public Kafka(Path directory, int port, int controllerPort, String... settings) throws Exception {
        this.directory = Files.createDirectories(directory);
        this.port = port;
        Files.writeString(
                directory.resolve("server.properties"),
                """
                process.roles=broker,controller
                node.id=1
                controller.quorum.voters=1@127.0.0.1:%2$d
                controller.listener.names=CONTROLLER
                listeners=PLAINTEXT://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d
                listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
                log.dirs=%3$s
                offsets.topic.replication.factor=1
                offsets.topic.num.partitions=1
                transaction.state.log.num.partitions=1
                transaction.state.log.replication.factor=1
                transaction.state.log.min.isr=1
                group.initial.rebalance.delay.ms=0
                group.min.session.timeout.ms=1000
                log.cleaner.backoff.ms=200
                log.cleaner.dedupe.buffer.size=4000000
                """.formatted(port, controllerPort, directory.resolve("data")) + String.join("\n", settings));
        String cluster = "AAAAAAAAAAAAAAAAAAAAAA";
        run("kafka.tools.StorageTool", "format", "-t", cluster, "-c", "server.properties")
                .waitFor();
        start();
    }

    public String servers() {
        return "127.0.0.1:" + port;
    }

    public void start() throws IOException {
        process = run("kafka.Kafka", "server.properties");
    }

    /** Writes one record and waits for the broker. */
    public void write(String topic, String value) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", servers()), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, value)).get();
        }
    }

    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    /** Reads a topic once it has {@code atLeast} records; fails on timeout. */
    public List<ConsumerRecord<String, String>> read(String topic, int atLeast) {
        List<ConsumerRecord<String, String>> all = new ArrayList<>();
        Map<String, Object> settings = Map.of(
                ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                servers(),
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                "earliest");
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            List<TopicPartition> partitions = List.of(new TopicPartition(topic, 0));
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Await.until(
                    () -> {
                        consumer.poll(Duration.ofMillis(200)).forEach(all::add);
                        return all;
                    },
                    read -> read.size() >= atLeast);
        }
        return all;
    }

    @Override
    public void close() {
        kill();
    }

    private Process run(String main, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                main));
        command.addAll(List.of(arguments));
        File log = directory.resolve("log").toFile();
        return new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log))
                .start();
    }
}
