package io.windlass.edge.overload;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.ScheduledFuture;
import io.vertx.core.internal.ContextInternal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the costly work of clients on a few threads. New work is admitted: it waits for a limited time, in turns with
 * that of other owners, and is dropped when its client leaves. Work that has begun goes first, and is never dropped.
 *
 * <p>The oldest work of a standing queue ends just after its client has given up. So while work is being shed, the
 * newest goes first (adaptive LIFO; B. Maurer, Fail at Scale, ACM Queue 13(8)).
 */
public final class WorkQueue {
    static final int WAITING_MAX = 2_048;

    /** A long upload has steps without end, so new work gets a turn after this many. */
    static final int BEGUN_IN_ROW_MAX = 16;

    private static final Logger LOG = LoggerFactory.getLogger(WorkQueue.class);
    private static final long NEWEST_FIRST_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Executor threads;
    private final Duration patience;
    private final Shed kind;
    private final LongSupplier clock;
    private final FairQueue<Waiting> admitted = new FairQueue<>(WAITING_MAX);

    /** Has one step of each connection, and work whose body stays charged. */
    private final Queue<Runnable> begun = new ArrayDeque<>();

    private int idleThreads;
    private int begunInRow;
    private long newestFirstUntilNanos;

    /**
     * Creates a queue whose threads end while it is idle.
     *
     * @param patience the longest wait of new work
     * @param kind counts what is shed
     */
    public WorkQueue(String name, int threadCount, Duration patience, Shed kind) {
        this(
                Executors.newCachedThreadPool(new DefaultThreadFactory(name, true)),
                threadCount,
                patience,
                kind,
                System::nanoTime);
    }

    WorkQueue(Executor threads, int threadCount, Duration patience, Shed kind, LongSupplier clock) {
        this.clock = clock;
        this.newestFirstUntilNanos = clock.getAsLong();
        this.threads = threads;
        this.idleThreads = threadCount;
        this.patience = patience;
        this.kind = kind;
    }

    /**
     * Runs either {@code work} on a thread of this queue, or {@code onShed} on the client's event loop. Called on that
     * loop.
     *
     * @param owner takes turns with the other owners
     */
    public void admit(Channel client, Object owner, Runnable work, Runnable onShed) {
        if (client.isActive()) {
            new Waiting(client.eventLoop(), Optional.of(client.closeFuture()), () -> false, owner, work, onShed)
                    .enter();
        } else {
            kind.addAbandoned();
            onShed.run();
        }
    }

    /** The same for work without a connection. It keeps its place until its turn, when {@code hasLeft} is asked. */
    public void admit(BooleanSupplier hasLeft, Object owner, Runnable work, Runnable onShed) {
        EventLoop loop = ContextInternal.current().nettyEventLoop();
        new Waiting(loop, Optional.empty(), hasLeft, owner, work, onShed).enter();
    }

    /** Runs a further step of work that has begun. Any thread. */
    public synchronized void proceed(Runnable work) {
        begun.add(work);
        wake();
    }

    private synchronized void add(Waiting work) {
        admitted.add(work.owner, work, isNewestFirst()).ifPresent(this::shed);
        wake();
    }

    private synchronized void withdraw(Waiting work) {
        if (admitted.remove(work.owner, work)) {
            shed(work);
        }
    }

    private synchronized void shed(Waiting work) {
        newestFirstUntilNanos = clock.getAsLong() + NEWEST_FIRST_NANOS;
        work.loop.execute(work::refuse);
    }

    private boolean isNewestFirst() {
        return clock.getAsLong() - newestFirstUntilNanos < 0;
    }

    private void wake() {
        if (idleThreads > 0) {
            idleThreads--;
            threads.execute(this::drain);
        }
    }

    private void drain() {
        for (Optional<? extends Runnable> work = next(); work.isPresent(); work = next()) {
            try {
                work.get().run();
            } catch (RuntimeException | Error bug) {
                LOG.error("a task has failed", bug);
            }
        }
    }

    private synchronized Optional<? extends Runnable> next() {
        if (begun.isEmpty() || begunInRow == BEGUN_IN_ROW_MAX) {
            begunInRow = 0;
            Optional<Waiting> fresh = admitted.take(isNewestFirst());
            if (fresh.isPresent()) {
                return fresh;
            }
        }
        if (begun.isEmpty()) {
            idleThreads++;
            return Optional.empty();
        }
        begunInRow++;
        return Optional.of(begun.remove());
    }

    /** New work, until it runs or is shed. */
    private final class Waiting implements Runnable, ChannelFutureListener {
        private final EventLoop loop;
        private final Optional<ChannelFuture> closed;
        private final BooleanSupplier hasLeft;
        private final Object owner;
        private final Runnable work;
        private final Runnable onShed;
        private final ScheduledFuture<?> deadline;

        Waiting(
                EventLoop loop,
                Optional<ChannelFuture> closed,
                BooleanSupplier hasLeft,
                Object owner,
                Runnable work,
                Runnable onShed) {
            this.loop = loop;
            this.closed = closed;
            this.hasLeft = hasLeft;
            this.owner = owner;
            this.work = work;
            this.onShed = onShed;
            this.deadline = loop.schedule(() -> withdraw(this), patience.toNanos(), TimeUnit.NANOSECONDS);
        }

        void enter() {
            closed.ifPresent(future -> {
                var _ = future.addListener(this);
            });
            add(this);
        }

        @Override
        public void operationComplete(ChannelFuture gone) {
            withdraw(this);
        }

        @Override
        public void run() {
            if (hasLeft.getAsBoolean()) {
                shed(this);
            } else {
                leave();
                work.run();
            }
        }

        void refuse() {
            leave();
            if (hasLeft.getAsBoolean() || closed.filter(ChannelFuture::isDone).isPresent()) {
                kind.addAbandoned();
            } else {
                kind.add();
            }
            onShed.run();
        }

        private void leave() {
            deadline.cancel(false);
            closed.ifPresent(future -> {
                var _ = future.removeListener(this);
            });
        }
    }
}
