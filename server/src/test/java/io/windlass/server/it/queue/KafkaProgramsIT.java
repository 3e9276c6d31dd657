package io.windlass.server.it.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Cluster;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Project;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka Streams, Kafka Connect and MirrorMaker 2, each unchanged in a process of its own. */
@Tag("release")
@Tag("kafka")
class KafkaProgramsIT {
    private static final Path FILES = Project.root().resolve("server/src/test/kafka");
    private static final int WORDS = 20;

    @TempDir
    private Path directory;

    private final List<Process> programs = new ArrayList<>();

    @AfterEach
    void stopPrograms() throws IOException {
        programs.forEach(program -> program.destroyForcibly().onExit().join());
        System.out.println(Files.readString(directory.resolve("programs.log")));
    }

    @Test
    void aWordCountIsExactAfterAKillOfTheLeaderAndOfTheProgram() throws Exception {
        try (Cluster cluster = new Cluster(directory.resolve("cluster"))) {
            cluster.set("WINDLASS_CLUSTER_QUEUE", "1");
            cluster.set("WINDLASS_PEERS_REPLICAS", "3");
            cluster.set("WINDLASS_SYSTEMS", "queue");
            cluster.run("start");
            cluster.client(1).put("/v1/topics/lines", "{\"partitions\":3}").expect(201);
            cluster.client(1).put("/v1/topics/counts", "{\"partitions\":3}").expect(201);
            String servers = cluster.nodes().stream()
                    .map(node -> "127.0.0.1:" + (cluster.base() + 399 + node))
                    .collect(Collectors.joining(","));
            Process first = countWords(servers, "first");
            try (var producer = producer(servers);
                    var counts = consumer(servers, "counts")) {
                counts.subscribe(List.of("counts"));
                Counting counting = new Counting(producer, counts);
                counting.feedUntil(50);

                cluster.run("kill", Integer.toString(cluster.leader(1, 2001)));
                counting.feedUntil(counting.lines + 50);
                // The successor has no state but the changelog.
                first.destroyForcibly().onExit().join();
                countWords(servers, "second");
                counting.feedUntil(counting.lines + 50);

                Await.until(counting::lowest, lowest -> lowest >= counting.lines);
                assertEquals(Collections.nCopies(WORDS, counting.lines), List.copyOf(counting.newest.values()));
            }
        }
    }

    /** Sends lines that have every word once, and reads the counts. */
    private static final class Counting {
        private final KafkaProducer<String, String> producer;
        private final KafkaConsumer<String, String> counts;
        private final Map<String, Integer> newest = new TreeMap<>();
        private int lines;

        Counting(KafkaProducer<String, String> producer, KafkaConsumer<String, String> counts) {
            this.producer = producer;
            this.counts = counts;
        }

        /** Keeps the program busy until it has counted so many lines. */
        void feedUntil(int wanted) {
            String line = IntStream.range(0, WORDS).mapToObj(i -> "w" + i).collect(Collectors.joining(" "));
            Await.until(() -> {
                for (int i = 0; i < 5; i++) {
                    send(producer, new ProducerRecord<>("lines", "line" + lines++, line));
                }
                return lowest() >= wanted;
            });
        }

        int lowest() {
            for (var one : counts.poll(Duration.ofMillis(50))) {
                int count = Integer.parseInt(one.value());
                assertTrue(count > newest.getOrDefault(one.key(), 0), "a count came twice");
                newest.put(one.key(), count);
            }
            return newest.size() < WORDS ? 0 : Collections.min(newest.values());
        }
    }

    private Process countWords(String servers, String state) throws IOException {
        return run(
                FILES.resolve("WordCount.java").toString(),
                servers,
                directory.resolve(state).toString());
    }

    @Test
    void distributedConnectCopiesAFileExactlyOnceAndGoesOnAfterARestart() throws Exception {
        int port = Launch.freePort();
        int rest = Launch.freePort();
        Path source = Files.writeString(directory.resolve("source.txt"), "one\ntwo\n");
        Path sink = Files.createFile(directory.resolve("sink.txt"));
        Path settings = Files.writeString(directory.resolve("connect.properties"), """
                bootstrap.servers=127.0.0.1:%d
                listeners=http://127.0.0.1:%d
                group.id=connect
                config.storage.topic=connect-configs
                offset.storage.topic=connect-offsets
                status.storage.topic=connect-status
                config.storage.replication.factor=1
                offset.storage.replication.factor=1
                status.storage.replication.factor=1
                key.converter=org.apache.kafka.connect.storage.StringConverter
                value.converter=org.apache.kafka.connect.storage.StringConverter
                exactly.once.source.support=enabled
                consumer.isolation.level=read_committed
                plugin.discovery=service_load
                """.formatted(port, rest));
        try (RunningServer node =
                Launch.on(directory.resolve("data")).with("queue.port=" + port).startReady()) {
            node.client().put("/v1/topics/lines", "{}").expect(201);
            Process worker = run("org.apache.kafka.connect.cli.ConnectDistributed", settings.toString());
            addConnector(rest, "FileStreamSource", source, "topic");
            addConnector(rest, "FileStreamSink", sink, "topics");
            Await.until(() -> Files.readString(sink), "one\ntwo\n"::equals);

            worker.destroy();
            worker.onExit().join();
            Files.writeString(source, "three\n", StandardOpenOption.APPEND);
            run("org.apache.kafka.connect.cli.ConnectDistributed", settings.toString());

            assertEquals(
                    "one\ntwo\nthree\n", Await.until(() -> Files.readString(sink), text -> text.endsWith("three\n")));
        }
    }

    private static void addConnector(int port, String type, Path file, String topicSetting) {
        String config =
                "{\"connector.class\":\"%s\",\"file\":\"%s\",\"%s\":\"lines\"}".formatted(type, file, topicSetting);
        HttpRequest put = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + port + "/connectors/" + type + "/config"))
                .header("Content-Type", "application/json")
                .PUT(HttpRequest.BodyPublishers.ofString(config))
                .build();
        HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        Await.until(() -> {
            try {
                return http.send(put, HttpResponse.BodyHandlers.discarding()).statusCode() < 300;
            } catch (ConnectException starting) {
                return false;
            }
        });
    }

    private Process run(String... arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(FILES.resolve("program").toString());
        builder.command().addAll(List.of(arguments));
        Process process = builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("programs.log").toFile()))
                .start();
        programs.add(process);
        return process;
    }

    private static KafkaProducer<String, String> producer(String servers) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", servers), new StringSerializer(), new StringSerializer());
    }

    private static KafkaConsumer<String, String> consumer(String servers, String group) {
        return new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        servers,
                        "group.id",
                        group,
                        "isolation.level",
                        "read_committed",
                        "auto.offset.reset",
                        "earliest"),
                new StringDeserializer(),
                new StringDeserializer());
    }

    /** A failure shows when the message is missed. */
    private static void send(KafkaProducer<String, String> producer, ProducerRecord<String, String> message) {
        var _ = producer.send(message);
    }
}
