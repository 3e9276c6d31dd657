package io.windlass.perf.bench.load;

import io.vertx.core.buffer.Buffer;

/**
 * Produces the requests of a load and interprets the answers. Used only on the generator's loop.
 */
public interface Script {
    /** Whether there is another request; a measured script never ends. */
    boolean hasNext();

    /** The next request, head and body. */
    Buffer next();

    /**
     * Counts an answer in {@code tally}; the body is {@code bytes} from {@code from} to {@code to}.
     */
    void answered(int status, byte[] bytes, int from, int to, Tally tally);
}
