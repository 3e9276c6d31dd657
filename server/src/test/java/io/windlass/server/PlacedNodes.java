package io.windlass.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.Future;
import io.windlass.base.client.Await;
import io.windlass.base.client.PortBlock;
import io.windlass.edge.disk.FileDisk;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.it.harness.Client;
import io.windlass.server.settings.SettingsReader;
import io.windlass.server.systems.Features;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Real nodes named 1, 2, 3 and so on in the process of a test, connected on loopback. */
public final class PlacedNodes implements AutoCloseable {
    private static final int BINARY_PORTS = 100;
    private static final int KAFKA_PORTS = 400;

    private final PortBlock ports = PortBlock.take();
    private final Path directory;
    private final List<String> settings = new ArrayList<>();
    private final List<String> places = new ArrayList<>();
    private final Map<Integer, Running> running = new TreeMap<>();
    private final List<String> ends = new CopyOnWriteArrayList<>();

    private record Running(Node node, Future<Integer> port) {}

    /** Begins to start {@code nodes} nodes; {@code settings} are {@code key=value}. */
    public PlacedNodes(Path directory, int nodes, String... settings) throws IOException {
        this.directory = directory;
        this.settings.addAll(List.of("http.port=0", "log.segment.bytes=1048576"));
        // A busy machine stalls a loop for a second, which would close its links and fail the requests on them.
        this.settings.add("peers.timeout.millis=2000");
        this.settings.addAll(List.of(settings));
        list(nodes);
        for (int node = 1; node <= nodes; node++) {
            start(node);
        }
    }

    /** Lets {@code peers.nodes} have {@code nodes} nodes from the next start on. */
    public void list(int nodes) {
        while (places.size() < nodes) {
            places.add((places.size() + 1) + "=127.0.0.1:" + (ports.first() + places.size() + 1));
        }
    }

    /** Begins to start a node; {@code further} settings win over the common ones. */
    public void start(int number, String... further) throws IOException {
        Map<String, String> all = new LinkedHashMap<>();
        Stream.of(
                        settings,
                        List.of("node.id=" + number, "peers.nodes=" + String.join(",", places)),
                        List.of("binary.port=" + binaryPort(number), "queue.port=" + kafkaPort(number)),
                        List.of(further))
                .flatMap(List::stream)
                .forEach(setting -> all.put(setting.substring(0, setting.indexOf('=')), setting));
        List<String> arguments = all.values().stream()
                .flatMap(setting -> Stream.of("--set", setting))
                .toList();
        FileDisk disk = FileDisk.open(data(number));
        NodeConfig config =
                NodeConfig.of(new SettingsReader().arguments(arguments).settings(), new GroupCounts(disk));
        Node node = new Node(config, disk, Features::with, ends::add);
        running.put(number, new Running(node, node.start()));
    }

    public int binaryPort(int number) {
        return ports.first() + BINARY_PORTS + number;
    }

    public int kafkaPort(int number) {
        return ports.first() + KAFKA_PORTS + number;
    }

    /** Stops a node cleanly. */
    public void stop(int number) {
        running.remove(number).node().stop().await();
    }

    /** The setting {@code peers.nodes} with only these nodes. */
    public String listing(int... numbers) {
        return IntStream.of(numbers)
                .mapToObj(number -> places.get(number - 1))
                .collect(Collectors.joining(",", "peers.nodes=", ""));
    }

    /** Speaks HTTP to a node, once it is ready. */
    public Client client(int number) {
        Future<Integer> port = running.get(number).port();
        Await.until(port::isComplete);
        return new Client(URI.create("http://127.0.0.1:" + port.await()));
    }

    /** The answer of a node to {@code GET /v1/cluster}. */
    public JsonNode cluster(int number) {
        return client(number).get("/v1/cluster").expect(200).json();
    }

    /** Whether a node has heard that it was removed. */
    public boolean isRemoved(int number) {
        return running.get(number).node().removed().isComplete();
    }

    /** The data directory of a node. */
    public Path data(int number) {
        return directory.resolve(Integer.toString(number));
    }

    /** Stops all; nothing that happened may have been a reason to end a process. */
    @Override
    public void close() {
        Future.join(running.values().stream().map(one -> one.node().stop()).toList())
                .await();
        ports.close();
        assertEquals(List.of(), ends, "a process would have ended");
    }
}
