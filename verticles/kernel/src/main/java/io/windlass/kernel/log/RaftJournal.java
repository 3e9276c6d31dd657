package io.windlass.kernel.log;

import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.DiskFile;
import io.windlass.kernel.ports.DiskPressure;
import io.windlass.kernel.ports.Entropy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A write-ahead log that makes the small writes of several logs durable with one sync. Their segments get the same
 * bytes through the page cache. A checkpoint syncs those segments and empties the journal: when it is full, and before
 * one of them is truncated or closed. {@link JournalReplay} repeats the writes after a crash.
 *
 * <p>The file is created by the first write that needs it. Used by one Raft thread.
 */
public final class RaftJournal {
    private static final Logger LOG = LoggerFactory.getLogger(RaftJournal.class);
    private static final int BATCH_SHARE = 8;
    private static final int WRITE_SHARE = 32;

    private final Disk disk;
    private final Entropy entropy;
    private final Settings settings;
    private final String path;
    private final byte[] zeroBlock;
    private final Set<DiskFile> unsynced = new LinkedHashSet<>();
    private final Set<String> directories = new LinkedHashSet<>();
    private Optional<IOException> failure = Optional.empty();
    private State state = State.ABSENT;
    private DiskFile file;
    private ByteBuffer batch;
    private long epoch;
    private long offset;
    private int logs;
    private boolean hasSyncFailed;

    /**
     * The name and the sizes of a journal.
     *
     * @param blockBytes the unit of its writes, a multiple of 512
     * @param blocks its size, a multiple of 8. A write of more than a 32nd of it gets a sync of its own.
     */
    public record Settings(String name, int blockBytes, int blocks) {
        /** A journal that takes no write. */
        public static final Settings OFF = new Settings("", 0, 0);

        int bytes() {
            return blockBytes * blocks;
        }
    }

    private enum State {
        ABSENT,
        OPEN,
        UNAVAILABLE
    }

    /** A journal without a file; {@link JournalReplay} has removed that of the last process. */
    public RaftJournal(Disk disk, Entropy entropy, Settings settings) {
        this.disk = disk;
        this.entropy = entropy;
        this.settings = settings;
        this.path = JournalReplay.DIRECTORY + "/" + settings.name();
        this.zeroBlock = new byte[settings.blockBytes()];
    }

    /** Counts a log that opens. A single log syncs its own segment, which costs less. */
    void join(String directory) {
        directories.add(directory);
        logs++;
    }

    /** Replays a failed journal once all its logs have closed, and throws until then. Call before reading a log. */
    public void recover() throws IOException {
        if (failure.isPresent() && logs == 0) {
            if (state == State.OPEN) {
                state = State.UNAVAILABLE;
                file.close();
            }
            JournalReplay.salvage(disk, path, directories);
            unsynced.clear();
            state = State.ABSENT;
            failure = Optional.empty();
        }
        requireSound();
    }

    boolean hasSyncFailed() {
        return hasSyncFailed;
    }

    /** Releases the last segment of a log that closes. The last log deletes the file, so a clean stop leaves none. */
    void leave(DiskFile segment) throws IOException {
        logs--;
        release(segment);
        if (logs == 0 && state == State.OPEN && failure.isEmpty()) {
            state = State.UNAVAILABLE;
            file.close();
            JournalReplay.delete(disk, path);
            state = State.ABSENT;
        }
    }

    /** Adds a write to the batch of this round; false if its segment has to be synced instead. */
    boolean add(DiskFile segment, JournalBatch.Write write) throws IOException {
        requireSound();
        boolean pays = logs > 1 && write.encodedBytes() <= settings.bytes() / WRITE_SHARE;
        if (pays && state == State.ABSENT) {
            create();
        }
        if (!pays || state != State.OPEN || write.encodedBytes() > batch.remaining()) {
            return false;
        }
        write.encode(batch);
        unsynced.add(segment);
        return true;
    }

    /** Makes the writes of this round durable. */
    void commit() throws IOException {
        requireSound();
        if (state != State.OPEN || batch.position() == JournalBatch.HEADER_BYTES) {
            return;
        }
        try {
            if (offset + batch.position() > file.bytes()) {
                checkpoint();
            } else {
                writeBatch();
            }
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            throw fail(e);
        }
    }

    /** Syncs a segment. A failed sync may drop cached pages, after which only the journal has their bytes. */
    void sync(DiskFile segment) throws IOException {
        try {
            segment.sync();
        } catch (IOException e) {
            hasSyncFailed = true;
            throw unsynced.contains(segment) ? fail(e) : e;
        }
    }

    /** Makes sure that no replay writes to {@code segment}. */
    void release(DiskFile segment) throws IOException {
        if (unsynced.contains(segment)) {
            renew();
        }
    }

    /** Syncs the segments and begins anew, so that no replay needs a damaged batch. A failure stops the next write. */
    public void renew() throws IOException {
        if (state == State.OPEN) {
            requireSound();
            try {
                checkpoint();
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                throw fail(e);
            }
        }
    }

    private void checkpoint() throws IOException {
        for (DiskFile segment : unsynced) {
            segment.sync();
        }
        beginEpoch();
        unsynced.clear();
    }

    /** The first batch is empty, so only its first sector changes, and a crash leaves the old epoch or the new. */
    private void beginEpoch() throws IOException {
        epoch = entropy.next();
        offset = 0;
        batch.clear().position(JournalBatch.HEADER_BYTES);
        writeBatch();
    }

    private void writeBatch() throws IOException {
        file.write(offset, JournalBatch.seal(batch, epoch, zeroBlock));
        file.sync();
        offset += batch.limit();
        batch.clear().position(JournalBatch.HEADER_BYTES);
    }

    /** Without room for the file, the logs sync their own segments until there is some. */
    private void create() {

        try {
            if (disk.pressure() != DiskPressure.NONE || !disk.hasRoom(settings.bytes())) {
                return;
            }
            file = disk.createWithoutSpares(path, settings.bytes());
            if (!file.prepare(file.bytes())) {
                throw new IOException("the disk is full");
            }
            batch = ByteBuffer.allocateDirect(settings.bytes() / BATCH_SHARE).order(ByteOrder.LITTLE_ENDIAN);
            beginEpoch();
            disk.replace(JournalReplay.marker(path), new byte[] {1});
            state = State.OPEN;
        } catch (IOException e) {
            state = State.UNAVAILABLE;
            LOG.warn("{} cannot be created, so each partition syncs its own log: {}", path, e.getMessage());
        }
    }

    private IOException fail(Throwable cause) {
        hasSyncFailed = true;
        failure = Optional.of(new JournalFailedException(cause));
        return failure.get();
    }

    void requireSound() throws IOException {
        if (failure.isPresent()) {
            throw failure.get();
        }
    }
}
