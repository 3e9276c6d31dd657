package io.windlass.edge.node.routing;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.windlass.edge.access.Callers;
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
import io.windlass.edge.listener.ReplyRoom;
import io.windlass.edge.node.hosting.Directory;
import io.windlass.edge.node.hosting.LoopVerticle;
import io.windlass.edge.node.hosting.NodeResources;
import io.windlass.edge.node.hosting.PartitionSettings;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.edge.node.hosting.Pinning;
import io.windlass.edge.node.hosting.SystemClock;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.format.RaiseFormat;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.raft.replica.RaftSettings;
import io.windlass.server.it.harness.Client;
import io.windlass.server.systems.Features;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** One of several nodes, with its ports, in a process of a test. */
final class JoinedNode implements AutoCloseable {
    static final List<Feature<?>> FEATURES = Features.all();

    /** The time of its clock, which only a test moves. */
    final AtomicLong timeNanos = new AtomicLong(1);

    /** The number of commands that may wait at once. */
    static final int COMMANDS_MAX = 1_000;

    /** A wait budget with which no time passes: nothing times out, and frames have the times 1, 2, 3 and so on. */
    static final long TIMELESS = TimeUnit.HOURS.toNanos(1);

    /** So few that any command that waits is worth a frame beside the one in flight. */
    private static final int FRAME_EVENTS = 7;

    private static final int PATIENCE_SECONDS = 20;
    private static final int SEGMENT_BYTES = 1 << 20;
    private static final Duration LONG = Duration.ofSeconds(30);

    final NodeService service;

    /** Reaches 0 when it has led every partition. */
    final CountDownLatch leads;

    private final String name;

    /** Of its own: nodes of one would share their ports. */
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2));

    private final FileDisk disk;
    private final Directory directory;
    private final List<PartitionVerticle> partitions = new ArrayList<>();
    private final HttpVerticle http;
    private final BinaryVerticle binary;

    JoinedNode(String name, Path files, List<ChosenGroup> groups, PeerCalls peers, Directory directory, long waitNanos)
            throws IOException {
        this.name = name;
        this.directory = directory;
        this.disk = FileDisk.open(files);
        this.service = new NodeService(vertx, new SystemClock());
        this.leads = new CountDownLatch(groups.size());
        for (int number = 1; number <= groups.size(); number++) {
            partitions.add(partition(number, groups.get(number - 1), waitNanos));
        }
        service.host("money", partitions);
        service.join(
                peers,
                FEATURES,
                number -> partitions.stream()
                        .filter(one -> one.settings().number() == number)
                        .findFirst(),
                new Relays.Budget(new MemoryPool("replies", Integer.MAX_VALUE)));
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        HttpSettings settings = HttpSettings.of("127.0.0.1", 0);
        OpenConnections all = new OpenConnections();
        Callers callers = new Callers(List.of(), () -> Quota.UNLIMITED);
        SharedHttp shared = SharedHttp.of(
                registry, callers, new MemoryPool("requests", settings.sizes().bodies()), all);
        http = new HttpVerticle(settings, FEATURES, service, new Ready(), shared);
        binary = new BinaryVerticle(
                new BinarySettings(
                        new Address("127.0.0.1", 0),
                        Optional.empty(),
                        settings.sizes().body(),
                        BinarySettings.CREDIT,
                        settings.sizes().bounds(),
                        new BinaryTimes(LONG, LONG, LONG)),
                FEATURES,
                service,
                SharedBinary.of(
                        registry, callers, all, shared.bodies(), ReplyRoom.of(new MemoryPool("replies", 1 << 26))));
        vertx.deployVerticle(http).await();
        vertx.deployVerticle(binary).await();
    }

    private PartitionVerticle partition(int number, ChosenGroup group, long waitNanos) {
        LogSettings log =
                new LogSettings("partitions/" + number, number, SEGMENT_BYTES, SEGMENT_BYTES / 4, SEGMENT_BYTES);
        Limits usual = Limits.DEFAULT;
        Limits limits = new Limits(COMMANDS_MAX, FRAME_EVENTS, SEGMENT_BYTES / 16, 2, waitNanos, usual.state());
        LoopVerticle raft = new LoopVerticle(name + "-raft-" + number);
        LoopVerticle reader = new LoopVerticle(name + "-reader-" + number);
        vertx.deployVerticle(raft).await();
        vertx.deployVerticle(reader).await();
        PartitionVerticle partition = new PartitionVerticle(
                new NodeResources(
                        disk,
                        new Still(waitNanos == TIMELESS ? timeNanos::get : System::nanoTime),
                        () -> 1,
                        any -> Pinning.off(),
                        any -> ReplicaLink.NONE,
                        directory,
                        none -> List.of()),
                raft,
                reader,
                reader,
                new PartitionSettings(
                        "money",
                        Stream.concat(FEATURES.stream(), Stream.of(FormatFeature.ONLY))
                                .toList(),
                        new RaftSettings(name, List.of("a", "b", "c"), log, 1_000),
                        limits),
                new Watch(number),
                group::join);
        vertx.deployVerticle(partition).await();
        return partition;
    }

    /** Opens the ports when the shared tables are there. */
    void open() {
        for (Feature<?> feature : FEATURES) {
            CompletableFuture<Boolean> aligned = new CompletableFuture<>();
            vertx.runOnContext(nothing -> service.align(feature, aligned::complete));
            if (!aligned.orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join()) {
                throw new AssertionError("the shared tables are not alike");
            }
        }
        service.open();
    }

    /** Lets a partition that this node leads write the newest format. */
    void raiseFormat(int partition) {
        CompletableFuture<Object> raised = new CompletableFuture<>();
        partitions
                .get(partition - 1)
                .send(here -> here.submit(FormatFeature.ONLY, new RaiseFormat(FormatFeature.NEWEST), raised::complete));
        raised.orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
    }

    /** Lets its partitions serve the group {@code live} too. */
    void hostLive() {
        service.host("live", partitions);
    }

    /** Runs a task on one of its event loops. */
    void run(Runnable task) {
        vertx.runOnContext(nothing -> task.run());
    }

    /** Speaks HTTP to it. */
    Client client() {
        return new Client(URI.create("http://127.0.0.1:" + http.port())).plain();
    }

    int binaryPort() {
        return binary.port();
    }

    @Override
    public void close() throws IOException {
        partitions.forEach(partition -> vertx.undeploy(partition.deploymentID()).await());
        vertx.close().await();
        disk.close();
    }

    private final class Still implements Clock {
        private final LongSupplier monotonic;

        Still(LongSupplier monotonic) {
            this.monotonic = monotonic;
        }

        @Override
        public long epochNanos() {
            return timeNanos.get();
        }

        @Override
        public long monotonicNanos() {
            return monotonic.getAsLong();
        }
    }

    private final class Watch implements PartitionObserver {
        private final int partition;

        Watch(int partition) {
            this.partition = partition;
        }

        @Override
        public void recovering(long index, long commitIndex) {}

        @Override
        public void recovered(long frames, long events) {}

        @Override
        public void ready() {
            leads.countDown();
        }

        @Override
        public void published(SharedTable table) {
            service.published(partition, table);
        }

        @Override
        public void committed(int events, long nanos) {}

        @Override
        public void failed(Throwable cause) {
            throw new AssertionError(cause);
        }
    }

    private static final class Ready implements NodeStatus {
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

    /** Serves twice as many partitions of {@code live}, as after a split. */
    @SuppressWarnings("DistinctVarargsChecker")
    void doubleLive() {
        service.host(
                "live", Stream.concat(partitions.stream(), partitions.stream()).toList());
    }
}
