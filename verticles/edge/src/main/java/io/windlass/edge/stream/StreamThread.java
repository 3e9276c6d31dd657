package io.windlass.edge.stream;

import io.windlass.edge.listener.InternalErrors;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Service;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.query.EventFilter;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;

/** Runs the {@link Fanout} of a feature while it has open streams. Any thread. */
public final class StreamThread<S> {
    /** Frames gather for this long, so that a busy partition wakes no thread and a socket gets few writes. */
    private static final long LINGER_NANOS = 8_000_000;

    private static final long RING_BYTES_MAX = 32 << 20;
    private static final long CACHE_BYTES_MAX = 16 << 20;

    private final Feature<S> feature;
    private final List<Service.Tail> tails;
    private final MemoryPool memory;
    private final MemoryPool buffers;
    private final long cacheBytes;
    private final Queue<PushedStream<S>> joining = new ConcurrentLinkedQueue<>();
    private volatile Optional<Thread> thread = Optional.empty();
    private volatile boolean hasNews;
    private volatile boolean isAsleep;
    private int open;

    StreamThread(Feature<S> feature, List<Service.Tail> tails, MemoryPool memory) {
        this.feature = feature;
        this.tails = tails;
        this.memory = memory;
        this.buffers = memory.share(memory.limit() / 8);
        this.cacheBytes = Math.min(CACHE_BYTES_MAX, memory.limit() / 16);
    }

    /** Counts a stream until {@link #close}. Call it before the first page, so that the frames after it are kept. */
    public synchronized void open(EventFilter<S> filter) {
        if (thread.isEmpty()) {
            Thread own = new Thread(() -> run(filter), "windlass-streams");
            own.setDaemon(true);
            own.start();
            thread = Optional.of(own);
            memory.acquire(cacheBytes);
            long ringBytes = Math.min(RING_BYTES_MAX, memory.limit() / 4) / tails.size();
            tails.forEach(tail -> tail.open(memory.share(ringBytes), this::wake));
        }
        open++;
    }

    public synchronized void close() {
        open--;
        wake();
    }

    /** Pushes the events after the cut of a page to an open stream; empty if some have to be read from the log. */
    public Optional<PushedStream<S>> join(EventFilter<S> filter, String cut, PushedStream.Receiver receiver) {
        long[] starts = tails.stream().mapToLong(Service.Tail::start).toArray();
        Optional<PushedStream<S>> stream = StreamCut.of(cut, tails)
                .filter(own -> own.reaches(starts))
                .map(own -> new PushedStream<>(filter, own, receiver, buffers, this));
        if (stream.isPresent()) {
            joining.add(stream.get());
            wake();
        }
        return stream;
    }

    /** Asks for another round. */
    void wake() {
        hasNews = true;
        if (isAsleep) {
            hurry();
        }
    }

    /** Asks for a round without lingering. */
    void hurry() {
        hasNews = true;
        thread.ifPresent(LockSupport::unpark);
    }

    private void run(EventFilter<S> first) {
        Fanout<S> fanout = new Fanout<>(tails, new EventSlice<>(feature, tails, first.preparer(cacheBytes)));
        while (!endIfUnused(fanout)) {
            hasNews = false;
            if (!round(fanout)) {
                LockSupport.parkNanos(LINGER_NANOS);
                isAsleep = true;
                if (!hasNews && !fanout.hasWaitingWrites() && openCount() > 0) {
                    LockSupport.parkNanos(PushedStream.IDLE_NANOS);
                }
                isAsleep = false;
            }
        }
    }

    private boolean round(Fanout<S> fanout) {
        try {
            while (!joining.isEmpty()) {
                fanout.add(joining.remove());
            }
            return fanout.round(this::openCount);
        } catch (RuntimeException | Error bug) {
            InternalErrors.HTTP.add(bug);
            fanout.fallBack();
            wake();
            return false;
        }
    }

    private synchronized int openCount() {
        return open;
    }

    private synchronized boolean endIfUnused(Fanout<S> fanout) {
        if (open > 0 || !fanout.isEmpty() || !joining.isEmpty()) {
            return false;
        }
        tails.forEach(Service.Tail::close);
        memory.release(cacheBytes);
        thread = Optional.empty();
        return true;
    }

    boolean reads(List<Service.Tail> present) {
        return tails.equals(present);
    }
}
