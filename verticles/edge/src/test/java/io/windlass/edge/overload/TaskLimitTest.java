package io.windlass.edge.overload;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import org.junit.jupiter.api.Test;

class TaskLimitTest {
    @Test
    void aTimerSkipsItsTaskWhileOneRunsAndOneWaits() {
        TaskLimit limit = TaskLimit.ofTimer();
        Promise<Void> running = Promise.promise();
        assertTrue(limit.tryStart(running::future).isPresent());
        assertTrue(limit.tryStart(Promise.promise()::future).isPresent());

        assertTrue(limit.tryStart(Future::succeededFuture).isEmpty());

        running.complete();
        assertTrue(limit.tryStart(Future::succeededFuture).isPresent());
    }

    @Test
    void aTaskThatThrowsFailsAndFreesItsPlace() {
        TaskLimit limit = new TaskLimit(1);

        Future<Object> broken = limit.tryStart(() -> {
                    throw new IllegalStateException("the pool is closed");
                })
                .orElseThrow();

        assertTrue(broken.failed());
        assertTrue(limit.tryStart(Future::succeededFuture).isPresent());
    }
}
