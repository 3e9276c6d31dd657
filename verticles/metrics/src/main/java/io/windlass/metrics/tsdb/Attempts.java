package io.windlass.metrics.tsdb;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs file operations and defers their failures, so that one damaged file does not block the
 * others. Not thread-safe.
 */
final class Attempts {
    private final List<IOException> failures = new ArrayList<>();

    /** A file operation. */
    interface Work {
        void run() throws IOException;
    }

    void attempt(Work work) {
        try {
            work.run();
        } catch (IOException failure) {
            failures.add(failure);
        }
    }

    /** Throws the first failure, if there was one. */
    void finish() throws IOException {
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
    }
}
