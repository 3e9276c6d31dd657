package io.windlass.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.Future;
import io.windlass.base.client.Await;
import io.windlass.edge.disk.FileDisk;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.MemoryBudget;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.it.harness.Client;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsReader;
import io.windlass.server.systems.Features;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** A real node in the process of a test, which spares the start of a JVM. */
public final class LocalNode implements AutoCloseable {
    private final NodeConfig config;
    private final Node node;
    private final Future<Integer> port;
    private final List<String> ends = new CopyOnWriteArrayList<>();

    /** Begins to start a node with settings like {@code key=value}. */
    public LocalNode(Path data, List<String> settings) throws IOException {
        List<String> arguments = new ArrayList<>();
        Stream.concat(
                        Stream.of("data.dir=" + data, "http.port=0", "binary.port=0", "log.segment.bytes=1048576"),
                        settings.stream())
                .forEach(setting -> arguments.addAll(List.of("--set", setting)));
        Settings all = new SettingsReader().arguments(arguments).settings();
        FileDisk disk = FileDisk.open(data, FileDisk.FILL_BYTES_PER_SECOND, all.count(Setting.DISK_RESERVE_BYTES));
        config = NodeConfig.of(all, new GroupCounts(disk));
        node = new Node(config, disk, Features::with, ends::add);
        port = node.start();
    }

    /** A client, as soon as the node is ready. */
    public Client client() {
        Await.until(() -> port.isComplete() || !ends.isEmpty());
        assertEquals(List.of(), ends);
        return new Client(URI.create("http://127.0.0.1:" + port.await()));
    }

    /** Stops the node, and fails if it would have ended its process. */
    @Override
    public void close() {
        List<String> before = List.copyOf(ends);
        node.stop().await();
        assertEquals(List.of(), before);
    }

    public MemoryBudget memory() {
        return config.memory();
    }

    /** The reason why the start has failed, if it has. */
    Optional<Throwable> failure() {
        return Optional.ofNullable(port.cause());
    }
}
