package io.windlass.server.backup;

import io.vertx.core.json.JsonObject;
import io.windlass.edge.disk.NewDirectory;
import io.windlass.edge.disk.NewDirectory.Written;
import io.windlass.edge.store.DamagedObjectException;
import io.windlass.kernel.backup.CausalCut;
import io.windlass.kernel.backup.ConsistentCut;
import io.windlass.kernel.backup.DirectoryCopy;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.log.LogSettings;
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
import java.util.Map;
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
        BackupManifest newest = shipped.map(log -> log.tail().manifest()).orElse(manifest);
        Cut cut = cut(shipped.isPresent() ? shipped.get() : backup, until);
        ReadableDisk logs = cut.disk;
        SortedMap<Integer, Long> sequences = newest.sequences();
        sequences.putAll(cut.sequences);
        sequences.keySet().retainAll(BackupSource.partitions(logs));
        long dropped = dropped(newest.sequences(), sequences);
        var moved = new TreeMap<>(sequences);
        manifest.sequences().forEach(moved::remove);
        var whole = new TreeMap<>(manifest.sequences());
        whole.entrySet().removeIf(last -> !last.getValue().equals(sequences.get(last.getKey())));
        copyWhole(whole.keySet(), target);
        target.append(GroupCounts.FILE, StandardCharsets.UTF_8.encode(GroupCounts.text(logs)));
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

    /** The files of the partitions that are restored, and the last events of those that may not be whole. */
    private record Cut(ReadableDisk disk, Map<Integer, Long> sequences) {}

    private Cut cut(ReadableDisk disk, Optional<Instant> until) throws IOException {
        Cut cut = cutMoney(disk, until);
        for (GroupKind group : GroupKind.values()) {
            List<LogSettings> logs = logs(disk, group);
            if (group != GroupKind.MONEY && logs.size() > 1 && !manifest.isExact()) {
                var features = ReplayedFeatures.of(disk).get(logs.get(0).partition());
                CausalCut.find(disk, logs, features, nanos(Instant.parse(manifest.moment())))
                        .forEach(last -> cut.sequences.put(last.partition(), last.sequence()));
            }
        }
        return cut;
    }

    /** A time before a split brings back the partitions of that time. */
    private Cut cutMoney(ReadableDisk files, Optional<Instant> until) throws IOException {
        List<LogSettings> logs = logs(files, GroupKind.MONEY);
        Map<Integer, Long> sequences = new TreeMap<>();
        if (logs.size() == 1 && until.isEmpty()) {
            return new Cut(files, sequences);
        }
        var features = ReplayedFeatures.of(files).get(logs.get(0).partition());
        int present = Lineage.generation(logs.get(0).partition());
        ReadableDisk disk = files;
        for (int generation = present; sequences.isEmpty(); generation--) {
            disk = generation == present ? files : new BeforeSplit(files, present, generation);
            for (Moment last : new ConsistentCut(
                            disk,
                            logs(disk, GroupKind.MONEY),
                            features,
                            (partition, frames, of) -> bar.show("replay " + partition, frames, of))
                    .upTo(until.map(RestoreRun::nanos).orElse(Long.MAX_VALUE))) {
                if (last.sequence() == 0 && manifest.sequences().get(Lineage.in(present, last.partition())) > 0) {
                    throw new VerbFailure(
                            ExitCode.USAGE,
                            "no event of partition " + last.partition() + " is that old: name a later --time");
                }
                sequences.put(last.partition(), last.sequence());
            }
        }
        return new Cut(disk, sequences);
    }

    private static List<LogSettings> logs(ReadableDisk disk, GroupKind group) throws IOException {
        return BackupSource.partitions(disk).stream()
                .filter(partition -> GroupKind.having(partition) == group)
                .map(PartitionFiles::log)
                .toList();
    }

    /** What each log of the backup has after the cut; inherited events count for each child. */
    private static long dropped(Map<Integer, Long> all, Map<Integer, Long> kept) {
        return kept.entrySet().stream()
                .mapToLong(cut -> all.entrySet().stream()
                        .filter(last -> Lineage.descends(last.getKey(), cut.getKey()))
                        .mapToLong(last -> last.getValue() - cut.getValue())
                        .sum())
                .sum();
    }

    private void copyWhole(Set<Integer> whole, NewDirectory target) throws IOException {
        List<String> left = manifest.sequences().keySet().stream()
                .filter(partition -> !whole.contains(partition))
                .map(partition -> PartitionFiles.log(partition).directory() + "/")
                .toList();
        List<Written> files = manifest.files().stream()
                .filter(file ->
                        !file.path().equals(GroupCounts.FILE) && left.stream().noneMatch(file.path()::startsWith))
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
