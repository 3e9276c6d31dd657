package io.windlass.metrics.remote;

import io.windlass.kernel.ports.PendingCalls;
import io.windlass.metrics.tsdb.StorePage;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Tracks the samples from one other node, and which of them are missing here. Used by one thread at
 * a time.
 *
 * <p>Messages are numbered. After a gap, or a restart of the other node, all samples that have
 * arrived there since the last message are requested, page by page; duplicates do no harm.
 *
 * <p>A killed node may have lost samples that reached only some of the other nodes. When it falls
 * silent or returns, those nodes request the samples from each other.
 */
final class PeerSamples {
    /** Covers the difference between the clocks of two nodes, and what a crash has lost here. */
    private static final long LATE_MILLIS = 600_000;

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final long SILENT_MILLIS = 10_000;

    private final LongSupplier clock;

    /** The request for one page; its answer is the place of the next. */
    private final PendingCalls<Place, Place> calls;

    private long start;
    private long next;
    private long heardAt;
    private Optional<Place> asked = Optional.empty();

    /** The start time of the missing samples that the current request does not cover. */
    private Optional<Long> missing = Optional.empty();

    /** The start time of the peer's samples that only other nodes may have received. */
    private Optional<Long> lost = Optional.empty();

    private boolean isSilent;

    /** The start time of the samples that the peer may have got before its present process. */
    private Optional<Long> awayFrom = Optional.empty();

    private boolean isNew;

    /** Whether this node was away, as opposed to the peer, and has not caught up. */
    private boolean isBehind;

    private boolean hasAll;
    private long confirmedStart;

    private boolean awaitsConfirmation;

    /**
     * Creates the state before any message.
     *
     * @param fetchedMillis the time before which this node has the peer's samples
     * @param clock milliseconds since 1970
     */
    PeerSamples(long fetchedMillis, LongSupplier clock) {
        this.clock = clock;
        this.calls = new PendingCalls<>(() -> TimeUnit.MILLISECONDS.toNanos(clock.getAsLong()));
        this.heardAt = fetchedMillis;
    }

    /** Records a message from the peer. */
    void added(long ofStart, long number) {
        if (ofStart != start || number != next) {
            missing(oldest());
            isBehind |= start == 0 || ofStart == start;
        }
        if (ofStart != start) {
            awayFrom = Optional.of(oldest());
        }
        if (ofStart != start && start != 0 && !isSilent) {
            lost = Optional.of(oldest());
        }
        start = ofStart;
        next = number + 1;
        heardAt = clock.getAsLong();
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
    Optional<Long> lost() {
        if (!isSilent && start != 0 && clock.getAsLong() - heardAt > SILENT_MILLIS) {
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

    boolean isHeardSince(long millis) {
        return start != 0 && heardAt >= millis;
    }

    boolean isBehind() {
        return isBehind;
    }

    /** The time before which this node has all of the peer's samples. */
    long fetchedMillis() {
        return Stream.concat(missing.stream(), asked.map(Place::fromMillis).stream())
                .map(from -> from == 0 ? 0 : from + LATE_MILLIS)
                .reduce(heardAt, Math::min);
    }

    /** The start of the peer's process if this node has all its samples, else 0. */
    long completeStart() {
        return isComplete() ? start : 0;
    }

    /** Records the state that the peer reports; see {@link #completeStart}. */
    void reported(boolean ofHasAll, long ofStart, boolean ofIsNew) {
        if (ofIsNew && awayFrom.isPresent()) {
            // What this node has not fetched from the old disk, another one may have.
            lost = Optional.of(Math.min(awayFrom.get(), lost.orElse(Long.MAX_VALUE)));
        }
        awayFrom = Optional.empty();
        isNew = ofIsNew;
        hasAll = ofHasAll;
        confirmedStart = ofStart;
    }

    /** Records whether one of the two nodes is about to confirm samples. Catching up includes that. */
    void confirming(boolean isConfirming) {
        awaitsConfirmation = isConfirming;
        isBehind &= awaitsConfirmation || !isComplete();
    }

    /** Whether the peer says that it has begun on an empty disk, and has not fetched all. */
    boolean isNew() {
        return isNew;
    }

    /** Whether the peer says that it has the samples of all nodes. */
    boolean hasAll() {
        return hasAll;
    }

    /** Whether the peer has all samples, also those of this node's process. */
    boolean hasAllOf(long ownStart) {
        return hasAll && confirmedStart == ownStart;
    }

    /** The next request to the peer, if one is due. */
    Optional<Place> question() {
        if (asked.isEmpty() && missing.isPresent()) {
            asked = Optional.of(new Place(missing.get(), Integer.MIN_VALUE, StorePage.Cursor.FIRST));
            missing = Optional.empty();
        }
        calls.expire();
        Optional<Place> due = asked.filter(place -> !calls.contains(place));
        due.ifPresent(place -> calls.add(place, TIMEOUT, answer -> answer.ifPresent(this::advance)));
        return due;
    }

    /** Records that the page at {@code place} is stored, and that the samples continue at {@code following}. */
    void found(Place place, Place following) {
        calls.end(place, Optional.of(following));
    }

    private void advance(Place following) {
        asked = following.equals(Place.END) ? Optional.empty() : Optional.of(following);
        isBehind &= awaitsConfirmation || !isComplete();
    }
}
