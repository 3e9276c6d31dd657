package io.windlass.server.backup;

import io.windlass.edge.disk.FileSum;
import io.windlass.edge.disk.NewDirectory.Written;
import io.windlass.edge.store.StoredChunk;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.server.cli.ExitCode;
import io.windlass.server.cli.VerbFailure;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * A backup with the frames of money that were shipped after it, read as one data directory. They are further segments,
 * with a newer commit hint and replica record, whose chunks and manifest lie in {@code logs/ID}.
 *
 * @param tail the shipped files; none at first
 */
record ShippedLog(StoredBackup base, StoredBackup tail) implements ReadableDisk {
    static final String FOLDER = "logs";

    private static final String MANIFEST = "/manifest";

    static ShippedLog of(StoredBackup base) throws IOException {
        String folder = FOLDER + "/" + base.id();
        Optional<byte[]> content = base.store().get(folder + MANIFEST);
        try {
            BackupManifest manifest = content.isPresent()
                    ? BackupManifest.decode(content.get())
                    : new BackupManifest(
                                    base.manifest().moment(), base.manifest().positions(), List.of())
                            .with(new BackupManifest.Stored(base.cluster(), Map.of()));
            return new ShippedLog(base, new StoredBackup(base.store(), base.id(), manifest, folder));
        } catch (VerbFailure damage) {
            throw new VerbFailure(
                    ExitCode.UNSOUND,
                    "the object " + folder + MANIFEST
                            + " is damaged: delete it, and the backup is whole without its shipped log");
        }
    }

    /** Writes the manifest. Its files have no sums, since they grow; their chunks and frames do. */
    ShippedLog publish(long timeNanos, SortedMap<Integer, Long> sequences, Map<String, List<StoredChunk>> chunks)
            throws IOException {
        List<Written> files = chunks.keySet().stream()
                .map(path -> new Written(path, new FileSum.Value(bytes(chunks.get(path)), "-", "-")))
                .toList();
        BackupManifest manifest =
                BackupManifest.of(timeNanos, sequences, files).with(new BackupManifest.Stored(base.cluster(), chunks));
        base.store().put(tail.folder() + MANIFEST, manifest.encode());
        return new ShippedLog(base, new StoredBackup(base.store(), base.id(), manifest, tail.folder()));
    }

    static long bytes(List<StoredChunk> chunks) {
        return chunks.stream().mapToLong(StoredChunk::bytes).sum();
    }

    @Override
    public List<String> list(String directory) {
        return Stream.concat(base.list(directory).stream(), tail.list(directory).stream())
                .distinct()
                .sorted()
                .toList();
    }

    @Override
    public Optional<byte[]> read(String path) throws IOException {
        return having(path).read(path);
    }

    @Override
    public DiskReader reader(String path) throws IOException {
        return having(path).reader(path);
    }

    private StoredBackup having(String path) {
        return tail.chunks().containsKey(path) ? tail : base;
    }
}
