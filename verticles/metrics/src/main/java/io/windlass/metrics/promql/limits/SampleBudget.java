package io.windlass.metrics.promql.limits;

import io.windlass.kernel.ports.MemoryPool;
import io.windlass.metrics.promql.series.Labels;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The memory that one query holds, and the time that it may take. Used by one thread at a time.
 *
 * <p>It counts what is in memory at once: the samples of the series that is being read, the columns
 * of the operands, and other objects. Its peak stays reserved in the pool until it is closed.
 */
public final class SampleBudget implements AutoCloseable {
    /** A sample that is being read: 16 bytes in a growing list, and two copies of it. */
    private static final int SAMPLE_BYTES = 48;

    /** The objects around the values of a column, and its entries in lists and maps. */
    private static final int COLUMN_BYTES = 128;

    private static final int RESERVE_BYTES = 1 << 16;
    private static final long SAMPLES_MAX = 1L << 40;
    private static final String TOO_MANY =
            "query processing would load too many samples into memory in query execution";

    private final QueryRoom room;
    private final MemoryPool pool;
    private final BooleanSupplier late;
    private long sampleBytes;
    private long columnBytes;
    private long otherBytes;
    private long reservedBytes;

    /** The bytes that it held at its last refusal; it returns some of them as it fails. */
    private long refusedBytes;

    private boolean isRunning;
    private long turnNanos;

    /** A budget outside the node's pools, without a bound on time. */
    public SampleBudget(long samples) {
        this(samples, () -> false);
    }

    /**
     * A budget outside the node's pools.
     *
     * @param late whether the query has taken longer than it may
     */
    public SampleBudget(long samples, BooleanSupplier late) {
        this(new MemoryPool("queries", Math.min(samples, SAMPLES_MAX) * SAMPLE_BYTES), late);
    }

    private SampleBudget(MemoryPool pool, BooleanSupplier late) {
        this(new QueryRoom(pool, 1), pool, late);
    }

    public SampleBudget(QueryRoom room, MemoryPool pool, BooleanSupplier late) {
        this.room = room;
        this.pool = pool;
        this.late = late;
    }

    /** A computation that may be begun again. */
    public interface Work<T, E extends Exception> {
        public T run() throws E;
    }

    /**
     * Runs {@code work} in turns with other queries. If they hold the memory that it needs, it
     * returns its own, waits for twice as much and begins again, so no two wait for each other.
     */
    public <T, E extends Exception> T run(Work<T, E> work) throws E {
        while (true) {
            try {
                return runInTurns(work);
            } catch (QueryException refusal) {
                if (refusal.kind() != QueryException.Kind.UNAVAILABLE) {
                    throw refusal;
                }
                close();
                reservedBytes = room.await(pool, 2 * refusedBytes, late);
                if (reservedBytes == 0) {
                    throw refusal;
                }
            }
        }
    }

    /** Runs a part of the query. If it fails, its memory is released. */
    public <T> T attempt(Supplier<T> part) {
        long columns = columnBytes;
        long others = otherBytes;
        try {
            return part.get();
        } catch (QueryException failure) {
            sampleBytes = 0;
            columnBytes = columns;
            otherBytes = others;
            throw failure;
        }
    }

    private <T, E extends Exception> T runInTurns(Work<T, E> work) throws E {
        turnNanos = room.beginTurn();
        isRunning = true;
        try {
            return work.run();
        } finally {
            isRunning = false;
            room.endTurn();
        }
    }

    /**
     * Counts samples of the series that is being read.
     *
     * @throws QueryException if the query holds more than it may
     */
    public void take(long samples) {
        sampleBytes += samples * SAMPLE_BYTES;
        reserve();
    }

    /** Returns the samples of the series that was read. */
    public void releaseSamples() {
        sampleBytes = 0;
    }

    /** Counts other objects, until {@link #releaseBytes}. */
    public void takeBytes(long bytes) {
        otherBytes += bytes;
        reserve();
    }

    /** Counts bytes that the query can do without, if the pool has many times as much. */
    public boolean takeSpare(long bytes) {
        boolean isTaken = pool.free() > 8 * bytes;
        if (isTaken) {
            takeBytes(bytes);
        }
        return isTaken;
    }

    public void releaseBytes(long bytes) {
        otherBytes -= bytes;
    }

    /** Counts a text that the query builds. */
    public void takeText(int chars) {
        takeBytes(Character.BYTES * (chars + 8L));
    }

    /** Counts a column, until the expression that it belongs to has its value. */
    public void takeColumn(Labels labels, long values) {
        holdColumns(columnBytes + bytesOf(labels, values));
    }

    public static long bytesOf(Labels labels, long values) {
        return COLUMN_BYTES + labels.bytes() + Double.BYTES * values;
    }

    /** The bytes of all columns that are counted. */
    public long columnBytes() {
        return columnBytes;
    }

    /** Sets the bytes of all columns. */
    public void holdColumns(long bytes) {
        columnBytes = bytes;
        reserve();
    }

    private long held() {
        return sampleBytes + columnBytes + otherBytes;
    }

    private void reserve() {
        long missing = held() - reservedBytes;
        if (missing <= 0) {
            return;
        }
        if (pool.tryAcquire(missing + RESERVE_BYTES)) {
            reservedBytes += missing + RESERVE_BYTES;
        } else if (pool.tryAcquire(missing)) {
            reservedBytes += missing;
        } else if (held() > room.capacity(pool)) {
            throw QueryException.tooLarge(
                    TOO_MANY + ": select fewer series, aggregate, or use a longer step; " + pool.shortage());
        } else {
            refusedBytes = held();
            throw QueryException.unavailable("other queries are running: retry later; " + pool.shortage());
        }
    }

    /**
     * Lets other queries have their turn. The caller holds no lock.
     *
     * @throws QueryException if the query has taken longer than it may
     */
    public void checkTime() {
        if (isRunning && room.isTurnOver(turnNanos)) {
            room.endTurn();
            turnNanos = room.beginTurn();
        }
        if (late.getAsBoolean()) {
            throw QueryException.timeout("query timed out in expression evaluation");
        }
    }

    /** Waits for {@code done} while other queries have the processor; throws as {@link #checkTime} does. */
    public void await(CountDownLatch done) {
        if (isRunning) {
            room.endTurn();
        }
        try {
            while (!done.await(QueryRoom.LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
                if (late.getAsBoolean()) {
                    throw QueryException.timeout("query timed out in the outside store");
                }
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw QueryException.timeout("the node is stopping");
        } finally {
            if (isRunning) {
                turnNanos = room.beginTurn();
            }
        }
    }

    /** Returns all memory but {@code bytes}, those of an answer on its way. */
    public void keepOnly(long bytes) {
        long kept = Math.min(bytes, reservedBytes);
        room.release(pool, reservedBytes - kept);
        reservedBytes = kept;
        otherBytes = kept;
        sampleBytes = 0;
        columnBytes = 0;
    }

    @Override
    public void close() {
        keepOnly(0);
    }
}
