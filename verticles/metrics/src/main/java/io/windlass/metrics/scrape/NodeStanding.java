package io.windlass.metrics.scrape;

import java.util.function.BooleanSupplier;

/** The standing of this node in its cluster, as its scrapers see it. {@link Scrapes} sets it. Thread-safe. */
final class NodeStanding {
    volatile boolean isCutOff;
    volatile BooleanSupplier isReplaced = () -> false;

    /** The time in which a leader notices that it is cut off. */
    volatile long noticeMillis;
}
