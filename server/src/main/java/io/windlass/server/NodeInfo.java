package io.windlass.server;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.windlass.base.wire.Timestamps;
import io.windlass.edge.access.Callers;
import io.windlass.edge.access.KeyLog;
import io.windlass.edge.http.pages.Asset;
import io.windlass.edge.http.pages.NodeStatus;
import io.windlass.edge.http.pages.NodeStatus.RefusedWrites;
import io.windlass.edge.node.routing.NodeService;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.answer.Unavailable.Reason;
import io.windlass.kernel.ports.NodeClock;
import io.windlass.server.config.MapTiles;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.config.PartitionGroup;
import io.windlass.server.config.Systems;
import io.windlass.server.console.Console;
import io.windlass.server.console.LiveFigures;
import io.windlass.server.manual.Manual;
import io.windlass.server.partitions.ClusterAdmin;
import io.windlass.server.partitions.DataGuard;
import io.windlass.server.partitions.NodePartitions;
import io.windlass.server.partitions.PlacementMeters;
import io.windlass.server.partitions.Upgrade;
import io.windlass.server.process.BuildInfo;
import io.windlass.server.replica.ReplicaStatus;
import java.util.List;
import java.util.Optional;

/** The state of a node: name, groups and their durability, limits, and whether it is ready. */
final class NodeInfo implements NodeStatus {
    private final String nodeId;
    private final Document limits;
    private final NodeService service;
    private final KeyLog keys;
    private final NodePartitions partitions;
    private final DataGuard data;
    private final Upgrade upgrade;
    private final ClusterAdmin cluster;
    private final NodeBudget budget;
    private final LiveFigures figures;
    private final Optional<MapTiles> tiles;
    private volatile int binaryPort;

    NodeInfo(
            NodeConfig config,
            NodeService service,
            NodePartitions partitions,
            DataGuard data,
            Upgrade upgrade,
            MeterRegistry registry,
            Callers callers,
            NodeBudget budget) {
        this.budget = budget;
        this.tiles = config.tiles();
        this.partitions = partitions;
        this.data = data;
        this.nodeId = config.peers().node();
        Document fixed = config.allLimits();
        this.limits = out -> {
            out.flag("key_required", !callers.isOpen());
            fixed.write(out);
        };
        this.service = service;
        this.keys = callers.log();
        this.upgrade = upgrade;
        this.cluster = new ClusterAdmin(
                config,
                partitions,
                service,
                name -> upgrade.peers()
                        .filter(others -> others.isReachable(name))
                        .isPresent());
        PlacementMeters.register(registry, partitions);
        this.figures = new LiveFigures(registry, () -> config.money().numbers(), budget.features());
    }

    /** Records the bound port of the binary protocol. */
    void binaryPort(int port) {
        binaryPort = port;
    }

    @Override
    public Document info() {
        return info(List.of());
    }

    @Override
    public Document infoForOperator() {
        Document common = info(budget.largestHolders());
        return out -> {
            common.write(out);
            out.object("setup", this::setup);
        };
    }

    /** Writes the settings that {@code windlass check} judges. They would show a stranger where the node is weak. */
    private void setup(DocumentWriter out) {
        NodeConfig config = budget.config();
        out.flag(
                "open_peer_port",
                !config.peers().nodes().isEmpty() && config.peers().tls().isEmpty());
        out.flag(
                "sandbox",
                config.systems().has(Systems.Name.PAYMENTS) && config.payments().hasSandbox());
        out.flag("ships_log", config.store().shippingSeconds() > 0);
        out.flag("seals", keys.seals());
    }

    private Document info(List<Document> holders) {
        List<ReplicaStatus> standings = partitions.standings();
        List<Document> groups =
                partitions.groups().stream().map(NodeInfo::group).toList();
        return out -> {
            out.text("name", "windlass");
            out.text("version", version());
            out.text("commit", BuildInfo.OWN.commit());
            out.text("node_id", nodeId);
            out.number("binary_port", binaryPort);
            out.number("format", service.format().inUse());
            data.write(out);
            out.list("groups", groups);
            out.list("partitions", standings);
            out.object("limits", limits);
            out.object("usage", this::usage);
            budget.write(out, holders);
            tiles.ifPresent(one -> out.object("map_tiles", map -> {
                map.text("url", one.template());
                map.text("attribution", one.attribution());
            }));
        };
    }

    private void usage(DocumentWriter out) {
        out.number("table_bytes", partitions.tableBytes());
        out.flag("table_memory_short", partitions.isMemoryShort());
    }

    private static Document group(PartitionGroup group) {
        return out -> {
            out.text("name", group.name());
            out.number("partitions", group.partitions());
            out.text("durability", group.durability());
        };
    }

    @Override
    public Optional<Asset> console(List<String> path) {
        return Console.asset(path);
    }

    @Override
    public Optional<String> tileOrigin() {
        return tiles.map(MapTiles::origin);
    }

    @Override
    public Optional<Asset> manual(String name) {
        return Manual.file(name);
    }

    @Override
    public Document live() {
        return figures;
    }

    @Override
    public Optional<Unavailable> trouble() {
        if (!service.isOpen() || !partitions.isComplete()) {
            String why = partitions.standings().stream()
                    .filter(ReplicaStatus::hasFailed)
                    .map(ReplicaStatus::trouble)
                    .findFirst()
                    .orElse(service.isOpen() ? "groups other than money are starting" : data.waitsFor());
            return Optional.of(new Unavailable(Reason.STARTING, why));
        }
        return partitions
                .trouble()
                .map(why -> new Unavailable(Reason.NO_LEADER, why))
                .or(() -> Optional.of(Unavailable.OUT_OF_SYNC).filter(any -> keys.isStale()));
    }

    @Override
    public List<String> systems() {
        return budget.config().systems().words();
    }

    @Override
    public List<RefusedWrites> refusedWrites() {
        return budget.refused();
    }

    @Override
    public Optional<Document> digest(String partition) {
        return partitions.standings().stream()
                .filter(standing -> Integer.toString(standing.partition()).equals(partition))
                .findFirst()
                .map(ReplicaStatus::digestHere);
    }

    @Override
    public Future<Document> handOver() {
        return partitions.handOver().map(done -> out -> out.list("partitions", partitions.standings()));
    }

    @Override
    public Document confirmClock() {
        NodeClock clock = budget.config().clock();
        clock.confirm();
        String time = Timestamps.format(clock.epochNanos());
        return out -> out.text("time", time);
    }

    @Override
    public ClusterAdmin cluster() {
        return cluster;
    }

    @Override
    public Future<Answer> raiseFormat() {
        return upgrade.start();
    }

    @Override
    public String version() {
        return BuildInfo.OWN.version();
    }
}
