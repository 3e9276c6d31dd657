package io.windlass.edge.stream;

import io.windlass.edge.listener.InternalErrors;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.query.EventFilter;
import io.windlass.kernel.query.PushedEvent;
import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Fills one stream of everything from the files, in short steps on a pool of threads. It gives the cut back when the
 * ring has the rest, and at the end of an export, a split, a gap or a failure.
 */
final class LaggingStream<S> implements PushedStream.Driver, PushedEvent.Audience {
    /** Each slice may wait for a turn of the partitions' loops, so a short one would leave the thread idle. */
    private static final int SLICE_EVENTS = 4_096;

    /** The memory for the decoded events of a slice. */
    static final long SLICE_BYTES = 512L * SLICE_EVENTS;

    /** The memory for the frames of one partition. */
    static final long FRAMES_BYTES = 512 << 10;

    private final EventFilter<S> filter;
    private final EventSlice<S> slice;
    private final Executor pool;
    private final Predicate<StreamCut> isInRing;
    private final Runnable onEnd;
    private final RenderedRows rendered = new RenderedRows();
    private final AtomicInteger wakeups = new AtomicInteger();
    private final long[] read;
    private PushedStream<S> stream;
    private int next;
    private boolean hasEnded;

    LaggingStream(
            EventFilter<S> filter,
            EventSlice<S> slice,
            int partitions,
            Executor pool,
            Predicate<StreamCut> isInRing,
            Runnable onEnd) {
        this.filter = filter;
        this.slice = slice;
        this.read = new long[partitions];
        this.pool = pool;
        this.isInRing = isInRing;
        this.onEnd = onEnd;
    }

    PushedStream<S> begin(StreamCut cut, PushedStream.Receiver receiver, MemoryPool buffers) {
        Arrays.setAll(read, cut::sequence);
        stream = new PushedStream<>(filter, cut, receiver, buffers, this);
        wake();
        return stream;
    }

    @Override
    public void wake() {
        if (wakeups.getAndIncrement() == 0) {
            pool.execute(this::run);
        }
    }

    @Override
    public void hurry() {
        wake();
    }

    private void run() {
        int seen = wakeups.get();
        try {
            step();
        } catch (RuntimeException | Error bug) {
            InternalErrors.HTTP.add(bug);
            stream.fallBack();
            wake();
        }
        if (wakeups.addAndGet(-seen) > 0) {
            pool.execute(this::run);
        }
    }

    private void step() {
        if (hasEnded) {
            return;
        }
        long[] none = new long[read.length];
        if (stream.beginRound(none) && next == slice.size()) {
            refill();
        }
        for (; next < slice.size() && stream.hasRoom(); next++) {
            rendered.clear();
            stream.offer(slice.event(next), slice.tail(next), rendered);
        }
        boolean goesOn = stream.hasRoom();
        long now = System.nanoTime();
        if (stream.endRound(next == slice.size() ? read : none, /* isCurrent= */ false, now)) {
            stream.takeTurn(now);
        }
        hasEnded = stream.finish();
        if (hasEnded) {
            onEnd.run();
        } else if (goesOn) {
            wake();
        }
    }

    private void refill() {
        long before = LongStream.of(read).sum();
        if (!isInRing.test(stream.cut())) {
            slice.read(read, SLICE_EVENTS);
            next = 0;
        }
        if (LongStream.of(read).sum() == before || !slice.complete(this)) {
            stream.fallBack();
        }
    }

    @Override
    public boolean follows(String subject) {
        return subject.equals(EventFilter.EVERYTHING);
    }

    @Override
    public boolean wantsBusinessEvents() {
        return filter.hasBusinessEvents();
    }

    @Override
    public boolean wantsLoggedEvents() {
        return filter.hasLoggedEvents();
    }

    @Override
    public boolean isPast() {
        return true;
    }
}
