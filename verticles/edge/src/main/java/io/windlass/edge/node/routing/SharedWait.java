package io.windlass.edge.node.routing;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Ends the waits of questions in several partitions together. Any thread. */
final class SharedWait {
    private final Set<Runnable> waiting = ConcurrentHashMap.newKeySet();
    private volatile boolean hasEnded;

    void end() {
        hasEnded = true;
        for (Runnable onEnd : Set.copyOf(waiting)) {
            if (waiting.remove(onEnd)) {
                onEnd.run();
            }
        }
    }

    boolean hasEnded() {
        return hasEnded;
    }

    /** Runs {@code onEnd} at the end, on any thread; the result cancels that. */
    Runnable await(Runnable onEnd) {
        waiting.add(onEnd);
        if (hasEnded) {
            end();
        }
        return () -> waiting.remove(onEnd);
    }
}
