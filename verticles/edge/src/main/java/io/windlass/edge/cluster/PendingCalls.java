package io.windlass.edge.cluster;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** The pending calls of one connection; each callback runs exactly once. Any thread. */
final class PendingCalls {
    private final int callsMax;
    private final long timeoutNanos;
    private final Map<Long, Call> waiting = new ConcurrentHashMap<>();

    /** Begins at random, so that a late answer to an earlier connection matches no call. */
    private final AtomicLong last = new AtomicLong(ThreadLocalRandom.current().nextLong());

    private record Call(long sinceNanos, Consumer<Optional<byte[]>> onAnswer) {}

    /** Takes the call limit and the timeout from {@code bounds}. */
    PendingCalls(PeerBounds bounds) {
        this.callsMax = bounds.callsMax();
        this.timeoutNanos = bounds.answer().toNanos();
    }

    /** Whether the limit of pending calls is reached. */
    boolean isFull() {
        return waiting.size() >= callsMax;
    }

    /** Registers a call and returns its correlation number. */
    long add(Consumer<Optional<byte[]>> onAnswer, long nowNanos) {
        long number = last.incrementAndGet();
        waiting.put(number, new Call(nowNanos, onAnswer));
        return number;
    }

    /** Completes the call {@code number}, if it is still pending. */
    void answer(long number, Optional<byte[]> answer) {
        Call call = waiting.remove(number);
        if (call != null) {
            call.onAnswer.accept(answer);
        }
    }

    /** Completes timed-out calls with an empty answer. */
    void expire(long nowNanos) {
        waiting.forEach((number, call) -> {
            if (nowNanos - call.sinceNanos > timeoutNanos) {
                answer(number, Optional.empty());
            }
        });
    }

    /** Completes all pending calls with an empty answer. */
    void end() {
        waiting.keySet().forEach(number -> answer(number, Optional.empty()));
    }
}
