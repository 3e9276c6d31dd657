package io.windlass.server.replica;

import io.netty.channel.EventLoopGroup;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.spi.VertxThreadFactory;
import io.vertx.core.spi.transport.Transport;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * Event loops outside the pool of Vert.x, for partitions whose steps can take seconds and would hold up money, and
 * for the peer network, whose heartbeats wait for no step. The threads start with their first task, and end with the
 * process.
 */
public final class SeparateLoops {
    private static final int IO_RATIO = 50;

    private final EventLoopGroup loops;

    public SeparateLoops(Vertx vertx, String name, int count) {
        loops = ((VertxInternal) vertx)
                .transport()
                .eventLoopGroup(Transport.IO_EVENT_LOOP_GROUP, count, work -> thread(name, work), IO_RATIO);
    }

    /** Wraps a verticle so that it runs on the next of these loops. */
    public Deployable host(Deployable verticle) {
        return new Deployable() {
            private ContextInternal own;

            @Override
            public Future<?> deploy(Context context) {
                own = ((ContextInternal) context)
                        .toBuilder().withEventLoop(loops.next()).build();
                return call(own, () -> verticle.deploy(own));
            }

            @Override
            public Future<?> undeploy(Context context) {
                return call(own, () -> verticle.undeploy(own));
            }
        };
    }

    private static Future<?> call(ContextInternal context, Callable<Future<?>> action) {
        return context.succeededFuture().compose(nothing -> {
            try {
                return action.call().mapEmpty();
            } catch (Exception e) {
                return Future.failedFuture(e);
            }
        });
    }

    private static Thread thread(String name, Runnable work) {
        Thread thread =
                VertxThreadFactory.INSTANCE.newVertxThread(work, name + "-eventloop", false, 0, TimeUnit.SECONDS);
        thread.setDaemon(true);
        return thread;
    }
}
