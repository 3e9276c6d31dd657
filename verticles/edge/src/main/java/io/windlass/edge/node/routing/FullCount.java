package io.windlass.edge.node.routing;

import java.util.concurrent.atomic.LongAdder;

/** Counts how often requests were refused because the node was full. Any thread. */
public final class FullCount {
    private static final LongAdder COUNT = new LongAdder();

    private FullCount() {}

    static void add() {
        COUNT.increment();
    }

    /** The count since the process started. */
    public static long sum() {
        return COUNT.sum();
    }
}
