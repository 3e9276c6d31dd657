package io.windlass.perf.bench.sizes;

import io.vertx.core.buffer.Buffer;
import io.windlass.perf.bench.load.Subject;

/** Numbered items of one system. */
public interface Dataset {
    /** Items are added in multiples of this. */
    int BATCH = 1_000;

    /** The size that a default node of 24 GB must reach. */
    int size();

    /** Offers the items {@code from} up to {@code to}; {@link #count} tells how many the node took. */
    void add(Subject node, int from, int to);

    /** The number of items that the node says it has. */
    long count(Subject node);

    /** A usual request that concerns an existing item. */
    Buffer request(int item);
}
