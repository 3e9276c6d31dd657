package io.windlass.server;

import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.Future;
import io.windlass.base.client.PortBlock;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.SeenPositions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Real nodes named 1, 2, 3 and so on in the process of a test, connected on loopback. */
public final class PlacedNodes implements AutoCloseable {
    private static final int BINARY_PORTS = 100;
    private static final int KAFKA_PORTS = 400;

    private final PortBlock ports = PortBlock.take();
    private final Path directory;
    private final List<String> settings = new ArrayList<>();
    private final List<String> places = new ArrayList<>();
    private final Map<Integer, LocalNode> running = new TreeMap<>();
    private final SeenPositions seen = new SeenPositions();

    /** Begins to start {@code nodes} nodes; {@code settings} are {@code key=value}. */
    public PlacedNodes(Path directory, int nodes, String... settings) throws IOException {
        this.directory = directory;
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
        if (running.isEmpty()) {
            seen.clear();
        }
        List<String> all = new ArrayList<>(settings);
        all.addAll(List.of("node.id=" + number, "peers.nodes=" + String.join(",", places)));
        all.addAll(List.of("binary.port=" + binaryPort(number), "queue.port=" + kafkaPort(number)));
        all.addAll(List.of(further));
        running.put(number, new LocalNode(data(number), all));
    }

    LocalNode node(int number) {
        return running.get(number);
    }

    /** The lines that a node has logged. */
    public List<String> log(int number) {
        return running.get(number).log();
    }

    public int binaryPort(int number) {
        return ports.first() + BINARY_PORTS + number;
    }

    public int kafkaPort(int number) {
        return ports.first() + KAFKA_PORTS + number;
    }

    /** Stops a node cleanly. */
    public void stop(int number) {
        running.remove(number).close();
    }

    /** The setting {@code peers.nodes} with only these nodes. */
    public String listing(int... numbers) {
        return IntStream.of(numbers)
                .mapToObj(number -> places.get(number - 1))
                .collect(Collectors.joining(",", "peers.nodes=", ""));
    }

    /** Speaks HTTP to a node, once it is ready. The client has seen what the others have. */
    public Client client(int number) {
        return running.get(number).client().sharing(seen);
    }

    /** The answer of a node to {@code GET /v1/cluster}. */
    public JsonNode cluster(int number) {
        return client(number).get("/v1/cluster").expect(200).json();
    }

    /** Whether a node has heard that it was removed. */
    public boolean isRemoved(int number) {
        return running.get(number).isRemoved();
    }

    /** The data directory of a node. */
    public Path data(int number) {
        return directory.resolve(Integer.toString(number));
    }

    /** Stops all; nothing that happened may have been a reason to end a process. */
    @Override
    public void close() {
        try (ports) {
            Future.join(running.values().stream().map(LocalNode::stop).toList()).await();
            running.values().forEach(LocalNode::close);
        }
    }
}
