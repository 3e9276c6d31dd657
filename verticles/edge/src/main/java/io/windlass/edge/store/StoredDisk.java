package io.windlass.edge.store;

import io.windlass.edge.disk.FileDisk;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.DiskDraft;
import io.windlass.kernel.ports.DiskFile;
import io.windlass.kernel.ports.DiskPressure;
import io.windlass.kernel.ports.DiskReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** A node's data directory, part of whose archive may be in an object store. Any thread. */
public final class StoredDisk implements Disk {
    private final FileDisk local;
    private final ObjectStores stores;
    private final ChunkCache cache;
    private final StoredRecords records;
    private final StoredView view;

    /**
     * @param cacheBytes the most that the chunks which were read may take on the disk
     */
    public StoredDisk(FileDisk local, ObjectStores stores, long cacheBytes) throws IOException {
        this.local = local;
        this.stores = stores;
        this.cache = new ChunkCache(local, stores, cacheBytes);
        this.records = new StoredRecords(local);
        this.view = new StoredView(local, cache::open);
    }

    private StoredDisk(StoredDisk other, StoredView view) {
        this.local = other.local;
        this.stores = other.stores;
        this.cache = other.cache;
        this.records = other.records;
        this.view = view;
    }

    /** Prepares to move files to the store at {@code place}, below the folder {@code node}. */
    public Offload offload(String place, String node) {
        return new Offload(local, records, stores, place, node);
    }

    /** The bytes in the cache. */
    public long cachedBytes() {
        return cache.bytes();
    }

    /** The number of fetches from the store that have failed or were late. */
    public long fetchFailures() {
        return cache.failures();
    }

    /** Ends all fetches. */
    public void stop() {
        cache.close();
    }

    @Override
    public boolean isStored(String path) {
        return path.startsWith(StoredView.ARCHIVE) && records.isStored(path);
    }

    @Override
    public Disk waiting() {
        return new StoredDisk(this, StoredView.waiting(local, stores));
    }

    @Override
    public void delete(String path) throws IOException {
        if (path.startsWith(StoredView.ARCHIVE)) {
            records.delete(path);
        } else {
            local.delete(path);
        }
    }

    @Override
    public void unlink(String path) throws IOException {
        if (path.startsWith(StoredView.ARCHIVE)) {
            records.delete(path);
        } else {
            local.unlink(path);
        }
    }

    @Override
    public List<String> list(String directory) throws IOException {
        return view.list(directory);
    }

    @Override
    public Optional<byte[]> read(String path) throws IOException {
        return view.read(path);
    }

    @Override
    public DiskReader reader(String path) throws IOException {
        return view.reader(path);
    }

    @Override
    public ByteBuffer mapped(String path, int bytes) throws IOException {
        return local.mapped(path, bytes);
    }

    @Override
    public boolean deleteStep(String path) throws IOException {
        return local.deleteStep(path);
    }

    @Override
    public void replace(String path, byte[] content) throws IOException {
        local.replace(path, content);
    }

    @Override
    public DiskDraft draft(String path, long bytes) throws IOException {
        return local.draft(path, bytes);
    }

    @Override
    public DiskFile create(String path, long bytes) throws IOException {
        return local.create(path, bytes);
    }

    @Override
    public DiskFile createWithoutSpares(String path, long bytes) throws IOException {
        return local.createWithoutSpares(path, bytes);
    }

    @Override
    public DiskFile open(String path) throws IOException {
        return local.open(path);
    }

    @Override
    public void move(String from, String to) throws IOException {
        local.move(from, to);
    }

    @Override
    public boolean hasRoom(long bytes) throws IOException {
        return local.hasRoom(bytes);
    }

    @Override
    public DiskPressure pressure() throws IOException {
        return local.pressure();
    }

    @Override
    public int spares(long bytes) {
        return local.spares(bytes);
    }

    @Override
    public boolean reclaim() throws IOException {
        return local.reclaim();
    }

    /** Leaves the objects of stored files where they are. */
    @Override
    public void deleteTree(String directory) throws IOException {
        local.deleteTree(directory);
    }
}
