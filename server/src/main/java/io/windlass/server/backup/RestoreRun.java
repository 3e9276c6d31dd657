package io.windlass.server.backup;

import io.vertx.core.json.JsonObject;
import io.windlass.edge.disk.NewDirectory;
import io.windlass.edge.disk.NewDirectory.Written;
import io.windlass.edge.store.DamagedObjectException;
import io.windlass.kernel.backup.DirectoryCopy;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.PartitionFiles;
import io.windlass.server.progress.ProgressBar;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.EnumMap;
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
    JsonObject into(NewDirectory target, Optional<Instant> until, RevocationSources later) throws IOException {
        Map<GroupKind, BackupManifest> tails = new EnumMap<>(GroupKind.class);
        shipped.ifPresent(log -> log.tails().forEach((group, tail) -> tails.put(group, tail.manifest())));
        RestoreCut ends = new RestoreCut(manifest, tails, bar);
        SortedMap<Integer, Long> newest = manifest.sequences();
        newest.replaceAll((partition, last) ->
                ends.newest(GroupKind.having(partition)).sequences().get(partition));
        RestoreCut.Cut cut = ends.cut(shipped.isPresent() ? shipped.get() : backup, until);
        ReadableDisk logs = cut.disk();
        SortedMap<Integer, Long> sequences = new TreeMap<>(newest);
        sequences.putAll(cut.sequences());
        sequences.keySet().retainAll(BackupSource.partitions(logs));
        long dropped = RestoreCut.dropped(newest, sequences);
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
        new BackupProof(target.view(), bar).run();
        if (isDrill) {
            target.append(GroupCounts.FILE, StandardCharsets.UTF_8.encode(GroupCounts.DRILL));
        }
        Instant moment = ends.moment(GroupKind.MONEY, until);
        JsonObject revocations =
                later.repeatIn(target, BackupManifest.of(RestoreCut.nanos(moment), sequences, List.of()));
        BackupManifest restored = BackupManifest.of(RestoreCut.nanos(moment), sequences, target.written())
                .exactIf(true);
        // With the manifest, the first start begins a new cluster.
        target.append(BackupManifest.NAME, ByteBuffer.wrap(restored.encode()));
        target.publish();
        JsonObject summary = new JsonObject()
                .put("files", restored.files().size())
                .put("bytes", restored.bytes())
                .put("moment", restored.moment());
        sequences.keySet().stream()
                .map(GroupKind::having)
                .forEach(group -> summary.put(
                        group.groupName() + "_moment", ends.moment(group, until).toString()));
        return summary.put("backup_moment", manifest.moment())
                .mergeIn(revocations)
                .put("positions", restored.positions())
                .put("dropped_events", dropped);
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
}
