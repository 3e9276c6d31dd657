package io.windlass.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.Future;
import io.vertx.core.internal.VertxInternal;
import io.windlass.base.client.Await;
import io.windlass.edge.disk.FileDisk;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.MemoryBudget;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.NodeLog;
import io.windlass.server.settings.Settings;
import io.windlass.server.systems.Features;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * A node in the JVM of a test, with real ports and files. It starts through {@link NodeStart}, as a process does, for
 * a tenth of the processor time.
 */
public final class LocalNode implements AutoCloseable {
    /** Lets a test with a few thousand events fill several segments. */
    static final String SMALL_SEGMENTS = "log.segment.bytes=1048576";

    private final NodeLog log = new NodeLog();

    /** The reason why a process would have exited. */
    private final CompletableFuture<String> mistake = new CompletableFuture<>();

    private final NodeConfig config;
    private final Node node;
    private final Future<Integer> port;
    private volatile Optional<Future<Void>> stop = Optional.empty();

    /** Begins to start a node with small segments, and with settings like {@code key=value}. */
    public LocalNode(Path data, List<String> settings) throws IOException {
        this(Launch.on(data).with(SMALL_SEGMENTS).with(settings));
    }

    /** Begins to start a node. */
    public LocalNode(Launch launch) throws IOException {
        this(launch, Features::with, UnaryOperator.identity());
    }

    /** Begins to start a node with other systems, or with limits that no setting gives. */
    LocalNode(Launch launch, Features.Maker systems, UnaryOperator<NodeConfig> change) throws IOException {
        Settings settings = launch.read();
        log.attach();
        try {
            FileDisk disk = NodeStart.disk(settings);
            try {
                config = change.apply(NodeConfig.of(settings, new GroupCounts(disk), launch.wallClock()));
                node = NodeStart.node(settings, config, disk, systems, mistake::complete);
            } catch (IOException | RuntimeException refusal) {
                disk.close();
                throw refusal;
            }
            port = node.start();
        } finally {
            log.detach();
        }
    }

    /** A client, as soon as the node is ready. Throws the failure of the start. */
    public Client client() {
        Await.until(() -> port.isComplete() || mistake.isDone());
        assertNoMistake();
        return new Client(URI.create(config.http().address(port.await())));
    }

    /** Completes when the node is ready, and fails if it never will be. */
    public CompletableFuture<URI> address() {
        return port.map(number -> URI.create(config.http().address(number)))
                .toCompletionStage()
                .toCompletableFuture()
                .applyToEither(mistake.thenCompose(LocalNode::failed), ready -> ready);
    }

    /** Blocks the event loops of Vert.x until {@code end}, as a step would that never ends. */
    void hang(CompletableFuture<Void> end) {
        ((VertxInternal) node.vertx()).nettyEventLoopGroup().forEach(loop -> loop.execute(end::join));
    }

    /** The lines that a process would have written to standard error. */
    public List<String> log() {
        return log.lines();
    }

    /** Whether a process would still run. */
    public boolean isAlive() {
        return !port.failed() && !mistake.isDone() && stop.isEmpty();
    }

    public MemoryBudget memory() {
        return config.memory();
    }

    /** Whether the node has heard that it was removed from its cluster. */
    boolean isRemoved() {
        return node.removed().isComplete();
    }

    /** The reason why the start has failed, if it has. */
    Optional<Throwable> failure() {
        return Optional.ofNullable(port.cause());
    }

    /** Begins to stop the node, unless that has begun. */
    synchronized Future<Void> stop() {
        if (stop.isEmpty()) {
            log.attach();
            try {
                stop = Optional.of(node.stop());
            } finally {
                log.detach();
            }
        }
        return stop.get();
    }

    /** Stops the node as SIGTERM does, and fails if it would have ended its process before. */
    @Override
    public void close() {
        boolean hadMistake = mistake.isDone();
        stop().await();
        if (hadMistake) {
            assertNoMistake();
        }
    }

    private static CompletableFuture<URI> failed(String reason) {
        return CompletableFuture.failedFuture(new IOException(reason));
    }

    private void assertNoMistake() {
        assertEquals("", mistake.getNow(""), "the process would have ended");
    }
}
