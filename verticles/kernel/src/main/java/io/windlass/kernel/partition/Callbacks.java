package io.windlass.kernel.partition;

import io.windlass.kernel.partition.node.PartitionObserver;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * Isolates the callbacks of requests: an exception in one is reported to the observer and does not
 * affect the others.
 */
record Callbacks(PartitionObserver observer) {
    /** Wraps {@code callback} so that it never throws. */
    <T> Consumer<T> safe(Consumer<T> callback) {
        return value -> run(() -> callback.accept(value));
    }

    /** Wraps {@code onDone} so that it never throws. */
    Runnable safe(Runnable onDone) {
        return () -> run(onDone);
    }

    private void run(Runnable callback) {
        try {
            callback.run();
        } catch (RuntimeException | Error e) {
            observer.requestFailed(e);
        }
    }

    /** Tells the observer of an unreadable file; false for any other cause. */
    boolean reportIfDamage(Throwable cause) {
        if (cause instanceof IOException damage) {
            observer().damaged(damage);
            return true;
        }
        return false;
    }
}
