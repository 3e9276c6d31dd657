package io.windlass.metrics.tsdb.block;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * A growing array in mapped files that have no name and end with the process. A segment that the disk refuses lies on
 * the heap, so that a store on a full disk can still open and delete. Not thread-safe.
 */
public final class MappedLongs {
    private static final int SEGMENT_BITS = 20;
    private static final int SEGMENT_MASK = (1 << SEGMENT_BITS) - 1;
    private static final int PAGE_BYTES = 4_096;

    private final Path draft;
    private final LongConsumer onHeap;
    private final List<ByteBuffer> segments = new ArrayList<>();

    /** An array of zeros; {@code onHeap} counts the bytes that it takes from the heap or returns. */
    public MappedLongs(Path directory, LongConsumer onHeap) {
        this.draft = directory.resolve("mapped.draft");
        this.onHeap = onHeap;
    }

    public long get(long index) {
        int number = (int) (index >>> SEGMENT_BITS);
        int at = offset(index);
        return number < segments.size() && at < segments.get(number).capacity()
                ? segments.get(number).getLong(at)
                : 0;
    }

    public void set(long index, long value) {
        int number = (int) (index >>> SEGMENT_BITS);
        int at = offset(index);
        while (segments.size() <= number) {
            segments.add(ByteBuffer.allocate(0));
        }
        ByteBuffer old = segments.get(number);
        if (at >= old.capacity()) {
            ByteBuffer larger = allocate(Math.max(PAGE_BYTES, 2 * Integer.highestOneBit(at)));
            segments.set(number, larger.order(ByteOrder.nativeOrder()).put(0, old, 0, old.capacity()));
            release(old);
        }
        segments.get(number).putLong(at, value);
    }

    private static int offset(long index) {
        return (int) (index & SEGMENT_MASK) * Long.BYTES;
    }

    /** Frees the segments that lie wholly behind the first {@code length} values. */
    public void trim(long length) {
        while (segments.size() > (length + SEGMENT_MASK) >>> SEGMENT_BITS) {
            release(segments.remove(segments.size() - 1));
        }
    }

    private ByteBuffer allocate(int bytes) {
        try (FileChannel file = FileChannel.open(draft, CREATE_NEW, READ, WRITE, DELETE_ON_CLOSE)) {
            // On a full disk, a write to a mapped hole would fault.
            ByteBuffer zeros = ByteBuffer.allocate(PAGE_BYTES);
            for (int written = 0; written < bytes; ) {
                written += file.write(zeros.clear());
            }
            return file.map(FileChannel.MapMode.READ_WRITE, 0, bytes);
        } catch (IOException full) {
            onHeap.accept(bytes);
            return ByteBuffer.allocate(bytes);
        }
    }

    private void release(ByteBuffer segment) {
        if (segment.isDirect()) {
            SampleBlock.unmap(segment, draft);
        } else {
            onHeap.accept(-segment.capacity());
        }
    }
}
