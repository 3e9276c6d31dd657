package io.windlass.server;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.windlass.edge.cluster.PeerNetwork;
import io.windlass.edge.disk.FileDisk;
import io.windlass.edge.external.hazelcast.HazelcastDirectory;
import io.windlass.edge.node.hosting.LoopLag;
import io.windlass.edge.node.hosting.NodeResources;
import io.windlass.edge.node.hosting.Pinning;
import io.windlass.edge.node.routing.NodeService;
import io.windlass.edge.node.routing.Relays;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.RestoreAwareFeature;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.ports.Sealing;
import io.windlass.server.backup.NodeStorage;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.MemoryPart;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.files.NodeScrub;
import io.windlass.server.meters.ProcessMeters;
import io.windlass.server.partitions.ClusterGroups;
import io.windlass.server.partitions.DataGuard;
import io.windlass.server.partitions.Leaders;
import io.windlass.server.partitions.NodePartitions;
import io.windlass.server.partitions.QueueNodes;
import io.windlass.server.partitions.Replicas;
import io.windlass.server.partitions.Upgrade;
import io.windlass.server.replica.SeparateLoops;
import io.windlass.server.systems.Engines;
import io.windlass.server.systems.Features;
import io.windlass.server.systems.LiveLocations;
import io.windlass.server.systems.NodeAccess;
import io.windlass.server.systems.NodeMetrics;
import io.windlass.server.systems.OutboundWiring;
import io.windlass.server.systems.TokenSecrets;
import io.windlass.server.systems.UnownedDrafts;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One node: wires features, partitions and protocols together, in this order, and stops them in
 * reverse order.
 */
final class Node {
    private final NodeConfig config;
    private final FileDisk disk;
    private final Vertx vertx;
    private final NodeService service;
    private final PrometheusMeterRegistry registry = ProcessMeters.registry();
    private final List<Feature<?>> features;
    private final Optional<PeerNetwork> peers;
    private final NodeResources machine;
    private final Engines engines;
    private final LiveLocations live;
    private final DataGuard data;
    private final NodePartitions partitions;
    private final NodePorts ports;
    private final NodeMetrics metrics;
    private final NodeAccess access;
    private final TokenSecrets secrets;
    private final NodeStorage storage;
    private final GroupCounts counts;
    private final UnownedDrafts drafts;
    private final NodeScrub scrub;
    private final Timekeeper time;

    /** The start up to the open ports. It creates workers, which a closed Vert.x refuses, so a stop waits for it. */
    private Future<Integer> opening = Future.succeededFuture();

    private volatile boolean isStopping;

    /** The address of HTTP once it listens. */
    private volatile String address = "";

    /**
     * A node that has not started; holds its data directory.
     *
     * @param maker makes the systems that it serves
     * @param onMistake receives the reason why the node must exit: its data belongs to another cluster
     */
    Node(NodeConfig config, FileDisk disk, Features.Maker maker, Consumer<String> onMistake) {
        this.config = config;
        this.disk = disk;
        this.counts = new GroupCounts(disk);
        this.time = new Timekeeper(config.clock(), disk, registry);
        this.vertx = Vertx.vertx(new VertxOptions()
                .setPreferNativeTransport(true)
                .setEventLoopPoolSize(config.loops().all()));
        this.service = new NodeService(vertx, config.clock());
        this.engines = new Engines(config, vertx, service, registry);
        this.peers = config.peers()
                .network(config.groups().counts())
                .map(settings -> new PeerNetwork(vertx, settings, registry));
        this.live = new LiveLocations(config, vertx, engines, this::link, others(), disk.root(), this::trailBytes);
        this.drafts = new UnownedDrafts(config, vertx, counts);
        Sealing sealing = new Sealing(
                config.access().sealingKeys(), () -> access().callers().log().sealingKey());
        this.features = features(maker, sealing);
        this.storage = new NodeStorage(config, disk, peers, this::leadsMoney);
        Pinning pinning = config.loops().isPinned() ? Pinning.on() : Pinning.off();
        this.machine = NodeResources.real(
                storage.disk(),
                config.clock(),
                number -> config.money().numbers().contains(number) ? pinning : Pinning.off(),
                this::link,
                HazelcastDirectory.start(config.peers().directory(), registry),
                engines::sinks);
        this.partitions = partitions();
        this.data = new DataGuard(
                vertx, disk, machine.entropy(), config.peers().node(), peers, partitions::standings, onMistake);
        service.splits().spreadKeys(config.spreadsKeys());
        service.whenMissing(new ClusterGroups(partitions, config.groups(), peers));
        peers.ifPresent(this::join);
        live.join(service, features, partitions);
        live.register(registry);
        OutboundWiring out =
                new OutboundWiring(vertx, service, features, config.access().egress());
        this.secrets = new TokenSecrets(out, sealing, peers, data::incarnation, registry);
        this.access = new NodeAccess(config, out, disk, data::clusterId, secrets, registry);
        this.metrics = metrics(out);
        out.open(metrics.outside(), registry);
        this.ports = ports();
        this.scrub = scrub();
    }

