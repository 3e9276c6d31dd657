package io.windlass.edge.disk;

import io.windlass.kernel.ports.FileMapping;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Function;
import net.openhft.chronicle.bytes.MappedBytesStore;
import net.openhft.chronicle.bytes.MappedFile;
import net.openhft.chronicle.bytes.SyncMode;
import net.openhft.chronicle.core.Jvm;
import net.openhft.chronicle.core.OS;
import net.openhft.chronicle.core.io.IORuntimeException;
import net.openhft.chronicle.core.io.ReferenceOwner;

/**
 * A mapping of a file from its start, for any number of threads.
 *
 * <p>It is a Chronicle store, which is not bound to a thread (a {@code MappedBytes} on top would
 * belong to the first thread that used it). Every copy and every lease holds a reference, so closing
 * lets them finish; Chronicle unmaps after the last one, on a background thread.
 */
final class MappedView implements ReferenceOwner, FileMapping, Closeable {
    private final Path file;
    private final MappedBytesStore store;
    private final long bytes;
    private volatile boolean isClosed;
    private ByteBuffer whole;

    /**
     * Maps {@code bytes} of a file that may still be growing. The caller must not read beyond the
     * file's current end.
     */
    static MappedView readOnly(Path file, long bytes) throws IOException {
        return new MappedView(file, bytes, true);
    }

    /** Maps the {@link #wholePages} of the filled part. Chronicle would extend a shorter file with a hole. */
    static MappedView writable(Path file, long filled) throws IOException {
        if (Files.size(file) < filled) {
            throw new EOFException(file + " is shorter than what was filled of it");
        }
        return new MappedView(file, wholePages(filled), false);
    }

    /** Rounds down to the pages of the operating system. */
    static long wholePages(long bytes) {
        return bytes - bytes % OS.pageSize();
    }

    private MappedView(Path file, long bytes, boolean isReadOnly) throws IOException {
        this.file = file;
        this.bytes = bytes;
        try {
            // One chunk for the whole file. Chronicle's "single" file would be the obvious choice,
            // but it never releases its own reference to the mapping.
            MappedFile mapped = MappedFile.of(file.toFile(), bytes, 0, isReadOnly);
            try {
                // The writer syncs through its channel. An msync at the unmapping would load a native library.
                mapped.syncMode(SyncMode.NONE);
                store = mapped.acquireByteStore(this, 0);
            } finally {
                mapped.releaseLast();
            }
        } catch (IORuntimeException e) {
            throw new IOException("cannot map " + file, e);
        }
    }

    long bytes() {
        return bytes;
    }

    /** Copies {@code count} bytes at {@code offset} into the target and moves its position. */
    void read(long offset, ByteBuffer target, int count) throws IOException {
        copy(offset, target, count, false);
    }

    /** Stores all that remains of the source. */
    void write(long offset, ByteBuffer source) throws IOException {
        copy(offset, source, source.remaining(), true);
    }

    private void copy(long offset, ByteBuffer buffer, int count, boolean isWrite) throws IOException {
        Objects.checkFromIndexSize(offset, count, bytes);
        if (!store.tryReserve(this)) {
            throw new ClosedChannelException();
        }
        try {
            long mapped = store.addressForRead(0) + offset;
            if (buffer.isDirect()) {
                long other = Jvm.address(buffer) + buffer.position();
                OS.memory().copyMemory(isWrite ? other : mapped, isWrite ? mapped : other, count);
            } else {
                int start = buffer.arrayOffset() + buffer.position();
                if (isWrite) {
                    OS.memory().writeBytes(mapped, buffer.array(), start, count);
                } else {
                    OS.memory().readBytes(mapped, buffer.array(), start, count);
                }
            }
            raisePageFault(count);
        } catch (InternalError pageFault) {
            throw failed(pageFault);
        } finally {
            release();
        }
        buffer.position(buffer.position() + count);
    }

    /**
     * HotSpot cuts a copy short at a failed page, and throws the InternalError only when the thread next calls its
     * runtime: that may be after the write was acknowledged. Making an array of two dimensions is such a call.
     */
    @SuppressWarnings("ReachabilityFenceUsage") // The fence only keeps the allocation from being removed.
    private static void raisePageFault(int count) {
        Reference.reachabilityFence(new byte[0][count]);
    }

    private IOException failed(InternalError pageFault) {
        return new IOException("a mapped page of " + file + " has failed: the disk is full or broken", pageFault);
    }

    /** For one thread at a time. */
    @Override
    public <T> T read(Function<ByteBuffer, T> reader) throws IOException {
        if (!store.tryReserve(this)) {
            throw new ClosedChannelException();
        }
        try {
            if (whole == null) {
                whole = store.toTemporaryDirectByteBuffer()
                        .slice(0, (int) bytes)
                        .order(ByteOrder.LITTLE_ENDIAN);
            }
            try {
                return reader.apply(whole);
            } finally {
                raisePageFault(whole.position());
            }
        } catch (InternalError pageFault) {
            throw failed(pageFault);
        } finally {
            release();
        }
    }

    @Override
    public void retain() {
        store.reserve(this);
    }

    @Override
    public void release() {
        store.release(this);
    }

    @Override
    public boolean isClosed() {
        return isClosed;
    }

    @Override
    public void close() {
        isClosed = true;
        release();
    }
}
