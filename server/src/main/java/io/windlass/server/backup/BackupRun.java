package io.windlass.server.backup;

import io.windlass.edge.disk.NewDirectory;
import io.windlass.edge.disk.NewDirectory.Written;
import io.windlass.kernel.backup.BackupProgress;
import io.windlass.kernel.backup.DirectoryCopy;
import io.windlass.kernel.backup.EarlierCopy;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.ports.CopyTarget;
import io.windlass.kernel.scrub.CorruptFileException;
import io.windlass.server.cli.ExitCode;
import io.windlass.server.cli.VerbFailure;
import io.windlass.server.config.GroupKind;
import io.windlass.server.partitions.Restore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Makes one backup, in a directory or in a repository. */
record BackupRun(BackupSource source, BackupProgress progress) {
    /**
     * A backup that is complete.
     *
     * @param id empty for a directory
     * @param addedBytes the bytes that were written, after compression
     * @param damage the damage that it has copied
     */
    record Made(
            String id, BackupManifest manifest, DirectoryCopy.Copied copied, long addedBytes, Optional<String> damage) {
        /** Throws unless it may replace older backups. */
        void requireSound() throws VerbFailure {
            if (damage.isPresent()) {
                throw new VerbFailure(
                        ExitCode.UNSOUND,
                        "the backup is made, but with damaged samples or locations, so it replaces no older one: "
                                + damage.get());
            }
        }
    }

    /** Makes the new directory {@code target}. */
    Made to(Path target) throws IOException {
        try (NewDirectory directory = begin(target)) {
            DirectoryCopy.Copied copied = copy(directory, Optional.empty());
            BackupManifest manifest = manifest(copied, directory.written());
            directory.append(BackupManifest.NAME, ByteBuffer.wrap(manifest.encode()));
            directory.publish();
            return new Made("", manifest, copied, manifest.bytes(), source.damage());
        }
    }

    /** Adds a backup to a repository, whose lease for writing the caller holds. */
    Made to(Repository repository, Lease lease, Instant now) throws IOException {
        return add(repository, lease, now, Map.of());
    }

    /** For a node that may have missed writes. As the newest, its backup would hide those that the repository has. */
    Made unlessBehind(Repository repository, Lease lease, Instant now) throws IOException {
        String cluster = cluster();
        Optional<StoredBackup> newest = repository.newest(one -> one.cluster().equals(cluster));
        Map<Integer, Long> stored = new TreeMap<>();
        if (newest.isPresent()) {
            stored.putAll(newest.get().manifest().sequences());
            for (StoredBackup tail : ShippedLog.of(newest.get()).tails().values()) {
                tail.manifest().sequences().forEach((partition, last) -> stored.merge(partition, last, Math::max));
            }
        }
        return add(repository, lease, now, stored);
    }

    private static void requireReached(DirectoryCopy.Copied copied, Map<Integer, Long> stored) throws VerbFailure {
        for (Map.Entry<Integer, Long> last : stored.entrySet()) {
            if (copied.partitions().stream()
                    .noneMatch(own ->
                            Lineage.descends(own.partition(), last.getKey()) && own.sequence() >= last.getValue())) {
                throw new VerbFailure(
                        ExitCode.UNSOUND,
                        "this node is behind the repository, which has " + last.getKey() + ":" + last.getValue()
                                + ": restore from that, or back up to a new directory");
            }
        }
    }

    private Made add(Repository repository, Lease lease, Instant now, Map<Integer, Long> stored) throws IOException {
        String id = repository.newId(now);
        ChunkWriter writer = new ChunkWriter(repository, lease);
        DirectoryCopy.Copied copied = copy(writer, writer.earlier());
        requireReached(copied, stored);
        StoredBackup backup = writer.finish(id, now, cluster(), manifest(copied, writer.written()));
        Optional<StoredBackup> previous = repository.newest(one -> one.cluster().equals(backup.cluster()));
        // Money comes last, so that it is the least behind.
        for (GroupKind group : new TreeSet<>(List.of(GroupKind.values())).descendingSet()) {
            if (previous.isPresent() && isShippedAfter(previous.get(), group, backup.time())) {
                try (Shipment shipment = new Shipment(backup, group)) {
                    shipment.run(source, Instant.now());
                }
            }
        }
        writer.publish(backup);
        return new Made(id, backup.manifest(), copied, writer.addedBytes(), source.damage());
    }

    /** Whether a group was shipped to the previous backup meanwhile, which a restore of this one would lose. */
    private static boolean isShippedAfter(StoredBackup previous, GroupKind group, Instant time) throws IOException {
        try {
            return ShippedLog.of(previous, List.of(group)).tail(group).end().isAfter(time);
        } catch (VerbFailure damagedLog) {
            return true;
        }
    }

    /** The id of the cluster whose data it copies. */
    String cluster() throws IOException {
        return Restore.cluster(source);
    }

    private DirectoryCopy.Copied copy(CopyTarget target, Optional<EarlierCopy> earlier) throws IOException {
        try {
            copyOwnFiles(target);
            source.copyLocations(target);
            source.copySamples(target);
            return new DirectoryCopy(source, target, progress, source.holders(), earlier)
                    .copy(source.holders().logs());
        } catch (CorruptFileException e) {
            throw new VerbFailure(ExitCode.UNSOUND, e.getMessage());
        } finally {
            // The files of a parent vanish, which may look like anything, also like an empty log.
            source.requireUnsplit();
        }
    }

    private static NewDirectory begin(Path target) throws IOException {
        try {
            return NewDirectory.begin(target);
        } catch (FileAlreadyExistsException e) {
            throw new VerbFailure(
                    ExitCode.USAGE,
                    e.getFile()
                            + " exists already"
                            + (Files.exists(target)
                                    ? ", and nothing is overwritten"
                                    : ": a backup that still runs, or was interrupted; then" + " remove it"));
        }
    }

    /** Copies the top-level files, which are small and always replaced atomically. */
    private void copyOwnFiles(CopyTarget target) throws IOException {
        for (String name : source.list("")) {
            Optional<byte[]> content = source.read(name);
            if (BackupManifest.isOfData(name) && content.isPresent()) {
                target.append(name, ByteBuffer.wrap(content.get()));
            }
        }
    }

    private BackupManifest manifest(DirectoryCopy.Copied copied, List<Written> files) {
        SortedMap<Integer, Long> sequences = new TreeMap<>();
        copied.partitions().forEach(part -> sequences.put(part.partition(), part.sequence()));
        return BackupManifest.of(copied.timeNanos(), sequences, files).exactIf(source.isExact());
    }
}
