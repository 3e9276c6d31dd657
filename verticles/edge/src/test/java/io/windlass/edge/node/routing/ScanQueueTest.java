package io.windlass.edge.node.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.Vertx;
import io.windlass.base.client.Await;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.partition.Reply;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ScanQueueTest {
    private static final Reply DONE = Reply.of(Answer.done());

    private final Vertx vertx = Vertx.vertx();
    private final ReplyMailboxes callers = new ReplyMailboxes();
    private final ScanQueue queue = new ScanQueue(callers);
    private final List<ReplyWay<Reply>> running = new CopyOnWriteArrayList<>();
    private final Map<String, Reply> replies = new ConcurrentHashMap<>();

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    @Test
    void aScanWaitsForRunningOnesAndNeverBeginsIfItsClientLeavesMeanwhile() {
        for (int i = 0; i < ScanQueue.AT_ONCE; i++) {
            scan("early" + i, () -> false);
        }
        Await.until(() -> running.size() == ScanQueue.AT_ONCE);
        AtomicBoolean hasLeft = new AtomicBoolean();
        scan("impatient", hasLeft::get);
        scan("patient", () -> false);

        hasLeft.set(true);
        running.get(0).accept(DONE);
        Await.until(() -> running.size() > ScanQueue.AT_ONCE && replies.containsKey("impatient"));
        running.forEach(scan -> scan.accept(DONE));

        Await.until(() -> replies.size() == ScanQueue.AT_ONCE + 2);
        assertEquals(NodeReplies.FULL, replies.get("impatient").answer());
        assertEquals(DONE, replies.get("patient"));
        assertEquals(ScanQueue.AT_ONCE + 1, running.size());
    }

    private void scan(String name, BooleanSupplier hasLeft) {
        vertx.<Void>executeBlocking(() -> {
                    queue.admit(0, hasLeft, callers.home(reply -> replies.put(name, reply)), running::add);
                    return null;
                })
                .await();
    }
}
