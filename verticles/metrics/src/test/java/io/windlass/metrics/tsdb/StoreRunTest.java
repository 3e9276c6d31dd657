package io.windlass.metrics.tsdb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.base.client.Await;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreRunTest {
    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    /** The rest of a node's stop runs on the context that has started the store. */
    @Test
    void aStopRightAfterTheStartLeavesTheBlockingWorkOfItsContextRunning(@TempDir Path directory) {
        StoreRun run = new StoreRun(vertx, new SampleStores(directory, 10_000, () -> 0), () -> true, () -> 0);
        Context context = vertx.getOrCreateContext();
        CompletableFuture<Void> earlierWork = new CompletableFuture<>();
        context.executeBlocking(earlierWork::join);
        CompletableFuture.runAsync(run::start, task -> context.runOnContext(now -> task.run()))
                .join();

        CompletableFuture.runAsync(() -> run.stop().await(), task -> new Thread(task).start())
                .join();
        Future<String> laterWork = context.executeBlocking(() -> "done");
        earlierWork.complete(null);

        Await.until(laterWork::isComplete);
        assertEquals("done", laterWork.result());
    }
}
