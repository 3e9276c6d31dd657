package io.windlass.edge.http.endpoint;

import io.windlass.edge.listener.LargeReply;
import io.windlass.kernel.ports.MemoryPool;
import java.util.function.BiConsumer;

/**
 * The memory for the one page that a download or an event stream has in flight. Long pages take half of the memory for
 * replies at most, so clients that do not read leave room for the short pages of others. Used on the connection's loop.
 */
final class PageRoom {
    private static final long LONG_BYTES = (long) ListPages.LONG_ROWS * RowFormat.USUAL_ROW_BYTES;
    private static final long LOOK_MILLIS = 250;
    private static final long STALL_MILLIS = 10_000;

    private final MemoryPool pool;
    private final BiConsumer<Long, Runnable> later;
    private final Runnable onStalled;
    private long bytes;
    private long writtenPages;
    private boolean isClosed;

    /**
     * Creates an empty room.
     *
     * @param later runs a task after so many milliseconds
     * @param onStalled closes the connection
     */
    PageRoom(MemoryPool pool, BiConsumer<Long, Runnable> later, Runnable onStalled) {
        this.pool = pool;
        this.later = later;
        this.onStalled = onStalled;
    }

    /** Reserves the usual size of a long page, if there is plenty of room. */
    boolean tryLongPage() {
        boolean fits = pool.free() - LONG_BYTES >= pool.limit() / 2;
        hold(fits ? LONG_BYTES : 0);
        return fits;
    }

    /** Charges a page in place of its reservation. A client that leaves it unread in a full pool is closed. */
    void writing(long size) {
        hold(size);
        watch(writtenPages);
    }

    private void watch(long page) {
        if (bytes > LargeReply.SMALL_BYTES) {
            later.accept(STALL_MILLIS, () -> look(page));
        }
    }

    private void look(long page) {
        if (isClosed || page != writtenPages) {
            return;
        }
        if (isPoolFull()) {
            onStalled.run();
        } else {
            watch(page);
        }
    }

    private void hold(long size) {
        if (!isClosed) {
            pool.acquire(size - bytes);
            bytes = size;
        }
    }

    /** Whether a page of this size may begin a response. A small one always may, and so does one alone. */
    boolean admits(long size) {
        return size <= Math.max(bytes, LargeReply.SMALL_BYTES) || pool.used() == bytes || pool.free() + bytes >= size;
    }

    /** Releases the page that the socket has taken, and runs {@code next}; after a large page, once there is room. */
    void written(Runnable next) {
        boolean wasLarge = bytes > LargeReply.SMALL_BYTES;
        hold(0);
        writtenPages++;
        proceed(wasLarge, next);
    }

    private void proceed(boolean needsRoom, Runnable next) {
        if (isClosed) {
            return;
        }
        if (needsRoom && isPoolFull()) {
            later.accept(LOOK_MILLIS, () -> proceed(true, next));
        } else {
            next.run();
        }
    }

    private boolean isPoolFull() {
        return pool.used() > 0 && pool.free() < LargeReply.SMALL_BYTES;
    }

    /** Releases all, for good. */
    void close() {
        hold(0);
        isClosed = true;
    }
}
