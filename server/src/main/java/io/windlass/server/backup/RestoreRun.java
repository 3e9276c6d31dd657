package io.windlass.server.backup;

import io.vertx.core.json.JsonObject;
import io.windlass.edge.disk.NewDirectory;
import io.windlass.edge.disk.NewDirectory.Written;
import io.windlass.edge.store.DamagedObjectException;
import io.windlass.kernel.backup.ConsistentCut;
import io.windlass.kernel.backup.DirectoryCopy;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.rule.Moment;
import io.windlass.server.cli.ExitCode;
import io.windlass.server.cli.VerbFailure;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.PartitionFiles;
import io.windlass.server.progress.ProgressBar;
import io.windlass.server.systems.ReplayedFeatures;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * Copies a backup into a data directory. The partitions of money end at a {@link ConsistentCut};
 * all other files are as the backup has them.
 *
 * @param backup the files that {@code manifest} lists
 */
record RestoreRun(BackupManifest manifest, ReadableDisk backup, ProgressBar bar) {
    private static final int BLOCK_BYTES = 1 << 20;

    /** Fills and publishes {@code target}, and returns the summary. */
    JsonObject into(NewDirectory target, Optional<Instant> until) throws IOException {
        SortedMap<Integer, Long> sequences = manifest.sequences();
        List<Moment> shortened = cut(until).stream()
                .filter(last -> last.sequence() < sequences.get(last.partition()))
                .toList();
        copyWhole(shortened, target);
        long dropped = 0;
        for (Moment last : shortened) {
            new DirectoryCopy(backup, target, Backup.progress(bar))
                    .copyUpTo(PartitionFiles.log(last.partition()), last.sequence());
            dropped += sequences.put(last.partition(), last.sequence()) - last.sequence();
        }
        Instant moment = until.orElse(Instant.parse(manifest.moment()));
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

    private List<Moment> cut(Optional<Instant> until) throws IOException {
        List<Integer> money = BackupSource.partitions(backup).stream()
                .filter(partition -> GroupKind.having(partition) == GroupKind.MONEY)
                .toList();
        if (money.size() == 1 && until.isEmpty()) {
            return List.of();
        }
        List<Moment> cut = new ConsistentCut(
                        backup,
                        money.stream().map(PartitionFiles::log).toList(),
                        ReplayedFeatures.of(backup).get(money.get(0)),
                        (partition, frames, of) -> bar.show("replay " + partition, frames, of))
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

    private void copyWhole(List<Moment> shortened, NewDirectory target) throws IOException {
        List<String> left = shortened.stream()
                .map(last -> PartitionFiles.log(last.partition()).directory() + "/")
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
