package io.windlass.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.windlass.edge.access.Callers;
import io.windlass.edge.dns.Resolver;
import io.windlass.edge.http.handler.DescribedHandler;
import io.windlass.edge.http.handler.HttpGate;
import io.windlass.edge.node.outbound.EgressSettings;
import io.windlass.kernel.partition.node.Headroom.Shortage;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.metrics.api.ApiForwarder;
import io.windlass.metrics.api.ApiHandler;
import io.windlass.metrics.api.MetricsHandlers;
import io.windlass.metrics.api.QueryApi;
import io.windlass.metrics.api.ScrapeApi;
import io.windlass.metrics.api.ScrapeDuty;
import io.windlass.metrics.api.SharedRetention;
import io.windlass.metrics.api.StoreApi;
import io.windlass.metrics.api.Workers;
import io.windlass.metrics.forward.ForwardSettings;
import io.windlass.metrics.forward.OutsideStore;
import io.windlass.metrics.forward.SampleForwarding;
import io.windlass.metrics.ingest.MetricMetadata;
import io.windlass.metrics.ingest.RemoteWrite;
import io.windlass.metrics.ingest.TopicReader;
import io.windlass.metrics.promql.limits.QueryRoom;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.remote.ClusterPeers;
import io.windlass.metrics.remote.ReplicationWorker;
import io.windlass.metrics.remote.SampleHolding;
import io.windlass.metrics.scrape.DnsDiscovery;
import io.windlass.metrics.scrape.Scrape;
import io.windlass.metrics.scrape.ScrapeClient;
import io.windlass.metrics.scrape.Scraper;
import io.windlass.metrics.scrape.Scrapes;
import io.windlass.metrics.scrape.job.Target;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleRoom;
import io.windlass.metrics.tsdb.SampleStores;
import io.windlass.metrics.tsdb.SampleTopic;
import io.windlass.metrics.tsdb.StoreRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Assembles the sample store of a node with its inputs, queries and forwarding. */
public final class Metrics {
    private static final Logger LOG = LoggerFactory.getLogger(Metrics.class);
    private static final long OWN_INTERVAL_MILLIS = 15_000;

    /** The queries that take turns, for each processor that they may use. */
    private static final int QUERIES_PER_PROCESSOR = 4;

    /** The queries that wait for an outside store at once. */
    private static final int OUTSIDE_QUERIES = 32;

    final LongSupplier nodeMillis;

    private final Vertx vertx;
    private final SampleStores stores;
    private final MetricMetadata metadata;
    private final QueryRoom queries;
    private final RemoteWrite write;
    private final Scrapes scrapes;
    private final LongSupplier clock = System::currentTimeMillis;
    private final WorkerExecutor writer;
    private final SharedRetention retention;
    private final StoreRun run;
    private final ClusterPeers nodes;
    private final SampleHolding holding;
    private final ApiForwarder forwarder;
    private final ReplicationWorker copies;
    private final SampleForwarding forwarding;
    private final Optional<OutsideStore> outside;
    private final ScrapeDuty duty;
    private volatile List<TopicReader> readers = List.of();
    private volatile long ageing = -1;

    /**
     * The limits of metrics.
     *
     * @param seriesMax how many active series each tenant may have
     * @param targetsMax how many targets the node may scrape
     * @param series the memory for series
     * @param queries the memory for queries
     * @param hasDiskRoom whether the disk budget admits samples; cheap, and called by any thread
     * @param clock the node's, by which all goes but the timestamps of samples
     */
    public record Budgets(
            int seriesMax,
            int targetsMax,
            PartMemory series,
            MemoryPool queries,
            BooleanSupplier hasDiskRoom,
            Clock clock) {}

    /** The other nodes and the other store, and the way to that store and to the targets of scrapes. */
    public record Goals(ClusterPeers nodes, ForwardSettings forward, EgressSettings egress) {}

    /**
     * Creates the parts without starting them.
     *
     * @param directory made when the first sample comes
     * @param goals where samples go besides
     * @param isLegacy whether the scrape jobs of every tenant count as the owner's
     */
    public Metrics(
            Vertx vertx, Path directory, Budgets budgets, Goals goals, SharedRetention.Log log, boolean isLegacy) {
        this.vertx = vertx;
        this.nodeMillis = () -> TimeUnit.NANOSECONDS.toMillis(budgets.clock().epochNanos());
        this.nodes = goals.nodes();
        this.holding = new SampleHolding(nodes, directory);
        this.forwarder = new ApiForwarder(vertx, holding);
        SampleRoom room = new SampleRoom(budgets.series(), budgets.hasDiskRoom());
        this.stores = new SampleStores(directory, budgets.seriesMax(), clock, room);
        this.metadata = new MetricMetadata(room.memory());
        this.queries = new QueryRoom(budgets.queries(), Workers.halfOfProcessors());
        this.write = new RemoteWrite(stores, metadata);
        this.writer = vertx.createSharedWorkerExecutor("samples", 2);
        this.retention = new SharedRetention(log, stores, () -> nodes.isLeading() && holding.hasAll());
        this.run = new StoreRun(
                vertx,
                stores,
                retention::follow,
                () -> Math.min(
                        clock.getAsLong(),
                        TimeUnit.NANOSECONDS.toMillis(budgets.clock().ageNanos())));
        this.copies = new ReplicationWorker(vertx, holding, stores, nodeMillis);
        this.forwarding = new SampleForwarding(
                vertx,
                goals.forward(),
                goals.egress(),
                stores,
                clock,
                log.entries().sealing());
        this.outside = forwarding.outside();
        Context context = vertx.getOrCreateContext();
        Scraper.Surroundings around = new Scraper.Surroundings(vertx, context, writer, stores, metadata, clock);
        this.scrapes = new Scrapes(
                around,
                new ScrapeClient(vertx, context, goals.egress(), isLegacy),
                new DnsDiscovery(vertx, goals.egress().policy(), Resolver.SYSTEM),
                budgets.targetsMax());
        this.duty = new ScrapeDuty(vertx, scrapes, log, forwarder, forwarding, outside);
    }

