package io.windlass.server.backup;

import io.vertx.core.json.JsonObject;
import io.windlass.edge.disk.NewDirectory;
import io.windlass.edge.disk.NewDirectory.Written;
import io.windlass.edge.store.DamagedObjectException;
import io.windlass.kernel.backup.CausalCut;
import io.windlass.kernel.backup.ConsistentCut;
import io.windlass.kernel.backup.DirectoryCopy;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.rule.Moment;
import io.windlass.server.cli.ExitCode;
import io.windlass.server.cli.VerbFailure;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.PartitionFiles;
import io.windlass.server.progress.ProgressBar;
import io.windlass.server.systems.ReplayedFeatures;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Copies a backup into a data directory. The logs of each group end where they fit together; all other files are as
 * the backup has them.
 *
 * @param backup the files that {@code manifest} lists
 * @param shipped the same with the log that was shipped after it, if that is wanted
 */
record RestoreRun(
        BackupManifest manifest, ReadableDisk backup, Optional<ShippedLog> shipped, boolean isDrill, ProgressBar bar) {
    private static final int BLOCK_BYTES = 1 << 20;

    /** Fills and publishes {@code target}, and returns the summary. */
    JsonObject into(NewDirectory target, Optional<Instant> until) throws IOException {
        ReadableDisk logs = shipped.isPresent() ? shipped.get() : backup;
        BackupManifest newest = shipped.map(log -> log.tail().manifest()).orElse(manifest);
        SortedMap<Integer, Long> sequences = newest.sequences();
        long dropped = 0;
        for (GroupKind group : GroupKind.values()) {
            for (Moment last : cut(group, logs, until)) {
                dropped += sequences.put(last.partition(), last.sequence()) - last.sequence();
            }
        }
        var moved = new TreeMap<>(sequences);
        manifest.sequences().forEach(moved::remove);
        copyWhole(moved.keySet(), target);
        for (int partition : moved.keySet()) {
            new DirectoryCopy(logs, target, Backup.progress(bar))
                    .copyUpTo(PartitionFiles.log(partition), moved.get(partition));
        }
        if (isDrill) {
            target.append(GroupCounts.FILE, StandardCharsets.UTF_8.encode(GroupCounts.DRILL));
        }
        Instant moment = until.orElse(Instant.parse(newest.moment()));
        BackupManifest restored = BackupManifest.of(nanos(moment), sequences, target.written());
        // With the manifest, the first start begins a new cluster.
        target.append(BackupManifest.NAME, ByteBuffer.wrap(restored.encode()));
        target.publish();
        return new JsonObject()
                .put("files", restored.files().size())
                .put("bytes", restored.bytes())
                .put("moment", restored.moment())
                .put("positions", restored.positions())
                .put("dropped_events", dropped);
    }

    /** The last events of a group; none if its logs are taken whole. */
    private List<Moment> cut(GroupKind group, ReadableDisk disk, Optional<Instant> until) throws IOException {
        var logs = BackupSource.partitions(disk).stream()
                .filter(partition -> GroupKind.having(partition) == group)
                .map(PartitionFiles::log)
                .toList();
        boolean isMoney = group == GroupKind.MONEY;
        if (isMoney ? logs.size() == 1 && until.isEmpty() : logs.size() <= 1 || manifest.isExact()) {
            return List.of();
        }
        var features = ReplayedFeatures.of(disk).get(logs.get(0).partition());
        if (!isMoney) {
            return CausalCut.find(disk, logs, features, nanos(Instant.parse(manifest.moment())));
        }
        List<Moment> cut = new ConsistentCut(
                        disk, logs, features, (partition, frames, of) -> bar.show("replay " + partition, frames, of))
                .upTo(until.map(RestoreRun::nanos).orElse(Long.MAX_VALUE));
        for (Moment last : cut) {
            if (last.sequence() == 0 && manifest.sequences().get(last.partition()) > 0) {
                throw new VerbFailure(
                        ExitCode.USAGE,
                        "no event of partition " + last.partition() + " is that old: name a later --time");
            }
        }
        return cut;
    }

    private void copyWhole(Set<Integer> moved, NewDirectory target) throws IOException {
        List<String> left = moved.stream()
                .map(partition -> PartitionFiles.log(partition).directory() + "/")
                .toList();
        List<Written> files = manifest.files().stream()
                .filter(file -> left.stream().noneMatch(file.path()::startsWith))
                .toList();
        long all = files.stream().mapToLong(file -> file.sum().bytes()).sum();
        long done = 0;
        ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES);
        for (Written file : files) {
            try (DiskReader content = backup.reader(file.path())) {
                target.appendAll(file.path(), content, block);
            }
            done += file.sum().bytes();
            bar.show("restore", done, all);
        }
        Set<Written> copied = Set.copyOf(target.written());
        for (Written file : files) {
            if (!copied.contains(file)) {
                throw new DamagedObjectException(file.path() + " has a checksum mismatch");
            }
        }
    }

    private static long nanos(Instant time) {
        return time.isBefore(Instant.EPOCH)
                ? 0
                : Duration.between(Instant.EPOCH, time).toNanos();
    }
}
