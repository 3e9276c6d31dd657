package io.windlass.edge.overload;

import io.vertx.core.Future;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Bounds the tasks that one source has under way, since the queue of a worker pool has no bound. Any thread. */
public final class TaskLimit {
    private final Semaphore room;

    public TaskLimit(int tasksMax) {
        this.room = new Semaphore(tasksMax);
    }

    /** The limit for the task of a timer: one runs, and the next one waits. */
    public static TaskLimit ofTimer() {
        return new TaskLimit(2);
    }

    /** Starts a task and counts it until it ends; empty if too many are under way. */
    public <T> Optional<Future<T>> tryStart(Supplier<Future<T>> task) {
        if (!room.tryAcquire()) {
            return Optional.empty();
        }
        return Optional.of(Future.succeededFuture().compose(now -> task.get()).andThen(ended -> room.release()));
    }
}
