package io.windlass.kernel.ports;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The calls to other nodes that wait for their answers. Each ends exactly once: with its answer, or with nothing.
 * Any thread; a callback runs on the thread that ends its call.
 *
 * @param <K> matches an answer to its call: a {@link #nextNumber number}, or the cursor or the node of a catch-up
 * @param <A> the answer
 */
public final class PendingCalls<K, A> {
    private final Map<K, Call<A>> waiting = new ConcurrentHashMap<>();
    private final LongSupplier clock;
    private final AtomicLong lastNumber;

    private record Call<A>(long deadlineNanos, Consumer<Optional<A>> onAnswer) {}

    /** Measures timeouts by {@code clock}, in nanoseconds. */
    public PendingCalls(LongSupplier clock) {
        this.clock = clock;
        this.lastNumber = new AtomicLong(clock.getAsLong());
    }

    /** Numbers begin at the clock, so that a late answer to an earlier connection or process matches no call. */
    public long nextNumber() {
        return lastNumber.incrementAndGet();
    }

    /** Registers a call, before its request is sent. No pending call may have the same key. */
    public void add(K key, Duration timeout, Consumer<Optional<A>> onAnswer) {
        waiting.put(key, new Call<>(clock.getAsLong() + timeout.toNanos(), onAnswer));
    }

    public boolean contains(K key) {
        return waiting.containsKey(key);
    }

    public int size() {
        return waiting.size();
    }

    /** Ends a call, if it is still pending. */
    public void end(K key, Optional<A> answer) {
        Call<A> call = waiting.remove(key);
        if (call != null) {
            call.onAnswer.accept(answer);
        }
    }

    /** Fails the calls that have timed out. The owner calls it periodically. */
    public void expire() {
        long nowNanos = clock.getAsLong();
        waiting.forEach((key, call) -> {
            if (nowNanos - call.deadlineNanos >= 0) {
                end(key, Optional.empty());
            }
        });
    }

    public void failAll() {
        waiting.keySet().forEach(key -> end(key, Optional.empty()));
    }
}
