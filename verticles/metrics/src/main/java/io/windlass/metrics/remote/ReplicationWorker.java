package io.windlass.metrics.remote;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.metrics.tsdb.SampleStores;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs {@link SampleReplication} on workers, with a bounded queue. */
public final class ReplicationWorker {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicationWorker.class);
    private static final long TURN_MILLIS = 1_000;
    private static final long WARN_MILLIS = 60_000;

    private final Vertx vertx;
    private final ClusterPeers nodes;
    private final SampleHolding holding;
    private final SampleStores stores;
    private final LongSupplier clock;
    private final WorkerExecutor workers;

    /** Messages beyond its limit are dropped; the gap is detected and requested later. */
    private final MemoryPool waiting;

    private final AtomicLong warnedAt = new AtomicLong();
    private final AtomicBoolean isTurning = new AtomicBoolean();
    private volatile boolean isStopped;

    /**
     * Prepares the replication without starting it.
     *
     * @param clock milliseconds since 1970
     */
    public ReplicationWorker(Vertx vertx, SampleHolding holding, SampleStores stores, LongSupplier clock) {
        this.vertx = vertx;
        this.holding = holding;
        this.nodes = holding.nodes();
        this.stores = stores;
        this.clock = clock;
        this.waiting = stores.room().newBuffers();
        this.workers = vertx.createSharedWorkerExecutor("samples-copies", 2);
    }

    /** Starts; call once the samples of earlier runs are readable and before new ones arrive. */
    public Future<Void> start() {
        if (nodes.others().isEmpty()) {
            holding.giveUp();
            return Future.succeededFuture();
        }
        ReplicaLink link = nodes.samples();
        return workers.executeBlocking(() -> {
                    SampleReplication copies = new SampleReplication(link, holding, stores, clock);
                    copies.begin();
                    return copies;
                })
                .onFailure(trouble -> holding.giveUp())
                .map(copies -> {
                    link.open((node, message) -> received(copies, node, message));
                    vertx.setPeriodic(0, TURN_MILLIS, timer -> turn(copies));
                    return null;
                });
    }

    private void turn(SampleReplication copies) {
        if (!isStopped && isTurning.compareAndSet(false, true)) {
            workers.executeBlocking(
                            () -> {
                                copies.turn();
                                return null;
                            },
                            false)
                    .onComplete(done -> isTurning.set(false));
        }
    }

    /** Called on the network's loop; the workers keep the order of the messages. */
    private void received(SampleReplication copies, String node, byte[] message) {
        if (isStopped || (waiting.used() > 0 && waiting.free() < message.length)) {
            return;
        }
        waiting.acquire(message.length);
        workers.executeBlocking(() -> {
                    copies.received(node, message);
                    return null;
                })
                .onFailure(trouble -> warn(node, trouble))
                .onComplete(done -> waiting.release(message.length));
    }

    /** A full disk refuses every message, and a line for each would fill it further. */
    private void warn(String node, Throwable trouble) {
        if (clock.getAsLong() - warnedAt.get() > WARN_MILLIS) {
            warnedAt.set(clock.getAsLong());
            LOG.warn("samples of node {} are not kept: {}", node, trouble.getMessage());
        }
    }

    /** Stops; later messages are dropped. */
    public Future<Void> stop() {
        isStopped = true;
        return workers.close();
    }
}
