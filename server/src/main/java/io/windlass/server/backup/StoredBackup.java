package io.windlass.server.backup;

import io.windlass.edge.store.ChunkedFile;
import io.windlass.edge.store.StoredChunk;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ObjectStore;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A backup in a repository, read as a data directory. Every read verifies its chunks. */
record StoredBackup(ObjectStore store, String id, BackupManifest manifest, String folder) implements ReadableDisk {
    StoredBackup(ObjectStore store, String id, BackupManifest manifest) {
        this(store, id, manifest, Repository.CHUNKS);
    }

    /** The id of the cluster that it is of. */
    String cluster() {
        return manifest.stored().orElseThrow().cluster();
    }

    /** Whether it has the log of a partition, which it has not after a split. */
    boolean has(int partition) {
        return manifest.sequences().containsKey(partition);
    }

    /** The chunks of each file, by path. */
    Map<String, List<StoredChunk>> chunks() {
        return manifest.stored().orElseThrow().chunks();
    }

    /** The time at which it began. */
    Instant time() {
        return manifest.stored().orElseThrow().began().orElse(Repository.timeOf(id));
    }

    /** The time up to which it has all events. */
    Instant end() {
        return Collections.max(List.of(time(), Instant.parse(manifest.moment())));
    }

    @Override
    public List<String> list(String directory) {
        String prefix = directory.isEmpty() ? "" : directory + "/";
        return chunks().keySet().stream()
                .filter(path -> path.startsWith(prefix) && path.indexOf('/', prefix.length()) < 0)
                .map(path -> path.substring(prefix.length()))
                .sorted()
                .toList();
    }

    @Override
    public Optional<byte[]> read(String path) throws IOException {
        return chunks().containsKey(path) ? Optional.of(ChunkedFile.whole(reader(path))) : Optional.empty();
    }

    @Override
    public DiskReader reader(String path) throws IOException {
        if (!chunks().containsKey(path)) {
            throw new NoSuchFileException(path);
        }
        return ChunkedFile.waiting(store, folder, chunks().get(path));
    }
}
