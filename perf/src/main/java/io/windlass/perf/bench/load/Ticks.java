package io.windlass.perf.bench.load;

import io.netty.util.concurrent.ScheduledFuture;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * A sub-millisecond timer for open-loop load; Vert.x timers count in milliseconds. The event loop
 * wakes itself, because a separate thread would first wait for a processor and delay every request.
 */
final class Ticks {
    private static final long STEP_NANOS = 200_000;
    private static final long LOOK_NANOS = 10_000_000;

    private Ticks() {}

    /** Runs {@code task} on {@code loop} every 200 µs until {@code isOver} holds; blocks. */
    static void every(Runnable task, BooleanSupplier isOver) {
        ContextInternal context = (ContextInternal) Generator.LOOP;
        ScheduledFuture<?> ticks = context.nettyEventLoop()
                .scheduleWithFixedDelay(() -> context.dispatch(task), 0, STEP_NANOS, TimeUnit.NANOSECONDS);
        while (!isOver.getAsBoolean()) {
            LockSupport.parkNanos(LOOK_NANOS);
        }
        ticks.cancel(false);
    }
}
