package io.windlass.server.backup;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.windlass.base.retry.Backoff;
import io.windlass.edge.store.ObjectStores;
import io.windlass.server.config.StoreConfig;
import io.windlass.server.config.StorePlaces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the scheduled backups of a cluster while this node is in charge of them. The repository
 * tells when the last one was made, so neither a restart nor a new leader adds or skips one. One
 * thread calls {@link #look}; any thread reads the meters.
 */
final class BackupSchedule {
    private static final Logger LOG = LoggerFactory.getLogger(BackupSchedule.class);
    private static final Backoff BACKOFF = new Backoff(15_000, 900_000);
    private static final long SKEW_MILLIS = 60_000;

    private final Optional<StoreConfig.Schedule> schedule;
    private final ObjectStores stores;
    private final Sources sources;
    private final BooleanSupplier isInCharge;
    private final LongSupplier clock;

    /** The times below are in milliseconds since 1970, and 0 where there is none. */
    private volatile long inChargeSince;

    private volatile long newest;
    private final AtomicLong failuresInARow = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private final AtomicLong addedBytes = new AtomicLong();
    private volatile double seconds;
    private long lastLook;
    private long nextLook;
    private volatile boolean isHurried;
    private volatile String outdated = "";

    /** The backups in a row that came early. They displace none, which may be all that is left of a history. */
    private int early;

    /** Finds the files of the cluster anew. */
    @FunctionalInterface
    interface Sources {
        BackupSource open() throws IOException;
    }

    BackupSchedule(
            Optional<StoreConfig.Schedule> schedule,
            ObjectStores stores,
            Sources sources,
            BooleanSupplier isInCharge,
            LongSupplier clock) {
        this.schedule = schedule;
        this.stores = stores;
        this.sources = sources;
        this.isInCharge = isInCharge;
        this.clock = clock;
    }

    void register(MeterRegistry registry) {
        gauge(
                registry,
                "windlass.backup.interval.seconds",
                "The time between two scheduled backups; 0 if there are none",
                () -> schedule.map(one -> one.interval().toSeconds()).orElse(0L));
        gauge(
                registry,
                "windlass.backup.age.seconds",
                "The age of the newest backup, or the time" + " without any; 0 on a node that is not in charge",
                () -> inChargeSince == 0 ? 0 : (clock.getAsLong() - (newest == 0 ? inChargeSince : newest)) / 1e3);
        gauge(
                registry,
                "windlass.backup.failing",
                "The scheduled backups that have failed in a row on this node",
                failuresInARow::get);
        gauge(
                registry,
                "windlass.backup.duration.seconds",
                "The time that this node's last backup took",
                () -> seconds);
        gauge(
                registry,
                "windlass.backup.timestamp.seconds",
                "When the newest scheduled backup began; 0 without one, and on a node that is not in charge",
                () -> newest / 1e3);
        gauge(
                registry,
                "windlass.backup.local",
                "1 if backup.to is on a disk of this host",
                () -> schedule.filter(one -> !StorePlaces.isBucket(one.place()) && isLocal(Path.of(one.place())))
                                .isPresent()
                        ? 1
                        : 0);
        FunctionCounter.builder("windlass.backup.failures", failures, AtomicLong::get)
                .description("Scheduled backups that have failed")
                .register(registry);
        FunctionCounter.builder("windlass.backup.added.bytes", addedBytes, AtomicLong::get)
                .description("The bytes that scheduled backups have written")
                .register(registry);
    }

    private static boolean isLocal(Path directory) {
        try {
            return !Files.getFileStore(directory).type().matches("nfs.*|cifs|smb.*|ceph|lustre|fuse([.].*)?");
        } catch (IOException missing) {
            return directory.getParent() == null || isLocal(directory.getParent());
        }
    }

    private static void gauge(MeterRegistry registry, String name, String help, Supplier<Number> value) {
        Gauge.builder(name, value).description(help).register(registry);
    }

    /** Asks for a backup before its time, since the logs do not continue the one with this id. Any thread. */
    void replace(String id) {
        outdated = id;
        isHurried = true;
    }

    /** Makes a backup if one is due, and returns when that has ended. */
    void look() {
        long now = clock.getAsLong();
        if (schedule.isEmpty() || !isInCharge.getAsBoolean()) {
            inChargeSince = 0;
            newest = 0;
            failuresInARow.set(0);
            nextLook = 0;
            return;
        }
        inChargeSince = inChargeSince == 0 ? now : inChargeSince;
        boolean isSetBack = now < lastLook;
        lastLook = now;
        if (now < nextLook && !isSetBack && !(isHurried && failuresInARow.get() == 0)) {
            return;
        }
        isHurried = false;
        try {
            nextLook = makeIfDue(schedule.get(), now);
        } catch (IOException | RuntimeException e) {
            long pause = BACKOFF.millis(failuresInARow.intValue() + 1);
            nextLook = clock.getAsLong() + pause;
            failed("the scheduled backup has failed, and is tried again in " + pause / 1_000 + " s", e);
        }
    }

    /** Returns the time of the next look. */
    private long makeIfDue(StoreConfig.Schedule plan, long now) throws IOException {
        Repository repository = new Repository(stores.at(plan.place()));
        BackupRun run = new BackupRun(sources.open(), (partition, frames, of) -> {});
        String cluster = run.cluster();
        long interval = plan.interval().toMillis();
        // A backup that a wrong clock has dated ahead must not hold up the next one.
        Optional<StoredBackup> last = repository
                .newest(one -> one.cluster().equals(cluster))
                .filter(one -> one.time().toEpochMilli() < now + SKEW_MILLIS);
        newest = last.map(one -> one.time().toEpochMilli()).orElse(0L);
        boolean isEarly = now < newest + interval;
        boolean isOutdated = last.filter(one -> one.id().equals(outdated)).isPresent()
                && now > newest + new Backoff(1_000, interval).millis(early);
        if (isEarly
                && !isOutdated
                && (last.isEmpty() || last.get().has(run.source().lowestOfMoney()))) {
            failuresInARow.set(0);
            return newest + interval;
        }
        // The last leader may still be at it.
        Optional<Lease> taken =
                Lease.take(repository.store(), Lease.Work.BACKUP, EnumSet.allOf(Lease.Work.class), Lease.SYSTEM_CLOCK);
        if (taken.isEmpty()) {
            return now + BACKOFF.firstMillis();
        }
        if (isOutdated) {
            LOG.info("the logs have other partitions or another history than backup {}: a new one begins", outdated);
        }
        BackupRun.Made made;
        try (Lease lease = taken.get()) {
            made = run.to(repository, lease, Instant.ofEpochMilli(now));
        }
        newest = now;
        early = isEarly ? early + 1 : 0;
        failuresInARow.set(0);
        addedBytes.addAndGet(made.addedBytes());
        seconds = (clock.getAsLong() - now) / 1e3;
        LOG.info("backup {} is in {}: {} new bytes", made.id(), plan.place(), made.addedBytes());
        prune(repository, made, plan.keep());
        return now + interval;
    }

    private void prune(Repository repository, BackupRun.Made made, int keep) {
        try {
            made.requireSound();
            if (keep > 0) {
                repository.prune(made.id(), keep + early);
            }
            repository.sweep(Lease.SYSTEM_CLOCK);
        } catch (IOException e) {
            failed("old backups could not be deleted", e);
        }
    }

    private void failed(String what, Exception why) {
        failures.incrementAndGet();
        failuresInARow.incrementAndGet();
        LOG.error("{}: {}", what, Backup.words(why));
    }
}
