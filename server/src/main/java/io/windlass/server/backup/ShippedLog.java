package io.windlass.server.backup;

import io.windlass.edge.disk.FileSum;
import io.windlass.edge.disk.NewDirectory.Written;
import io.windlass.edge.store.StoredChunk;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.server.cli.ExitCode;
import io.windlass.server.cli.VerbFailure;
import io.windlass.server.config.GroupKind;
import java.io.IOException;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * A backup with the frames that were shipped after it, read as one data directory. They are further segments, with a
 * newer commit hint and replica record. The chunks and the manifest of money lie in {@code logs/ID}, and those of
 * another group in {@code logs/ID/GROUP}.
 *
 * @param tails the shipped files of the groups that have any
 */
record ShippedLog(StoredBackup base, Map<GroupKind, StoredBackup> tails) implements ReadableDisk {
    static final String FOLDER = "logs";

    private static final String MANIFEST = "/manifest";

    static ShippedLog of(StoredBackup base) throws IOException {
        return of(base, List.of(GroupKind.values()));
    }

    static ShippedLog of(StoredBackup base, List<GroupKind> groups) throws IOException {
        Map<GroupKind, StoredBackup> tails = new EnumMap<>(GroupKind.class);
        for (GroupKind group : groups) {
            String key = folder(base, group) + MANIFEST;
            Optional<byte[]> content = base.store().get(key);
            try {
                if (content.isPresent()) {
                    tails.put(group, tailOf(base, group, BackupManifest.decode(content.get())));
                }
            } catch (VerbFailure damage) {
                throw new VerbFailure(
                        ExitCode.UNSOUND,
                        "the object " + key
                                + " is damaged: delete it, and the backup is whole without its shipped log");
            }
        }
        return new ShippedLog(base, tails);
    }

    /** The shipped files of money. */
    StoredBackup tail() {
        return tail(GroupKind.MONEY);
    }

    /** The shipped files of a group; none at first. */
    StoredBackup tail(GroupKind group) {
        BackupManifest empty = new BackupManifest(
                        base.manifest().moment(), base.manifest().positions(), List.of())
                .with(new BackupManifest.Stored(base.cluster(), Map.of()));
        return tails.getOrDefault(group, tailOf(base, group, empty));
    }

    /** Writes the manifest of a group. Its files have no sums, since they grow; their chunks and frames do. */
    ShippedLog publish(
            GroupKind group, Instant time, SortedMap<Integer, Long> sequences, Map<String, List<StoredChunk>> chunks)
            throws IOException {
        List<Written> files = chunks.keySet().stream()
                .map(path -> new Written(path, new FileSum.Value(bytes(chunks.get(path)), "-", "-")))
                .toList();
        BackupManifest manifest = BackupManifest.of(RestoreCut.nanos(time), sequences, files)
                .with(new BackupManifest.Stored(base.cluster(), chunks));
        base.store().put(folder(base, group) + MANIFEST, manifest.encode());
        return new ShippedLog(base, Map.of(group, tailOf(base, group, manifest)));
    }

    private static StoredBackup tailOf(StoredBackup base, GroupKind group, BackupManifest manifest) {
        return new StoredBackup(base.store(), base.id(), manifest, folder(base, group));
    }

    private static String folder(StoredBackup base, GroupKind group) {
        return FOLDER + "/" + base.id() + (group == GroupKind.MONEY ? "" : "/" + group.groupName());
    }

    static long bytes(List<StoredChunk> chunks) {
        return chunks.stream().mapToLong(StoredChunk::bytes).sum();
    }

    @Override
    public List<String> list(String directory) {
        return Stream.concat(Stream.of(base), tails.values().stream())
                .flatMap(part -> part.list(directory).stream())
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
        return tails.values().stream()
                .filter(tail -> tail.chunks().containsKey(path))
                .findAny()
                .orElse(base);
    }
}
