package io.windlass.server.backup;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.edge.cluster.PeerLink;
import io.windlass.edge.cluster.PeerNetwork;
import io.windlass.edge.disk.FileDisk;
import io.windlass.edge.disk.FileView;
import io.windlass.edge.files.FileRelay;
import io.windlass.edge.files.PeerFiles;
import io.windlass.edge.store.Daemons;
import io.windlass.edge.store.StoredDisk;
import io.windlass.kernel.ports.Disk;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.config.StoreConfig;
import io.windlass.server.partitions.Restore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The parts of a node that copy its data elsewhere: the archive's object store, scheduled backups,
 * and the files that the backups of other nodes read. Each has a thread of its own.
 */
public final class NodeStorage {
    private static final long LOOK_SECONDS = 1;
    private static final long OFFLOAD_SECONDS = 5;
    private static final long LAST_ROUND_SECONDS = 8;

    private final NodeConfig config;
    private final FileView files;
    private final StoredDisk disk;
    private final Optional<PeerFiles> peers;
    private final ArchiveMover mover;
    private final BackupSchedule schedule;
    private final List<LogShipper> shippers;
    private final ScheduledExecutorService threads =
            Executors.newScheduledThreadPool(2 + GroupKind.values().length, Daemons.named("storage"));

    /**
     * @param isInCharge whether this node makes the cluster's scheduled backups now; any thread
     */
    public NodeStorage(NodeConfig config, FileDisk local, Optional<PeerNetwork> network, BooleanSupplier isInCharge) {
        StoreConfig store = config.store();
        this.config = config;
        this.files = new FileView(local.root().toAbsolutePath().normalize());
        try {
            FileRelay.withdraw(files.root());
            this.disk = new StoredDisk(local, store.stores(), store.cacheBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        this.peers = network.map(
                others -> new PeerFiles(others.calls(PeerLink.FILES), others.others(), files, disk.waiting()));
        this.mover = new ArchiveMover(config, disk);
        BackupSchedule.Sources sources = () -> BackupSource.of(files, store.stores(), peers.map(calls -> calls));
        LongSupplier clock = () -> TimeUnit.NANOSECONDS.toMillis(config.clock().epochNanos());
        this.schedule = new BackupSchedule(store.schedule(), store.stores(), sources, isInCharge, clock);
        this.shippers = Stream.of(GroupKind.values())
                .map(group -> new LogShipper(group, store, () -> source(group), isInCharge, schedule::replace, clock))
                .toList();
    }

    /** The files of one group, and those of money, which have the id of the cluster. */
    private BackupSource source(GroupKind group) throws IOException {
        return BackupSource.of(
                files, config.store().stores(), peers.map(calls -> calls), EnumSet.of(group, GroupKind.MONEY));
    }

    /** The data directory as partitions use it. */
    public Disk disk() {
        return disk;
    }

    public void register(MeterRegistry registry) {
        schedule.register(registry);
        new BackupStamp(files.root()).register(registry);
        LogShipper.register(shippers, registry);
        mover.register(registry);
    }

    /** Fails if the data directory is the plain copy of a backup that only {@code windlass restore} can bring back. */
    public Future<Void> checkCopy(Vertx vertx) {
        return vertx.executeBlocking(() -> {
            if (Restore.isDue(disk)) {
                RestoreCut.requireNone(files);
            }
            return null;
        });
    }

    /** Starts without waiting for a store. A backup needs no majority, so this comes early. */
    public Future<Void> start(Vertx vertx) {
        if (config.store().schedule().isPresent()) {
            repeat(schedule::look, LOOK_SECONDS);
        }
        if (config.store().shippingSeconds() > 0) {
            shippers.forEach(shipper -> repeat(shipper::look, config.store().shippingSeconds()));
        }
        if (config.store().archive().isPresent()) {
            repeat(() -> mover.move(threads::isShutdown), OFFLOAD_SECONDS);
        }
        if (peers.isEmpty()) {
            return Future.succeededFuture();
        }
        peers.get().start();
        return FileRelay.start(vertx, peers.get(), files.root());
    }

    /** Ships the logs once more, if that takes little time, and ends all other work. */
    public Future<Void> stop(Vertx vertx) {
        if (config.store().shippingSeconds() == 0) {
            end();
            return Future.succeededFuture();
        }
        List<Callable<Object>> rounds = shippers.stream()
                .map(shipper -> Executors.callable(shipper::look))
                .toList();
        return vertx.executeBlocking(() -> threads.invokeAll(rounds, LAST_ROUND_SECONDS, TimeUnit.SECONDS), false)
                .andThen(any -> end())
                .mapEmpty();
    }

    /** A backup or an upload that is cut off leaves nothing in use. */
    private void end() {
        threads.shutdownNow();
        peers.ifPresent(PeerFiles::stop);
        disk.stop();
    }

    private void repeat(Runnable work, long seconds) {
        var _ = threads.scheduleWithFixedDelay(work, seconds, seconds, TimeUnit.SECONDS);
    }

    /** Writes the damaged record of a stored file again. */
    public void repair(Path record) throws IOException {
        mover.repair(record.toString());
    }

    /** The moment of the backup in a data directory on which no node has started yet, since 1970. */
    public static Optional<Long> restoredNanos(FileDisk disk) {
        try {
            Optional<byte[]> manifest = disk.read(BackupManifest.NAME);
            return manifest.isEmpty()
                    ? Optional.empty()
                    : Optional.of(RestoreCut.nanos(
                            Instant.parse(BackupManifest.decode(manifest.get()).moment())));
        } catch (IOException unreadable) {
            // The start reads the manifest again, and reports the damage.
            return Optional.empty();
        }
    }
}
