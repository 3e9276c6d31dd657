package io.windlass.metrics.remote;

import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The last time in which this node reached no majority. Thread-safe.
 *
 * <p>Such a node scrapes and evaluates alone, often without reaching its targets. If the other nodes had a majority
 * meanwhile, their leader has written the same series, and overrules it. If they had none, its samples stand.
 */
final class Isolation {
    /** A scrape that a cut fails has begun at most this long before the node notices the cut. */
    private static final long NOTICE_MILLIS = 30_000;

    /** A younger majority may be the one that this node has completed by its return. */
    private static final long MAJORITY_MILLIS_MIN = 10_000;

    /** A node that has returned stops scraping and evaluating within this time. */
    private static final long RESIGN_MILLIS = 10_000;

    private final BooleanSupplier isLeading;
    private long from;
    private long to;
    private long doubtedUntil;
    private boolean hasRetracted;
    private Optional<Long> overruledFrom = Optional.empty();

    Isolation(BooleanSupplier isLeading) {
        this.isLeading = isLeading;
    }

    /** Notes that this node reaches no majority. */
    synchronized void extend(long now) {
        if (!isInDoubt(now)) {
            from = now - NOTICE_MILLIS;
        }
        to = now;
        doubtedUntil = Long.MAX_VALUE;
        hasRetracted = false;
        overruledFrom = Optional.empty();
    }

    /** The last time without a majority. */
    synchronized long endMillis() {
        return to;
    }

    /** Notes since when another node has had a majority and room for samples, after this one has returned. */
    synchronized void reported(long majoritySince, long now) {
        if (isInDoubt(now) && overruledFrom.isEmpty()) {
            if (majoritySince < to - MAJORITY_MILLIS_MIN) {
                overruledFrom = Optional.of(Math.max(from, majoritySince));
                doubtedUntil = now + RESIGN_MILLIS;
            } else {
                doubtedUntil = 0;
            }
        }
    }

    /** Whether the samples that this node derives now may be overruled. */
    synchronized boolean isInDoubt(long now) {
        if (hasRetracted && isLeading.getAsBoolean()) {
            doubtedUntil = 0;
        }
        return now < doubtedUntil;
    }

    /** The start of the derived samples that the caller has to retract now. */
    synchronized Optional<Long> takeRetraction(long now) {
        Optional<Long> start = isInDoubt(now) ? overruledFrom : Optional.empty();
        hasRetracted |= start.isPresent();
        return start;
    }
}
