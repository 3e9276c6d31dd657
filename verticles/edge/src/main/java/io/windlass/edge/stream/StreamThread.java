package io.windlass.edge.stream;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.partition.Service;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.query.EventFilter;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.PushedEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Runs the {@link Fanout} of a feature while it has open streams, and begins each {@link LaggingStream}. Any thread.
 */
public final class StreamThread<S> implements PushedStream.Driver {
    /** Frames gather for this long, so that a busy partition wakes no thread and a socket gets few writes. */
    private static final long LINGER_NANOS = 8_000_000;

    private static final long RING_BYTES_MAX = 32 << 20;
    private static final long CACHE_BYTES_MAX = 16 << 20;

    private final Feature<S> feature;
    private final List<Service.Tail> tails;
    private final MemoryPool memory;
    private final MemoryPool buffers;
    private final long cacheBytes;
    private final MemoryPool catchUps;
    private final ThreadPoolExecutor readers;
    private volatile Function<LoggedEvents.Logged<S>, PushedEvent<S>> preparer;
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
        this.catchUps = memory.share(memory.limit() / 4);
        // The readers of files get a thread for each partition, and leave half of the processors to the writers.
        int threads = Math.max(1, Math.min(tails.size(), Runtime.getRuntime().availableProcessors() / 2));
        this.readers = new ThreadPoolExecutor(
                threads,
                threads,
                1,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new DefaultThreadFactory("windlass-catch-up", /* daemon= */ true));
        readers.allowCoreThreadTimeOut(true);
    }

    /** Counts a stream until {@link #close}. Call it before the first page, so that the frames after it are kept. */
    public synchronized void open(EventFilter<S> filter) {
        if (thread.isEmpty()) {
            preparer = filter.preparer(cacheBytes);
            Thread own = new Thread(this::run, "windlass-streams");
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

        Optional<PushedStream<S>> stream = StreamCut.of(cut, tails)
                .filter(own -> own.reaches(starts()))
                .map(own -> new PushedStream<>(filter, own, receiver, buffers, this));
        if (stream.isPresent()) {
            joining.add(stream.get());
            wake();
        }
        return stream;
    }

    private long[] starts() {
        return tails.stream().mapToLong(Service.Tail::start).toArray();
    }

    /**
     * Pushes the events after {@code cut} from the files to an open stream, up to the cut {@code end} or else the ring.
     * Empty if pages have to do that: for one subject, for a cut that lies inside an event, or for lack of memory.
     */
    public Optional<PushedStream<S>> catchUp(
            EventFilter<S> filter, String cut, Optional<String> end, PushedStream.Receiver receiver) {
        int generation = Lineage.generation(StreamCut.parse(cut).firstKey());
        int present = Lineage.generation(tails.get(0).partition());
        Map<Integer, Long> ends = end.<Map<Integer, Long>>map(StreamCut::parse).orElse(Map.of());
        List<Service.Frames> files = new ArrayList<>();
        for (Service.Tail tail : tails) {
            int writer = Lineage.in(generation, tail.partition());
            if (Lineage.in(present, writer) == tail.partition()) {
                files.add(tail.fromFiles(writer, ends.getOrDefault(writer, Long.MAX_VALUE)));
            }
        }
        long bytes = LaggingStream.SLICE_BYTES + files.size() * LaggingStream.FRAMES_BYTES;
        Optional<StreamCut> start = StreamCut.of(cut, files);
        if (!filter.subject().equals(EventFilter.EVERYTHING)
                || generation > present
                || start.isEmpty()
                || !catchUps.tryAcquire(bytes)) {
            return Optional.empty();
        }
        Predicate<StreamCut> isInRing = reached -> end.isEmpty() && generation == present && reached.reaches(starts());
        EventSlice<S> slice = new EventSlice<>(feature, files, filter::reads, preparer);
        return Optional.of(
                new LaggingStream<>(filter, slice, files.size(), readers, isInRing, () -> catchUps.release(bytes))
                        .begin(start.get(), receiver, buffers));
    }

    /** The logged events after a cut. */
    public long lag(String cut) {
        Map<Integer, Long> reached = StreamCut.parse(cut);
        return tails.stream()
                .mapToLong(tail -> Math.max(
                        0,
                        tail.newest()
                                - reached.entrySet().stream()
                                        .filter(one -> Lineage.descends(tail.partition(), one.getKey()))
                                        .mapToLong(Map.Entry::getValue)
                                        .max()
                                        .orElse(0)))
                .sum();
    }

    @Override
    public void wake() {
        hasNews = true;
        if (isAsleep) {
            hurry();
        }
    }

    @Override
    public void hurry() {
        hasNews = true;
        thread.ifPresent(LockSupport::unpark);
    }

    private void run() {
        Fanout<S> fanout = new Fanout<>(tails, new EventSlice<>(feature, tails, type -> true, preparer));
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