    Vertx vertx() {
        return vertx;
    }

    /** Reports the journals whose last write was dropped before the node was made. */
    void journalsCut(int count) {
        ProcessMeters.journalCuts(registry).increment(count);
    }

    private NodeScrub scrub() {
        return new NodeScrub(
                disk,
                config.groups().scrubNanos(),
                Map.of(
                        "metrics",
                        metrics::repair,
                        "trails",
                        live::repair,
                        "archive",
                        storage::repair,
                        "groups",
                        file -> counts.repair(),
                        "journal",
                        file -> partitions.renewJournals()));
    }

    private void join(PeerNetwork others) {
        service.join(
                others,
                features,
                partitions::partition,
                new Relays.Budget(config.memory().pool(MemoryPart.REPLIES)));
        config.queue().advertised().ifPresent(others::advertise);
        others.whenUnknown(partitions::spokenTo);
    }

    private List<Feature<?>> features(Features.Maker maker, Sealing sealing) {
        var payments = config.payments().settings(() -> address, sealing);
        return engines.queue().behind(maker.with(engines.sets(), live.friends(), payments, drafts::arePayable)).stream()
                .<Feature<?>>map(
                        one -> one instanceof RestoreAwareFeature<?> aware ? aware.in(() -> data.incarnation()) : one)
                .toList();
    }

    private NodePartitions partitions() {
        return new NodePartitions(
                counts,
                new Replicas(
                        config,
                        vertx,
                        machine,
                        disk,
                        features,
                        service,
                        registry,
                        name -> peers.map(others -> others.isReachable(name)).orElse(false)),
                peers);
    }

    private NodePorts ports() {
        Leaders leaders = Leaders.of(config, partitions);
        QueueNodes nodes = QueueNodes.of(config, partitions, peers, data::clusterId);
        return new NodePorts(config, vertx, features, service, leaders, nodes, registry, metrics);
    }

    /**
     * Opens the ports, connects to the other nodes and recovers all partitions, the money group first: transfers do not
     * wait for other groups. Completes with the HTTP port when ready, and never fails once {@link #stop} is called.
     */
    synchronized Future<Integer> start() {
        return Future.future(started -> {
            if (isStopping) {
                return;
            }
            Upgrade upgrade = new Upgrade(peers, service);
            Future<Integer> opened = open(upgrade);
            // Without a context, since the stop outlives the event loops.
            opening = Future.future(copy -> opened.onComplete(copy));
            opened.compose(port -> isStopping ? Future.failedFuture("stopped") : recover(port, upgrade))
                    .onComplete(done -> {
                        if (!isStopping) {
                            started.handle(done);
                        }
                    });
        });
    }

    private Future<Integer> open(Upgrade upgrade) {
        partitions.placement().awaitFiles(one -> live.isWhole(one) && metrics.isWhole(one));
        NodeBudget budget = new NodeBudget(config, disk.budget(), features, partitions, metrics::shortage);
        budget.register(registry);
        storage.register(registry);
        upgrade.watch(vertx, registry);
        NodeInfo info = new NodeInfo(config, service, partitions, data, upgrade, registry, access.callers(), budget);
        return measureLoops()
                .onSuccess(done -> time.start(vertx, peers))
                .compose(done -> access.start())
                .compose(done -> drafts.begin(disk))
                .compose(done -> storage.checkCopy(vertx))
                .compose(
                        done -> data.begin(config.segmentBytes(), config.clock().epochNanos()))
                .compose(done -> storage.start(vertx))
                .compose(done -> ports.deploy(info, access))
                .onSuccess(port -> address = config.http().address(port));
    }

