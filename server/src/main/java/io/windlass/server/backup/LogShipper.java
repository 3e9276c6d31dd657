package io.windlass.server.backup;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.windlass.server.config.StoreConfig;
import io.windlass.server.partitions.Restore;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ships the log of money to the cluster's newest backup while this node is in charge. The repository tells how far it
 * has come, so a new leader goes on there. One thread calls {@link #look}; any thread reads the meter.
 */
final class LogShipper {
    private static final Logger LOG = LoggerFactory.getLogger(LogShipper.class);

    /** The holders of the partitions are chosen anew this often, since replicas move and nodes return. */
    private static final long RENEWAL_MILLIS = 300_000;

    private final StoreConfig config;
    private final BackupSchedule.Sources sources;
    private final BooleanSupplier isInCharge;
    private final Runnable onSplit;
    private Optional<Shipment> shipment = Optional.empty();
    private List<String> backups = List.of();
    private long openedMillis;

    /** The start of the last round that succeeded, or of this node's turn; 0 while it is not in charge. */
    private volatile long shippedMillis;

    /** @param onSplit asks for a backup of the new partitions, which the log is shipped to */
    LogShipper(StoreConfig config, BackupSchedule.Sources sources, BooleanSupplier isInCharge, Runnable onSplit) {
        this.onSplit = onSplit;
        this.config = config;
        this.sources = sources;
        this.isInCharge = isInCharge;
    }

    void register(MeterRegistry registry) {
        Gauge.builder("windlass.backup.log.lag.seconds", this::lagSeconds)
                .description("The time since the log of money was last shipped; 0 on a node that ships none")
                .register(registry);
    }

    private double lagSeconds() {
        long since = shippedMillis;
        return since == 0 ? 0 : (System.currentTimeMillis() - since) / 1e3;
    }

    /** Makes one round. */
    void look() {
        if (!isInCharge.getAsBoolean()) {
            shippedMillis = 0;
            close();
            return;
        }
        long now = System.currentTimeMillis();
        if (shippedMillis == 0) {
            shippedMillis = now;
        }
        try {
            ship(
                    new Repository(
                            config.stores().at(config.schedule().orElseThrow().place())),
                    now);
        } catch (IOException | RuntimeException e) {
            LOG.error("the log of money was not shipped, and is tried again: {}", Backup.words(e));
            close();
        }
    }

    private void ship(Repository repository, long now) throws IOException {
        List<String> ids = repository.ids();
        if (shipment.isEmpty() || !ids.equals(backups) || now - openedMillis > RENEWAL_MILLIS) {
            close();
            BackupSource source = sources.open();
            String cluster = Restore.cluster(source);
            Optional<StoredBackup> base = repository.newest(one -> one.cluster().equals(cluster));
            if (base.isEmpty()) {
                return;
            }
            if (!base.get().has(source.lowestOfMoney())) {
                onSplit.run();
                return;
            }
            shipment = Optional.of(new Shipment(source, ShippedLog.of(base.get())));
            backups = ids;
            openedMillis = now;
        }
        shipment.get().run(TimeUnit.MILLISECONDS.toNanos(now));
        shippedMillis = now;
    }

    private void close() {
        try {
            if (shipment.isPresent()) {
                shipment.get().close();
            }
        } catch (IOException gone) {
            // A node that does not answer closes its files by itself.
        }
        shipment = Optional.empty();
    }
}
