package io.windlass.edge.node.hosting;

import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.windlass.kernel.ports.Loop;
import java.util.Optional;

/** A single-threaded worker verticle, whose tasks may block on the disk and still run in order. */
public final class LoopVerticle extends VerticleBase {
    private final Pinning pinning;
    private Optional<WorkerLoop> loop = Optional.empty();

    /** Creates a worker whose thread {@code pinning} may bind to a processor. */
    public LoopVerticle(Pinning pinning) {
        super();
        this.pinning = pinning;
    }

    /** The options of a worker with a thread of its own. */
    public static DeploymentOptions oneThread(String name) {
        return new DeploymentOptions()
                .setThreadingModel(ThreadingModel.WORKER)
                .setWorkerPoolName(name)
                .setWorkerPoolSize(1);
    }

    @Override
    public Future<?> start() {
        pinning.bind();
        loop = Optional.of(new WorkerLoop(context));
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        loop.ifPresent(WorkerLoop::stop);
        return Future.succeededFuture();
    }

    /** Its thread, once it is deployed. */
    public Loop loop() {
        return loop.orElseThrow();
    }
}
