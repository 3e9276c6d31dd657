package io.windlass.server.backup;

import io.windlass.edge.disk.FileSum;
import io.windlass.edge.disk.NewDirectory.Written;
import io.windlass.edge.store.StoredChunk;
import io.windlass.kernel.backup.EarlierCopy;
import io.windlass.kernel.ports.CopyTarget;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/** Cuts the files of a backup into chunks, and writes those that its repository lacks. */
final class ChunkWriter implements CopyTarget {
    /** Files are cut at multiples of this, so a file that has grown keeps its earlier chunks. */
    private static final int CHUNK_BYTES = 4 << 20;

    private final Repository repository;
    private final Lease lease;
    private final Set<UUID> there;
    private final Map<String, FileSum> sums = new HashMap<>();
    private final Map<String, Written> adopted = new HashMap<>();
    private final Map<String, List<StoredChunk>> chunks = new TreeMap<>();
    private final ByteBuffer pending = ByteBuffer.allocate(CHUNK_BYTES);
    private String openPath = "";
    private long addedBytes;

    ChunkWriter(Repository repository, Lease lease) throws IOException {
        this.repository = repository;
        this.lease = lease;
        this.there = repository.marks();
    }

    /** The newest backup of the repository, as a source of files. */
    Optional<EarlierCopy> earlier() throws IOException {
        return repository.newest(any -> true).map(Earlier::new);
    }

    @Override
    public void append(String path, ByteBuffer content) throws IOException {
        if (!path.equals(openPath)) {
            flush();
            openPath = path;
            chunks.putIfAbsent(path, new ArrayList<>());
            long before =
                    sums.computeIfAbsent(path, any -> new FileSum()).value().bytes();
            pending.limit(CHUNK_BYTES - (int) (before % CHUNK_BYTES));
        }
        sums.get(path).add(content.duplicate());
        while (content.hasRemaining()) {
            int count = Math.min(content.remaining(), pending.remaining());
            pending.put(content.slice(content.position(), count));
            content.position(content.position() + count);
            if (!pending.hasRemaining()) {
                flush();
            }
        }
    }

    @Override
    public void discard(String path) {
        if (path.equals(openPath)) {
            pending.clear();
            openPath = "";
        }
        sums.remove(path);
        chunks.remove(path);
    }

    /** The files so far, in order of path. */
    List<Written> written() {
        return chunks.keySet().stream()
                .map(path -> adopted.containsKey(path)
                        ? adopted.get(path)
                        : new Written(path, sums.get(path).value()))
                .toList();
    }

    /** The size of the objects that were written. */
    long addedBytes() {
        return addedBytes;
    }

    /** Writes the last chunk. The backup can then be read, but is not listed. */
    StoredBackup finish(String id, Instant began, String cluster, BackupManifest plain) throws IOException {
        flush();
        Optional<Instant> earlier = Optional.of(began).filter(Repository.timeOf(id)::isAfter);
        return new StoredBackup(
                repository.store(), id, plain.with(new BackupManifest.Stored(cluster, chunks, earlier)));
    }

    /** Writes the manifest, with which the backup exists. */
    void publish(StoredBackup backup) throws IOException {
        lease.check();
        repository.publish(backup.id(), backup.manifest());
        try {
            lease.check();
        } catch (IOException late) {
            // Its chunks may have been deleted while the manifest was on its way.
            repository.delete(backup.id());
            throw late;
        }
    }

    private void flush() throws IOException {
        if (pending.position() > 0) {
            lease.check();
            StoredChunk chunk = StoredChunk.of(pending.array(), pending.position());
            if (there.add(Repository.mark(chunk.sha256()))) {
                addedBytes += chunk.put(repository.store(), Repository.CHUNKS, pending.array());
            }
            chunks.get(openPath).add(chunk);
        }
        pending.clear();
    }

    private final class Earlier implements EarlierCopy {
        private final StoredBackup backup;
        private final Map<String, Written> files = new HashMap<>();

        Earlier(StoredBackup backup) {
            this.backup = backup;
            backup.manifest().files().forEach(file -> files.put(file.path(), file));
        }

        @Override
        public ReadableDisk disk() {
            return backup;
        }

        @Override
        public boolean isWhole(String path) {
            return backup.chunks().get(path).stream()
                    .allMatch(chunk -> there.contains(Repository.mark(chunk.sha256())));
        }

        @Override
        public void adopt(String path) {
            adopted.put(path, files.get(path));
            chunks.put(path, backup.chunks().get(path));
        }
    }
}
