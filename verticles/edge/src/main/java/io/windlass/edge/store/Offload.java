package io.windlass.edge.store;

import io.windlass.edge.disk.FileDisk;
import io.windlass.kernel.backup.ColdFiles;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.log.DamagedLogException;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.log.SealedSegment;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves the cold files of logs to an object store. One thread, which waits for the store.
 * No file gives way to its record while another thread, such as that of a split, holds the monitor of the disk. */
public final class Offload {
    /** A read of one old event fetches this much. */
    private static final int CHUNK_BYTES = 512 << 10;

    /** The copy of a file's record, beside its chunks. */
    private static final String RECORD = "/record";

    private static final Logger LOG = LoggerFactory.getLogger(Offload.class);

    private final FileDisk disk;
    private final StoredRecords records;
    private final ObjectStores stores;
    private final String place;
    private final String node;
    private final StoredView all;
    private volatile int waiting;

    Offload(FileDisk disk, StoredRecords records, ObjectStores stores, String place, String node) {
        this.disk = disk;
        this.records = records;
        this.stores = stores;
        this.place = place;
        this.node = "node-" + node.replaceAll("[^A-Za-z0-9.-]", "_");
        this.all = StoredView.waiting(disk, stores);
    }

    /** A local file that may move; a segment is checked first. */
    private record Due(ColdFiles of, String path, Optional<SealedSegment> segment) {}

    /** The number of files that may move and have not. Any thread. */
    public int waiting() {
        return waiting;
    }

    /**
     * Moves all cold files of these logs, and deletes the objects that nothing needs.
     *
     * @throws IOException if the store fails, or after all others have moved if a file is damaged
     */
    public void run(List<LogSettings> logs) throws IOException {
        List<Due> due = new ArrayList<>();
        for (LogSettings log : logs) {
            ColdFiles cold = new ColdFiles(all, log);
            cold.segments().forEach(one -> due.add(new Due(cold, one.path(log), Optional.of(one))));
            cold.snapshotParts().forEach(path -> due.add(new Due(cold, path, Optional.empty())));
        }
        due.removeIf(file -> records.isStored(file.path()));
        waiting = due.size();
        deleteLeftovers();
        Optional<DamagedLogException> damage = Optional.empty();
        for (int i = 0, damaged = 0; i < due.size(); i++) {
            try {
                move(due.get(i));
            } catch (DamagedLogException found) {
                damage = Optional.of(found);
                damaged++;
            }
            waiting = due.size() - i - 1 + damaged;
        }
        if (damage.isPresent()) {
            throw new IOException(damage.get().damage());
        }
    }

    /** Writes a damaged record again from its copy in the store. Any thread that may wait. */
    public void repair(String record) throws IOException {
        ObjectStore store = stores.at(place);
        int partition = StoredFile.partitionOf(record);
        for (int generation = 0; generation <= Lineage.generation(partition); generation++) {
            String path = StoredFile.in(Lineage.in(generation, partition), record.replace(StoredFile.ENDING, ""));
            for (ObjectStore.Listed object : store.list(node + "/" + path)) {
                if (object.key().endsWith(RECORD)) {
                    records.repair(record, store.get(object.key()).orElseThrow());
                }
            }
        }
    }

    private void deleteLeftovers() throws IOException {
        List<StoredFile> leftovers;
        synchronized (disk) {
            leftovers = records.leftovers();
        }
        for (StoredFile left : leftovers) {
            try {
                ObjectStore store = stores.at(left.place());
                for (ObjectStore.Listed object : store.list(left.folder())) {
                    store.delete(object.key());
                }
            } catch (IOException e) {
                if (left.place().equals(place)) {
                    throw e;
                }
                LOG.warn("{}/{} is left over: {}", left.place(), left.folder(), e.getMessage());
            }
            records.forget(left);
        }
    }

    private void move(Due file) throws IOException {
        Optional<List<Object>> version = records.version(file.path());
        if (version.isEmpty()) {
            return;
        }
        if (file.segment().isPresent()) {
            file.of().check(file.segment().get());
        }
        String folder = node + "/" + file.path() + "/" + UUID.randomUUID();
        records.note(new StoredFile(file.path(), place, folder, List.of()));
        StoredFile stored = new StoredFile(file.path(), place, folder, upload(file.path(), folder));
        stores.at(place).put(folder + RECORD, stored.encode());
        synchronized (disk) {
            if (records.exchange(stored, version.get()) && file.segment().isPresent()) {
                LOG.info("{} has moved to {}", file.path(), place);
            }
        }
    }

    /** Writes the chunks of a file, and reads each of them back. */
    private List<StoredChunk> upload(String path, String folder) throws IOException {
        ObjectStore store = stores.at(place);
        List<StoredChunk> chunks = new ArrayList<>();
        byte[] content = new byte[CHUNK_BYTES];
        try (DiskReader file = disk.reader(path)) {
            for (long at = 0; at < file.bytes(); at += CHUNK_BYTES) {
                StoredChunk chunk = StoredChunk.of(content, file.read(at, ByteBuffer.wrap(content)));
                chunk.put(store, folder, content);
                chunk.get(store, folder);
                chunks.add(chunk);
            }
        }
        return chunks;
    }
}
