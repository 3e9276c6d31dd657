package io.windlass.server.backup;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.StoreConfig;
import io.windlass.server.partitions.Restore;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ships the logs of one group to the cluster's newest backup while this node is in charge. The repository tells how far
 * it has come, so a new leader goes on there. Each group has a thread that calls {@link #look}, so that none waits for
 * another; any thread reads the meter.
 */
final class LogShipper {
    private static final Logger LOG = LoggerFactory.getLogger(LogShipper.class);

    /** The holders of the partitions are chosen anew this often, since replicas move and nodes return. */
    private static final long RENEWAL_MILLIS = 300_000;

    private final GroupKind group;
    private final StoreConfig config;
    private final BackupSchedule.Sources sources;
    private final BooleanSupplier isInCharge;
    private final Consumer<String> onOutdated;
    private final LongSupplier clock;
    private Optional<BackupSource> source = Optional.empty();
    private Optional<Shipment> shipment = Optional.empty();
    private List<String> backups = List.of();
    private long openedMillis;

    /** The time up to which the repository is known to have the group; at first the start of this node. */
    private volatile long shippedMillis;

    private volatile boolean isShipping;

    /** @param onOutdated receives the id of a backup that the logs do not continue */
    LogShipper(
            GroupKind group,
            StoreConfig config,
            BackupSchedule.Sources sources,
            BooleanSupplier isInCharge,
            Consumer<String> onOutdated,
            LongSupplier clock) {
        this.group = group;
        this.config = config;
        this.sources = sources;
        this.isInCharge = isInCharge;
        this.onOutdated = onOutdated;
        this.clock = clock;
        this.shippedMillis = clock.getAsLong();
    }

    static void register(List<LogShipper> all, MeterRegistry registry) {
        Gauge.builder(
                        "windlass.backup.log.lag.seconds",
                        () -> all.stream()
                                .mapToDouble(LogShipper::lagSeconds)
                                .max()
                                .orElse(0))
                .description("The time since the logs of all groups were last shipped; 0 on a node that ships none")
                .register(registry);
    }

    private double lagSeconds() {
        return isShipping ? (clock.getAsLong() - shippedMillis) / 1e3 : 0;
    }

    /** Makes one round. */
    synchronized void look() {
        isShipping = isInCharge.getAsBoolean();
        if (!isShipping) {
            close();
            shipment = Optional.empty();
            return;
        }
        try {
            String place = config.schedule().orElseThrow().place();
            ship(new Repository(config.stores().at(place)), clock.getAsLong());
        } catch (IOException | RuntimeException e) {
            LOG.error("the log of {} was not shipped, and is tried again: {}", group.groupName(), Backup.words(e));
            close();
        }
    }

    private void ship(Repository repository, long now) throws IOException {
        List<String> ids = repository.ids();
        boolean needsBase = shipment.isEmpty() || !ids.equals(backups);
        if (needsBase
                || source.isEmpty()
                || source.get().lacksPartitions()
                || Math.abs(now - openedMillis) > RENEWAL_MILLIS) {
            close();
            source = Optional.of(sources.open());
            openedMillis = now;
        }
        if (needsBase) {
            String cluster = Restore.cluster(source.get());
            Optional<StoredBackup> base = repository.newest(one -> one.cluster().equals(cluster));
            if (base.isEmpty()) {
                return;
            }
            shipment = Optional.of(new Shipment(base.get(), group));
            backups = ids;
            shippedMillis = Math.min(now, shipment.get().tail().end().toEpochMilli());
        }
        if (shipment.get().run(source.get(), Instant.ofEpochMilli(now))) {
            shippedMillis = now;
        } else {
            onOutdated.accept(shipment.get().tail().id());
            close();
        }
    }

    private void close() {
        shipment.ifPresent(Shipment::close);
        source = Optional.empty();
    }
}
