package io.windlass.server.partitions;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.windlass.edge.cluster.PeerNetwork;
import io.windlass.edge.disk.FileDisk;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.ports.Entropy;
import io.windlass.kernel.raft.replica.ReplicaGroup;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.replica.ReplicaStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the data of different clusters apart. Announces this node's cluster id to its peers, stops
 * the node on a conflict, and opens a restored node only once a majority has its data.
 */
public final class DataGuard {
    private static final Logger LOG = LoggerFactory.getLogger(DataGuard.class);

    /** Long enough for two conflicting nodes to learn each other's id before one of them stops. */
    private static final long LOOK_MILLIS = 1_000;

    /**
     * The number of checks without progress before a warning. An election takes a second, and only
     * a very large snapshot takes this long to load.
     */
    private static final int PATIENT_LOOKS = 30;

    private final Vertx vertx;
    private final FileDisk disk;
    private final Entropy entropy;
    private final String node;
    private final Optional<PeerNetwork> peers;
    private final Supplier<List<ReplicaStatus>> standings;
    private final Consumer<String> onMistake;

    private volatile boolean isRestoring;
    private volatile boolean hasRestored;
    private volatile boolean isDrill;
    private volatile boolean isComplete;
    private volatile boolean isFoundedAlone;
    private volatile String clusterId = "";
    private List<ReplicaStatus> lastStandings = List.of();
    private int idleLooks;

    /**
     * @param node the name of this node
     * @param standings supplies the status of each local partition
     * @param onMistake receives the reason why this node must stop, and the remedy
     */
    public DataGuard(
            Vertx vertx,
            FileDisk disk,
            Entropy entropy,
            String node,
            Optional<PeerNetwork> peers,
            Supplier<List<ReplicaStatus>> standings,
            Consumer<String> onMistake) {
        this.vertx = vertx;
        this.disk = disk;
        this.entropy = entropy;
        this.node = node;
        this.peers = peers;
        this.standings = standings;
        this.onMistake = onMistake;
    }

    /** Call before starting the partitions and the peer connections. */
    public Future<Void> begin(int segmentBytes, long nowNanos) {
        return vertx.executeBlocking(() -> {
                    DataFolders.makePrivate(disk.root());
                    Restore.begin(disk, entropy, node, segmentBytes, nowNanos);
                    isRestoring = Restore.isUnderWay(disk);
                    StoredName stored = StoredName.of(disk);
                    stored.check(node, peers.isPresent());
                    isFoundedAlone = stored.isFoundedAlone();
                    hasRestored = isRestoring;
                    isDrill = new GroupCounts(disk).isDrill();
                    if (isDrill) {
                        LOG.warn("this data directory is a drill: the node runs alone and sends nothing out");
                    }
                    return Restore.cluster(disk);
                })
                .onSuccess(id -> {
                    tell(id);
                    vertx.setPeriodic(LOOK_MILLIS, timer -> look());
                })
                .mapEmpty();
    }

    /**
     * Call once all partitions have started; completes when the node may accept requests. A
     * restored node waits for a majority, or acknowledged writes would be on only one disk.
     *
     * @param isReplicated whether the placed partitions have most of their replicas
     */
    public Future<Void> complete(BooleanSupplier isReplicated) {
        return vertx.executeBlocking(() -> Restore.cluster(disk)).compose(id -> {
            tell(id);
            isComplete = true;
            return isRestoring ? awaitMost(isReplicated) : Future.succeededFuture();
        });
    }

    /** Whether the node has started with data that a single node began. */
    public boolean isFoundedAlone() {
        return isFoundedAlone;
    }

    /** The reason why a node waits before it opens. */
    public String waitsFor() {
        return isRestoring
                ? "the node is restored from a backup: it opens when most nodes have joined it,"
                        + " each started with an empty data.dir"
                : "the node is starting";
    }

    /** Writes its members of {@code GET /v1/info}. */
    public void write(DocumentWriter out) {
        if (isDrill) {
            out.flag("drill", true);
        }
        out.text("cluster_id", clusterId());
        peers.ifPresent(network -> {
            long ahead = network.clocks().ahead(node);
            out.number("clock_ahead_millis", TimeUnit.NANOSECONDS.toMillis(ahead));
        });
    }

    /** The id of the cluster, also of a single node; empty until it has data. */
    public String clusterId() {
        return peers.map(PeerNetwork::ownData).orElse(clusterId);
    }

    /** See {@link ReplicaGroup#incarnation}. Any thread. */
    public int incarnation() {
        return ReplicaGroup.incarnation(clusterId());
    }

    /** Whether this start has begun a cluster from a backup. */
    public boolean hasRestored() {
        return hasRestored;
    }

    private void tell(String id) {
        clusterId = id;
        peers.filter(network -> network.ownData().isEmpty()).ifPresent(network -> network.hasData(id));
    }

    private void look() {
        owners().mistake().ifPresent(onMistake);
        List<ReplicaStatus> now = standings.get();
        boolean isIdle = !isComplete && now.equals(lastStandings);
        idleLooks = isIdle ? idleLooks + 1 : 0;
        lastStandings = now;
        if (idleLooks == PATIENT_LOOKS) {
            LOG.warn(
                    "the start of this node makes no progress. More than half of the nodes have to"
                            + " run with their data, and at the first start all of them, with"
                            + " the same peers.replicas; not"
                            + " reached: {}. If the disks of most nodes are lost, back up one that"
                            + " is left and restore it",
                    unreached());
        }
    }

    private List<String> unreached() {
        return peers.stream()
                .flatMap(network -> network.data().keySet().stream().filter(name -> !network.isReachable(name)))
                .toList();
    }

    private DataOwners owners() {
        return new DataOwners(
                peers.map(PeerNetwork::ownData).orElse(""),
                isRestoring,
                peers.map(PeerNetwork::data).orElse(Map.of()));
    }

    private Future<Void> awaitMost(BooleanSupplier isReplicated) {
        if (!owners().areMostHere()) {
            LOG.info("{}", waitsFor());
        }
        Promise<Void> here = Promise.promise();
        vertx.setPeriodic(1, LOOK_MILLIS / 10, timer -> {
            if (owners().areMostHere() && isReplicated.getAsBoolean()) {
                vertx.cancelTimer(timer);
                here.complete();
            }
        });
        return here.future()
                .compose(done -> vertx.executeBlocking(() -> {
                    Restore.done(disk);
                    isRestoring = false;
                    return null;
                }));
    }
}
