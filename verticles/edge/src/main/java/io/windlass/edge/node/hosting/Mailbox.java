package io.windlass.edge.node.hosting;

import io.windlass.edge.listener.InternalErrors;
import io.windlass.kernel.ports.Loop;
import io.windlass.kernel.ports.SmallRequestReserve;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * A bounded queue that any thread writes and one loop drains in batches. The bound is in bytes:
 * each message has a weight of at least its own size. An exception from one message does not affect
 * the others.
 *
 * @param <T> the message type
 */
public final class Mailbox<T> {
    /** The time slice after which draining yields to the loop's other tasks. */
    private static final long TURN_NANOS = 5_000_000;

    private final Loop loop;
    private final long bytesMax;
    private final SmallRequestReserve reserve;
    private final ToIntFunction<T> weight;
    private final Consumer<T> receiver;
    private final Runnable afterBatch;
    private final ConcurrentLinkedQueue<T> queue = new ConcurrentLinkedQueue<>();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicBoolean awake = new AtomicBoolean();

    public Mailbox(Loop loop, long bytesMax, ToIntFunction<T> weight, Consumer<T> receiver, Runnable afterBatch) {
        this.loop = loop;
        this.bytesMax = bytesMax;
        this.reserve = SmallRequestReserve.ofBytes(bytesMax);
        this.weight = weight;
        this.receiver = receiver;
        this.afterBatch = afterBatch;
    }

    /**
     * Queues a message; false if full. Concurrent senders may exceed the limit by one message each.
     */
    boolean offer(T message) {
        if (!reserve.admits(weight.applyAsInt(message), bytes.get() >= bytesMax)) {
            return false;
        }
        put(message);
        return true;
    }

    /** Queues a message in the share for urgent ones; false if that is full too. */
    boolean offerUrgent(T message) {
        boolean hasRoom = reserve.admitsUrgent(weight.applyAsInt(message), bytes.get());
        if (hasRoom) {
            put(message);
        }
        return hasRoom;
    }

    /** Queues a message regardless of the limit, such as the reply to an admitted request. */
    public void put(T message) {
        bytes.addAndGet(weight.applyAsInt(message));
        queue.add(message);
        wake();
    }

    private void wake() {
        if (awake.compareAndSet(false, true)) {
            loop.execute(this::drain);
        }
    }

    /** Runs {@code task} on the loop after {@code delayNanos}. */
    public void later(Runnable task, long delayNanos) {
        loop.schedule(task, delayNanos);
    }

    private void drain() {
        awake.set(false);
        long since = System.nanoTime();
        long taken = 0;
        T message = queue.poll();
        while (message != null) {
            taken += weight.applyAsInt(message);
            hand(message);
            boolean rests = System.nanoTime() - since > TURN_NANOS;
            message = rests ? null : queue.poll();
        }
        bytes.addAndGet(-taken);
        afterBatch.run();
        if (!queue.isEmpty()) {
            wake();
        }
    }

    private void hand(T message) {
        try {
            receiver.accept(message);
        } catch (RuntimeException | Error exception) {
            InternalErrors.ROUTING.add(exception);
        }
    }
}
