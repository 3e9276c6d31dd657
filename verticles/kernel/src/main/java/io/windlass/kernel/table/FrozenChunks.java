package io.windlass.kernel.table;

import io.windlass.base.check.Invariant;
import java.util.function.IntFunction;

/**
 * Chunks as they were at a cut, while their owner goes on writing to them.
 *
 * <p>The owner {@linkplain #save saves} each range before it overwrites it, and a read lays these before-images over a
 * copy of the live content. So a cut costs memory for the rows that change, and random writes do not duplicate a large
 * table. Once the before-images take a quarter of a chunk, a copy of the chunk replaces them.
 *
 * <p>Used by the owner's loop and one reader. A read copies outside the lock: any write that it can have seen was saved
 * before it takes the lock again.
 *
 * @param <A> an array of primitives; offsets and lengths count its elements
 */
final class FrozenChunks<A> {
    /** The memory of a before-image without its content. */
    private static final int IMAGE_BYTES = 48;

    private static final int IMAGES_SHARE = 4;

    private final Layout<A> layout;
    private final long length;

    /** Null for a chunk that is released, or that the owner did not have. */
    private final A[] chunks;

    /** The newest before-image of each chunk, or null. */
    private final Image[] images;

    /** Whether the owner no longer writes to the array of a chunk. */
    private final boolean[] isDetached;

    private final int[] chunkBytes;
    private volatile long memoryBytes;
    private volatile int released;

    record Layout<A>(IntFunction<A> allocator, int elementBytes, int chunkLength) {}

    private record Image(int offset, int length, Object content, Image older) {}

    /** Freezes the first {@code length} elements of {@code chunks}, and owns the outer array. */
    FrozenChunks(Layout<A> layout, A[] chunks, long length) {
        this.layout = layout;
        this.chunks = chunks;
        this.length = length;
        this.images = new Image[chunks.length];
        this.isDetached = new boolean[chunks.length];
        this.chunkBytes = new int[chunks.length];
    }

    /** Keeps a range that the owner is about to overwrite; false if later writes to this chunk need no call. */
    synchronized boolean save(int chunk, int offset, int count) {
        if (!isShared(chunk)) {
            return false;
        }
        int used = (int) Math.min(layout.chunkLength, length - (long) chunk * layout.chunkLength);
        int bytes = chunkBytes[chunk] + IMAGE_BYTES + count * layout.elementBytes;
        if (bytes <= used * layout.elementBytes / IMAGES_SHARE) {
            images[chunk] = new Image(offset, count, copy(chunk, offset, count), images[chunk]);
            count(chunk, bytes);
            return true;
        }
        chunks[chunk] = copy(chunk, 0, used);
        restore(images[chunk], 0, chunks[chunk], 0, used);
        images[chunk] = null;
        isDetached[chunk] = true;
        count(chunk, used * layout.elementBytes);
        return false;
    }

    /** Takes over an array that the owner drops. */
    synchronized void detach(int chunk) {
        if (isShared(chunk)) {
            isDetached[chunk] = true;
            count(chunk, chunkBytes[chunk] + layout.chunkLength * layout.elementBytes);
        }
    }

    /** Copies a range of a chunk as it was at the cut. */
    @SuppressWarnings("ReferenceEquality")
    void read(int chunk, int offset, A target, int at, int count) {
        A source;
        A latest = array(chunk);
        Image newest;
        do {
            source = latest;
            System.arraycopy(source, offset, target, at, count);
            synchronized (this) {
                latest = array(chunk);
                newest = images[chunk];
            }
        } while (latest != source);
        restore(newest, offset, target, at, count);
    }

    private synchronized A array(int chunk) {
        Invariant.hold(chunks[chunk] != null, "a cut is read after its release");
        return chunks[chunk];
    }

    /** The arrays themselves, for content that the owner never overwrites. */
    A[] immutable() {
        return chunks;
    }

    /** Frees the chunks before {@code end}, which will not be read again. */
    synchronized void releaseBefore(int end) {
        for (int chunk = released; chunk < end; chunk++) {
            chunks[chunk] = null;
            images[chunk] = null;
            count(chunk, 0);
        }
        released = Math.max(released, end);
    }

    void release() {
        releaseBefore(chunks.length);
    }

    boolean isReleased() {
        return released == chunks.length;
    }

    /** The bytes that only the cut holds. */
    long memoryBytes() {
        return memoryBytes;
    }

    private boolean isShared(int chunk) {
        return chunk < chunks.length && chunks[chunk] != null && !isDetached[chunk];
    }

    private synchronized void count(int chunk, int bytes) {
        memoryBytes += bytes - chunkBytes[chunk];
        chunkBytes[chunk] = bytes;
    }

    private A copy(int chunk, int offset, int count) {
        A copy = layout.allocator.apply(count);
        System.arraycopy(chunks[chunk], offset, copy, 0, count);
        return copy;
    }

    /** The oldest image of a range comes last, and so prevails. */
    private static void restore(Image newest, int offset, Object target, int at, int count) {
        for (Image image = newest; image != null; image = image.older) {
            int from = Math.max(offset, image.offset);
            int to = Math.min(offset + count, image.offset + image.length);
            if (from < to) {
                System.arraycopy(image.content, from - image.offset, target, at + from - offset, to - from);
            }
        }
    }
}
