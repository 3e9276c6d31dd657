package io.windlass.server.backup;

import io.windlass.edge.disk.FileView;
import io.windlass.edge.disk.NewDirectory;
import io.windlass.edge.locations.TrailCopy;
import io.windlass.kernel.backup.CopiedPartition;
import io.windlass.kernel.backup.DirectoryCopy;
import io.windlass.kernel.log.DamagedLogException;
import io.windlass.kernel.log.LogSettings;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.PartitionFiles;
import io.windlass.server.progress.ProgressBar;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Makes one backup.
 *
 * @param data the data directory of a running node
 * @param target the directory to be made
 * @param bar shows the progress
 */
record BackupRun(Path data, Path target, ProgressBar bar) {

    /** Creates the backup and returns a key=value summary. */
    String run() throws BackupRefusal, IOException {
        long started = System.nanoTime();
        FileView disk = new FileView(data);
        List<LogSettings> logs = logs(disk);
        try (NewDirectory directory = begin()) {
            copyOwnFiles(disk, directory);
            TrailCopy.copy(data, directory);
            DirectoryCopy.Copied copied = new DirectoryCopy(disk, directory, this::show).copy(logs);
            BackupManifest manifest =
                    new BackupManifest(moment(copied), positions(copied), directory.written());
            directory.append(BackupManifest.NAME, ByteBuffer.wrap(manifest.encode()));
            directory.publish();
            double seconds = (System.nanoTime() - started) / 1e9;
            return summary(copied, manifest, seconds);
        } catch (DamagedLogException e) {
            throw new BackupRefusal(BackupRefusal.Code.DAMAGED, e.getMessage());
        }
    }

    private List<LogSettings> logs(FileView disk) throws BackupRefusal, IOException {
        List<Integer> partitions;
        try {
            partitions = GroupCounts.partitions(disk);
        } catch (IOException e) {
            throw new BackupRefusal(BackupRefusal.Code.DAMAGED, e.getMessage());
        }
        if (partitions.isEmpty()) {
            throw new BackupRefusal(
                    BackupRefusal.Code.REFUSED, data + " is no data directory of a node");
        }
        if (!disk.isInUse()) {
            throw new BackupRefusal(
                    BackupRefusal.Code.REFUSED,
                    "no node runs on "
                            + data
                            + ": while it is stopped, the directory itself can be copied (cp -a)");
        }
        return partitions.stream().map(PartitionFiles::log).toList();
    }

    private NewDirectory begin() throws BackupRefusal, IOException {
        if (target.toAbsolutePath().startsWith(data.toAbsolutePath())) {
            throw new BackupRefusal(
                    BackupRefusal.Code.REFUSED,
                    target + " is inside of the data directory " + data);
        }
        try {
            return NewDirectory.begin(target);
        } catch (FileAlreadyExistsException e) {
            throw new BackupRefusal(
                    BackupRefusal.Code.REFUSED,
                    e.getFile()
                            + " exists already"
                            + (Files.exists(target)
                                    ? ", and nothing is overwritten"
                                    : ": a backup that still runs, or was interrupted; then"
                                            + " remove it"));
        }
    }

    /** Copies the top-level files, which are small and always replaced atomically. */
    private static void copyOwnFiles(FileView disk, NewDirectory directory) throws IOException {
        for (String name : disk.list("")) {
            Optional<byte[]> content = disk.read(name);
            if (BackupManifest.isOfData(name) && content.isPresent()) {
                directory.append(name, ByteBuffer.wrap(content.get()));
            }
        }
    }

    private void show(int partition, long frames, long of) {
        bar.show("partition " + partition, frames, of);
    }

    private static String moment(DirectoryCopy.Copied copied) {
        return Instant.ofEpochSecond(0, copied.timeNanos()).toString();
    }

    private static String positions(DirectoryCopy.Copied copied) {
        return copied.partitions().stream()
                .map(part -> part.partition() + ":" + part.sequence())
                .collect(Collectors.joining(","));
    }

    private static String summary(
            DirectoryCopy.Copied copied, BackupManifest manifest, double seconds) {
        return String.format(
                Locale.ROOT,
                "partitions=%d frames=%d bytes=%d seconds=%.3f snapshots=%d moment=%s positions=%s",
                copied.partitions().size(),
                copied.partitions().stream().mapToLong(CopiedPartition::frames).sum(),
                manifest.bytes(),
                seconds,
                copied.partitions().stream().filter(part -> part.snapshot().isPresent()).count(),
                manifest.moment(),
                manifest.positions());
    }
}
