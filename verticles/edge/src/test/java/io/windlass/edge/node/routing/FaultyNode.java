package io.windlass.edge.node.routing;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.edge.access.Quota;
import io.windlass.edge.binary.BinarySettings;
import io.windlass.edge.binary.BinaryTimes;
import io.windlass.edge.binary.BinaryVerticle;
import io.windlass.edge.binary.SharedBinary;
import io.windlass.edge.cluster.PeerCalls;
import io.windlass.edge.disk.FileDisk;
import io.windlass.edge.http.HttpSettings;
import io.windlass.edge.http.HttpVerticle;
import io.windlass.edge.http.handler.SharedHttp;
import io.windlass.edge.http.pages.NodeStatus;
import io.windlass.edge.listener.Address;
import io.windlass.edge.listener.OpenConnections;
import io.windlass.edge.listener.PortVerticle;
import io.windlass.edge.listener.ReplyRoom;
import io.windlass.edge.node.hosting.Directory;
import io.windlass.edge.node.hosting.LoopVerticle;
import io.windlass.edge.node.hosting.NodeResources;
import io.windlass.edge.node.hosting.PartitionSettings;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.edge.node.hosting.Pinning;
import io.windlass.edge.node.hosting.SystemClock;
import io.windlass.edge.resp.RespSettings;
import io.windlass.edge.resp.SharedResp;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.raft.RaftConsensus;
import io.windlass.kernel.raft.replica.RaftSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;

/** A node with one partition for {@link FaultyFeature}, and with room for few commands. */
final class FaultyNode implements AutoCloseable {
    static final int COMMANDS_MAX = 8;
    static final FaultyFeature FEATURE = new FaultyFeature();
    private static final List<Feature<?>> FEATURES = List.of(FEATURE);
    private static final int SEGMENT_BYTES = 1 << 20;
    private static final Duration LONG = Duration.ofSeconds(30);

    /** The number of exceptions that the partition has caught. */
    final AtomicLong failures = new AtomicLong();

    final HttpVerticle http;
    final BinaryVerticle binary;
    final PortVerticle<?> resp;
    private final Vertx vertx = Vertx.vertx();
    private final FileDisk disk;
    private final PartitionVerticle partition;

    /** Serves other nodes. */
    final ForwardDesk desk;

    /** Writes and reads what nodes say to each other. */
    final Forwarding forwarding;

    FaultyNode(Path files) throws IOException, InterruptedException {
        disk = FileDisk.open(files);
        NodeService service = new NodeService(vertx, new SystemClock());
        Ready ready = new Ready(new CountDownLatch(1), failures);
        partition = partition(ready);
        service.host("money", List.of(partition));
        forwarding = Forwarding.between(PeerCalls.NONE, FEATURES, new ReplyMailboxes());
        HostedGroups groups = new HostedGroups(vertx);
        groups.host("money", List.of(partition), 0);
        IntFunction<Optional<PartitionVerticle>> find = any -> Optional.of(partition);
        desk = new ForwardDesk(
                forwarding, groups, find, new Relay(vertx, service, forwarding, new MemoryPool("replies", 0), find));
        ready.leads.await();
        service.open();
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        HttpSettings settings = HttpSettings.of("127.0.0.1", 0);
        OpenConnections all = new OpenConnections();
        io.windlass.edge.access.Callers callers = new io.windlass.edge.access.Callers(List.of(), () -> Quota.UNLIMITED);
        SharedHttp shared = SharedHttp.of(
                registry, callers, new MemoryPool("requests", settings.sizes().bodies()), all);
        http = new HttpVerticle(settings, FEATURES, service, ready, shared);
        ReplyRoom replies = ReplyRoom.of(new MemoryPool("replies", 1 << 26));
        binary = new BinaryVerticle(
                new BinarySettings(
                        settings.address(),
                        Optional.empty(),
                        settings.sizes().body(),
                        BinarySettings.CREDIT,
                        settings.sizes().bounds(),
                        new BinaryTimes(LONG, LONG, LONG)),
                FEATURES,
                service,
                SharedBinary.of(registry, callers, all, shared.bodies(), replies));
        resp = SharedResp.of(registry, callers, all, shared.bodies(), replies)
                .server(
                        new RespSettings(
                                new Address("127.0.0.1", 0),
                                Optional.empty(),
                                settings.sizes().bounds()),
                        FEATURES,
                        service);
        vertx.deployVerticle(http).await();
        vertx.deployVerticle(binary).await();
        vertx.deployVerticle(resp).await();
    }

    private PartitionVerticle partition(PartitionObserver observer) {
        LogSettings log = new LogSettings("partitions/1", 1, SEGMENT_BYTES, SEGMENT_BYTES / 4, SEGMENT_BYTES);
        Limits usual = Limits.DEFAULT;
        Limits limits = new Limits(
                COMMANDS_MAX,
                usual.frameEvents(),
                SEGMENT_BYTES / 16,
                usual.framesInFlight(),
                usual.waitNanos(),
                usual.state());
        LoopVerticle raft = new LoopVerticle("raft");
        LoopVerticle reader = new LoopVerticle("reader");
        vertx.deployVerticle(raft).await();
        vertx.deployVerticle(reader).await();
        PartitionVerticle made = new PartitionVerticle(
                NodeResources.real(
                        disk,
                        new SystemClock(),
                        any -> Pinning.off(),
                        any -> ReplicaLink.NONE,
                        Directory.NONE,
                        none -> List.of()),
                raft,
                reader,
                reader,
                new PartitionSettings("money", FEATURES, RaftSettings.alone("a", log, 1_000), limits),
                observer,
                RaftConsensus::new);
        vertx.deployVerticle(made).await();
        return made;
    }

    /** Runs a task on an event loop. */
    void run(Runnable task) {
        vertx.runOnContext(nothing -> task.run());
    }

    @Override
    public void close() throws IOException {
        vertx.undeploy(partition.deploymentID()).await();
        vertx.close().await();
        disk.close();
    }

    /** Hears when the partition is led. */
    private record Ready(CountDownLatch leads, AtomicLong failures) implements PartitionObserver, NodeStatus {
        @Override
        public void recovering(long index, long commitIndex) {}

        @Override
        public void recovered(long frames, long events) {}

        @Override
        public void ready() {
            leads.countDown();
        }

        @Override
        public void published(SharedTable table) {}

        @Override
        public void committed(int events, long nanos) {}

        @Override
        public void requestFailed(Throwable cause) {
            failures.incrementAndGet();
        }

        @Override
        public void failed(Throwable cause) {
            throw new AssertionError(cause);
        }

        @Override
        public String version() {
            return "test";
        }

        @Override
        public Document info() {
            return out -> {};
        }

        @Override
        public Optional<Document> digest(String partition) {
            return Optional.empty();
        }

        @Override
        public Future<Document> handOver() {
            return Future.succeededFuture(out -> {});
        }

        @Override
        public Future<Answer> raiseFormat() {
            return Future.succeededFuture(Answer.done(out -> {}));
        }

        @Override
        public Optional<Unavailable> trouble() {
            return Optional.empty();
        }
    }
}