    ClusterPeers nodes() {
        return nodes;
    }

    ApiForwarder forwarder() {
        return forwarder;
    }

    ScrapeDuty duty() {
        return duty;
    }

    RemoteWrite write() {
        return write;
    }

    Optional<OutsideStore> outside() {
        return outside;
    }

    SampleStores stores() {
        return stores;
    }

    QueryRoom queries() {
        return queries;
    }

    /** Whether this node keeps the samples and has caught up. Any thread. */
    public boolean hasAllSamples() {
        return holding.hasAll();
    }

    /** The resource for lack of which samples or new series are refused, if any. Any thread. */
    public Optional<Shortage> shortage() {
        SampleRoom room = stores.room();
        return room.refusal()
                .map(why -> new Shortage(Shortage.DISK, why))
                .or(() -> room.memoryRefusal().map(why -> new Shortage(Shortage.MEMORY, why)));
    }

    /** Repairs a file of {@link SampleCopy#KINDS}. Blocks. */
    public void repair(Path file) throws IOException {
        stores.of(Integer.parseUnsignedInt(file.getParent().getFileName().toString()))
                .repair(file.getFileName().toString());
    }

    /** Registers the meters of the store. */
    public void register(MeterRegistry registry) {
        new SampleMeters(registry, stores).register(write, forwarding, holding, scrapes);
    }

    /** The HTTP endpoints of metrics. */
    public List<DescribedHandler> handlers(Callers callers, MemoryPool bodies, String version) {
        HttpGate gate = new HttpGate(callers);

        int processors = Workers.halfOfProcessors();
        return new MetricsHandlers(
                        new ApiHandler.Shared(
                                "metrics",
                                gate,
                                bodies,
                                new Workers(
                                        vertx,
                                        "samples-queries",
                                        outside.isPresent() ? OUTSIDE_QUERIES : QUERIES_PER_PROCESSOR * processors)),
                        new ApiHandler.Shared(
                                "metrics", gate, bodies, new Workers(vertx, "samples-writes", processors)),
                        new ApiHandler.Shared("metrics", gate, bodies, new Workers(vertx, "samples-requests")),
                        new MetricsHandlers.Parts(
                                write,
                                new QueryApi(stores, metadata, queries, clock, duty::subqueryMillis),
                                new ScrapeApi(duty),
                                new StoreApi(stores, metadata, retention),
                                forwarder,
                                version))
                .all();
    }

    /**
     * Begins to send samples to the other nodes, and to scrape this one.
     *
     * @param instance the name of this node among its own samples
     * @param own the node's meters in the text format of Prometheus
     * @param topics the topics to read samples from
     */
    public Future<Void> start(String instance, Supplier<String> own, List<SampleTopic> topics) {
        readers = topics.stream()
                .map(topic -> new TopicReader(vertx, topic, write, stores))
                .toList();
        Labels labels = Labels.of("job", "windlass", "instance", instance);
        Target target = Target.own(labels, OWN_INTERVAL_MILLIS);
        run.start();
        ageing = vertx.setPeriodic(
                TimeUnit.HOURS.toMillis(1), timer -> writer.executeBlocking(Executors.callable(metadata::age), false));
        stores.whenAdded((tenant, batch) -> foundGroup(batch));
        duty.start();
        forwarding.start().onFailure(problem -> LOG.error("queued samples are not forwarded: {}", "" + problem));
        return copies.start()
                .onFailure(problem -> LOG.error("samples are not replicated to other nodes: {}", "" + problem))
                .onComplete(done -> readers.forEach(reader -> reader.runWhile(holding::isHolder)))
                .onComplete(done -> scrapes.always(
                        target,
                        (same, arrival) ->
                                writer.executeBlocking(() -> new Scrape.Page(own.get(), "text/plain"), false)));
    }

    /** Creating the group needs all nodes; a later change of the retention needs only most. */
    private void foundGroup(SampleBatch added) {
        if (!added.isOwn()) {
            retention.found(forwarder::reachesAll);
        }
    }

    /** Flushes and closes the files. */
    public Future<Void> stop() {
        vertx.cancelTimer(ageing);
        scrapes.stopOwn();
        return Future.join(readers.stream().map(TopicReader::stop).toList())
                .transform(done -> duty.stop())
                .transform(done -> forwarding.stop())
                .transform(done -> copies.stop())
                .transform(done -> run.stop())
                .transform(done -> writer.close());
    }
}