    private Future<Integer> recover(int port, Upgrade upgrade) {
        return startPeers()
                .onSuccess(done -> awaitMajority(port))
                .compose(done -> partitions.deploy())
                .compose(done -> data.complete(partitions.placement()::isReplicated))
                .compose(done -> upgrade.atStart(config, partitions, data, counts, vertx))
                .compose(done -> alignShared())
                .compose(done -> drafts.agree(peers))
                .onSuccess(done -> service.open())
                .compose(done -> secrets.start(this::leadsMoney))
                .compose(done -> partitions.deployOthers())
                .onSuccess(done -> metrics.start(port))
                .onSuccess(done -> scrub.start(vertx, registry))
                .map(done -> port);
    }

    /** A restored node waits for empty ones, and its rules are those of the past. */
    private void awaitMajority(int port) {
        if (!data.hasRestored()) {
            metrics.startIfAlone(vertx, port);
        }
    }

    /** Completes when the node has been removed from its cluster, and should stop. */
    Future<Void> removed() {
        return partitions.placement().removed();
    }

    NodeAccess access() {
        return access;
    }

    private NodeMetrics metrics(OutboundWiring out) {
        return new NodeMetrics(config, vertx, registry, out, disk.root(), peers, partitions, this::hasDiskRoom);
    }

    /** Also called while the node is wired, before it has partitions. */
    private boolean hasDiskRoom() {
        return partitions == null || NodeBudget.hasDiskRoom(partitions);
    }

    /** Whether it serves, and leads the first partition of money. */
    private boolean leadsMoney() {
        return partitions.isComplete()
                && partitions
                        .leader(GroupKind.MONEY)
                        .equals(Optional.of(config.peers().node()));
    }

    private long trailBytes() {
        return hasDiskRoom() ? config.memory().pool(MemoryPart.COMMANDS).limit() / 4 : 0;
    }

    private List<String> others() {
        return peers.map(PeerNetwork::others).orElse(List.of());
    }

    private ReplicaLink link(int number) {
        return peers.map(others -> others.link(number)).orElse(ReplicaLink.NONE);
    }

    private Future<Void> startPeers() {
        return peers.map(others ->
                        others.start(new SeparateLoops(vertx, "peers", 1)::host).<Void>mapEmpty())
                .orElse(Future.succeededFuture());
    }

    /**
     * Must run first: Vert.x assigns loops round-robin, so each loop gets exactly one lag meter.
     */
    private Future<String> measureLoops() {
        int loops = config.loops().all();
        NodeMeters.registerProcess(registry, vertx, disk.root());
        NodeMeters.countRefusals(registry);
        return vertx.deployVerticle(() -> new LoopLag(registry), new DeploymentOptions().setInstances(loops));
    }

    /**
     * Hands over leadership, so that clients do not wait for an election; then closes the ports,
     * finishes what is in flight and closes the files.
     */
    synchronized Future<Void> stop() {
        isStopping = true;
        machine.directory().stop();
        engines.stop();
        scrub.stop();
        return opening.transform(any -> close());
    }

    private Future<Void> close() {
        // Without a context, since the stop outlives the event loops.
        return Future.succeededFuture()
                .compose(begun -> withdraw())
                .compose(done -> metrics.stop())
                .compose(done -> partitions.undeploy())
                .compose(done -> live.stop())
                .compose(done -> peers.map(PeerNetwork::stop).orElse(Future.succeededFuture()))
                .compose(done -> vertx.close())
                .compose(done -> closeDisk());
    }

    /** Only a leader ships its logs. A single node stays one, so it ships after its last answer. */
    private Future<Void> withdraw() {
        return peers.isEmpty()
                ? ports.undeploy().compose(done -> storage.stop(vertx))
                : storage.stop(vertx).compose(done -> partitions.handOver()).compose(done -> ports.undeploy());
    }

    /**
     * Completes changes to shared tables that a shutdown left in only some partitions. The features run side by side,
     * since each waits a whole timeout for a stopped partition.
     */
    private Future<Void> alignShared() {
        return Future.all(features.stream()
                        .map(feature -> Future.<Boolean>future(aligned -> service.align(feature, aligned::complete)))
                        .toList())
                .mapEmpty();
    }

    private Future<Void> closeDisk() {
        try {
            disk.close();
            return Future.succeededFuture();
        } catch (IOException e) {
            return Future.failedFuture(e);
        }
    }
}
