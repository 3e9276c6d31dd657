package io.windlass.edge.kafkawire;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The requests of one connection. They are served one at a time, as Kafka does: a later batch
 * cannot overtake one that waits for a new leader, and a client holds the memory of one fetch only.
 * Consecutive {@code Produce} requests are served together and share a sync. Used on the
 * connection's event loop.
 */
final class CallQueue {
    private static final int CALLS_MAX = 1_024;
    private static final int BYTES_MAX = 2 << 20;

    /** Requests that are served together are answered together, so the first must not wait for too many. */
    private static final int TOGETHER_MAX = 64;

    private final Consumer<List<WireCall>> server;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private int bytes;
    private int unchargedBytes;
    private int running;
    private boolean isServing;

    private record Waiting(WireCall call, int bytes, int unchargedBytes) {
        boolean isProduce() {
            return call.key() == ApiKeys.PRODUCE;
        }
    }

    CallQueue(Consumer<List<WireCall>> server) {
        this.server = server;
    }

    /** {@code charged} of the bytes were reserved while the request arrived. */
    void add(WireCall call, int size, int charged) {
        waiting.add(new Waiting(call, size, size - charged));
        bytes += size;
        unchargedBytes += size - charged;
    }

    /** The bytes of the waiting requests that have no reservation. */
    int unchargedBytes() {
        return unchargedBytes;
    }

    /** Records that one of the running calls has been answered. */
    void answered() {
        running--;
    }

    boolean isIdle() {
        return running == 0 && waiting.isEmpty();
    }

    /** Whether the connection has to stop reading. */
    boolean isFull() {
        return waiting.size() >= CALLS_MAX || bytes >= BYTES_MAX;
    }

    /** Serves the next calls, while none is running and {@code hasRoom} for their answers. */
    void serve(BooleanSupplier hasRoom) {
        if (isServing) {
            return;
        }
        isServing = true;
        try {
            while (running == 0 && !waiting.isEmpty() && hasRoom.getAsBoolean()) {
                List<WireCall> calls = next();
                running = calls.size();
                server.accept(calls);
            }
        } finally {
            isServing = false;
        }
    }

    private List<WireCall> next() {
        List<WireCall> calls = new ArrayList<>();
        Waiting last;
        do {
            last = waiting.remove();
            bytes -= last.bytes;
            unchargedBytes -= last.unchargedBytes;
            calls.add(last.call);
        } while (last.isProduce()
                && !waiting.isEmpty()
                && waiting.element().isProduce()
                && calls.size() < TOGETHER_MAX);
        return calls;
    }
}
