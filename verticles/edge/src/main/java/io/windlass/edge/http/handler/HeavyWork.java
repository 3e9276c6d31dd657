package io.windlass.edge.http.handler;

import io.netty.channel.Channel;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.internal.ContextInternal;
import io.windlass.edge.access.Caller;
import io.windlass.edge.overload.Shed;
import io.windlass.edge.overload.WorkQueue;
import io.windlass.kernel.feature.Priority;
import java.time.Duration;
import java.util.concurrent.Callable;

/**
 * Moves work that would block an event loop (the JSON of large bodies) to a {@link WorkQueue}. All servers of a node
 * share the queue, which has one thread fewer than there are processors, but at least one. Tenants take turns.
 */
public final class HeavyWork {
    private static final String POOL = "windlass-batches";

    /** Up to this size, the hand-off to a worker costs more than the work. */
    private static final int LIGHT_BYTES = 16 << 10;

    /** The time within which a request is answered. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Vertx vertx;
    private final WorkQueue queue;
    private final WorkQueue others;

    /** The queues of a node: that of the wallet, and that of all other systems. */
    public record Queues(WorkQueue ledger, WorkQueue others) {
        static Queues create() {
            int threads = Math.max(1, Runtime.getRuntime().availableProcessors() - 1);
            return new Queues(
                    new WorkQueue(POOL, threads, PATIENCE, Shed.BODIES),
                    new WorkQueue(POOL + "-others", threads, PATIENCE, Shed.BODIES));
        }
    }

    public HeavyWork(Vertx vertx, Queues queues) {
        this.vertx = vertx;
        this.queue = queues.ledger();
        this.others = queues.others();
    }

    /** The workers for a feature. The wallet has its own, so that it waits for no other system. */
    public HeavyWork of(Priority priority) {
        return priority == Priority.LEDGER ? this : new HeavyWork(vertx, new Queues(others, others));
    }

    /** Whether work on this many bytes stays on the loop. */
    public static boolean isLight(int bytes) {
        return bytes <= LIGHT_BYTES;
    }

    /**
     * Like {@link #run}, for the first work on the body of {@code request}, which has had no effect yet. The body's
     * memory stays charged meanwhile.
     *
     * @param onShed runs instead of the work and of the future's handlers, if the client leaves or the wait is too long
     */
    public <T> Future<T> admit(HttpServerRequest request, int bytes, Callable<T> work, Runnable onShed) {
        return isLight(bytes) ? run(bytes, work) : admit(request, work, onShed);
    }

    /** The same for work that never runs on the loop. */
    public <T> Future<T> admit(HttpServerRequest request, Callable<T> work, Runnable onShed) {
        Runnable release = BodyReservation.retain(request);
        ContextInternal loop = (ContextInternal) vertx.getOrCreateContext();
        Promise<T> done = loop.promise();
        if (request instanceof KeyedRequest) {
            // Its key may be logged, and then awaits the answer.
            queue.proceed(task(loop, work, done));
        } else {
            Channel client = HttpGate.channel(request.connection());
            int tenant =
                    HttpGate.callerOf(request.connection()).map(Caller::tenant).orElse(0);
            queue.admit(client, tenant, task(loop, work, done), () -> {
                release.run();
                loop.dispatch(onShed);
            });
        }
        // The next step retains the body before this one lets it go.
        return done.future().andThen(ended -> loop.runOnContext(later -> release.run()));
    }

    /** Admits work for another node, which tells nobody when it leaves. */
    public <T> Future<T> admit(String node, Callable<T> work, Runnable onShed) {
        ContextInternal loop = (ContextInternal) vertx.getOrCreateContext();
        Promise<T> done = loop.promise();
        queue.admit(() -> false, node, task(loop, work, done), () -> loop.dispatch(onShed));
        return done.future();
    }

    /** Runs {@code work} inline if {@code bytes} is small, else on a worker; completes on the calling loop. */
    public <T> Future<T> run(int bytes, Callable<T> work) {
        if (!isLight(bytes)) {
            ContextInternal loop = (ContextInternal) vertx.getOrCreateContext();
            Promise<T> done = loop.promise();
            queue.proceed(task(loop, work, done));
            return done.future();
        }
        try {
            return Future.succeededFuture(work.call());
        } catch (Exception e) {
            return Future.failedFuture(e);
        }
    }

    /** The work runs in the context of its loop, where the answers to its calls then arrive. */
    private static <T> Runnable task(ContextInternal loop, Callable<T> work, Promise<T> done) {
        return () -> loop.dispatch(() -> {
            try {
                done.complete(work.call());
            } catch (Exception | Error trouble) {
                done.tryFail(trouble);
            }
        });
    }
}
