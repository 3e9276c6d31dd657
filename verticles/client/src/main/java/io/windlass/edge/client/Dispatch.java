package io.windlass.edge.client;

import io.vertx.core.Vertx;
import io.windlass.edge.client.ClientException.Kind;
import java.util.ArrayDeque;
import java.util.concurrent.ThreadLocalRandom;

/** The send queue of requests that need a frame of their own. */
final class Dispatch {
    private final Vertx vertx;
    private final Waiting waiting;
    private final Runnable onReady;
    private final ArrayDeque<Task> queue = new ArrayDeque<>();

    /** {@code onReady} is called when there is something to send. */
    Dispatch(Vertx vertx, Waiting waiting, Runnable onReady) {
        this.vertx = vertx;
        this.waiting = waiting;
        this.onReady = onReady;
    }

    /** Queues {@code task}, or fails it if too many requests are pending. */
    void add(Task task) {
        if (waiting.add(task)) {
            queue.add(task);
            onReady.run();
        } else {
            task.fail(new ClientException(Kind.FULL, "too many pending requests"));
        }
    }

    /** Requeues {@code task} at the front. */
    void again(Task task) {
        queue.addFirst(task);
        onReady.run();
    }

    /**
     * The pause after {@code failed} attempts: it doubles from 10 ms to a second, and half of it is random. The
     * client's jar runs without the kernel, which has {@code Backoff}.
     */
    static long pauseMillis(int failed) {
        long half = Math.min(500, 5L << Math.max(0, Math.min(failed - 1, 10)));
        return half + ThreadLocalRandom.current().nextLong(half + 1);
    }

    /** Requeues {@code task} after the backoff for {@code failed} attempts. */
    void later(Task task, int failed) {
        vertx.setTimer(pauseMillis(failed), timer -> again(task));
    }

    /** Marks {@code task} as answered; false if it has already ended. */
    boolean settle(Task task) {
        return waiting.remove(task);
    }

    /** Sends as many tasks as the credit allows; true if the queue is then empty. */
    boolean flush(Link link) {
        while (!queue.isEmpty()) {
            Task next = queue.element();
            boolean isTooMuch = next.cost() > link.itemsMax();
            if (next.isOpen() && !isTooMuch && next.cost() > link.room()) {
                return false;
            }
            queue.remove();
            if (!next.isOpen()) {
                continue;
            }
            if (isTooMuch) {
                waiting.remove(next);
                next.end("the node accepts at most " + link.itemsMax() + " items in a frame");
            } else {
                next.sendOn(link);
            }
        }
        return true;
    }
}
