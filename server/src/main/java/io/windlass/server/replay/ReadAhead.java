package io.windlass.server.replay;

import io.windlass.kernel.partition.events.CommittedFrames;
import java.io.Closeable;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Reads the next block of a log on a thread of its own, while the caller applies the last one. */
final class ReadAhead implements Closeable {
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final CommittedFrames frames;
    private Future<Optional<CommittedFrames.Block>> coming;

    ReadAhead(CommittedFrames frames) {
        this.frames = frames;
        this.coming = thread.submit(frames::next);
    }

    /** The next block; empty after the last. A failed read counts only if its block is wanted. */
    Optional<CommittedFrames.Block> next() throws IOException {
        Optional<CommittedFrames.Block> block = Together.await(coming);
        coming = thread.submit(frames::next);
        return block;
    }

    /** The processor time that the reading thread has used. */
    long processorNanos() throws IOException {
        return Together.await(thread.submit(ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime));
    }

    @Override
    public void close() throws IOException {
        Future<?> closed = thread.submit(() -> {
            frames.close();
            return frames;
        });
        thread.shutdown();
        Together.await(closed);
    }
}
