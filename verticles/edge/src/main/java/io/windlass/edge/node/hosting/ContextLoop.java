package io.windlass.edge.node.hosting;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.windlass.kernel.ports.Loop;
import java.util.concurrent.TimeUnit;

/** A Vert.x context as a loop. */
public final class ContextLoop implements Loop {
    private final Context context;

    /** The loop of a context. */
    public ContextLoop(Context context) {
        this.context = context;
    }

    @Override
    public void execute(Runnable task) {
        context.runOnContext(nothing -> task.run());
    }

    @Override
    public void schedule(Runnable task, long delayNanos) {
        long millis = Math.max(1, TimeUnit.NANOSECONDS.toMillis(delayNanos));
        if (context.equals(Vertx.currentContext())) {
            context.owner().setTimer(millis, timer -> task.run());
        } else {
            context.runOnContext(nothing -> schedule(task, delayNanos));
        }
    }

    /** Netty polls before it runs a scheduled task. */
    @Override
    public void afterInput(Runnable task) {
        ContextInternal own = (ContextInternal) context;
        var _ = own.nettyEventLoop().schedule(() -> own.dispatch(task), 0, TimeUnit.NANOSECONDS);
    }
}
