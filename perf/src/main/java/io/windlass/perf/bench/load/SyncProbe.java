package io.windlass.perf.bench.load;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/**
 * Measures how long the disk takes to write and sync 4 KiB of a preallocated file, in an otherwise
 * idle directory.
 */
public final class SyncProbe {
    private static final int BLOCK = 4_096;
    private static final int BLOCKS = 2_000;
    private static final int PACED_PER_SECOND = 1_000;
    private static final long NANOS_MAX = 60_000_000_000L;

    private SyncProbe() {}

    /** Times back-to-back syncs, in nanoseconds. */
    public static Histogram measure(Path directory) {
        return measure(directory, BLOCKS, RequestRate.MAX);
    }

    /**
     * Times syncs scheduled at 1,000 per second, in nanoseconds from the scheduled time. A disk
     * stall thus delays every sync that falls due during it, as it does for a fixed-rate load.
     */
    public static Histogram measurePaced(Path directory, int seconds) {
        return measure(directory, (long) seconds * PACED_PER_SECOND, new RequestRate(PACED_PER_SECOND));
    }

    private static Histogram measure(Path directory, long syncs, RequestRate pace) {
        Histogram times = new Histogram(NANOS_MAX, 3);
        ByteBuffer block = ByteBuffer.allocateDirect(BLOCK);
        Path path = directory.resolve("sync-probe");
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(BLOCK * BLOCKS));
            file.force(true);
            long begin = System.nanoTime();
            for (long i = 0; i < syncs; i++) {
                long due = pace.isOpen() ? begin + pace.dueNanos(i) : System.nanoTime();
                while (System.nanoTime() < due) {
                    LockSupport.parkNanos(due - System.nanoTime());
                }
                file.write(block.clear(), i % BLOCKS * BLOCK);
                file.force(false);
                times.recordValue(System.nanoTime() - due);
            }
            Files.delete(path);
        } catch (IOException e) {
            throw new BenchException("cannot measure the disk at " + directory, e);
        }
        return times;
    }
}
