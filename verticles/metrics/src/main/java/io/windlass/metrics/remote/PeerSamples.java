package io.windlass.metrics.remote;

import java.util.Optional;

/**
 * Tracks the samples from one other node, and which of them are missing here. Used by one thread at
 * a time.
 *
 * <p>Messages are numbered. After a gap, or a restart of the other node, all samples since the last
 * message are requested, series by series; duplicates do no harm.
 *
 * <p>A killed node may have lost samples that reached only some of the other nodes. When it falls
 * silent or returns, those nodes request the samples from each other.
 */
final class PeerSamples {
    /** Missing samples may have timestamps up to this long before their arrival. */
    private static final long LATE_MILLIS = 600_000;

    private static final long PATIENCE_MILLIS = 10_000;

    private static final long SILENT_MILLIS = 10_000;

    private long start;
    private long next;
    private long heardAt;
    private Optional<Place> asked = Optional.empty();
    private long askedAt;

    /** The start time of the missing samples that the current request does not cover. */
    private Optional<Long> missing = Optional.empty();

    /** The start time of the peer's samples that only other nodes may have received. */
    private Optional<Long> lost = Optional.empty();

    private boolean isSilent;

    /**
     * The progress of a request for missing samples.
     *
     * @param fromMillis the time from which samples are missing
     * @param tenant the tenant whose samples come next
     * @param series the number of the last series received
     */
    record Place(long fromMillis, int tenant, int series) {}

    /**
     * Creates the state before any message.
     *
     * @param newestMillis the time of the newest sample on this node
     */
    PeerSamples(long newestMillis) {
        this.heardAt = newestMillis;
    }

    /** Records a message from the peer. */
    void added(long ofStart, long number, long nowMillis) {
        if (ofStart != start || number != next) {
            missing(oldest());
        }
        if (ofStart != start && start != 0 && !isSilent) {
            lost = Optional.of(oldest());
        }
        start = ofStart;
        next = number + 1;
        heardAt = nowMillis;
        isSilent = false;
    }

    private long oldest() {
        return Math.max(0, heardAt - LATE_MILLIS);
    }

    /** Records that the peer may have samples from {@code fromMillis} on that are missing here. */
    void missing(long fromMillis) {
        missing = Optional.of(Math.min(fromMillis, missing.orElse(fromMillis)));
    }

    /**
     * Returns, once, the time from which other nodes may have samples of the peer that are missing
     * here.
     */
    Optional<Long> lost(long nowMillis) {
        if (!isSilent && start != 0 && nowMillis - heardAt > SILENT_MILLIS) {
            isSilent = true;
            lost = Optional.of(oldest());
        }
        Optional<Long> found = lost;
        lost = Optional.empty();
        return found;
    }

    /** Whether no sample of the peer is known to be missing. */
    boolean isComplete() {
        return asked.isEmpty() && missing.isEmpty();
    }

    /** The next request to the peer, if one is due. */
    Optional<Place> question(long nowMillis) {
        if (asked.isEmpty() && missing.isPresent()) {
            asked = Optional.of(new Place(missing.get(), Integer.MIN_VALUE, 0));
            missing = Optional.empty();
            askedAt = nowMillis - PATIENCE_MILLIS;
        }
        if (asked.isEmpty() || nowMillis - askedAt < PATIENCE_MILLIS) {
            return Optional.empty();
        }
        askedAt = nowMillis;
        return asked;
    }

    /**
     * Records an answer.
     *
     * @param next where the missing samples continue; empty if these were the last
     */
    void found(Place place, Optional<Place> next, long nowMillis) {
        if (asked.equals(Optional.of(place))) {
            asked = next;
            askedAt = nowMillis - PATIENCE_MILLIS;
        }
    }
}
