package io.windlass.server.systems;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.edge.cluster.PeerLink;
import io.windlass.edge.cluster.PeerNetwork;
import io.windlass.edge.disk.FileDisk;
import io.windlass.edge.files.RemoteDisk;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.config.Systems;
import io.windlass.server.config.UpgradePath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves {@code hotel.pay.unowned}: whether a user's token may pay a draft that has no user. Programs of 0.3.0 could
 * not name one, so {@code auto} follows the {@link UpgradePath} of the cluster's data.
 */
public final class UnownedDrafts {
    private static final Logger LOG = LoggerFactory.getLogger(UnownedDrafts.class);

    /** A file that nodes keep since 0.3.0. Backups omit it. */
    private static final String BALLAST = "~ballast";

    private final NodeConfig config;
    private final Vertx vertx;
    private final GroupCounts counts;
    private volatile UpgradePath path = UpgradePath.NONE;

    public UnownedDrafts(NodeConfig config, Vertx vertx, GroupCounts counts) {
        this.config = config;
        this.vertx = vertx;
        this.counts = counts;
    }

    /** Whether any user's token may pay them. Any thread. */
    public boolean arePayable() {
        return config.access().paysUnowned().orElse(path == UpgradePath.STRAIGHT);
    }

    /** Reads the path of this node's data. Call before the partitions start, which write the files of 0.4.0. */
    public Future<Void> begin(FileDisk disk) {
        return vertx.executeBlocking(() -> {
            path = UpgradePath.of(GroupCounts.text(disk));
            boolean isLeftByThirdRelease = path == UpgradePath.OTHER
                    && Files.exists(disk.root().resolve(BALLAST))
                    && disk.read(GroupCounts.COPY).isEmpty();
            if (isLeftByThirdRelease) {
                store(UpgradePath.STRAIGHT);
            }
            return null;
        });
    }

    /** Adopts the path of the other nodes, which a new disk lacks. Call once a majority is connected. */
    public Future<Void> agree(Optional<PeerNetwork> peers) {
        List<Future<UpgradePath>> others = peers.map(this::askOthers).orElse(List.of());
        return Future.all(others)
                .compose(all -> vertx.executeBlocking(() -> {
                    List<UpgradePath> paths = all.list();
                    if (paths.stream().anyMatch(other -> other.compareTo(path) > 0)) {
                        store(Collections.max(paths));
                    }
                    warn();
                    return null;
                }));
    }

    private List<Future<UpgradePath>> askOthers(PeerNetwork peers) {
        return peers.others().stream()
                .filter(peers::isReachable)
                .map(node -> RemoteDisk.peek(peers.calls(PeerLink.FILES), node, GroupCounts.FILE, GroupCounts.BYTES_MAX)
                        .map(file -> UpgradePath.of(new String(file, StandardCharsets.UTF_8)))
                        .otherwise(UpgradePath.NONE))
                .toList();
    }

    private void store(UpgradePath found) {
        path = found;
        try {
            counts.record(found);
        } catch (IOException full) {
            LOG.warn("{} could not be written, so set hotel.pay.unowned: {}", GroupCounts.FILE, full.toString());
        }
    }

    private void warn() {
        if (arePayable() && config.systems().has(Systems.Name.HOTEL)) {
            LOG.warn("any user's token can pay a hotel draft that has no user, as in 0.3.0:"
                    + " give each new draft its user, then set hotel.pay.unowned=off");
        }
    }
}
