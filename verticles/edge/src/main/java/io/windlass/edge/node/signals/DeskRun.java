package io.windlass.edge.node.signals;

import io.vertx.core.internal.ContextInternal;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.SignalFeature;
import io.windlass.kernel.signal.DeskAddress;
import io.windlass.kernel.signal.DeskLines;
import io.windlass.kernel.signal.OpenDesk;
import io.windlass.kernel.signal.SignalBatch;
import io.windlass.kernel.signal.SignalDesk;
import io.windlass.kernel.signal.Signals;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Runs a feature's {@link SignalDesk}, which serves the live clients of one event loop. */
public final class DeskRun implements OpenDesk {
    private static final long TURN_MILLIS = 50;

    /** The queue limit; further signals are dropped and resent once there is capacity. */
    private static final long WAITING_BYTES_MAX = 64L << 20;

    private static final int BATCH_BYTES = 100;

    /**
     * The minimum interval between flushes to clients. A socket write costs several times as much
     * as a message, so the messages of one interval share a write.
     */
    private static final long ROUND_MILLIS = 10;

    private final Feature<?> feature;
    private final SignalRoutes routes;
    private final DeskAddress address;

    /** The partitions that the lines lead to. */
    private List<PartitionVerticle> partitions;

    private final ContextInternal loop;
    private final DeskLines lines;
    private final AtomicLong waitingBytes = new AtomicLong();
    private boolean isFlushScheduled;
    private boolean isRoundWanted;

    /** Whether a round is scheduled or under way. */
    private boolean isRoundPlanned;

    private long roundNanos = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(ROUND_MILLIS);

    /** Creates a desk bound to the calling event loop. */
    DeskRun(DeskAddress address, Feature<?> feature, SignalRoutes routes) {
        this.address = address;
        this.partitions = routes.partitions(feature);
        this.feature = feature;
        this.routes = routes;
        this.loop = ContextInternal.current().unwrap();
        Signals<?> signals = ((SignalFeature<?>) feature).signals();
        this.lines = new DeskLines(
                partitions.size(),
                1,
                this::send,
                out -> signals.desk(partitions.size(), () -> routes.wholeFrom(feature), out));
        loop.owner().setPeriodic(TURN_MILLIS, turn -> {
            attempt(this::turn);
            wake();
        });
    }

    /** Whether this desk serves the feature {@code other} on the calling event loop. */
    boolean serves(Feature<?> other) {
        return feature.name().equals(other.name()) && loop.nettyEventLoop().inEventLoop();
    }

    @Override
    public SignalDesk desk() {
        return lines.desk();
    }

    @Override
    public long nowNanos() {
        return routes.clock().epochNanos();
    }

    @Override
    public void wake() {
        if (!isFlushScheduled) {
            isFlushScheduled = true;
            loop.nettyEventLoop().execute(this::flush);
        }
    }

    /** Queues a batch from a view, or drops it if the queue is full. Any thread. */
    void take(int place, SignalBatch batch) {
        int bytes = batch.signals().length + BATCH_BYTES;
        if (waitingBytes.get() < WAITING_BYTES_MAX) {
            waitingBytes.addAndGet(bytes);
            loop.nettyEventLoop().execute(() -> {
                waitingBytes.addAndGet(-bytes);
                SignalRoutes.index(place, partitions)
                        .ifPresent(index -> attempt(() -> lines.take(index, batch, nowNanos())));
                wake();
            });
        } else {
            LiveMeters.LOST.increment();
        }
    }

    private void turn() {
        List<PartitionVerticle> now = routes.partitions(feature);
        if (now.size() > partitions.size()) {
            partitions = now;
            lines.split(now.size(), nowNanos());
        }
        lines.turn(nowNanos());
    }

    private void send(int index, SignalBatch batch) {
        routes.toView(feature, partitions, index, address, batch);
    }

    private void flush() {
        isFlushScheduled = false;
        attempt(() -> lines.send(nowNanos()));
        isRoundWanted = true;
        planRound();
    }

    private void planRound() {
        if (isRoundPlanned || !isRoundWanted) {
            return;
        }
        isRoundPlanned = true;
        long dueNanos = roundNanos + TimeUnit.MILLISECONDS.toNanos(ROUND_MILLIS);
        schedule(this::beginRound, dueNanos - System.nanoTime());
    }

    private void beginRound() {
        isRoundWanted = false;
        roundNanos = System.nanoTime();
        continueRound();
    }

    private void continueRound() {
        isRoundPlanned = false;
        attempt(() -> isRoundPlanned = lines.flush(nowNanos()));
        if (isRoundPlanned) {
            schedule(this::continueRound, 0);
        } else {
            planRound();
        }
    }

    /** The event loop reads its sockets before a scheduled task, even if the delay is 0. */
    private void schedule(Runnable task, long delayNanos) {
        var _ = loop.nettyEventLoop().schedule(() -> loop.dispatch(task), delayNanos, TimeUnit.NANOSECONDS);
    }

    private static void attempt(Runnable part) {
        try {
            part.run();
        } catch (RuntimeException | Error exception) {
            InternalErrors.ROUTING.add(exception);
        }
    }
}
