package io.windlass.server.backup;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.windlass.edge.store.Offload;
import io.windlass.edge.store.StoredDisk;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.config.PartitionFiles;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves the cold files of money to the object store, and reports how that goes. */
final class ArchiveMover {
    private static final Logger LOG = LoggerFactory.getLogger(NodeStorage.class);

    private final NodeConfig config;
    private final StoredDisk disk;
    private final Optional<Offload> offload;
    private final AtomicLong offloadFailures = new AtomicLong();
    private String offloadFailure = "";

    ArchiveMover(NodeConfig config, StoredDisk disk) {
        this.config = config;
        this.disk = disk;
        this.offload = config.store()
                .archive()
                .map(place -> disk.offload(place, config.peers().node()));
    }

    void register(MeterRegistry registry) {
        Gauge.builder(
                        "windlass.archive.waiting.files",
                        () -> offload.map(Offload::waiting).orElse(0))
                .description("Archived files that wait on the disk for the object store")
                .register(registry);
        Gauge.builder("windlass.archive.cache.bytes", disk::cachedBytes)
                .description("The bytes from the object store that the disk holds for reads")
                .register(registry);
        FunctionCounter.builder("windlass.archive.upload.failures", offloadFailures, AtomicLong::get)
                .description("Attempts to move archived files to the object store that have failed")
                .register(registry);
        FunctionCounter.builder("windlass.archive.read.failures", disk, StoredDisk::fetchFailures)
                .description("Reads from the object store that have failed or were late")
                .register(registry);
    }

    /** Runs one round. One thread calls it, and only if a store is set. */
    void move(BooleanSupplier isStopping) {
        try {
            offload.orElseThrow()
                    .run(config.money().numbers().stream()
                            .map(PartitionFiles::log)
                            .toList());
            if (!offloadFailure.isEmpty()) {
                LOG.info("archived files move to the object store again");
            }
            offloadFailure = "";
        } catch (IOException | RuntimeException e) {
            if (isStopping.getAsBoolean()) {
                return;
            }
            offloadFailures.incrementAndGet();
            String why = String.valueOf(Backup.words(e));
            if (!why.equals(offloadFailure)) {
                LOG.warn("archived files wait on the disk: {}", why);
            }
            offloadFailure = why;
        }
    }

    void repair(String record) throws IOException {
        if (offload.isPresent()) {
            offload.get().repair(record);
        }
    }
}
